package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.environments.ErrorLines;
import dev.ordeal.environments.simulated.image.ImageConfig;
import dev.ordeal.simulator.Host;
import dev.ordeal.simulator.LinuxHost;
import dev.ordeal.simulator.linux.Exec;
import dev.ordeal.simulator.linux.Execution;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs a container's health check by Docker's rules, from one start of the container until its end.
 * With shortcuts it stops at the first success, since only {@code depends_on} reads the result.
 */
final class HealthMonitor {
  enum Health {
    STARTING,
    HEALTHY,
    UNHEALTHY
  }

  private final SimulationLoop loop;
  private final Host host;
  private final ImageConfig.HealthCheck check;
  private final long endOfStart;
  private Optional<Execution> last = Optional.empty();
  private Health health = Health.STARTING;
  private int failures;
  private boolean stopped;
  private boolean isSkipped;

  HealthMonitor(SimulationLoop loop, Host host, ImageConfig.HealthCheck check) {
    this.loop = loop;
    this.host = host;
    this.check = check;
    endOfStart = loop.now() + check.startPeriod().toNanos();
    scheduleNext();
  }

  Health health() {
    return health;
  }

  /** Returns whether the check still runs, and has passed the last time. */
  boolean passes() {
    return !isSkipped && health == Health.HEALTHY && failures == 0;
  }

  /** Returns the last words of the last check. */
  Optional<String> lastLine() {
    return ErrorLines.lastWords(
        last.stream()
            .flatMap(run -> Stream.of(run.output(), run.errors()))
            .flatMap(bytes -> new String(bytes, StandardCharsets.UTF_8).lines())
            .toList());
  }

  void stop() {
    stopped = true;
  }

  private boolean isInStartPeriod() {
    return health == Health.STARTING && loop.now() < endOfStart;
  }

  private void scheduleNext() {
    loop.after((isInStartPeriod() ? check.startInterval() : check.interval()).toNanos(), this::run);
  }

  private void run() {
    isSkipped = !stopped && health == Health.HEALTHY && loop.tryShortcut();
    if (stopped || isSkipped) {
      return;
    }
    if (host.isPaused()) {
      scheduleNext();
      return;
    }
    boolean counts = !isInStartPeriod();
    Execution execution =
        new LinuxHost(host).exec(new Exec(check.command()), code -> ended(code, counts));
    last = Optional.of(execution);
    loop.after(
        check.timeout().toNanos(),
        () -> {
          if (!stopped && execution.exitCode().isEmpty()) {
            execution.kill();
          }
        });
  }

  private void ended(int code, boolean counts) {
    if (stopped) {
      return;
    }
    if (code == 0) {
      failures = 0;
      health = Health.HEALTHY;
    } else if (counts && ++failures >= check.retries()) {
      health = Health.UNHEALTHY;
    }
    scheduleNext();
  }
}
