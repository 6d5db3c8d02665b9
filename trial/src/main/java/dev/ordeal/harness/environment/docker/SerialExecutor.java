package dev.ordeal.harness.environment.docker;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Runs tasks one after the other, in order of submission, on worker threads. */
final class SerialExecutor {
  private final Executor workers;
  private CompletableFuture<?> last = CompletableFuture.completedFuture(null);

  SerialExecutor(Executor workers) {
    this.workers = workers;
  }

  /** Runs a task after all earlier ones, whether they succeeded or not. */
  synchronized <T> CompletableFuture<T> submit(Supplier<T> work) {
    CompletableFuture<T> next =
        last.handle((value, failure) -> null).thenApplyAsync(nothing -> work.get(), workers);
    last = next;
    return next;
  }
}
