package dev.ordeal.recovery.table;

import dev.ordeal.environments.RealStack;
import dev.ordeal.recovery.Baseline;
import dev.ordeal.recovery.CopyEvent;
import dev.ordeal.recovery.Observation;
import dev.ordeal.recovery.Urgency;
import dev.ordeal.recovery.flows.Lessons;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.RecoveryResult.OtherCause;
import dev.ordeal.runner.cells.RecoveryResult.Outcome;
import dev.ordeal.runner.cells.TrafficMode;
import dev.ordeal.runner.walk.WalkStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Makes every decision of a search of real copies. It takes {@link Event}s and gives {@link
 * Command}s, in one thread, and does no I/O and reads no clock.
 */
public final class TableMachine {
  /** A further copy shares the machine, and so gets this many times as long as the first. */
  private static final int SLOWER_START = 4;

  /** How long it takes to remove the copies and write the page, on a busy machine. */
  private static final Duration REMOVAL = Duration.ofSeconds(20);

  /** The status names this many of the trials that run, so that it fits into a line. */
  private static final int MOST_NAMED = 3;

  /** What holds from one beginning of the table to the next. */
  private final class Beginning {
    final Dispatcher dispatcher;
    final TestRunQueue turns = new TestRunQueue();

    /** The note that follows once the first copy has shown that the tests are not flaky. */
    Optional<String> proof;

    Optional<Baseline> baseline = Optional.empty();
    Optional<Unfit> unfit = Optional.empty();

    /** How long the latest copy took from its launch until its tests passed. */
    long lastLaunchNanos;

    /** Whether the first copy waits to hear if it is to stay without faults beside others. */
    boolean isMeasuring;

    /** Whether the first copy has been stopped for its data. */
    boolean hasGivenData;

    boolean hasFlaked;

    Beginning(Optional<String> proof, WalkStep.WatchSuite firstControl) {
      this.proof = proof;
      dispatcher =
          new Dispatcher(
              planner,
              queues,
              TableMachine.this::startSavesTime,
              firstControl,
              TableMachine.this::give);
      lessons.ifPresent(dispatcher::use);
    }
  }

  /**
   * Why the tests can judge no fault.
   *
   * @param hasStarted whether they had passed on that copy
   * @param wasAmongCopies whether another copy may be the cause
   */
  private record Unfit(RecoveryResult result, boolean hasStarted, boolean wasAmongCopies) {}

  private final TablePlan plan;

  private final TablePlanner planner;
  private final CallQueue calls;
  private final List<QuestionQueue> queues;
  private final Remedies remedies;
  private final DataReuse data = new DataReuse(this::give);
  private final TableResults results;
  private final long startNanos;
  private final List<Command> commands = new ArrayList<>();
  private Setup setup;
  private Optional<Lessons> lessons = Optional.empty();
  private Beginning present;
  private long now;
  private long runNanos;

  /** How long the set-up and the tests of a first copy took to pass. */
  private long firstStartNanos;

  private boolean takesTurns;
  private boolean isStopped;
  private boolean isFinished;

  /** Prepares a search. It begins with the first event. */
  public TableMachine(TablePlan plan, Setup setup, RealStack.Copies copies, long now) {
    this.plan = plan;
    this.setup = setup;

    this.now = now;
    startNanos = now;
    planner = new TablePlanner(plan.recoveryLimit(), this::give);
    calls = new CallQueue(plan, setup.stack(), this::doFlowsJudge, this::give);
    OverlapQueue overlaps = new OverlapQueue(plan, setup.stack(), this::give);
    queues = List.of(new CellQueue(planner), new FirstStartQueue(planner), calls, overlaps);
    remedies = new Remedies(copies, this::give);
    results =
        new TableResults(plan, planner, calls, overlaps, copies, this::doFlowsJudge, commands::add);
    results.plan(setup.stack());
    present = new Beginning(Optional.empty(), WalkStep.WatchSuite.USUAL);
  }

  public TableResults results() {
    return results;
  }

  public Setup setup() {
    return setup;
  }

  private Dispatcher dispatcher() {
    return present.dispatcher;
  }

  private void give(Command command) {
    if (command instanceof Command.Note note) {
      results.note(note.words());
    } else {
      commands.add(command);
    }
    if (command instanceof Command.Settle settle) {
      calls.settled();
      results.settled(settle.question());
    }
  }

