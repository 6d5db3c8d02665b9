package dev.ordeal.environments.real;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;

/** Runs tasks one after the other, in order of submission, on worker threads. */
final class SerialExecutor {
  private final Executor workers;
  private CompletableFuture<?> last = CompletableFuture.completedFuture(null);

  SerialExecutor(Executor workers) {
    this.workers = workers;
  }

  /** Runs a task after all earlier ones, whether they succeeded or not. */
  synchronized <T> CompletableFuture<T> submit(Callable<T> work) {
    CompletableFuture<T> next =
        last.handle((value, failure) -> null).thenApplyAsync(nothing -> call(work), workers);
    last = next;
    return next;
  }

  private static <T> T call(Callable<T> work) {
    try {
      return work.call();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CompletionException(e);
    } catch (Exception e) {
      throw new CompletionException(e);
    }
  }
}
