package dev.ordeal.harness.drive.commands;

import dev.ordeal.harness.drive.RunningTrial;
import dev.ordeal.harness.environment.CallTaps;
import dev.ordeal.harness.environment.Containers;
import dev.ordeal.harness.recovery.Baseline;
import dev.ordeal.harness.recovery.BrokenCall;
import dev.ordeal.harness.recovery.ControlRule;
import dev.ordeal.harness.recovery.DiscardedFiles;
import dev.ordeal.harness.recovery.Observation;
import dev.ordeal.harness.recovery.Patience;
import dev.ordeal.harness.recovery.RecoveryListener;
import dev.ordeal.harness.recovery.RecoveryResult;
import dev.ordeal.harness.recovery.RecoveryRule;
import dev.ordeal.harness.recovery.Rule;
import dev.ordeal.harness.recovery.ServiceFault;
import dev.ordeal.harness.recovery.SetupRule;
import dev.ordeal.harness.recovery.StartRule;
import dev.ordeal.harness.recovery.Urgency;
import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.harness.target.ServicesTarget.Service;
import dev.ordeal.harness.target.TestSuite;
import dev.ordeal.harness.walk.Walk;
import dev.ordeal.harness.walk.WalkStep;
import dev.ordeal.workload.settings.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/**
 * Runs a stack's ordinary tests and restarts its services, as the {@link Rule}s of recovery ask.
 */
final class RecoveryCheck implements OwnTests, RuleFollower.Check {
  private static final long GLANCE_NANOS = 200_000_000L;

  private final TestSuite suite;
  private final Settings settings;
  private RunningTrial trial;
  private Driving driver;
  private CommandHistory history;
  private SuiteRunner tests;
  private ServiceExits exits;
  private RecoveryEvidence evidence;
  private Optional<ItemClients> items;
  private Optional<CallSteps> calls = Optional.empty();
  private Optional<Baseline> baseline = Optional.empty();
  private RecoveryListener listener;
  private long lastRunNanos;

  /** How long the runs before the first fault have waited for their turns. */
  private long waitedAtStartNanos;

  private long lateNanos;
  private boolean isOver;

  /** Whether the tests passed at the end of the last recovery, if only after a restart. */
  private boolean mayGoOn;

  /** Since when the stack is known to work, and the steps that were taken until then. */
  private long soundNanos;

  private int soundSteps;
  private int soundFaults;
  private final List<Observation> runsInFaults = new ArrayList<>();
  private boolean passedInFault;

  /** The result of the last step that checked the stack. */
  private Optional<RecoveryResult> checked = Optional.empty();

  /** What a first look has seen. The trial goes on after it, but can no longer pass. */
  private Optional<RecoveryResult> suspicion = Optional.empty();

  RecoveryCheck(TestSuite suite, Settings settings) {
    this.suite = suite;
    this.settings = settings;
  }

  private long now() {
    return trial.scheduler().now();
  }

  @Override
  public void begin(RunningTrial trial, Optional<Walk> walk, Driving driver) {
    this.trial = trial;
    this.driver = driver;
    history = new CommandHistory(trial.recorder());
    listener = walk.orElse(null) instanceof RecoveryListener own ? own : RecoveryListener.NONE;
    exits = new ServiceExits((Containers) trial.deployment());
    evidence = new RecoveryEvidence(trial, settings);
    items =
        suite
            .items()
            .map(commands -> new ItemClients(trial, history, commands, settings, evidence.stops()));
    if (!listener.equals(RecoveryListener.NONE)) {
      endIfUnwanted();
    }
    if (suite.setup().isEmpty()) {
      start(walk);
      return;
    }
    tests =
        new SuiteRunner(
            trial.scheduler(),
            history,
            PlacedCheck.of(trial, suite.setup().get()).subList(0, 1),
            OptionalInt::empty,
            listener);
    follow(
        new SetupRule(now(), settings.get(CommandWorkload.SETUP_LIMIT)),
        result -> {
          if (result.outcome().isPass()) {
            start(walk);
          } else {
            end(result);
          }
        });
  }

