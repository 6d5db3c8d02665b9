package dev.ordeal.environments.real;

import dev.ordeal.environments.Unready;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Sends a query to a node through its target, with a time limit and a default answer. */
public final class NodeQuery {
  private NodeQuery() {}

  /** Asks why a node cannot serve; empty if it can. */
  public static CompletableFuture<Optional<String>> unready(
      Duration limit, Supplier<CompletionStage<Boolean>> question) {
    return within(
        limit,
        Optional.of("no answer within " + limit.toSeconds() + " s"),
        () -> Unready.ask(question));
  }

  /** Sends the query; completes with {@code otherwise} if it fails or takes too long. */
  public static <T> CompletableFuture<T> within(
      Duration limit, T otherwise, Supplier<? extends CompletionStage<T>> question) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    try {
      question
          .get()
          .whenComplete((value, failure) ->
              answer.complete(failure != null || value == null ? otherwise : value));
    } catch (RuntimeException thrownByTarget) {
      answer.complete(otherwise);
    }
    return answer.completeOnTimeout(otherwise, limit.toMillis(), TimeUnit.MILLISECONDS);
  }
}
