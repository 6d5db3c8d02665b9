package dev.ordeal.recovery;

import dev.ordeal.runner.cells.RecoveryResult;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;

/**
 * How a stack behaved before its first fault.
 *
 * @param runNanos the length of a run that passes
 * @param startNanos how long each service had run by then, which is at least the time it needs to
 *     start
 */
public record Baseline(long runNanos, Map<String, Long> startNanos) {

  /** With the pause before the next run, a suspicion of a quick stack comes within a minute. */
  private static final Duration LATEST_SUSPICION = Duration.ofSeconds(40);

  /** Returns the time after which a run hangs. */
  public Duration runLimit() {
    return RecoveryResult.SLACK.plusNanos(3 * runNanos).truncatedTo(ChronoUnit.SECONDS);
  }

  /** A start after a kill may take longer than the first one, as when it replays a log. */
  public long waitAfterRestart(String service) {
    return RecoveryResult.SLACK.toNanos() + 2 * startNanos.getOrDefault(service, 0L);
  }

  /** Returns about how long the stack takes to start. */
  public Duration startLength() {
    return Duration.ofNanos(startNanos.values().stream().reduce(0L, Math::max));
  }

  /** Returns how long the runs of the tests take while a stack that works is watched. */
  public Duration runsOfWatch() {
    return Duration.ofNanos((Watch.usualRuns(runNanos) + 1) * runNanos);
  }

  long longestWait() {
    return startNanos.keySet().stream()
        .mapToLong(this::waitAfterRestart)
        .max()
        .orElse(RecoveryResult.SLACK.toNanos());
  }

  /**
   * Returns how long the tests may fail after a fault before a suspicion is told. A service that
   * starts again gets longer than its first start took.
   */
  public long suspicionNanos() {
    return Math.max(
        startLength().plus(RecoveryResult.SLACK.dividedBy(6)).toNanos(),
        Math.min(LATEST_SUSPICION.toNanos(), longestWait() / 2));
  }

  /** Returns how long a stack that works is watched. */
  public Duration watchLength() {
    return Duration.ofNanos(
        Math.max(RecoveryResult.WATCH_NANOS, Watch.usualRuns(runNanos) * runNanos) + runNanos);
  }
}