  private void start(Optional<Walk> walk) {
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
            listener);
    follow(
        new StartRule(now(), settings.get(CommandWorkload.SETUP_LIMIT)),
        result -> started(result, walk));
  }

  private void started(RecoveryResult result, Optional<Walk> walk) {
    if (result.outcome().isPass()) {
      Map<String, Long> startNanos = exits.watchRunning(waitedAtStartNanos);
      // A service may have been starting while this copy waited, and no wait must shrink by that.
      listener
          .firstBaseline()
          .ifPresent(
              first ->
                  startNanos.replaceAll(
                      (name, own) -> Math.max(own, first.startNanos().getOrDefault(name, 0L))));
      baseline = Optional.of(new Baseline(lastRunNanos, startNanos));
      soundNanos = now();
      listener.started(baseline.get());
      evidence.beforeFirstFault();
      Runnable faults = () -> amidWrites(() -> driver.beginFaults(walk));
      items.ifPresentOrElse(
          clients -> clients.learn(unfit -> unfit.ifPresentOrElse(this::endUnfit, faults)), faults);
    } else {
      end(result);
    }
  }

  @Override
  public void take(WalkStep step, Runnable then) {
    if (step instanceof WalkStep.RunSuite run) {
      tests.run(
          runLimit(),
          Urgency.HIGH,
          done -> {
            ranInFault(done);
            if (run.waits()) {
              lateNanos = done.waitedNanos();
              then.run();
            }
          });
      if (!run.waits()) {
        then.run();
      }
    } else if (step instanceof WalkStep.WatchSuite watch) {
      watch(watch, result -> goOn(result, Patience.FULL, then));
    } else if (step instanceof WalkStep.LearnCalls) {
      items.ifPresentOrElse(each -> each.stop(() -> learnCalls(then)), () -> learnCalls(then));
    } else if (step instanceof WalkStep.BreakCall broken) {
      CallSteps learned = calls.orElseThrow();
      items.filter(any -> learned.unjudged().isEmpty()).ifPresent(ItemClients::forget);
      learned.take(
          broken, listener.patience() == Patience.FIRST_LOOK ? Duration.ZERO : limit(), then);
    } else if (step instanceof WalkStep.AwaitSuite) {
      Patience patience = listener.patience();
      awaitRecovery(patience, result -> goOn(result, patience, then));
    } else if (hasNewFaults()) {
      awaitRecovery(Patience.FULL, result -> goOn(result, Patience.FULL, this::runWhileDown));
    } else {
      runWhileDown();
    }
  }

  private void learnCalls(Runnable then) {
    if (calls.isEmpty()) {
      CallTaps taps = ((Containers) trial.deployment()).taps(suite.ownService());
      calls =
          Optional.of(
              new CallSteps(
                  trial.scheduler(),
                  new RunRecorder(trial.scheduler(), taps, tests, runLimit(), items)));
    }
    calls
        .get()
        .learn(
            map -> {
              listener.learned(map);
              then.run();
            },
            why -> end(RecoveryResult.of(RecoveryResult.Outcome.UNCLEAR, why)));
  }

  @Override
  public int brokenCalls() {
    return calls.map(CallSteps::hits).orElse(0);
  }

  private Optional<CallBreaker> brokenCall() {
    return calls.flatMap(CallSteps::unjudged);
  }

  private Duration limit() {
    return settings.get(CommandWorkload.RECOVERY_LIMIT);
  }

  /** The faults of a node's links also hit the tests that reach it from the host. */
  @Override
  public void taking(WalkStep step) {
    Containers containers = (Containers) trial.deployment();
    if (step instanceof WalkStep.Out out && out.way() == WalkStep.Way.CUT) {
      out.nodes().forEach(node -> containers.hinderHost(node, true, 0));
    } else if (step instanceof WalkStep.Slow slow && slow.part() == WalkStep.Part.LINKS) {
      slow.nodes().forEach(node -> containers.hinderHost(node, false, slow.nanos()));
    } else if (step instanceof WalkStep.Back || step instanceof WalkStep.Fast) {
      (step instanceof WalkStep.Back ? step.nodes() : trial.deployment().cluster().nodes())
          .forEach(node -> containers.hinderHost(node, false, 0));
    }
    if (!(step instanceof WalkStep.Wait)) {
      lateNanos = 0;
    }
  }

  /** A fault must not last longer because the run in its middle has waited for its turn. */
  @Override
  public long lateNanos() {
    return lateNanos;
  }

  /** Where downtime is forbidden and no clients write, a run of the tests must meet the stop. */
  @Override
  public void stopping(String node, Runnable stop) {
    Runnable counted =
        () -> {
          evidence.stops().began(node, now());
          stop.run();
        };
    if (items.isEmpty() && settings.get(CommandWorkload.NO_DOWNTIME) && tests.isIdle()) {
      evidence.aimedAtStop(baseline.orElseThrow().runNanos());
      tests.run(
          runLimit(),
          Urgency.HIGH,
          () -> trial.scheduler().schedule(now() + baseline.orElseThrow().runNanos() / 2, counted),
          this::ranInFault);
    } else {
      counted.run();
    }
  }

  @Override
  public void stopped(String node) {
    evidence.stopped(node);
  }

  @Override
  public void discarded(DiscardedFiles files) {
    evidence.discarded(files);
  }

  /** Clients that kept writing would mix their calls with those of the tests. */
  private void amidWrites(Runnable then) {
    items.filter(any -> calls.isEmpty()).ifPresentOrElse(clients -> clients.start(then), then);
  }

  private void awaitRecovery(Patience patience, Consumer<RecoveryResult> then) {
    tests.whenIdle(
        () -> {
          RecoveryRule rule = recovery(patience);
          follow(
              rule,
              patience == Patience.FIRST_LOOK ? Urgency.FOLLOWED : Urgency.HIGH,
              result -> judgeCall(rule, result, judged -> judgeItems(judged, patience, then)));
        });
  }

  private void judgeCall(RecoveryRule rule, RecoveryResult result, Consumer<RecoveryResult> then) {
    mayGoOn = rule.wasRepaired() || result.outcome().isPass();
    brokenCall().ifPresentOrElse(call -> call.judge(result, rule, then), () -> then.accept(result));
  }

  /** Items come first and alone, since the tests are not to blame for a backlog. */
  private void watch(WalkStep.WatchSuite step, Consumer<RecoveryResult> then) {
    Runnable ofTests = () -> follow(new ControlRule(baseline.orElseThrow(), step, now()), then);
    if (items.isEmpty()) {
      ofTests.run();
      return;
    }
    items.get().writeAtLeast(step.items());
    Consumer<RecoveryResult> next =
        judged -> {
          if (judged.outcome().isPass()) {
            ofTests.run();
          } else {
            then.accept(ControlRule.withItems(judged));
          }
        };
    trial
        .scheduler()
        .schedule(
            now() + Math.max(step.nanos(), baseline.orElseThrow().watchLength().toNanos()),
            () ->
                items
                    .get()
                    .judge(RecoveryResult.of(RecoveryResult.Outcome.RECOVERED, ""), limit(), next));
  }

  private void judgeItems(RecoveryResult result, Patience patience, Consumer<RecoveryResult> then) {
    if (items.isEmpty() || !result.outcome().isPass()) {
      then.accept(result);
    } else if (calls.isEmpty()) {
      items.get().judge(result, limit(), then);
    } else {
      // The item of a broken call may have been refused, which says nothing of later ones.
      Duration wait =
          patience == Patience.FIRST_LOOK ? patience.of(limit(), baseline.orElseThrow()) : limit();
      items.get().writeOne(() -> items.get().judge(result, wait, then));
    }
  }

  private void endUnfit(String why) {
    end(RecoveryResult.of(RecoveryResult.Outcome.UNUSABLE_TESTS, why));
  }

  private void ranInFault(Observation run) {
    listener.observed(run);
    runsInFaults.add(run);
    if (!suite.isOfHealth()) {
      evidence.stops().requestEnded(run.beganNanos(), tests::runsOn, run.testError());
    }
    passedInFault |=
        run.testError().isEmpty()
            && !trial.nemesis().inForce().isEmpty()
            && trial.nemesis().changedAtNanos() <= run.beganNanos();
  }

  private void goOn(RecoveryResult plain, Patience patience, Runnable then) {
    RecoveryResult result = tell(plain);
    if (patience == Patience.BRIEF && result.outcome() == RecoveryResult.Outcome.BROKEN) {
      record(
          RecoveryResult.of(
              RecoveryResult.Outcome.UNCLEAR,
              "This copy only looked for the stuck service, and waited too briefly for a verdict. "
                  + result.words()));
      return;
    }
    if (patience == Patience.FIRST_LOOK && result.outcome().isFailure()) {
      suspicion =
          Optional.of(
              RecoveryResult.of(
                  RecoveryResult.Outcome.UNCLEAR,
                  "This copy only looked for suspects, which others confirm. " + result.words()));
      if (!mayGoOn) {
        record(suspicion.get());
        return;
      }
    } else if (!result.outcome().isPass()) {
      record(result);
      return;
    }
    checked = suspicion.or(() -> Optional.of(result));
    soundNanos = now();
    soundSteps = driver.taken().size();
    runsInFaults.clear();
    passedInFault = false;
    amidWrites(then);
  }

  /**
   * Any command fails in a stopped container, so the service that runs the tests stays up if there
   * are others. Tests on the host may enter any container, so they find idle ones.
   */
  private void runWhileDown() {
    Containers containers = (Containers) trial.deployment();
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
        .execute(
            () ->
                tests.run(
                    runLimit(), Urgency.USUAL, run -> end(ControlRule.whileDown(run, stopped))));
  }

  /** The final phase would wait for the nodes, and so hide how long the recovery takes. */
  @Override
  public void afterWalk(Runnable heal) {
    conclude();
  }

  @Override
  public void conclude() {
    if (!listener.isWanted()) {
      endIfUnwanted();
    } else if (hasNewFaults()) {
      awaitRecovery(Patience.FULL, this::end);
    } else if (checked.isPresent() && newSteps().isEmpty()) {
      record(checked.get());
    } else {
      watch(WalkStep.WatchSuite.USUAL, this::end);
    }
  }

  private void endIfUnwanted() {
    if (listener.isWanted()) {
      trial.scheduler().schedule(now() + GLANCE_NANOS, this::endIfUnwanted);
    } else if (!isOver) {
      checked
          .filter(any -> !hasNewFaults() && runsInFaults.stream().allMatch(Observation::isGood))
          .ifPresentOrElse(
              this::record,
              () ->
                  end(
                      RecoveryResult.of(
                          RecoveryResult.Outcome.UNCLEAR,
                          "The search no longer needed this copy, and ended it early.")));
    }
  }

  private boolean hasNewFaults() {
    return trial.nemesis().changedAtNanos() >= soundNanos;
  }

  private RecoveryRule recovery(Patience patience) {
    Optional<BrokenCall> call = brokenCall().map(CallBreaker::seen);
    brokenCall().flatMap(CallBreaker::brokenRun).ifPresent(runsInFaults::add);
    // A first look restarts the caller first, and believes that if it helps.
    Optional<String> caller =
        call.filter(any -> patience == Patience.FIRST_LOOK)
            .map(each -> each.step().call().caller());
    RecoveryRule.Faults faults =
        new RecoveryRule.Faults(
            soundNanos,
            Math.max(soundNanos, trial.nemesis().changedAtNanos()),
            List.copyOf(runsInFaults),
            exits.look(),
            passedInFault || call.filter(BrokenCall::testsPassed).isPresent());
    return new RecoveryRule(
        baseline.orElseThrow(),
        faults,
        limit(),
        patience,
        suspects(),
        () -> caller.or(listener::knownStuck),
        suite.isOfHealth());
  }

  private List<Service> services() {
    return ServicesTarget.servicesOf(trial.target());
  }

  @Override
  public List<WalkStep> newSteps() {
    return driver.taken().stream().skip(soundSteps).toList();
  }

  /** Those that depend on a faulted service come first. */
  private List<String> suspects() {
    List<String> faulted = ServiceFault.hitBy(trial.target(), newSteps());
    return services().stream()
        .sorted(Comparator.comparing(each -> Collections.disjoint(each.dependencies(), faulted)))
        .map(Service::name)
        .toList();
  }

  private Duration runLimit() {
    return baseline.map(Baseline::runLimit).orElse(settings.get(CommandWorkload.LIMIT));
  }

  private void follow(Rule rule, Consumer<RecoveryResult> then) {
    follow(rule, Urgency.USUAL, then);
  }

  private void follow(Rule rule, Urgency urgency, Consumer<RecoveryResult> then) {
    new RuleFollower(trial, driver, listener, evidence, this, rule).follow(urgency, then);
  }

  @Override
  public void observe(Urgency urgency, Consumer<Observation> then) {
    tests.run(
        runLimit(),
        urgency,
        () -> calls.ifPresent(CallSteps::checking),
        run -> {
          Optional<String> interference =
              ((Containers) trial.deployment()).interference(baseline.isEmpty());
          if (interference.isPresent()) {
            endUnfit(interference.get());
            return;
          }
          lastRunNanos = run.endedNanos() - run.beganNanos();
          waitedAtStartNanos += baseline.isEmpty() ? run.waitedNanos() : 0;
          Observation seen = run.with(exits.look());
          calls.ifPresent(each -> each.checked(seen));
          then.accept(seen);
        });
  }

  private RecoveryResult tell(RecoveryResult plain) {
    RecoveryResult result =
        evidence.complete(
            plain, newSteps(), soundNanos, items, brokenCall().map(CallBreaker::seen));
    calls.ifPresent(CallSteps::markJudged);
    listener.decided(result, trial.recorder().effectiveFaults() > soundFaults);
    soundFaults = trial.recorder().effectiveFaults();
    return result;
  }

  private void end(RecoveryResult result) {
    record(tell(result));
  }

  private void record(RecoveryResult result) {
    if (!isOver) {
      isOver = true;
      history.recovered(result);
      driver.endTrial();
    }
  }
}
