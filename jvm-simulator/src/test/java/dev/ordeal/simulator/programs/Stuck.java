package dev.ordeal.simulator.programs;

import java.io.File;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/** Gets stuck, or only seems to, in the way that the first argument says. */
public final class Stuck {
  private static final Object FIRST = new Object();
  private static final Object SECOND = new Object();
  private static final Lock LOCK = new ReentrantLock();

  private static volatile boolean done;

  private Stuck() {}

  /** The last argument is the folder for the files. */
  public static void main(String[] arguments) throws Exception {
    switch (arguments[0]) {
      case "monitors" -> {
        start("a", () -> inside(FIRST, () -> inside(SECOND, () -> true)));
        start("b", () -> inside(SECOND, () -> inside(FIRST, () -> true)));
        start("bystander", () -> inside(new Object(), () -> inside(FIRST, () -> true)));
      }
      case "mixed" -> againstLock(() -> locked(() -> true));
      case "timed" -> againstLock(() -> LOCK.tryLock(1, TimeUnit.HOURS));
      case "interruptible" -> againstLock(Stuck::lockUnlessInterrupted);
      case "notified" -> {
        start("a", () -> inside(FIRST, () -> inside(SECOND, Stuck::awaitDone)));
        Thread.sleep(100);
        start("b", () -> inside(SECOND, () -> tellDone() && inside(FIRST, () -> true)));
      }
      case "spin" -> busy(() -> {});
      case "yield" -> busy(Thread::onSpinWait);
      case "park" -> busy(() -> LockSupport.parkNanos(1));
      case "list" -> busy(() -> Objects.requireNonNull(new File(arguments[1]).list()));
      case "resubmit" -> resubmit(Executors.newSingleThreadExecutor());
      case "refork" -> resubmit(new ForkJoinPool(1));
      case "create" -> create();
      case "assert" -> check(arguments.length);
      case "fail" -> throw new IllegalStateException("cannot\nstart", new IOException("no epoch"));
      case "log" -> {
        new IllegalStateException("first").printStackTrace();
        System.out.println("WARN it went wrong");
        Exception last = new IllegalStateException("last", new Exception(new IOException("root")));
        last.addSuppressed(new IOException("aside", new IOException("further aside")));
        last.printStackTrace();
      }
      case "swallow" -> {
        Thread.setDefaultUncaughtExceptionHandler((thread, e) -> {});
        start("a", () -> inside(FIRST, () -> Integer.parseInt("x") > 0));
      }
      default -> throw new IllegalArgumentException(arguments[0]);
    }
  }

  private static void start(String name, Callable<Boolean> work) {
    Runnable body =
        () -> {
          try {
            work.call();
          } catch (Exception e) {
            throw new IllegalStateException("in " + name, e);
          }
        };
    new Thread(body, name).start();
  }

  private static void againstLock(Callable<Boolean> locking) {
    start("a", () -> inside(FIRST, locking));
    start("b", () -> locked(() -> inside(FIRST, () -> true)));
  }

  private static boolean inside(Object monitor, Callable<Boolean> work) throws Exception {
    synchronized (monitor) {
      Thread.sleep(10);
      return work.call();
    }
  }

  private static boolean locked(Callable<Boolean> work) throws Exception {
    LOCK.lock();
    try {
      Thread.sleep(10);
      return work.call();
    } finally {
      LOCK.unlock();
    }
  }

  private static boolean lockUnlessInterrupted() throws InterruptedException {
    LOCK.lockInterruptibly();
    LOCK.unlock();
    return true;
  }

  private static boolean awaitDone() throws InterruptedException {
    while (!done) {
      SECOND.wait();
    }
    return true;
  }

  private static boolean tellDone() {
    done = true;
    SECOND.notifyAll();
    return true;
  }

  /** Loops for 100 s, while another thread sees whether it is delayed. */
  private static void busy(Runnable turn) {
    start(
        "sleeper",
        () -> {
          long begun = System.nanoTime();
          for (int i = 0; i < 1_000; i++) {
            Thread.sleep(100);
          }
          System.out.println("slept " + (System.nanoTime() - begun) / 1_000_000_000 + " s");
          done = true;
          return true;
        });
    while (!done) {
      turn.run();
    }
  }

  /** Loops until another thread has slept for 20 s, with many new objects in each turn. */
  private static void create() {
    start(
        "sleeper",
        () -> {
          Thread.sleep(20_000);
          done = true;
          return true;
        });
    long objects = 0;
    while (!done) {
      objects += new Chain(100).length();
    }
    System.out.println(objects / 1_000_000 + " million objects");
  }

  private static final class Chain {
    private final int length;

    Chain(int links) {
      length = links == 1 ? 1 : new Chain(links - 1).length() + 1;
    }

    int length() {
      return length;
    }
  }

  private static void check(int count) {
    try {
      throw new AssertionError("thrown by hand");
    } catch (AssertionError e) {
      System.out.println(e.getMessage());
    }
    try {
      assert count < 1 : "only finds out whether asserts are on";
    } catch (AssertionError e) {
      // That is no failure.
    }
    try {
      mustBeNegative(count);
    } catch (AssertionError e) {
      System.out.println("caught");
    }
  }

  private static void mustBeNegative(int count) {
    assert count < 0 : "count is " + count;
  }

  private static void resubmit(Executor pool) throws InterruptedException {
    pool.execute(
        new Runnable() {
          @Override
          public void run() {
            pool.execute(this);
          }
        });
    Thread.sleep(Long.MAX_VALUE);
  }
}
