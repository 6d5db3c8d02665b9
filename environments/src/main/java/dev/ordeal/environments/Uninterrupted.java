package dev.ordeal.environments;

import java.util.function.Supplier;

/**
 * Lets an interrupted thread remove what it has made. Otherwise the first step that waits would
 * fail, and the rest would be left.
 */
public final class Uninterrupted {
  private Uninterrupted() {}

  /**
   * Runs the work as if the thread had not been interrupted, and interrupts it again after that.
   */
  public static <T> T get(Supplier<T> work) {
    boolean interrupted = Thread.interrupted();
    try {
      return work.get();
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
