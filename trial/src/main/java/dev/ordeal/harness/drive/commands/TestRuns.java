package dev.ordeal.harness.drive.commands;

import dev.ordeal.harness.drive.RunningTrial;
import dev.ordeal.harness.environment.Containers;
import dev.ordeal.harness.recovery.Baseline;
import dev.ordeal.harness.recovery.ControlRule;
import dev.ordeal.harness.recovery.Coordinator;
import dev.ordeal.harness.recovery.Observation;
import dev.ordeal.harness.recovery.RecoveryListener;
import dev.ordeal.harness.recovery.RecoveryResult;
import dev.ordeal.harness.recovery.Urgency;
import dev.ordeal.harness.recovery.calls.Resender;
import dev.ordeal.harness.target.TestSuite;
import dev.ordeal.workload.settings.Settings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/** Runs the set-up and the tests of one stack, and learns its {@link Baseline} from them. */
final class TestRuns {
  private final RunningTrial trial;
  private final Containers containers;
  private final TestSuite suite;
  private final Settings settings;
  private final RecoveryListener listener;
  private final Optional<ItemClients> items;
  private final SuiteRunner tests;
  private final ServiceExits exits;
  private final Resender resender;

  /** Takes the place of the tests until the set-up has succeeded. */
  private Optional<SuiteRunner> setup;

  private Optional<Baseline> baseline = Optional.empty();
  private long lastRunNanos;

  /**
   * The time before the first fault that went to waiting for turns, and to checking the traffic.
   */
  private long waitedAtStartNanos;

  TestRuns(
      RunningTrial trial,
      TestSuite suite,
      Settings settings,
      CommandHistory history,
      Optional<ItemClients> items,
      RecoveryListener listener) {
    this.trial = trial;
    this.suite = suite;
    this.settings = settings;
    this.items = items;
    this.listener = listener;
    containers = (Containers) trial.deployment();
    exits = new ServiceExits(containers);
    resender = new Resender(containers::sender);
    Coordinator coordinator = listener.coordinator();
    setup =
        suite
            .setup()
            .map(command -> PlacedCheck.of(trial, command).subList(0, 1))
            .map(
                parts ->
                    new SuiteRunner(
                        trial.scheduler(), history, parts, OptionalInt::empty, coordinator));
    tests =
        new SuiteRunner(
            trial.scheduler(),
            history,
            suite.checks().stream()
                .flatMap(check -> PlacedCheck.of(trial, check).stream())
                .toList(),
            () ->
                suite.onlyWrites()
                    ? OptionalInt.of(items.orElseThrow().newId())
                    : OptionalInt.empty(),
            coordinator);
  }

  SuiteRunner tests() {
    return tests;
  }

  Resender resender() {
    return resender;
  }

  /** Returns the time after which a run hangs. */
  Duration limit() {
    return baseline.map(Baseline::runLimit).orElse(settings.get(CommandWorkload.LIMIT));
  }

  /** Runs the tests, without a look at the services. */
  void run(Urgency urgency, Runnable beginning, Consumer<Observation> then) {
    tests.run(limit(), urgency, beginning, then);
  }

  void run(Urgency urgency, Consumer<Observation> then) {
    run(urgency, () -> {}, then);
  }

  /** Returns a new recorder, which knows no names and no answers. */
  RunRecorder recorder() {
    return new RunRecorder(trial.scheduler(), containers.taps(suite.ownService()), this, items);
  }

  boolean needsSetup() {
    return setup.isPresent();
  }

  void endSetup() {
    setup = Optional.empty();
  }

  /**
   * Runs the set-up or the tests, and adds the services that are in trouble.
   *
   * @param interfered hears instead if the command has started or removed a part of the stack
   */
  void observe(
      Urgency urgency,
      Runnable beginning,
      Consumer<Observation> then,
      Consumer<String> interfered) {
    setup
        .orElse(tests)
        .run(
            limit(),
            urgency,
            beginning,
            run ->
                containers
                    .interference(baseline.isEmpty())
                    .ifPresentOrElse(
                        interfered,
                        () -> {
                          noteLength(run);
                          then.accept(run.with(exits.look()));
                        }));
  }

  /** Hears the last run before the first fault, and how long the check of the traffic has taken. */
  void ranBesideTraffic(Observation run, long checkNanos) {
    lastRunNanos = run.endedNanos() - run.beganNanos();
    waitedAtStartNanos += checkNanos;
  }

  private void noteLength(Observation run) {
    lastRunNanos = run.endedNanos() - run.beganNanos();
    waitedAtStartNanos += baseline.isEmpty() ? run.waitedNanos() : 0;
  }

  /** Returns the services that are down, or have crashed since the last run. */
  List<Observation.Exit> newExits() {
    return exits.look();
  }

  /** Takes the baseline, since the tests have just passed on a new stack. */
  void started() {
    Map<String, Long> startNanos = exits.watchRunning(waitedAtStartNanos);
    // A service may have been starting while this copy waited, and no wait must shrink by that.
    listener
        .coordinator()
        .firstBaseline()
        .ifPresent(
            first ->
                startNanos.replaceAll(
                    (name, own) -> Math.max(own, first.startNanos().getOrDefault(name, 0L))));
    baseline = Optional.of(new Baseline(lastRunNanos, startNanos));
    listener.started(baseline.get());
  }

  boolean hasStarted() {
    return baseline.isPresent();
  }

  Baseline baseline() {
    return baseline.orElseThrow();
  }

  /**
   * Stops the stack for good, and judges whether the tests fail. Any command fails in a stopped
   * container, so the service that runs the tests stays up if there are others. Tests on the host
   * may enter any container, so they find idle ones.
   */
  void runWhileDown(Consumer<RecoveryResult> then) {
    List<String> running =
        containers.statuses().stream()
            .filter(each -> each.life() != Containers.Life.STOPPED)
            .map(Containers.Status::service)
            .distinct()
            .toList();
    List<String> others = running.stream().filter(each -> !suite.runsIn(each)).toList();
    List<String> stopped =
        others.isEmpty() || suite.isOfHealth() || suite.onlyWrites() ? running : others;
    stopped.forEach(containers::killForGood);
    if (suite.runsOnHost()) {
      containers.leaveIdle(stopped);
    }
    trial
        .scheduler()
        .execute(() -> run(Urgency.USUAL, run -> then.accept(ControlRule.whileDown(run, stopped))));
  }
}
