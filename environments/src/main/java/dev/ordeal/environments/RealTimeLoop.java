package dev.ordeal.environments;

import java.util.ArrayDeque;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * An event loop in real time: the thread that calls {@link #run} runs every task.
 *
 * <p>Time comes from the machine's monotonic clock and is 0 when the loop is created. Tasks from
 * other threads run before timers that are due, so that an answer that has arrived beats its
 * timeout. Each round takes only the tasks that had arrived when it began, so that a flood of them
 * cannot starve the timers.
 */
public final class RealTimeLoop implements TrialLoop {

  private final long originNanos = System.nanoTime();

  /** Used only in the loop's thread. */
  private final TimerQueue timers = new TimerQueue();

  private ArrayDeque<Runnable> round = new ArrayDeque<>();
  private boolean isTurnOfTimer;

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition wakeUp = lock.newCondition();
  private ArrayDeque<Runnable> arrived = new ArrayDeque<>();
  private volatile boolean stopped;

  @Override
  public long now() {
    return System.nanoTime() - originNanos;
  }

  @Override
  public Timer schedule(long atNanos, Runnable task) {
    return timers.add(atNanos, task);
  }

  @Override
  public void execute(Runnable task) {
    lock.lock();
    try {
      arrived.add(task);
      wakeUp.signal();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void stop() {
    lock.lock();
    try {
      stopped = true;
      wakeUp.signal();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void run() throws InterruptedException {
    runTasksUntil(() -> false);
  }

  @Override
  public boolean runUntil(BooleanSupplier isDone) {
    try {
      runTasksUntil(isDone);
      return !stopped;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void runTasksUntil(BooleanSupplier isDone) throws InterruptedException {
    while (!stopped && !isDone.getAsBoolean()) {
      if (!round.isEmpty()) {
        round.remove().run();
      } else if (isTurnOfTimer) {
        isTurnOfTimer = false;
        TimerQueue.Task first = timers.first();
        if (first != null && first.at() <= now()) {
          timers.removeFirst();
          first.body().run();
        }
      } else {
        round = awaitAndTake(round);
        isTurnOfTimer = true;
      }
    }
  }

  /**
   * Waits until a task has arrived or a timer is due, and takes all tasks that have arrived.
   *
   * @param empty an empty queue for the tasks that arrive from now on
   */
  private ArrayDeque<Runnable> awaitAndTake(ArrayDeque<Runnable> empty)
      throws InterruptedException {
    lock.lock();
    try {
      boolean due = false;
      while (!stopped && arrived.isEmpty() && !due) {
        TimerQueue.Task first = timers.first();
        if (first == null) {
          wakeUp.await();
        } else {
          long waitNanos = first.at() - now();
          due = waitNanos <= 0;
          if (!due) {
            wakeUp.awaitNanos(waitNanos);
          }
        }
      }
      ArrayDeque<Runnable> taken = arrived;
      arrived = empty;
      return taken;
    } finally {
      lock.unlock();
    }
  }
}
