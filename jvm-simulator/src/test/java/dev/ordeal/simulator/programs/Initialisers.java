package dev.ordeal.simulator.programs;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/** Waits for a time while a class is initialised, where a virtual thread cannot make way. */
@SuppressWarnings("WaitNotInLoop")
public final class Initialisers {
  private static final long SECOND = 1_000_000_000;

  private Initialisers() {}

  @FunctionalInterface
  private interface Wait {
    void run() throws InterruptedException;
  }

  private static final class Waiting {
    static final String ALL =
        String.join(
            ", ",
            "park " + measure(() -> LockSupport.parkNanos(SECOND)),
            "sleep " + measure(() -> Thread.sleep(1_000)),
            "condition " + measure(Waiting::awaitCondition),
            "monitor " + measure(Waiting::awaitMonitor));

    private static long measure(Wait wait) {
      long before = System.nanoTime();
      try {
        wait.run();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      return (System.nanoTime() - before) / SECOND;
    }

    private static void awaitCondition() throws InterruptedException {
      ReentrantLock lock = new ReentrantLock();
      Condition condition = lock.newCondition();
      lock.lock();
      try {
        condition.await(1, TimeUnit.SECONDS);
      } finally {
        lock.unlock();
      }
    }

    private static void awaitMonitor() throws InterruptedException {
      Object monitor = new Object();
      synchronized (monitor) {
        monitor.wait(1_000);
      }
    }
  }

  /** Prints how many seconds each wait for one took. */
  public static void main(String[] arguments) {
    System.out.println(Waiting.ALL);
  }
}
