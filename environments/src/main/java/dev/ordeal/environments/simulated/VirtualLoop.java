package dev.ordeal.environments.simulated;

import dev.ordeal.environments.TimerQueue;
import dev.ordeal.environments.TrialLoop;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * An event loop in virtual time: the clock jumps to the due time of the next task.
 *
 * <p>Tasks that are due at the same time run in the order in which they were scheduled, so every
 * run is reproducible.
 */
public final class VirtualLoop implements TrialLoop {

  private final TimerQueue timers = new TimerQueue();

  /**
   * Tasks from other threads. Only the interruption of a trial uses this; the run is not
   * reproducible after that.
   */
  private final Queue<Runnable> arrived = new ConcurrentLinkedQueue<>();

  private volatile boolean stopped;
  private long now;

  @Override
  public long now() {
    return now;
  }

  @Override
  public Timer schedule(long atNanos, Runnable body) {
    return timers.add(Math.max(now, atNanos), body);
  }

  @Override
  public void execute(Runnable task) {
    arrived.add(task);
  }

  /**
   * Runs tasks without ever waiting, until {@link #stop}.
   *
   * @throws IllegalStateException if no tasks are left before that, since nothing could ever happen
   *     again
   */
  @Override
  public void run() {
    while (!stopped) {
      if (!step(Long.MAX_VALUE)) {
        throw new IllegalStateException(
            "no events are left in the simulated world, and the loop was not stopped");
      }
    }
  }

  /** Runs all tasks that are due up to a time. */
  public void runUntil(long endNanos) {
    boolean more = true;
    while (more) {
      more = step(endNanos);
    }
  }

  @Override
  public void stop() {
    stopped = true;
  }

  private boolean step(long endNanos) {
    Runnable next = arrived.poll();
    if (next != null) {
      next.run();
      return true;
    }
    TimerQueue.Task task = timers.first();
    if (task == null || task.at() > endNanos) {
      return false;
    }
    timers.removeFirst();
    now = task.at();
    task.body().run();
    return true;
  }
}
