package dev.ordeal.target.ratis.node;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.client.api.BlockingApi;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;

/** Executes the requests of clients on the library's server. */
final class RatisRequests {
  private final RaftServer.Division division;
  private final Optional<RaftClient> library;
  private final RatisMap map;
  private final String reads;
  private final ClientId client = ClientId.randomId();
  private final AtomicLong calls = new AtomicLong();

  /**
   * Creates it.
   *
   * @param library the library's client, if requests go through it
   * @param reads {@code linearizable}, {@code lease}, {@code leader}, {@code local} or {@code log}
   */
  RatisRequests(
      RaftServer.Division division, Optional<RaftClient> library, RatisMap map, String reads) {
    this.library = library;
    this.division = division;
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
      RaftPeerId leader = division.getInfo().getLeaderId();
      return now(leader == null ? "fail no leader" : "ok " + leader);
    }
    boolean isRead = request.startsWith("read ");
    if (request.startsWith("peek ") || (isRead && reads.equals("local"))) {
      return now("ok " + map.get(request.split(" ", -1)[1]));
    }
    boolean isQuery = isRead && !reads.equals("log");
    String failure = isRead ? "fail " : "info ";
    if (library.isPresent()) {
      return now(send(library.get().io(), Message.valueOf(request), isQuery, failure));
    }
    // The library's own refusal does not show that the command failed. A node also refuses if it
    // took the command and then stopped leading, and other nodes may still execute it.
    if ((!isQuery || reads.equals("leader")) && !division.getInfo().isLeaderReady()) {
      return now(moved());
    }
    RaftClientRequest call =
        RaftClientRequest.newBuilder()
            .setClientId(client)
            .setServerId(division.getId())
            .setGroupId(division.getMemberId().getGroupId())
            .setCallId(calls.incrementAndGet())
            .setMessage(Message.valueOf(request))
            .setType(
                isQuery
                    ? RaftClientRequest.readRequestType()
                    : RaftClientRequest.writeRequestType())
            .build();
    try {
      return division
          .getRaftServer()
          .submitClientRequestAsync(call)
          .handle((reply, problem) ->
              problem == null ? answer(reply, failure) : failure + oneLine(problem));
    } catch (IOException e) {
      return now(failure + oneLine(e));
    }
  }

  private static String send(BlockingApi io, Message request, boolean isQuery, String failure) {
    try {
      return answer(isQuery ? io.sendReadOnly(request) : io.send(request), failure);
    } catch (IOException e) {
      return failure + oneLine(e);
    }
  }

  private static CompletionStage<String> now(String answer) {
    return CompletableFuture.completedFuture(answer);
  }

  /** Refers to the leader, if this node knows another one. */
  private String moved() {
    RaftPeerId leader = division.getInfo().getLeaderId();
    boolean isOther = leader != null && !leader.equals(division.getId());
    return isOther ? "moved " + leader : "fail no leader is ready";
  }

  private static String answer(RaftClientReply reply, String failure) {
    return reply.isSuccess()
        ? reply.getMessage().getContent().toStringUtf8()
        : failure + oneLine(reply.getException());
  }

  private static String oneLine(Throwable problem) {
    return problem.toString().replaceAll("\\s+", " ");
  }
}
