package dev.ordeal.environments;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Collects the answers of nodes that were asked at the same time. */
public final class Answers {
  private Answers() {}

  /** Completes with the answer of each node, in the same order, when all have answered. */
  public static <T> CompletableFuture<Map<String, T>> all(
      Map<String, CompletableFuture<T>> pending) {
    return CompletableFuture.allOf(pending.values().toArray(CompletableFuture[]::new))
        .thenApply(done -> {
          Map<String, T> answers = new LinkedHashMap<>();
          pending.forEach((node, answer) -> answers.put(node, answer.join()));
          return answers;
        });
  }
}
