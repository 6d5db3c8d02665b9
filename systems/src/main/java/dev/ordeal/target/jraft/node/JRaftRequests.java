package dev.ordeal.target.jraft.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Executes the requests of clients on the library's node. */
final class JRaftRequests {
  private final Node node;
  private final JRaftMap map;
  private final String reads;

  /**
   * Creates it.
   *
   * @param reads {@code linearizable}, {@code lease}, {@code local} or {@code log}
   */
  JRaftRequests(Node node, JRaftMap map, String reads) {
    this.node = node;
    this.map = map;
    this.reads = reads;
  }

  /**
   * Answers {@code leader} with the leader's name, and any other request with the result of the
   * command. A request that was surely not executed gets {@code moved LEADER} or {@code fail
   * REASON}, one that may have been {@code info REASON}.
   */
  CompletionStage<String> answer(String request) {
    if (request.equals("leader")) {
      PeerId leader = node.getLeaderId();
      return now(leader == null || leader.isEmpty() ? "fail no leader" : "ok " + leader.getIp());
    }
    if (request.startsWith("peek ")) {
      return now("ok " + map.get(request.split(" ", -1)[1]));
    }
    if (request.startsWith("read ") && !reads.equals("log")) {
      String key = request.split(" ", -1)[1];
      return reads.equals("local") ? now("ok " + map.get(key)) : read(key);
    }
    if (!node.isLeader()) {
      return now(moved());
    }
    Answer answer = new Answer();
    node.apply(new Task(ByteBuffer.wrap(request.getBytes(UTF_8)), answer));
    return answer;
  }

  private static CompletionStage<String> now(String answer) {
    return CompletableFuture.completedFuture(answer);
  }

  /** Refers to the leader, if this node knows another one. */
  private String moved() {
    PeerId leader = node.getLeaderId();
    boolean isOther =
        leader != null && !leader.isEmpty() && !leader.equals(node.getNodeId().getPeerId());
    return isOther ? "moved " + leader.getIp() : "fail no leader is ready";
  }

  /** Reads from this node's map, once it contains everything committed before the request. */
  private CompletionStage<String> read(String key) {
    CompletableFuture<String> answer = new CompletableFuture<>();
    node.readIndex(
        new byte[0],
        new ReadIndexClosure() {
          @Override
          public void run(Status status, long index, byte[] context) {
            answer.complete(
                status.isOk() ? "ok " + map.get(key) : "fail " + Answer.oneLine(status));
          }
        });
    return answer;
  }
}
