package dev.ordeal.harness;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Waits for events in tests. The limit only ends a test that hangs; it is far beyond what anything
 * takes on a busy machine, so a slow run is never mistaken for a failure.
 */
public final class Await {
  private static final long LIMIT_MINUTES = 5;
  private static final long POLL_MILLIS = 10;

  private Await() {}

  /** Returns the result of a stage as soon as it is complete. */
  public static <T> T result(CompletionStage<T> stage) {
    return stage.toCompletableFuture().orTimeout(LIMIT_MINUTES, TimeUnit.MINUTES).join();
  }

  /** Returns the exit code of a process as soon as it has ended. */
  public static int exitCode(Process process) {
    return result(process.onExit()).exitValue();
  }

  /** Waits until a condition holds. */
  public static void until(String what, Callable<Boolean> condition) {
    long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(LIMIT_MINUTES);
    try {
      while (!condition.call()) {
        if (System.nanoTime() - deadline > 0) {
          throw new AssertionError("still not true after " + LIMIT_MINUTES + " min: " + what);
        }
        Thread.sleep(POLL_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted while waiting: " + what, e);
    } catch (Exception e) {
      throw new AssertionError("cannot tell: " + what, e);
    }
  }
}
