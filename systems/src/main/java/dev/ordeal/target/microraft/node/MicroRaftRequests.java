package dev.ordeal.target.microraft.node;

import io.microraft.Ordered;
import io.microraft.QueryPolicy;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.exception.CannotReplicateException;
import io.microraft.exception.LaggingCommitIndexException;
import io.microraft.exception.NotLeaderException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** Executes the requests of clients on the library's node. */
final class MicroRaftRequests {
  private static final long WATCH_MILLIS = 250;

  private final RaftNode node;
  private final String reads;

  /**
   * Creates it.
   *
   * @param reads {@code linearizable}, {@code lease}, {@code local} or {@code log}
   */
  MicroRaftRequests(RaftNode node, String reads) {
    this.node = node;
    this.reads = reads;
  }

  /**
   * Answers {@code leader} with the leader's name, and any other request with the result of the
   * command. A request that was surely not executed gets {@code moved LEADER} or {@code fail
   * REASON}, one that may have been {@code info REASON}.
   */
  CompletionStage<String> answer(String request) {
    if (request.equals("leader")) {
      RaftEndpoint leader = node.getTerm().getLeaderEndpoint();
      return CompletableFuture.completedFuture(
          leader == null ? "fail no leader" : "ok " + Endpoint.nodeOf(leader));
    }
    return request.startsWith("watch ") ? watch(request) : execute(request).handle(this::result);
  }

  /** Any node answers, once it has applied more than the client knows or the time is up. */
  private CompletionStage<String> watch(String request) {
    long after = Long.parseLong(request.split(" ", -1)[2]);
    return node.query(
            request,
            QueryPolicy.EVENTUAL_CONSISTENCY,
            Optional.of(after + 1),
            Optional.of(Duration.ofMillis(WATCH_MILLIS)))
        .handle((answer, problem) ->
            problem instanceof LaggingCommitIndexException
                ? "ok " + after
                : result(answer, problem));
  }

  private CompletableFuture<Ordered<Object>> execute(String request) {
    if (request.startsWith("peek ")) {
      return node.query(
          request.replaceFirst("peek", "read"),
          QueryPolicy.EVENTUAL_CONSISTENCY,
          Optional.empty(),
          Optional.empty());
    }
    return request.startsWith("read ") && !reads.equals("log")
        ? node.query(request, policy(), Optional.empty(), Optional.empty())
        : node.replicate(request);
  }

  private QueryPolicy policy() {
    return switch (reads) {
      case "lease" -> QueryPolicy.LEADER_LEASE;
      case "local" -> QueryPolicy.EVENTUAL_CONSISTENCY;
      default -> QueryPolicy.LINEARIZABLE;
    };
  }

  private String result(Ordered<Object> answer, Throwable problem) {
    if (problem == null) {
      return (String) answer.getResult();
    }
    Throwable cause = problem instanceof CompletionException ? problem.getCause() : problem;
    String words = cause.toString().replaceAll("\\s+", " ");
    if (cause instanceof NotLeaderException refusal) {
      RaftEndpoint leader = refusal.getLeader();
      boolean moved = leader != null && !leader.equals(node.getLocalEndpoint());
      return moved ? "moved " + Endpoint.nodeOf(leader) : "fail " + words;
    }
    return (cause instanceof CannotReplicateException ? "fail " : "info ") + words;
  }
}
