package dev.ordeal.recovery.check;

import dev.ordeal.environments.Containers;
import dev.ordeal.harness.target.TestSuite;
import dev.ordeal.recovery.Baseline;
import dev.ordeal.recovery.ControlRule;
import dev.ordeal.recovery.Coordinator;
import dev.ordeal.recovery.CopyEvent;
import dev.ordeal.recovery.Observation;
import dev.ordeal.recovery.RunningCopy;
import dev.ordeal.recovery.Urgency;
import dev.ordeal.recovery.calls.CallNames;
import dev.ordeal.recovery.calls.Resender;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.owntests.CommandHistory;
import dev.ordeal.runner.owntests.CommandWorkload;
import dev.ordeal.workload.settings.Settings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs the set-up and the tests of one stack, and learns its {@link Baseline} from them. */
final class TestRuns {
  private static final long SECOND = 1_000_000_000L;

  /** A start that a refused connection holds up is to be reported within a minute. */
  private static final Duration PATIENCE_AFTER_REFUSAL = Duration.ofSeconds(40);

  private final RunningCopy copy;
  private final Containers containers;
  private final TestSuite suite;
  private final Settings settings;
  private final Coordinator coordinator;
  private final CommandHistory history;
  private final Optional<ItemClients> items;
  private final SuiteRunner tests;
  private final ServiceExits exits;
  private final Resender resender;

  /** Takes the place of the tests until the set-up has succeeded. */
  private Optional<SuiteRunner> setup;

  private Optional<Baseline> baseline = Optional.empty();
  private Optional<Supplier<Optional<String>>> replacement = Optional.empty();
  private long lastRunNanos;
  private long firstPassNanos = Long.MAX_VALUE;
  private BooleanSupplier isTrafficWriting = () -> false;
  private volatile boolean runsAlone;

  /** The time before the first fault that went to waiting for turns. */
  private long waitedAtStartNanos;

