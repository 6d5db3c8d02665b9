package dev.ordeal.simulator.programs;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Passes a second in a loop. */
public final class Idles {
  private static final long SECOND = 1_000_000_000;

  private Idles() {}

  /** Prints the number of turns, and the length of the longest in microseconds. */
  @SuppressWarnings("ThreadPriorityCheck") // It is one of the ways to poll.
  public static void main(String[] arguments) throws InterruptedException {
    Semaphore work = new Semaphore(0);
    Thread worker = new Thread(() -> work.acquireUninterruptibly(Integer.MAX_VALUE));
    worker.setDaemon(true);
    worker.start();
    long turns = 0;
    long longest = 0;
    for (long last = System.nanoTime(); last < SECOND; turns++) {
      switch (arguments[0]) {
        case "sleep" -> Thread.sleep(1);
        case "long-sleep" -> Thread.sleep(20);
        case "park" -> LockSupport.parkNanos(1_000);
        case "yield" -> Thread.yield();
        case "work" -> {
          work.release();
          Thread.sleep(1);
        }
        default -> {}
      }
      long now = System.nanoTime();
      longest = Math.max(longest, now - last);
      last = now;
    }
    System.out.println(turns + " " + TimeUnit.NANOSECONDS.toMicros(longest));
  }
}
