package dev.ordeal.recovery.check;

import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.harness.target.ServicesTarget.Service;
import dev.ordeal.harness.target.TestSuite;
import dev.ordeal.recovery.ActionRun;
import dev.ordeal.recovery.Baseline;
import dev.ordeal.recovery.ControlRule;
import dev.ordeal.recovery.Coordinator;
import dev.ordeal.recovery.CopyEvent;
import dev.ordeal.recovery.Observation;
import dev.ordeal.recovery.Patience;
import dev.ordeal.recovery.RecoveryRule;
import dev.ordeal.recovery.Rule;
import dev.ordeal.recovery.RunningCopy;
import dev.ordeal.recovery.SetupRule;
import dev.ordeal.recovery.StartRule;
import dev.ordeal.recovery.Urgency;
import dev.ordeal.recovery.flows.Flow;
import dev.ordeal.recovery.overlaps.OverlapFate;
import dev.ordeal.runner.cells.DiscardedFiles;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.RecoveryResult.Outcome;
import dev.ordeal.runner.cells.ServiceFault;
import dev.ordeal.runner.cells.TrafficMode;
import dev.ordeal.runner.owntests.CommandHistory;
import dev.ordeal.runner.owntests.CommandWorkload;
import dev.ordeal.runner.phases.Recorder;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.workload.settings.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Runs the ordinary tests of one copy of a stack and restarts its services, as the {@link Rule}s of
 * recovery ask. It gathers the evidence of each check, and has the {@link OutcomeRule} judge it.
 * Its methods block, and must be called within {@link #survives}.
 */
final class RecoveryCheck {
  /** How long a stack gets to work off what the traffic has queued. */
  private static final Duration BACKLOG = Duration.ofMinutes(1);

  private final InterruptibleCopy copy;
  private final TestSuite suite;
  private final Settings settings;
  private final Coordinator coordinator;
  private final CommandHistory history;
  private final RecoveryEvidence evidence;
  private final Optional<ItemClients> items;
  private final TestRuns runs;
  private final FlowSource flows;
  private final TrafficSource source;
  private final FaultTraffic traffic;
  private final FaultMoments moments;
  private final EgressCheck egress;
  private Optional<CallSteps> calls = Optional.empty();

  /** Present from the beginning of an interrupted start until the tests have passed. */
  private Optional<DisturbedStart> firstStart = Optional.empty();

  private Optional<FirstUse> firstUse = Optional.empty();

  /** When the tests first passed. An interrupted start counts as a fault until then. */
  private long readyNanos;

  /** The result of an overlap that is still to be judged. It needs no further run of the tests. */
  private Optional<RecoveryResult> ofOverlap = Optional.empty();

  private long lateNanos;
  private boolean isOver;

  /** The result of the last step that checked the stack, or of a first look that has failed. */
  private Optional<RecoveryResult> checked = Optional.empty();

  RecoveryCheck(
      RunningCopy running,
      Recorder recorder,
      TestSuite suite,
      Settings settings,
      Coordinator coordinator,
      boolean interruptsStart) {
    copy = new InterruptibleCopy(running);
    this.suite = suite;
    this.settings = settings;
    this.coordinator = coordinator;
    history = new CommandHistory(recorder);
    evidence = new RecoveryEvidence(copy, settings);
    items =
        suite.items().map(commands -> new ItemClients(copy, history, commands, settings, evidence));
    runs = new TestRuns(copy, suite, settings, history, items, coordinator);
    // Items that are handed in all the time are traffic enough, and health checks send no request.
    TrafficMode mode =
        interruptsStart || suite.onlyWrites() || suite.isOfHealth()
            ? TrafficMode.OFF
            : settings.get(CommandWorkload.TRAFFIC);
    flows = new FlowSource(copy, mode, runs, items.isPresent(), coordinator.lessons());
    source = new TrafficSource(copy, flows, runs, coordinator);
    traffic =
        new FaultTraffic(copy, source, evidence, items, settings.get(CommandWorkload.DOUBLES));
    moments = new FaultMoments(copy, suite, mode, evidence, traffic, runs, coordinator);
    egress = new EgressCheck(copy);
    coordinator.began(copy, this::endEarly);
  }

  /** Does some of the check's work, and returns whether the trial goes on after it. */
  boolean survives(Runnable work) {
    try {
      work.run();
    } catch (NoVerdict e) {
      record(judge(e.result()));
    } catch (RunningCopy.Ended e) {
      return false;
    }
    return !isOver;
  }

  FaultMoments moments() {
    return moments;
  }

  /** Waits until the tests pass on the fresh copy, and begins its traffic. */
  void start() {
    RecoveryResult result = awaitFirstPasses();
    if (!result.outcome().isPass()) {
      throw new NoVerdict(result);
    }
    source.allow(egress.started(settings.get(CommandWorkload.TRAFFIC)));
    source.start();
    started();
  }

  void interruptStart(WalkStep.InterruptStart step, Consumer<String> killed) {
    start(new FirstStart(copy, step, startLimit(), coordinator, evidence, killed));
  }

  private Duration startLimit() {
    return Collections.max(
        List.of(settings.get(CommandWorkload.SETUP_LIMIT), copy.target().startLimit()));
  }

  private void start(DisturbedStart first) {
    firstStart = Optional.of(first);
    first
        .startServices()
        .or(() -> first.resultAfter(awaitFirstPasses()))
        .ifPresentOrElse(result -> record(judge(result)), this::started);
  }

  /** Runs the set-up until it succeeds, and then the tests until they pass. */
  private RecoveryResult awaitFirstPasses() {
    Duration limit = settings.get(CommandWorkload.SETUP_LIMIT);
    if (runs.needsSetup()) {
      RecoveryResult result = follow(watched(new SetupRule(copy.now(), limit)), Urgency.USUAL);
      runs.endSetup();
      egress.endSetup();
      if (!result.outcome().isPass()) {
        return result;
      }
    }
    Rule rule = watched(new StartRule(copy.now(), limit, !flows.spareRuns()));
    runs.awaitHealth(copy.now() + limit.toNanos());
    return follow(rule, Urgency.USUAL);
  }

  /** A start that was interrupted is judged by its own evidence. */
  private Rule watched(Rule ofStart) {
    return firstStart.isPresent() ? ofStart : new StartWatch(ofStart, copy, settings);
  }

  private void started() {
    runs.started();
    readyNanos = copy.now();
    if (firstStart.isEmpty()) {
      evidence.markSound();
      evidence.beforeFault();
    }
    firstStart = Optional.empty();
    Optional<String> unfit = items.flatMap(ItemClients::learn);
    if (unfit.isPresent()) {
      throw NoVerdict.ofUnusableTests(unfit.get());
    }
    resumeWrites();
  }

  /** Clients that kept writing would mix their calls with those of the tests. */
  private void resumeWrites() {
    items.filter(any -> calls.isEmpty()).ifPresent(ItemClients::start);
  }

  /** Hears of each step of the walk before it is taken. It does not block. */
  void taking(WalkStep step) {
    moments.taking(step);
    if (!(step instanceof WalkStep.Wait)) {
      lateNanos = 0;
    }
  }

  /** Begins a run of the tests, and calls back when the walk can go on. It does not block. */
  void runInFault(WalkStep.RunSuite step, Runnable then) {
    // This run would only show that the tests notice the fault.
    if (leavesTestsForLater() && traffic.noticesFault()) {
      then.run();
      return;
    }
    runs.begin(
        Urgency.HIGH,
        () -> {},
        run -> {
          moments.ranInFault(run);
          if (step.waits()) {
            lateNanos = run.waitedNanos();
            then.run();
          }
        });
    if (!step.waits()) {
      then.run();
    }
  }

  private boolean leavesTestsForLater() {
    return flows.spareRuns() && coordinator.runsTestsLater();
  }

  /** A fault must not last longer because the run in its middle has waited for its turn. */
  long lateNanos() {
    return lateNanos;
  }

  /** Takes any other step that runs the tests. */
  void take(WalkStep step) {
    Patience patience = coordinator.patience();
    switch (step) {
      case WalkStep.WatchSuite watch ->
          goOn(watch(watch, patience == Patience.BRIEF), Patience.FULL);
      case WalkStep.LearnCalls _ ->
          coordinator.tell(
              new CopyEvent.Learned(beginCalls().learn(), calls.orElseThrow().requests()));
      case WalkStep.LearnStart start -> {
        coordinator.tell(new CopyEvent.LearnedStart(beginCalls().learnStart(start.service())));
        goOn(
            judge(RecoveryResult.of(Outcome.RECOVERED, "The calls of its start are known.")),
            patience);
      }
      case WalkStep.BreakCall broken when broken.startsStack() -> {
        firstUse =
            Optional.of(new FirstUse(copy, broken, startLimit(), coordinator, evidence, runs));
        start(firstUse.get());
      }
      case WalkStep.BreakCall broken -> {
        items.filter(any -> brokenCall().isEmpty()).ifPresent(ItemClients::forget);
        calls
            .orElseThrow()
            .take(broken, patience, limit(), !leavesTestsForLater(), coordinator::tell);
      }
      case WalkStep.Act act -> {
        Observation command = runs.act(act.name());
        if (command.testError().isPresent()) {
          throw new NoVerdict(ActionRun.ofFailure(command));
        }
        evidence.acted(command);
      }
      case WalkStep.Overlap overlap -> overlap(overlap, patience);
      case WalkStep.AwaitSuite _ -> goOn(awaitRecovery(patience), patience);
      default -> {
        if (evidence.hasNewFaults()) {
          goOn(awaitRecovery(Patience.FULL), Patience.FULL);
        }
        if (!isOver) {
          source.stop();
          record(judge(runs.runWhileDown()));
        }
      }
    }
  }

  private CallSteps beginCalls() {
    items.ifPresent(ItemClients::stop);
    source.stop();
    calls = calls.or(() -> Optional.of(new CallSteps(copy, runs, moments, flows)));
    return calls.get();
  }

  private void overlap(WalkStep.Overlap step, Patience patience) {
    long beganNanos = copy.now();
    OverlapSteps.Ended ended =
        calls
            .orElseThrow()
            .take(step, patience == Patience.FIRST_LOOK ? 1 : 3, !leavesTestsForLater());
    if (leavesTestsForLater()) {
      coordinator.tell(new CopyEvent.AwaitsTests());
    }
    coordinator.tell(new CopyEvent.Overlapped(ended.fate(), ended.waiting()));

    boolean isClear =
        patience == Patience.FIRST_LOOK
            ? !ended.fate().spoilsCopy()
            : ended.fate() == OverlapFate.SOUND || ended.finding().isPresent();
    // A later step must not be blamed for a crash.
    List<Observation.Exit> exits = runs.newExits();
    ended.finding().ifPresent(finding -> evidence.add(finding, beganNanos, exits));
    if (ofOverlap.stream().allMatch(earlier -> earlier.outcome().isPass())) {
      ofOverlap =
          Optional.of(
              RecoveryResult.of(isClear ? Outcome.RECOVERED : Outcome.UNCLEAR, ended.words()));
    }
  }

  /** Decides the trial after its last step, and ends it. */
  void conclude() {
    if (evidence.hasNewFaults()) {
      record(awaitRecovery(Patience.FULL));
    } else {
      record(
          checked
              .filter(any -> evidence.newSteps().isEmpty())
              .orElseGet(() -> watch(WalkStep.WatchSuite.USUAL, /* isBrief= */ false)));
    }
  }

  private void endEarly() {
    record(
        checked
            .filter(any ->
                !evidence.hasNewFaults()
                    && evidence.runsInFaults().stream().allMatch(Observation::isGood))
            .orElse(
                RecoveryResult.of(
                    Outcome.UNCLEAR,
                    "The search no longer needed this copy, and ended it early.")));
  }

  int brokenCalls() {
    return calls.map(CallSteps::hits).or(() -> firstUse.map(FirstUse::hits)).orElse(0);
  }

  void discarded(DiscardedFiles files) {
    evidence.discarded(files);
  }

  void stopTraffic() {
    source.stop();
  }

  private Optional<CallBreaker> brokenCall() {
    return calls.flatMap(CallSteps::unjudged);
  }

  private Duration limit() {
    return settings.get(CommandWorkload.RECOVERY_LIMIT);
  }

  /** Items come first and alone, since the tests are not to blame for a backlog. */
  private RecoveryResult watch(WalkStep.WatchSuite step, boolean isBrief) {
    // The runs that have taught the flows count as a part of the first watch.
    boolean runsOnce = leavesTestsForLater() && step.equals(WalkStep.WatchSuite.USUAL);
    if (runsOnce) {
      copy.sleepUntil(runs.firstPassNanos() + RecoveryResult.WATCH_NANOS);
    } else if (isBrief
        ? calls.isEmpty() && !flows.spareRuns()
        : !step.equals(WalkStep.WatchSuite.USUAL)) {
      // A control must bear the same traffic as the copies that get faults.
      source.beginUntapped();
      if (step.items() > 0) {
        traffic.keepReceipts(List.of());
      }
      if (!isBrief) {
        traffic.surge();
      }
    }
    if (items.isPresent() && !isBrief) {
      items.get().writeAtLeast(step.items());
      copy.sleepUntil(copy.now() + Math.max(step.nanos(), runs.baseline().watchLength().toNanos()));
      evidence.add(items.get().count(limit()));
    }
    ControlRule rule =
        isBrief || runsOnce
            ? new ControlRule(Math.max(1, step.runs()), step.nanos(), copy.now())
            : new ControlRule(runs.baseline(), step, copy.now());
    RecoveryResult result = follow(rule, Urgency.USUAL);
    if (rule.haveTestsKeptFailing()) {
      source.blameIfTestsPassWithout(BACKLOG);
    } else if (step.items() > 0 && result.outcome().isPass()) {
      traffic.readBack(result, limit(), coordinator::tell);
    }
    source.harm().filter(any -> !result.outcome().isPass()).ifPresent(evidence::trafficHarmed);
    return judge(result);
  }

  private RecoveryResult awaitRecovery(Patience patience) {
    runs.awaitIdle();
    Optional<RecoveryResult> known =
        ofOverlap.filter(any ->
            evidence.newSteps().stream()
                .allMatch(step ->
                    step instanceof WalkStep.Overlap
                        || step instanceof WalkStep.LearnCalls
                        || step instanceof WalkStep.AwaitSuite));
    ofOverlap = Optional.empty();
    if (known.isPresent()) {
      return judge(known.get());
    }
    long endedNanos = copy.faults().changedAtNanos();
    Optional<CallBreaker> call = brokenCall();
    FlowWatch.Judged judged = followRecovery(patience);
    RecoveryResult result = judged.result();
    call.map(each -> each.examine(result, judged.rule())).ifPresent(evidence::add);
    if (items.isPresent() && result.outcome().isPass()) {
      // The item of a broken call may have been refused, which says nothing of later ones.
      calls.ifPresent(any -> items.get().writeOne());
      evidence.add(
          items
              .get()
              .count(
                  patience == Patience.FIRST_LOOK
                      ? patience.of(limit(), runs.baseline())
                      : limit()));
    }
    traffic.examine(result, endedNanos, limit(), coordinator::tell);
    return judge(result);
  }

  /** Lets the flows pass the stack if the tests will run later. Otherwise the tests decide. */
  private FlowWatch.Judged followRecovery(Patience patience) {
    FlowWatch watch = flowWatch();
    brokenCall().flatMap(CallBreaker::brokenRun).ifPresent(evidence::ranInBrokenCall);
    List<Observation.Exit> crashes = new ArrayList<>(runs.newExits());
    long endedNanos = copy.faults().changedAtNanos();
    long untilNanos = endedNanos + Math.min(limit().toNanos(), runs.baseline().suspicionNanos());
    traffic.faultsEnded(endedNanos);
    if (watch.hasFlows() && leavesTestsForLater()) {
      coordinator.tell(new CopyEvent.Working("watching whether the flows work"));
      RecoveryRule ofFlows =
          recovery(patience, new Baseline(0, runs.baseline().startNanos()), crashes);
      Optional<FlowWatch.Judged> pass = watch.follow(ofFlows, untilNanos, evidence, crashes);
      if (pass.isPresent()) {
        coordinator.tell(new CopyEvent.AwaitsTests());
        return pass.get();
      }
    }
    watch.awaitWorking(untilNanos);
    RecoveryRule rule = recovery(patience, runs.baseline(), crashes);
    RecoveryResult result =
        follow(rule, patience == Patience.FIRST_LOOK ? Urgency.USUAL : Urgency.HIGH, watch);
    if (result.outcome().isPass() && brokenCall().isEmpty() && watch.failure().isPresent()) {
      traffic.distrust();
    }
    return new FlowWatch.Judged(rule, result);
  }

  /** If the tests have failed during a fault, only they can say when the stack is back. */
  private FlowWatch flowWatch() {
    List<Flow> fit =
        brokenCall()
            .map(call -> call.flow().stream().toList())
            .orElse(
                flows.spareRuns() && evidence.runsInFaults().stream().allMatch(Observation::isGood)
                    ? traffic.flows()
                    : List.of());
    return new FlowWatch(copy, runs, flows, fit);
  }

  private RecoveryRule recovery(
      Patience patience, Baseline baseline, List<Observation.Exit> crashes) {
    // A first look restarts the caller first, and believes that if it helps.
    Optional<String> caller =
        brokenCall().filter(any -> patience == Patience.FIRST_LOOK).map(CallBreaker::caller);
    List<String> faulted = ServiceFault.hitBy(copy.target(), evidence.newSteps());
    boolean hitsNoNode = evidence.newSteps().stream().anyMatch(WalkStep::hitsNoNode);
    RecoveryRule rule =
        new RecoveryRule(
            baseline,
            evidence.faults(readyNanos, List.copyOf(crashes)),
            limit(),
            patience,
            ServicesTarget.servicesOf(copy.target()).stream()
                .sorted(
                    Comparator.comparing(
                            (Service each) -> Collections.disjoint(each.dependencies(), faulted))
                        // The restart of a server could undo an action, or make its clients begin
                        // anew.
                        .thenComparing(each ->
                            hitsNoNode
                                && (faulted.contains(each.name()) || each.dependencies().isEmpty()))
                        .thenComparing(each -> hitsNoNode && faulted.contains(each.name())))
                .map(Service::name)
                .toList(),
            () -> caller.or(coordinator::knownStuck),
            suite.isOfHealth());
    if (evidence.newSteps().stream().anyMatch(WalkStep.Act.class::isInstance)) {
      rule.forgoRepeat();
    }
    return rule;
  }

  private RecoveryResult follow(Rule rule, Urgency ofFirstRun) {
    return follow(rule, ofFirstRun, new FlowWatch(copy, runs, flows, List.of()));
  }

  /** Runs the tests and restarts services as a rule asks, until it has decided. */
  private RecoveryResult follow(Rule rule, Urgency ofFirstRun, FlowWatch watch) {
    boolean isSuspected = coordinator.equals(Coordinator.NONE);
    boolean isExplained = isSuspected;
    boolean hasSoughtDoubles = false;
    for (Urgency urgency = ofFirstRun; ; ) {
      Observation run = observe(urgency);
      if (rule instanceof RecoveryRule recovery) {
        recovery.setFlowsFail(watch.haveAlwaysFailed());
      }
      Rule.Next next = rule.after(run);
      evidence.observed(rule, run, next);
      urgency = Urgency.USUAL;
      if (rule instanceof RecoveryRule recovery) {
        if (!hasSoughtDoubles && recovery.hasFailedLong()) {
          hasSoughtDoubles = true;
          if (traffic.findsDoubles()) {
            return recovery.giveUp();
          }
        }
        isSuspected = isSuspected || tellSuspicion(recovery);
        isExplained = isExplained || tellLikelyFailure(recovery);
        recovery.stuckService().map(CopyEvent.FoundStuck::new).ifPresent(coordinator::tell);
      }
      switch (next) {
        case Rule.Done done -> {
          return done.result();
        }
        case Rule.RunAt later -> {
          copy.sleepUntil(later.nanos());
          if (rule instanceof RecoveryRule recovery && !run.isGood()) {
            if (watch.hasFlows()) {
              watch.awaitWorking(recovery.nextDecisionNanos());
            } else {
              traffic.awaitAnswers(recovery.nextDecisionNanos());
            }
            urgency = recovery.urgencyAt(copy.now());
          }
        }
        case Rule.Restart restart -> {
          brokenCall().map(CallBreaker::openConnections).ifPresent(evidence::leftOpen);
          moments.repair(restart.service());
          urgency = Urgency.HIGH;
        }
        default -> moments.repeat(evidence.newSteps());
      }
    }
  }

  private boolean tellLikelyFailure(RecoveryRule rule) {
    // A fault is only repeated without the tests once another copy has tried every restart.
    Optional<RecoveryResult> likely =
        coordinator.sparesTests() ? rule.resultWithoutRepair() : rule.likelyResult();
    likely = likely.filter(result -> result.outcome().isFailure());
    likely.map(evidence::explainEarly).ifPresent(coordinator::tell);
    return likely.isPresent();
  }

  private boolean tellSuspicion(RecoveryRule rule) {
    if (brokenCall().filter(CallBreaker::mayBackOff).isPresent()) {
      return false;
    }
    Optional<List<String>> lines = rule.suspicion(evidence::logs).map(evidence::withDiscardedFiles);
    lines.map(CopyEvent.Suspected::new).ifPresent(coordinator::tell);
    return lines.isPresent();
  }

  private Observation observe(Urgency urgency) {
    if (runs.hasStarted() && evidence.hasNewFaults()) {
      traffic.faultsEnded(copy.faults().changedAtNanos());
    }
    Optional<FlowSource> recorder =
        Optional.of(flows).filter(any -> !runs.needsSetup() && !runs.hasStarted());
    recorder.ifPresent(FlowSource::prepareRun);
    Observation run =
        runs.observe(
            urgency,
            () -> {
              calls.ifPresent(CallSteps::checking);
              egress.runBegins();
              recorder.ifPresent(FlowSource::runBegins);
            });
    calls.ifPresent(each -> each.checked(run));
    egress.ran(run);
    recorder.ifPresent(each -> each.ran(run));
    firstStart.ifPresent(each -> each.observed(run));
    evidence.timeline().ran(run);
    coordinator.tell(new CopyEvent.Observed(run));
    return run;
  }

  /** Judges the check in which the tests have shown this, and tells the search. */
  private RecoveryResult judge(RecoveryResult ofTests) {
    CopyEvent.Decided decided = evidence.judge(ofTests, egress);
    calls.ifPresent(CallSteps::markJudged);
    moments.judged();
    coordinator.tell(decided);
    return decided.result();
  }

  /**
   * Ends the trial unless the stack works. A copy that has waited only briefly stores no failure.
   */
  private void goOn(RecoveryResult result, Patience patience) {
    boolean isLook = patience == Patience.FIRST_LOOK && result.outcome().isFailure();
    RecoveryResult stored = result;
    if (isLook || (patience == Patience.BRIEF && result.outcome() == Outcome.BROKEN)) {
      stored =
          RecoveryResult.of(
              Outcome.UNCLEAR,
              "This trial has no verdict, since Ordeal waited only briefly on this copy of the stack. The page of the search has the result of its fault. "
                  + result.words());
    }
    if (!result.outcome().isPass() && !(isLook && evidence.doTestsPass())) {
      record(stored);
      return;
    }
    if (checked.filter(earlier -> !earlier.outcome().isPass()).isEmpty()) {
      checked = Optional.of(stored);
    }
    evidence.markSound();
    resumeWrites();
  }

  private void record(RecoveryResult result) {
    if (!isOver) {
      isOver = true;
      source.stop();
      runs.abandon();
      history.recovered(result);
      copy.end();
    }
  }
}