  /** Takes an event and its time, and returns the commands that follow from it. */
  public List<Command> on(Event event, long nanos) {
    List<Job> running = dispatcher().situation().jobs().toList();
    queues.forEach(kind -> kind.spend(nanos - now, running));
    now = nanos;
    if (hear(event) && !isFinished) {
      advance();
    }

    List<Command> given = List.copyOf(commands);
    commands.clear();
    return given;
  }

  /** Returns whether the event may give a copy something to do. */
  private boolean hear(Event event) {
    if (event instanceof Event.Told told) {
      return hear(told.copy(), told.news());
    } else if (event instanceof Event.WantsTurn wants) {
      requestTurn(wants.copy(), wants.urgency());
      return false;
    } else if (event instanceof Event.WantsJob wants) {
      wants.copy().awaitsJob = true;
    } else if (event instanceof Event.Finished finished) {
      finished(finished.copy(), finished.report(), finished.awaitsTests());
    } else if (event instanceof Event.FailedToStart failed) {
      failedToStart(failed.copy(), failed.why());
    } else if (event instanceof Event.Removed removed) {
      present.turns.remove(removed.copy(), now);
      dispatcher().removed(removed.copy());
    } else if (event instanceof Event.Measured measured) {
      use(measured.room());
    } else if (event instanceof Event.Kept kept) {
      taken(kept.outcome());
    } else if (event instanceof Event.Stop) {
      isStopped = true;
      dispatcher().stop();
    }
    return true;
  }

  private boolean hear(Copy copy, CopyEvent news) {
    if (news instanceof CopyEvent.Observed observed) {
      copy.activity = observed.activity();
      copy.isFailing = !observed.run().isGood();
      return observed(copy, observed.run());
    } else if (news instanceof CopyEvent.Started started) {
      started(copy, started.baseline());
      return true;
    } else if (news instanceof CopyEvent.Suspected suspected) {
      copy.trial().ifPresent(trial -> planner.suspect(trial, suspected.evidence()));
      give(new Command.Save());
      return true;
    } else if (news instanceof CopyEvent.Explained explained) {
      copy.trial().ifPresent(trial -> planner.explain(trial, explained.likely()));
      return true;
    } else if (news instanceof CopyEvent.FoundStuck stuck) {
      copy.trial().ifPresent(trial -> planner.foundStuck(trial, stuck.service()));
      return true;
    } else if (news instanceof CopyEvent.EndsTurn) {
      present.turns.release(copy, now);
    } else if (news instanceof CopyEvent.Working working) {
      copy.activity = working.activity();
      copy.isFailing = false;
    } else if (news instanceof CopyEvent.Taught taught && lessons.isEmpty()) {
      lessons = Optional.of(taught.lessons());
      dispatcher().use(taught.lessons());
      queues.forEach(kind -> kind.use(taught.lessons()));
      results.taught(taught.lessons());
    } else if (news instanceof CopyEvent.Sends sends) {
      results.sends(sends.traffic());
    } else if (news instanceof CopyEvent.Says says
        && !copy.isFurther
        && dispatcher().copies().size() == 1) {
      give(new Command.Say(says.words()));
    } else {
      copy.job().ifPresent(job -> queues.forEach(kind -> kind.hear(job, news)));
    }
    return false;
  }

  /**
   * Returns whether the flows spoil the tests. The search then has two parts: first the overlaps
   * and a few cells with writes, and then all cells and calls with the tests and only reads.
   */
  private boolean doFlowsJudge() {
    return lessons.filter(Lessons::spoilsTests).isPresent();
  }

  /** Hands out jobs, launches and ends copies, and begins again or finishes once none is left. */
  private void advance() {
    planner.showFindings();
    dispatcher().setTimes(now - startNanos, Math.max(firstStartNanos, present.lastLaunchNanos));
    plan.timeLimit().ifPresent(this::keepTo);
    for (Copy copy : dispatcher().copies()) {
      Optional<Job> job =
          copy.awaitsJob && !data.isTaking() && !awaitsMeasurement(copy)
              ? dispatcher().next(copy)
              : Optional.empty();
      if (job.isPresent()) {
        copy.awaitsJob = false;
        copy.sinceNanos = now;
        give(new Command.Run(copy, job.get(), copy.runsTestsLater));
      }
    }
    for (Optional<Copy> next = dispatcher().addCopy(now);
        next.isPresent();
        next = dispatcher().addCopy(now)) {
      next.get().hasKeptData = data.isInUse() && !next.get().isOfFirstStart();
      give(
          new Command.Launch(
              next.get(),
              setup,
              results.faults(),
              next.get().trial(),
              data.freshBaseline().or(() -> present.baseline),
              lessons));
    }
    dispatcher().copies().forEach(this::keepInformed);
    if (dispatcher().isOver()) {
      beginAgainOrFinish();
    }
  }

