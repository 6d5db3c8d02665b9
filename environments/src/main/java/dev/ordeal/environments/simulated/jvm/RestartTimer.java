package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.environments.stack.RestartPolicy;
import dev.ordeal.nemesis.Scheduler;
import java.util.Optional;

/** Applies a container's restart policy, with Docker's waits. */
final class RestartTimer {
  private static final long FIRST_WAIT_NANOS = 100_000_000L;
  private static final long LONGEST_WAIT_NANOS = 60_000_000_000L;

  /** After a run of this length, the wait is the first one again. */
  private static final long STABLE_NANOS = 10_000_000_000L;

  private final SimulationLoop loop;
  private final Runnable start;
  private Optional<Scheduler.Timer> pending = Optional.empty();
  private long startedAt;
  private long waitNanos;
  private int count;
  private int total;

  private boolean hasFailed;

  RestartTimer(SimulationLoop loop, Runnable start) {
    this.loop = loop;
    this.start = start;
  }

  /**
   * Called at each start. One that the policy has not caused resets the count, as {@code docker
   * start} does.
   */
  void started() {
    if (pending.isEmpty()) {
      count = 0;
      waitNanos = 0;
    }
    cancel();
    startedAt = loop.now();
  }

  /** Called when the container has ended by itself. */
  void ended(RestartPolicy policy, int exitCode) {
    hasFailed = exitCode != 0;
    if (policy.restarts(exitCode, count)) {
      count++;
      total++;
      boolean wasStable = loop.now() - startedAt >= STABLE_NANOS;
      waitNanos =
          wasStable
              ? FIRST_WAIT_NANOS
              : Math.min(LONGEST_WAIT_NANOS, Math.max(FIRST_WAIT_NANOS, 2 * waitNanos));
      pending = Optional.of(loop.schedule(loop.now() + waitNanos, start));
    }
  }

  long startedAt() {
    return startedAt;
  }

  boolean isPending() {
    return pending.isPresent();
  }

  /** Returns whether it was restarted after a failure, and may still be in a crash loop. */
  boolean isUnstable() {
    return count > 0 && hasFailed && loop.now() - startedAt < STABLE_NANOS;
  }

  /** Returns how often it was restarted. */
  int total() {
    return total;
  }

  /** Holds a pending restart back until the next call of {@link #started}. */
  void hold() {
    pending.ifPresent(Scheduler.Timer::cancel);
  }

  void cancel() {
    hold();
    pending = Optional.empty();
  }
}