  TestRuns(
      RunningCopy copy,
      TestSuite suite,
      Settings settings,
      CommandHistory history,
      Optional<ItemClients> items,
      Coordinator coordinator) {
    this.copy = copy;
    this.suite = suite;
    this.settings = settings;
    this.items = items;
    this.history = history;
    this.coordinator = coordinator;
    containers = copy.containers();
    exits = new ServiceExits(containers);
    resender = new Resender(containers::sender);

    setup =
        suite
            .setup()
            .filter(any -> !coordinator.hasKeptData())
            .map(command -> PlacedCheck.of(copy, command).subList(0, 1))
            .map(parts ->
                new SuiteRunner(copy.scheduler(), history, parts, OptionalInt::empty, coordinator));
    tests =
        new SuiteRunner(
            copy.scheduler(),
            history,
            suite.checks().stream().flatMap(check -> PlacedCheck.of(copy, check).stream()).toList(),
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
    return baseline
        .or(() -> coordinator.firstBaseline().filter(any -> setup.isEmpty()))
        .map(Baseline::runLimit)
        .orElse(settings.get(CommandWorkload.LIMIT));
  }

  /** Begins a run of the tests beside the check, without a look at the services. */
  void begin(Urgency urgency, Runnable beginning, Consumer<Observation> then) {
    tests.run(
        limit(),
        urgency,
        go -> {
          beginning.run();
          go.run();
        },
        then);
  }

  Observation run(Urgency urgency, Runnable beginning) {
    return runAlone(tests, urgency, beginning);
  }

  /** Sets what tells whether a write of Ordeal is under way, which a run then waits for. */
  void waitFor(BooleanSupplier isWriting) {
    isTrafficWriting = isWriting;
  }

  /** Returns whether a run is under way that the traffic is to leave alone. Any thread may ask. */
  boolean runsAlone() {
    return runsAlone;
  }

  /** Has something else judge the copy from now on. It blocks, and returns its error. */
  void replaceTests(Supplier<Optional<String>> judge) {
    replacement = Optional.of(judge);
  }

  private Observation runAlone(SuiteRunner runner, Urgency urgency, Runnable beginning) {
    if (replacement.isPresent()) {
      long beganNanos = copy.now();
      beginning.run();
      Optional<String> error = replacement.get().get();
      return new Observation(beganNanos, copy.now(), 0, error, error.orElse(""), List.of());
    }
    Consumer<Runnable> gate =
        go -> {
          runsAlone = true;
          afterWrites(
              copy.now() + SECOND / 2,
              () -> {
                beginning.run();
                go.run();
              });
        };
    Observation run = copy.await(then -> runner.run(limit(), urgency, gate, then));
    runsAlone = false;
    return run;
  }

  private void afterWrites(long untilNanos, Runnable then) {
    if (copy.now() < untilNanos && isTrafficWriting.getAsBoolean()) {
      copy.scheduler().schedule(copy.now() + SECOND / 50, () -> afterWrites(untilNanos, then));
    } else {
      then.run();
    }
  }

  /** Kills a run that the end of the trial has interrupted. */
  void abandon() {
    setup.orElse(tests).abandon();
  }

  /**
   * Waits while a service is starting by its health check. Tests would take the processor from it,
   * and fail halfway.
   */
  void awaitHealth(long untilNanos) {
    while (copy.now() < untilNanos
        && containers
            .egress()
            .filter(way ->
                !way.newRefusals().isEmpty()
                    && way.sinceFirstRefusal().compareTo(PATIENCE_AFTER_REFUSAL) >= 0)
            .isEmpty()
        && containers.unhealthy().stream().anyMatch(Containers.Unhealthy::isStarting)) {
      coordinator.tell(new CopyEvent.Working("waiting for the health checks"));
      copy.sleepUntil(copy.now() + SECOND / 2);
    }
  }

  Observation run() {
    return run(Urgency.USUAL, () -> {});
  }

  void awaitIdle() {
    copy.<Boolean>await(then -> tests.whenIdle(() -> then.accept(true)));
  }

  /** Runs tests that have just failed without a fault again, and returns whether they soon pass. */
  boolean passAgain() {
    for (int failed = 1; failed < ControlRule.LASTING; failed++) {
      copy.sleepUntil(copy.now() + Duration.ofSeconds(1).toNanos());
      if (run().isGood()) {
        return true;
      }
    }
    return false;
  }

  /** Runs one of the user's own faults, in one replica or on the host. */
  Observation act(String name) {
    TestSuite.Check command = suite.actions().get(name);
    if (command instanceof TestSuite.OnHost) {
      awaitIdle(); // A copy has only one turn at a time.
    }
    SuiteRunner runner =
        new SuiteRunner(
            copy.scheduler(),
            history,
            PlacedCheck.of(copy, command).subList(0, 1),
            OptionalInt::empty,
            coordinator);
    return copy.await(
        then -> runner.run(settings.get(CommandWorkload.LIMIT), Urgency.HIGH, Runnable::run, then));
  }

  /** Returns a new recorder, which knows no answers. */
  RunRecorder recorder(CallNames names) {
    return new RunRecorder(copy, containers.taps(suite.ownService()), this, items, names);
  }

  boolean needsSetup() {
    return setup.isPresent();
  }

  void endSetup() {
    setup = Optional.empty();
  }

  /** Runs the set-up or the tests, and adds the services that are in trouble. */
  Observation observe(Urgency urgency, Runnable beginning) {
    Observation run = runAlone(setup.orElse(tests), urgency, beginning);
    Optional<String> interference = containers.interference(baseline.isEmpty());
    if (interference.isPresent()) {
      throw NoVerdict.ofUnusableTests(interference.get());
    }
    lastRunNanos = run.endedNanos() - run.beganNanos();
    firstPassNanos =
        run.isGood() && setup.isEmpty()
            ? Math.min(firstPassNanos, run.endedNanos())
            : firstPassNanos;
    waitedAtStartNanos += baseline.isEmpty() ? run.waitedNanos() : 0;
    return run.with(exits.look());
  }

  /** Hears the last run before the first fault, which no tap has slowed. */
  void ranAfterFlows(Observation run) {
    lastRunNanos = run.endedNanos() - run.beganNanos();
  }

  /** Returns the services that are down, or have crashed since the last run. */
  List<Observation.Exit> newExits() {
    return exits.look();
  }

  /** Takes the baseline, since the tests have just passed on a new stack. */
  void started() {
    Map<String, Long> startNanos = exits.watchRunning(waitedAtStartNanos);
    // A service may have been starting while this copy waited, and no wait must shrink by that.
    coordinator
        .firstBaseline()
        .ifPresent(first ->
            startNanos.replaceAll(
                (name, own) -> Math.max(own, first.startNanos().getOrDefault(name, 0L))));
    baseline = Optional.of(new Baseline(lastRunNanos, startNanos));
    coordinator.tell(new CopyEvent.Started(baseline.get()));
  }

  long firstPassNanos() {
    return firstPassNanos;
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
  RecoveryResult runWhileDown() {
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
    copy.sleepUntil(copy.now()); // The loop first takes note of the kills.
    return ControlRule.whileDown(run(), stopped);
  }
}