  /**
   * Returns whether a copy must stay idle until the machine has been measured. Slow tests run on
   * only one copy at a time, so a measurement during a run would overstate what a copy needs.
   */
  private boolean awaitsMeasurement(Copy copy) {
    return present.isMeasuring
        && (!copy.isFresh() || lessons.filter(Lessons::sparesRuns).isPresent());
  }

  /**
   * Ends the search within a tenth of its limit. The last question begins early enough to be
   * watched, or to leave a suspicion its repeat on a fresh copy.
   */
  private void keepTo(Duration limit) {
    long left = nanosLeft(limit);
    long needed =
        present.baseline.map(first -> first.watchLength().toNanos()).orElse(0L)
            + (planner.open().anyMatch(Question::isSuspected) ? present.lastLaunchNanos : 0);
    if (dispatcher().hasBegunFault() && (now - startNanos >= limit.toNanos() || left <= needed)) {
      queues.forEach(QuestionQueue::takeNoMore);
    }
    if (left <= 0 && !isStopped) {
      if (present.baseline.isEmpty() && !dispatcher().copies().isEmpty()) {
        results.note("the time limit was reached while Ordeal was " + status());
      }
      hear(new Event.Stop());
    }
  }

  private long nanosLeft(Duration limit) {
    long removal = Math.min(REMOVAL.toNanos(), limit.toNanos() / 5);
    return limit.toNanos() + limit.toNanos() / 10 - removal - (now - startNanos);
  }

  /** A start slows the other copies down, and must leave its own the time for a cell. */
  private boolean startSavesTime() {
    return present.baseline.stream()
        .allMatch(first ->
            estimate(first)
                    .ofCells(dispatcher().situation().workers())
                    .minus(first.watchLength())
                    .toNanos()
                > 2 * present.lastLaunchNanos);
  }

  private void keepInformed(Copy copy) {
    Optional<String> stuck = copy.trial().flatMap(planner::knownStuck);
    if (!stuck.equals(copy.knownStuck)) {
      copy.knownStuck = stuck;
      give(new Command.Hint(copy, stuck));
    }
    if (copy.state() == Copy.State.ENDING && !copy.isToldToEnd) {
      copy.isToldToEnd = true;
      give(new Command.End(copy));
    }
  }

  private void beginAgainOrFinish() {
    Optional<Unfit> unfit = present.unfit;
    Optional<Remedies.Remedy> remedy = isStopped ? Optional.empty() : remedy();
    if (remedy.isEmpty()) {
      unfit.ifPresent(why -> results.endUnfit(why.result(), why.hasStarted()));
      results.countAll();
      isFinished = true;
      give(new Command.Finish());
      return;
    }
    setup = remedy.get().setup();
    if (doFlowsJudge()) {
      planner.turnToTests();
      give(
          new Command.Say(
              "the tests now judge the cells and the calls, on fresh copies that get only reads"));
    }
    if (unfit.isPresent() || !doFlowsJudge()) {
      // Tests that pass while their stack is down may have reached another copy all along.
      planner.beginAgain(
          /* keepsPasses= */ unfit
              .filter(why -> why.result().outcome() == Outcome.CANNOT_FAIL)
              .isEmpty());
    }
    lessons = lessons.filter(each -> unfit.isEmpty() && !each.spoilsTests());
    queues.forEach(kind -> kind.beginAgain().ifPresent(results::withdraw));
    results.plan(setup.stack());
    Optional<String> proof = remedy.get().proof();
    present =
        new Beginning(
            proof,
            new WalkStep.WatchSuite(proof.isPresent() ? Controls.steadyRuns(runNanos) : 0, 0, 0));
    give(new Command.Save());
    advance();
  }

