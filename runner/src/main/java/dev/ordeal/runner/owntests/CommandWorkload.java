package dev.ordeal.runner.owntests;

import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TestCommandsTarget;
import dev.ordeal.runner.cells.TrafficMode;
import dev.ordeal.runner.registry.Unlisted;
import dev.ordeal.workload.Generators;
import dev.ordeal.workload.Workload;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** The workload of test commands. It has no operations of its own. */
public record CommandWorkload(Settings settings) implements Unlisted {
  public static final Setting<Duration> LIMIT =
      new Setting<>(
          "command-limit",
          ValueType.duration(),
          Duration.ofMinutes(10),
          "How long a trial waits for a test command while there is no fault");

  public static final Setting<Duration> SETUP_LIMIT =
      new Setting<>(
          "setup-limit",
          ValueType.duration(),
          Duration.ofMinutes(5),
          "How long a fresh stack may take to get ready, or to report setup_complete");

  public static final Setting<Duration> RECOVERY_LIMIT =
      new Setting<>(
          "recovery-limit",
          ValueType.duration(),
          Duration.ofMinutes(3),
          "A slower recovery is a warning. A stack fails if it is still broken after more than twice this time");

  public static final Setting<Boolean> DOUBLES =
      new Setting<>(
          "allow-doubles", ValueType.flag(), false, "Whether an item may be finished twice");

  public static final Setting<Boolean> NO_DOWNTIME =
      new Setting<>(
          "no-downtime",
          ValueType.flag(),
          false,
          "Fail if a graceful stop drops a request or overruns its grace period");

  public static final Setting<Boolean> STRICT =
      new Setting<>(
          "strict", ValueType.flag(), false, "Count a warning as a failure, as --strict does");

  /**
   * A search on Docker turns it on. Scenarios that do not name it were recorded without traffic.
   */
  public static final Setting<TrafficMode> TRAFFIC =
      new Setting<>(
          "traffic",
          ValueType.oneOf(TrafficMode.class),
          TrafficMode.OFF,
          "Which requests of your tests Ordeal sends again on Docker or Kubernetes: all that cannot lead outside (auto, the default in a search), also writes where it cannot see the way out, only reads, or none; with tests, a run of them meets each fault");

  public CommandWorkload() {
    this(Settings.of(LIMIT, SETUP_LIMIT, RECOVERY_LIMIT, DOUBLES, NO_DOWNTIME, STRICT, TRAFFIC));
  }

  @Override
  public CommandWorkload with(Settings chosen) {
    return new CommandWorkload(chosen);
  }

  @Override
  public Workload draw(long seed) {
    return new Workload(
            TestCommandsTarget.NAME,
            Set.of(TestCommandsTarget.RUN),
            Generators.each(List.of()),
            Generators.each(List.of()),
            new CommandChecker())
        .withTimeout(TestCommandsTarget.RUN, settings.get(LIMIT));
  }

  @Override
  public Target target() {
    return new TestCommandsTarget();
  }
}
