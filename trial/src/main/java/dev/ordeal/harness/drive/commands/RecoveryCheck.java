package dev.ordeal.harness.drive.commands;

import dev.ordeal.harness.drive.RunningTrial;
import dev.ordeal.harness.environment.Containers;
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
import dev.ordeal.harness.recovery.TrafficNote;
import dev.ordeal.harness.recovery.Urgency;
import dev.ordeal.harness.recovery.calls.TrafficMode;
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
import java.util.Optional;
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
  private TestRuns runs;
  private RecoveryEvidence evidence;
  private Optional<ItemClients> items;
  private Optional<CallSteps> calls = Optional.empty();
  private TrafficMode mode;
  private TrafficSource source;
  private FaultTraffic traffic;
  private FaultMoments moments;
  private EgressCheck egress;

  /** Present from the beginning of an interrupted start until the tests have passed. */
  private Optional<FirstStart> firstStart = Optional.empty();

  private RecoveryListener listener;
  private long lateNanos;

  /** When the tests first passed. An interrupted start counts as a fault until then. */
  private long readyNanos;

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
    evidence = new RecoveryEvidence(trial, settings);
    items =
        suite
            .items()
            .map(commands -> new ItemClients(trial, history, commands, settings, evidence.stops()));
    if (!listener.equals(RecoveryListener.NONE)) {
      endIfUnwanted();
    }
    runs = new TestRuns(trial, suite, settings, history, items, listener);
    boolean interruptsStart = walk.filter(Walk::interruptsStart).isPresent();
    // Items that are handed in all the time are traffic enough, and health checks send no request.
    mode =
        interruptsStart || suite.onlyWrites() || suite.isOfHealth()
            ? TrafficMode.OFF
            : settings.get(CommandWorkload.TRAFFIC);
    source = new TrafficSource(trial, mode, runs, listener.coordinator());
    traffic = new FaultTraffic(trial.scheduler(), source, evidence);
    moments = new FaultMoments(trial, evidence, traffic, runs, this::ranInFault);
    egress = new EgressCheck(trial, source.recorder());
    if (interruptsStart) {
      driver.beginFaults(walk);
      return;
    }
    start(
        result -> {
          if (result.outcome().isPass()) {
            egress.started(
                settings.get(CommandWorkload.TRAFFIC),
                allowed -> {
                  allow(allowed);
                  beginTraffic(() -> started(() -> driver.beginFaults(walk)));
                },
                this::endUnfit);
          } else {
            end(result);
          }
        });
  }

  /** Runs the set-up until it succeeds, and then the tests until they pass. */
  private void start(Consumer<RecoveryResult> then) {
    Duration limit = settings.get(CommandWorkload.SETUP_LIMIT);
    if (!runs.needsSetup()) {
      follow(new StartRule(now(), limit), then);
      return;
    }
    follow(
        new SetupRule(now(), limit),
        result -> {
          runs.endSetup();
          egress.endSetup();
          if (result.outcome().isPass()) {
            start(then);
          } else {
            then.accept(result);
          }
        });
  }

  private void allow(TrafficMode allowed) {
    runs.resender().setMode(allowed);
    if (allowed.repeatsRequests()) {
      egress.watchReads(
          runs.tests()::isRunning,
          to -> {
            traffic.stop();
            runs.resender().setMode(TrafficMode.TESTS);
            listener
                .coordinator()
                .sends(
                    TrafficNote.ofTests(
                        "their repeated reads may have caused the connections from " + to.words()));
          });
    }
  }

  private void beginTraffic(Runnable then) {
    if (!listener.wantsTraffic()) {
      source.skip();
    }
    long beganNanos = now();
    source.begin(
        beside -> {
          beside.ifPresent(run -> runs.ranBesideTraffic(run, now() - beganNanos));
          beside
              .flatMap(Observation::testError)
              .map(TrafficSource::failedBeside)
              .ifPresentOrElse(this::endUnfit, then);
        });
  }

  private void started(Runnable then) {
    runs.started();
    readyNanos = now();
    if (firstStart.isEmpty()) {
      soundNanos = now();
      evidence.beforeFault();
    }
    firstStart = Optional.empty();
    Runnable faults = () -> amidWrites(then);
    items.ifPresentOrElse(
        clients -> clients.learn(unfit -> unfit.ifPresentOrElse(this::endWithUnfitItems, faults)),
        faults);
  }

  @Override
  public void interruptStart(WalkStep.InterruptStart step, Consumer<String> killed, Runnable then) {
    FirstStart first =
        new FirstStart(
            trial.scheduler(),
            step,
            ((Containers) trial.deployment()).interruptStart(step.service(), step.call()),
            Collections.max(
                List.of(settings.get(CommandWorkload.SETUP_LIMIT), trial.target().startLimit())),
            listener.coordinator(),
            evidence);
    firstStart = Optional.of(first);
    first.startServices(
        killed,
        () -> start(result -> first.judge(result).ifPresentOrElse(this::end, () -> started(then))),
        this::end);
  }

  @Override
  public void take(WalkStep step, Runnable then) {
    if (step instanceof WalkStep.RunSuite run) {
      runs.run(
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
    traffic.stop();
    calls = calls.or(() -> Optional.of(new CallSteps(trial.scheduler(), runs.recorder())));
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

  @Override
  public void taking(WalkStep step) {
    if (!listener.wantsTraffic()) {
      traffic.stop();
    }
    moments.taking(step);
    if (!(step instanceof WalkStep.Wait)) {
      lateNanos = 0;
    }
  }

  /** A fault must not last longer because the run in its middle has waited for its turn. */
  @Override
  public long lateNanos() {
    return lateNanos;
  }

  @Override
  public void injecting(Runnable inject) {
    moments.injecting(amidTests(), inject);
  }

  /** Where downtime is forbidden and no clients write, a run of the tests must meet the stop. */
  @Override
  public void stopping(String node, Runnable stop) {
    if (items.isEmpty() && settings.get(CommandWorkload.NO_DOWNTIME) && runs.tests().isIdle()) {
      evidence.aimedAtStop(runs.baseline().runNanos());
      moments.stopping(node, FaultMoments.AmidTests.ALWAYS, stop);
    } else {
      moments.stopping(node, amidTests(), stop);
    }
  }

  private FaultMoments.AmidTests amidTests() {
    return mode != TrafficMode.OFF && items.isEmpty() && listener.wantsTraffic()
        ? FaultMoments.AmidTests.WITHOUT_REQUESTS
        : FaultMoments.AmidTests.NEVER;
  }

  @Override
  public void stopped(String node) {
    moments.stopped(node);
  }

  @Override
  public void awaitChance(long untilNanos, Runnable then) {
    traffic.awaitAnswers(untilNanos, then);
  }

  @Override
  public void repairing(String service) {
    moments.repairing(service);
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
    runs.tests()
        .whenIdle(
            () -> {
              RecoveryRule rule = recovery(patience);
              long endedNanos = trial.nemesis().changedAtNanos();
              Consumer<RecoveryResult> rest =
                  judged ->
                      judgeItems(
                          judged, patience, all -> traffic.judge(all, endedNanos, limit(), then));
              follow(
                  rule,
                  patience == Patience.FIRST_LOOK ? Urgency.FOLLOWED : Urgency.HIGH,
                  result -> judgeCall(rule, result, rest));
            });
  }

  private void judgeCall(RecoveryRule rule, RecoveryResult result, Consumer<RecoveryResult> then) {
    mayGoOn = rule.wasRepaired() || result.outcome().isPass();
    brokenCall().ifPresentOrElse(call -> call.judge(result, rule, then), () -> then.accept(result));
  }

  /** Items come first and alone, since the tests are not to blame for a backlog. */
  private void watch(WalkStep.WatchSuite step, Consumer<RecoveryResult> then) {
    Runnable ofTests = () -> follow(new ControlRule(runs.baseline(), step, now()), then);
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
            now() + Math.max(step.nanos(), runs.baseline().watchLength().toNanos()),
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
          patience == Patience.FIRST_LOOK ? patience.of(limit(), runs.baseline()) : limit();
      items.get().writeOne(() -> items.get().judge(result, wait, then));
    }
  }

  private void endWithUnfitItems(String why) {
    egress.itemsFail();
    endUnfit(why);
  }

  private void endUnfit(String why) {
    end(RecoveryResult.of(RecoveryResult.Outcome.UNUSABLE_TESTS, why));
  }

  private void ranInFault(Observation run) {
    listener.observed(run);
    runsInFaults.add(run);
    evidence.timeline().ran(run);
    // A run that merely stands in for traffic makes further requests while the service is away.
    if (!suite.isOfHealth()
        && (mode == TrafficMode.OFF || settings.get(CommandWorkload.NO_DOWNTIME))) {
      evidence.stops().requestEnded(run.beganNanos(), runs.tests()::runsOn, run.testError());
    }
    if (run.testError().isEmpty()
        && !trial.nemesis().inForce().isEmpty()
        && trial.nemesis().changedAtNanos() <= run.beganNanos()) {
      passedInFault = true;
      evidence.passedWithout(ServiceFault.hitBy(trial.target(), newSteps()));
    }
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

  private void runWhileDown() {
    traffic.stop();
    runs.runWhileDown(this::end);
  }

  /** The final phase would wait for the nodes, and so hide how long the recovery takes. */
  @Override
  public void afterWalk(Runnable heal) {
    conclude();
  }

  @Override
  public void conclude() {
    if (!listener.coordinator().isWanted()) {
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
    if (listener.coordinator().isWanted()) {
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

  @Override
  public void stop() {
    Optional.ofNullable(traffic).ifPresent(FaultTraffic::stop);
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
            Math.max(Math.max(readyNanos, soundNanos), trial.nemesis().changedAtNanos()),
            List.copyOf(runsInFaults),
            runs.newExits(),
            passedInFault || call.filter(BrokenCall::testsPassed).isPresent());
    return new RecoveryRule(
        runs.baseline(),
        faults,
        limit(),
        patience,
        suspects(),
        () -> caller.or(listener.coordinator()::knownStuck),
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

  private void follow(Rule rule, Consumer<RecoveryResult> then) {
    follow(rule, Urgency.USUAL, then);
  }

  private void follow(Rule rule, Urgency urgency, Consumer<RecoveryResult> then) {
    new RuleFollower(trial, driver, listener, evidence, this, rule).follow(urgency, then);
  }

  @Override
  public void observe(Urgency urgency, Consumer<Observation> then) {
    if (runs.hasStarted() && hasNewFaults()) {
      traffic.faultsEnded(trial.nemesis().changedAtNanos());
    }
    Optional<TrafficRecorder> recorder = source.recorder().filter(any -> !runs.needsSetup());
    recorder.ifPresent(TrafficRecorder::prepare);
    runs.observe(
        urgency,
        () -> {
          calls.ifPresent(CallSteps::checking);
          egress.runBegins();
          recorder.ifPresent(TrafficRecorder::runBegins);
        },
        run -> {
          calls.ifPresent(each -> each.checked(run));
          egress.ran(run);
          recorder.ifPresent(each -> each.ran(run));
          firstStart.ifPresent(each -> each.observed(run));
          evidence.timeline().ran(run);
          then.accept(run);
        },
        this::endUnfit);
  }

  private RecoveryResult tell(RecoveryResult plain) {
    RecoveryResult result =
        egress.explain(
            evidence.complete(
                plain, newSteps(), soundNanos, items, brokenCall().map(CallBreaker::seen)),
            mayGoOn);
    calls.ifPresent(CallSteps::markJudged);
    moments.judged();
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
      traffic.stop();
      history.recovered(result);
      driver.endTrial();
    }
  }
}
