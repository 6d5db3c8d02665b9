package dev.ordeal.harness.target;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Asks a node a question that waits for the answer, for {@code ready} and {@code leaders}. */
public final class Probe {
  private Probe() {}

  /** Asks in a thread of its own; completes with the answer or the exception. */
  public static <T> CompletionStage<T> ask(Callable<T> question) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    Thread thread =
        new Thread(
            () -> {
              try {
                answer.complete(question.call());
              } catch (Exception | LinkageError | AssertionError e) {
                answer.completeExceptionally(e);
              }
            },
            "probe");
    thread.setDaemon(true);
    thread.start();
    return answer;
  }
}