  /** Returns how the table begins again, if it has not ended by itself and a change may help. */
  private Optional<Remedies.Remedy> remedy() {
    Optional<Remedies.Remedy> same = Optional.of(new Remedies.Remedy(setup, Optional.empty()));
    if (doFlowsJudge()) {
      return Optional.of(new Remedies.Remedy(setup.with(TrafficMode.READS), Optional.empty()));
    } else if (present.unfit.isEmpty()) {
      return same.filter(any -> present.hasGivenData);
    }
    Unfit why = present.unfit.get();
    if (why.result().otherCause() != OtherCause.TRAFFIC
        && data.giveUp()
        && !dispatcher().hasBegunFault()) {
      return same;
    }
    return remedies.find(
        setup,
        why.result(),
        results.milderTraffic(),
        why.wasAmongCopies(),
        dispatcher().hasBegunFault());
  }

  private void started(Copy copy, Baseline own) {
    if (!copy.isOfFirstStart()) {
      present.lastLaunchNanos = now - copy.launchNanos;
    }
    if (present.baseline.isEmpty() && !copy.isFurther) {
      present.baseline = Optional.of(own);
      firstStartNanos = Math.max(firstStartNanos, now - copy.sinceNanos);
      planner.controls().started(own);
      results.started(own, setup);
      if (doFlowsJudge()) {
        measure(); // The tests would fail on the data of this copy.
      } else if (present.proof.isEmpty()) {
        data.started(setup, own, copy.readyNanos, lessons.filter(Lessons::sparesRuns).isPresent());
        measure();
      }
    }
  }

  private void measure() {
    if (!data.isTaking()) {
      present.isMeasuring = true;
      give(new Command.Measure(setup));
    }
  }

  private void taken(RealStack.Keeping outcome) {
    data.taken(outcome);
    if (outcome == RealStack.Keeping.NOT_WORTH_IT) {
      measure();
    } else {
      present.hasGivenData = true;
      dispatcher().stop();
    }
  }

  private void use(Room room) {
    if (!dispatcher().isStopped()) {
      dispatcher().setCapacity(room.copies(), room.starts());
      present.isMeasuring = false;
      room.limit().ifPresent(results::note);
      give(new Command.Say(estimate(present.baseline.orElseThrow()).words(results.cells().size())));
    }
  }

  private boolean observed(Copy copy, Observation run) {
    runNanos = run.isGood() ? run.endedNanos() - run.beganNanos() : runNanos;
    if (copy.state() == Copy.State.STARTING) {
      return observedAtStart(copy, run);
    }
    copy.hasRunTests = true;
    planner.controls().observed(run, dispatcher().isControl(copy));
    boolean needsControl =
        !run.isGood() && copy.trial().filter(trial -> trial.question().isSuspected()).isPresent();
    if (needsControl) {
      planner.controls().wantRun();
    }
    return needsControl;
  }

  /** Tests that fit only the first copy would otherwise be tried until the set-up limit. */
  private boolean observedAtStart(Copy copy, Observation run) {
    copy.sinceNanos =
        copy.hasRunTests
            ? copy.sinceNanos + run.waitedNanos()
            : now - run.endedNanos() + run.beganNanos();
    copy.hasRunTests = true;
    if (!run.isGood() || copy.readyNanos == 0) {
      copy.readyNanos =
          run.isGood() ? now - (run.endedNanos() - run.beganNanos()) - copy.launchNanos : 0;
    }
    long failingNanos = run.isGood() ? 0 : now - copy.sinceNanos;
    if (copy.hasKeptData && data.isOverdue(failingNanos)) {
      failedToStart(copy, RecoveryResult.of(Outcome.UNUSABLE_TESTS, run.problem() + "."));
    } else if (copy.isFurther
        && !copy.hasKeptData
        && failingNanos > RecoveryResult.SLACK.toNanos() + SLOWER_START * firstStartNanos) {
      doWithout(
          copy,
          "its tests keep failing, perhaps because they keep state on this machine that belongs to the first copy: "
              + run.problem()
              + ".");
    }
    return !run.isGood();
  }

