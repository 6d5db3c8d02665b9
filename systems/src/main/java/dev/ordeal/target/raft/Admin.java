package dev.ordeal.target.raft;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What an operator asks of a node. Each method returns when it is done, or throws. Runs in the
 * processes of nodes, so it uses nothing but the JDK.
 */
public interface Admin {
  /** How long a method may wait for the library. */
  long LIMIT_MILLIS = 4_000;

  void snapshot() throws Exception;

  /** Makes another node the leader; asked of the leader. */
  void transferLeadership(String node) throws Exception;

  /** Commits these members, unless they are committed; asked of the leader. */
  void changeMembers(long number, List<String> nodes) throws Exception;

  /**
   * Returns what answers the requests of an {@link AdminClient} at the node of this name, and
   * passes all others on.
   */
  static Function<String, CompletionStage<String>> before(
      Function<String, CompletionStage<String>> node, String name, Supplier<Admin> admin) {
    return request ->
        request.startsWith("admin ")
            ? CompletableFuture.completedFuture(
                admin.get().answer(List.of(request.split(" ", -1)), node, name))
            : node.apply(request);
  }

  private String answer(
      List<String> words, Function<String, CompletionStage<String>> node, String name) {
    try {
      switch (words.get(1)) {
        case "snapshot" -> snapshot();
        case "transfer" -> transferLeadership(words.get(2));
        case "members" -> {
          // A deposed leader has old members, and a write shows that this one is not.
          if (!await(node.apply("leader")).equals("ok " + name)
              || !await(node.apply("write admin 0")).startsWith("ok")) {
            return "fail it does not lead";
          }
          changeMembers(Long.parseLong(words.get(2)), words.subList(3, words.size()));
        }
        default -> throw new IllegalArgumentException("unknown request " + words);
      }
      return "ok done";
    } catch (Exception | LinkageError e) {
      return "info " + e.toString().replaceAll("\\s+", " ");
    }
  }

  static <T> T await(CompletionStage<T> result)
      throws ExecutionException, InterruptedException, TimeoutException {
    return result.toCompletableFuture().get(LIMIT_MILLIS, TimeUnit.MILLISECONDS);
  }
}
