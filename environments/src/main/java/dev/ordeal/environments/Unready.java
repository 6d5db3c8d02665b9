package dev.ordeal.environments;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Finds the nodes that cannot serve, and why. */
public final class Unready {
  private static final String NO_REASON = "not ready";

  private Unready() {}

  /**
   * Returns why a node cannot serve, given how its target answered; empty if it can.
   *
   * @param ready the answer; null if there is none
   * @param problem the exception instead of an answer; null if there is an answer
   */
  public static Optional<String> reason(Boolean ready, Throwable problem) {
    if (Boolean.TRUE.equals(ready)) {
      return Optional.empty();
    }
    Throwable cause = problem;
    while (cause instanceof CompletionException && cause.getCause() != null) {
      cause = cause.getCause();
    }
    if (cause == null) {
      return Optional.of(NO_REASON);
    }
    Throwable root = cause;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    String words = words(cause);
    return Optional.of(words.contains(words(root)) ? words : words + ": " + words(root));
  }

  private static String words(Throwable problem) {
    return problem.getMessage() == null ? problem.toString() : problem.getMessage();
  }

  /** Asks one node through its target, which may throw the reason instead of returning it. */
  public static CompletionStage<Optional<String>> ask(Supplier<CompletionStage<Boolean>> ready) {
    try {
      return ready.get().handle(Unready::reason);
    } catch (RuntimeException e) {
      return CompletableFuture.completedFuture(reason(null, e));
    }
  }

  /**
   * Asks all of these nodes at the same time.
   *
   * @param ask returns the {@link #reason} of a node; never completes exceptionally
   * @return the nodes that cannot serve, in order, each with its reason
   */
  public static CompletionStage<Map<String, String>> among(
      List<String> nodes, Function<String, CompletableFuture<Optional<String>>> ask) {
    Map<String, CompletableFuture<Optional<String>>> answers = new LinkedHashMap<>();
    nodes.forEach(node -> answers.put(node, ask.apply(node)));
    return Answers.all(answers)
        .thenApply(reasons -> {
          Map<String, String> unready = new LinkedHashMap<>();
          reasons.forEach((node, answer) -> answer.ifPresent(reason -> unready.put(node, reason)));
          return unready;
        });
  }

  /** Describes such nodes in one line: {@code n1 n2: no leader; n3: connection refused}. */
  public static String text(Map<String, String> unready) {
    Map<String, String> nodes = new LinkedHashMap<>();
    unready.forEach((node, reason) -> nodes.merge(reason, node, (some, more) -> some + " " + more));
    return nodes.entrySet().stream()
        .map(each -> each.getValue() + ": " + each.getKey())
        .collect(Collectors.joining("; "));
  }
}