  private void failedToStart(Copy copy, RecoveryResult why) {
    if (copy.state() != Copy.State.STARTING) {
      return;
    }
    if (!copy.isFurther) {
      endUnfit(new Unfit(why, /* hasStarted= */ false, dispatcher().copies().size() > 1));
    } else if (why.otherCause() == OtherCause.FLAKY_TESTS && !present.hasFlaked) {
      present.hasFlaked = true;
      planner.controls().wantSteadyRuns();
      copy.end();
    } else if (copy.hasKeptData) {
      data.giveUp();
      copy.end();
    } else {
      doWithout(copy, why.words());
    }
  }

  private void doWithout(Copy copy, String why) {
    dispatcher().doWithout(copy);
    // Those that are still starting are likely to fail alike.
    if (dispatcher().copies().stream()
        .noneMatch(each -> each.isFurther && each.state() == Copy.State.STARTING)) {
      int left = dispatcher().capacity();
      results.note(
          "Ordeal uses %s of the stack, since another copy did not start: %s"
              .formatted(left == 1 ? "one copy" : left + " copies", why));
    }
  }

  private void endUnfit(Unfit why) {
    present.unfit = present.unfit.or(() -> Optional.of(why));
    dispatcher().stop();
  }

  private void finished(Copy copy, Report report, boolean awaitsTests) {
    if (copy.job().isEmpty()) {
      return; // It was ended early.
    }
    // The faults of a batch may be why the tests fail after it.
    boolean blamesBatch =
        report.job() instanceof Job.RunTests && report.result().otherCause() != OtherCause.TRAFFIC;
    if (report.outcome().isUnfit() && !copy.isOfFirstStart() && !blamesBatch) {
      endUnfit(new Unfit(report.result(), /* hasStarted= */ true, dispatcher().hadSeveral()));
      return;
    }
    if (present.proof.isPresent()) {
      results.note(present.proof.get());
      present.proof = Optional.empty();
      measure();
    }
    dispatcher().learn(copy, report, awaitsTests);
    if (report.job() instanceof Job.Trial
        || report.job() instanceof Job.RunTests
        || report.job().isOfCalls()) {
      give(new Command.Save());
    }
  }

  private void requestTurn(Copy copy, Urgency urgency) {
    takesTurns = true;
    present.turns.request(copy, urgency, () -> give(new Command.GrantTurn(copy)), now);
  }

  private TimeLeft estimate(Baseline first) {
    return new TimeLeft(planner, dispatcher().situation(), first, takesTurns, now);
  }

  /** Says how far the search is. */
  public TableProgress progress() {
    return new TableProgress(
        status(),
        present.baseline.map(first -> withinLimit(estimate(first).ofAll())),
        dispatcher().copies().stream()
            .flatMap(each -> each.trial().stream())
            .flatMap(trial -> trial.question().fault().cell().stream())
            .map(cell -> new TableProgress.Running(cell.service().name(), cell.column()))
            .collect(Collectors.toSet()),
        planner.pendingFindings());
  }

  private TableProgress.Range withinLimit(TableProgress.Range range) {
    return plan.timeLimit()
        .map(limit -> Duration.ofNanos(Math.max(0, nanosLeft(limit))))
        .map(left ->
            new TableProgress.Range(
                Collections.min(List.of(range.least(), left)),
                Collections.min(List.of(range.most(), left)),
                range.hasSuspicion()))
        .orElse(range);
  }

  private String status() {
    List<Copy> all = dispatcher().copies();
    List<String> names =
        all.stream()
            .flatMap(each -> each.job().stream())
            .filter(job -> job.isOfCalls() || job instanceof Job.Trial)
            .map(job ->
                job.isOverlap()
                    ? "overlaps"
                    : job.isOfCalls()
                        ? "broken calls"
                        : ((Job.Trial) job).question().fault().name())
            .distinct()
            .toList();
    // A copy runs the tests to make calls and overlaps happen, and not to see them recover.
    boolean isOfCalls =
        all.stream()
            .anyMatch(each -> !each.isFailing && each.job().filter(Job::isOfCalls).isPresent());
    if (!isOfCalls && (all.size() == 1 || (present.baseline.isEmpty() && !all.isEmpty()))) {
      return names.stream().map(name -> name + ": ").collect(Collectors.joining())
          + all.get(0).activity;
    }
    return names.isEmpty()
        ? "starting and checking copies of the stack"
        : "trying "
            + names.stream().limit(MOST_NAMED).collect(Collectors.joining("; "))
            + (names.size() > MOST_NAMED ? "; and " + (names.size() - MOST_NAMED) + " more" : "");
  }
}
