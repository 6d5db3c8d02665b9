package dev.ordeal.recovery.check;

import dev.ordeal.environments.Threads;
import dev.ordeal.environments.TimerQueue;
import dev.ordeal.environments.TrialLoop;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;

/**
 * One virtual clock for several threads that block. Only one of them runs at a time, so a search
 * repeats exactly. A thread that waits runs the tasks of all loops, until one of them can go on.
 */
public final class VirtualTime {
  private static final ExecutorService THREADS =
      Executors.newCachedThreadPool(Threads.daemons("made-up-copy"));

  private final TimerQueue tasks = new TimerQueue();
  private Optional<Loop> ready = Optional.empty();
  private final Set<Loop> waiting = ConcurrentHashMap.newKeySet();
  private volatile Optional<Throwable> failure = Optional.empty();
  private long now = 1;

  public long now() {
    return now;
  }

  public TrialLoop newLoop() {
    return new Loop();
  }

  /** Runs blocking work in another thread. If it throws, so do all threads that wait. */
  public void start(Runnable work) {
    Loop first = new Loop();
    first.isDone = () -> true;
    first.resume =
        () ->
            THREADS.execute(() -> {
              try {
                work.run();
              } catch (RuntimeException | AssertionError e) {
                failure = failure.or(() -> Optional.of(e));
                waiting.forEach(each -> each.turn.release());
                return;
              }
              nextReady().resume.run();
            });
    first.execute(() -> {});
  }

  private Loop nextReady() {
    while (ready.isEmpty()) {
      TimerQueue.Task task = tasks.first();
      tasks.removeFirst();
      now = task.at();
      task.body().run();
    }
    Loop next = ready.get();
    ready = Optional.empty();
    return next;
  }

  private final class Loop implements TrialLoop {
    private final Semaphore turn = new Semaphore(0);
    private Runnable resume = turn::release;
    private BooleanSupplier isDone = () -> false;
    private boolean isStopped;

    @Override
    public long now() {
      return now;
    }

    @Override
    public Timer schedule(long atNanos, Runnable task) {
      return tasks.add(
          Math.max(now, atNanos),
          () -> {
            if (!isStopped) {
              task.run();
              ready = Optional.of(this).filter(any -> isStopped || isDone.getAsBoolean());
            }
          });
    }

    @Override
    public void execute(Runnable task) {
      schedule(now, task);
    }

    @Override
    public void run() {
      runUntil(() -> false);
    }

    @Override
    public boolean runUntil(BooleanSupplier condition) {
      if (!isStopped && !condition.getAsBoolean()) {
        isDone = condition;
        Loop next = nextReady();
        if (!next.equals(this)) {
          waiting.add(this);
          next.resume.run();
          turn.acquireUninterruptibly();
          waiting.remove(this);
          if (failure.isPresent()) {
            throw new IllegalStateException("another thread has failed", failure.get());
          }
        }
        isDone = () -> false;
      }
      return !isStopped;
    }

    @Override
    public void stop() {
      isStopped = true;
    }
  }
}
