package dev.ordeal.simulator.programs;

import java.nio.file.Files;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.Timer;
import java.util.TimerTask;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.RecursiveTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Does what could escape from the simulation, or hang it. The first argument says what. */
@SuppressWarnings({
  "ThreadPriorityCheck",
  "BusyWait",
  "WaitNotInLoop",
  "NakedNotify",
  "FutureReturnValueIgnored",
  "SystemExitOutsideMain",
  "SystemConsoleNull",
  "StaticAssignmentInConstructor"
})
public final class Traps {
  private static final Object LOCK = new Object();
  private static volatile boolean flag;
  private static int shared;

  private Traps() {}

  private static final class AsynchronousInitialiser {
    static final String VALUE = CompletableFuture.supplyAsync("computed"::strip).join();
  }

  /** Waits for another thread while the class is initialised. */
  private static final class JoiningInitialiser {
    static final int VALUE = value();

    private static int value() {
      AtomicInteger result = new AtomicInteger();
      Thread thread = new Thread(() -> result.set(5));
      thread.start();
      try {
        thread.join();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      return result.get();
    }
  }

  /** Polls for another thread while the class is initialised. */
  private static final class PollingInitialiser {
    static final int VALUE = value();

    private static int value() {
      new Thread(() -> flag = true).start();
      while (!flag) {
        shared++;
      }
      return shared;
    }
  }

  /** Enters a monitor while the class is initialised. */
  private static final class LockingInitialiser {
    static final int VALUE = value();

    private static int value() {
      synchronized (LOCK) {
        return shared;
      }
    }
  }

  /** Waits for a notification while the class is initialised. */
  private static final class WaitingInitialiser {
    static final int VALUE = value();

    private static int value() {
      synchronized (LOCK) {
        try {
          LOCK.wait();
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
        }
        return shared;
      }
    }
  }

  private static final class Fibonacci extends RecursiveTask<Integer> {
    private static final long serialVersionUID = 1;
    private final int number;

    private Fibonacci(int number) {
      this.number = number;
    }

    @Override
    protected Integer compute() {
      if (number < 2) {
        return number;
      }
      Fibonacci first = new Fibonacci(number - 1);
      first.fork();
      return new Fibonacci(number - 2).compute() + first.join();
    }
  }

  /** Runs one of them. */
  public static void main(String[] arguments) throws Exception {
    switch (arguments[0]) {
      case "initialiser" -> System.out.println(JoiningInitialiser.VALUE);
      case "asynchronous initialiser" -> System.out.println(AsynchronousInitialiser.VALUE);
      case "polling initialiser" -> System.out.println(PollingInitialiser.VALUE);
      case "locking-initialiser" -> {
        new Thread(Traps::sleepUnderLock).start();
        Thread.sleep(100);
        System.out.println(LockingInitialiser.VALUE);
      }
      case "waiting-initialiser" -> System.out.println(WaitingInitialiser.VALUE);
      case "spin" -> spin();
      case "clock" -> awaitClock();
      case "pools" -> pools();
      case "timers" -> timers();
      case "monitors" -> monitors();
      case "random" -> random();
      case "process" -> new ProcessBuilder("sleep", "1").start();
      case "exit" -> exit();
      case "throw" -> throw new IllegalStateException("thrown on purpose");
      case "print" -> new IllegalStateException("printed on purpose").printStackTrace();
      case "virtual" -> virtualThread();
      default -> throw new IllegalArgumentException(arguments[0]);
    }
  }

  private static void spin() {
    new Thread(() -> flag = true).start();
    while (!flag) {
      shared++;
    }
    System.out.println("another thread was let in");
  }

  private static void awaitClock() {
    long end = System.nanoTime() + 1_000_000;
    while (System.nanoTime() < end) {
      shared++;
    }
    System.out.println("the clock went on");
  }

  private static void pools() throws Exception {
    int sum = IntStream.rangeClosed(1, 1_000).parallel().sum();
    int own = new ForkJoinPool(3).invoke(new Fibonacci(12));
    int common = CompletableFuture.supplyAsync(() -> 4).orTimeout(1, TimeUnit.SECONDS).get();
    ScheduledExecutorService pool = Executors.newScheduledThreadPool(2);
    CountDownLatch ticks = new CountDownLatch(10);
    pool.scheduleAtFixedRate(ticks::countDown, 1, 1, TimeUnit.SECONDS);
    ticks.await();
    pool.shutdown();
    System.out.println(sum + " " + own + " " + common);
  }

  private static void timers() throws InterruptedException {
    CountDownLatch ticks = new CountDownLatch(2);
    new Timer(true)
        .schedule(
            new TimerTask() {
              @Override
              public void run() {
                System.out.println(Instant.now().getEpochSecond());
                ticks.countDown();
              }
            },
            1_000,
            3_600_000);
    ticks.await();
  }

  private static void monitors() throws InterruptedException {
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      Thread thread = new Thread(Traps::countUnderLock);
      threads.add(thread);
      thread.start();
    }
    for (Thread thread : threads) {
      thread.join();
    }
    System.out.println(shared);
  }

  private static void countUnderLock() {
    for (int i = 0; i < 1_000; i++) {
      synchronized (LOCK) {
        shared++;
        if (i % 10 == 0) {
          try {
            LOCK.wait(1);
          } catch (InterruptedException e) {
            return;
          }
        } else {
          LOCK.notifyAll();
        }
      }
      Thread.yield();
    }
  }

  private static void sleepUnderLock() {
    synchronized (LOCK) {
      try {
        Thread.sleep(1_000);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private static void random() throws Exception {
    System.out.println(UUID.randomUUID());
    System.out.println(ThreadLocalRandom.current().nextInt() + " " + Math.random());
    System.out.println(new SecureRandom().nextInt() + " " + new SplittableRandom().nextInt());
    System.out.println(SecureRandom.getInstanceStrong().nextInt());
    System.out.println(RandomGenerator.getDefault().nextInt());
    System.out.println(Files.createTempFile("a", "b").getFileName());
    System.out.println(Set.of("a", "b", "c", "d", "e"));
    System.out.println(Thread.currentThread().threadId() + " " + new Object().hashCode());
  }

  private static void exit() throws InterruptedException {
    Runtime.getRuntime().addShutdownHook(new Thread(() -> System.out.println("hook")));
    new Thread(() -> System.exit(3)).start();
    Thread.sleep(Long.MAX_VALUE);
  }

  private static void virtualThread() throws Exception {
    Thread.startVirtualThread(() -> System.out.println("runs")).join();
  }
}
