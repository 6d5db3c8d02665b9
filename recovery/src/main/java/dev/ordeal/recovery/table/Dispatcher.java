package dev.ordeal.recovery.table;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.recovery.Patience;
import dev.ordeal.recovery.flows.Lessons;
import dev.ordeal.recovery.table.Job.Kind;
import dev.ordeal.runner.cells.RecoveryResult.Outcome;
import dev.ordeal.runner.cells.ServiceFault;
import dev.ordeal.runner.walk.WalkStep;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides when a copy is launched, and which job it gets.
 *
 * <p>With room for several copies, the first gets no fault. It runs the tests beside the others,
 * and no failure counts unless they pass there. A further one takes first looks at the calls, and
 * another at overlapping requests. An overlap is no fault, so if the tests are slow, the first copy
 * takes the overlaps itself. Their findings then come before any other copy has started.
 */
final class Dispatcher {
  /** With fewer copies, the calls come after the cells. */
  private static final int ROOM_FOR_CALLS = 3;

  /** A start takes the most processor time, so no more than these are interrupted at once. */
  private static final int MOST_FIRST_STARTS = 2;

  /** Until each service has had these faults, first starts get a fifth of the processor. */
  private static final Set<ServiceFault> BEFORE_FIRST_STARTS =
      EnumSet.of(ServiceFault.OUTAGE, ServiceFault.FAILOVER, ServiceFault.KILL);

  /** Until then they also leave this many copies to the other cells. */
  private static final int LEAST_FOR_CELLS = 2;

  /** More broken calls than these leak enough to empty most pools. */
  private static final int MOST_EARLIER_CALLS = 40;

  private final TablePlanner planner;
  private final CallQueue calls;
  private final OverlapQueue overlaps;
  private final Consumer<Command> output;
  private final WalkStep.WatchSuite firstControl;
  private final List<Copy> copies = new ArrayList<>();

  /** The first copy, as long as it has had no fault. */
  private Optional<Copy> controlCopy = Optional.empty();

  /** The copy that takes first looks at broken calls. */
  private Optional<Copy> breaker = Optional.empty();

  /**
   * The copy that takes first looks at overlaps. It has had no fault, which could cause an error.
   */
  private Optional<Copy> overlapper = Optional.empty();

  private int capacity = 1;
  private int mostStarting = 1;

  /** How many copies there were when a further one did not start. */
  private int ceiling = Integer.MAX_VALUE;

  /** How many starts take a fifth of the processor's time so far. */
  private long cheapStarts;

  private long nowNanos;
  private long runNanos;
  private boolean sparesRuns;
  private boolean hadSeveral;
  private boolean hasStartedFurther;
  private boolean hasAnyStarted;
  private boolean hasBegunFault;
  private boolean isStopped;

  /** Creates one whose first copy begins with this control. */
  Dispatcher(
      TablePlanner planner,
      CallQueue calls,
      OverlapQueue overlaps,
      WalkStep.WatchSuite firstControl,
      Consumer<Command> output) {
    this.planner = planner;
    this.calls = calls;
    this.overlaps = overlaps;
    this.firstControl = firstControl;
    this.output = output;
  }

  List<Copy> copies() {
    return copies;
  }

  private Controls controls() {
    return planner.controls();
  }

  /**
   * Sets how many copies may exist and start. That can only grow while the first has had no fault.
   */
  void setCapacity(int room, int starts) {
    capacity = Math.min(room, controlCopy.isPresent() ? ceiling : capacity);
    mostStarting = starts;
  }

  /** Hears how long the search has run, and how long a start keeps a core busy. */
  void setTimes(long elapsedNanos, long startNanos) {
    nowNanos = elapsedNanos;
    cheapStarts = elapsedNanos * mostStarting / 5 / Math.max(1, startNanos);
  }

  /** Hears how long the tests take, and whether flows take their place. */
  void use(Lessons lessons) {
    runNanos = lessons.runNanos();
    sparesRuns = lessons.sparesRuns();
  }

  private boolean mayBeginFirstStart() {
    long forCells = capacity - copies.stream().filter(this::isKeptFromCells).count();
    return (planner.all().filter(each -> each.isFirstStart() && each.hasBegun()).count()
                < cheapStarts
            && forCells > LEAST_FOR_CELLS)
        || planner
            .waitingForCopy()
            .noneMatch(
                each -> BEFORE_FIRST_STARTS.contains(each.fault().cell().orElseThrow().fault()));
  }

  private boolean isKeptFromCells(Copy copy) {
    return copy.state() != Copy.State.ENDING
        && (isControl(copy)
            || copy.hasHadCalls()
            || copy.isOfFirstStart()
            || copy.trial().filter(trial -> trial.question().isSuspected()).isPresent());
  }

  int capacity() {
    return capacity;
  }

  boolean isSeveral() {
    return capacity > 1;
  }

  /** Returns whether two copies have existed at once, so that one may have disturbed the other. */
  boolean hadSeveral() {
    return hadSeveral;
  }

  boolean hasBegunFault() {
    return hasBegunFault;
  }

  /** Ends all copies, and launches no more. */
  void stop() {
    isStopped = true;
    copies.forEach(Copy::end);
  }

  boolean isStopped() {
    return isStopped;
  }

  boolean isOver() {
    return copies.isEmpty() && (isStopped || isComplete());
  }

  private boolean isComplete() {
    return planner.open().findAny().isEmpty()
        && hasAllCells()
        && calls.nextLook().isEmpty()
        && !runs(Job.LearnStart.class::isInstance)
        && !overlaps.hasWork()
        && !needsStopAll();
  }

  boolean hasAllCells() {
    return planner.open().allMatch(Question::isCall) && planner.waiting().findAny().isEmpty();
  }

  boolean looksAtCalls() {
    return runs(job -> job.patience() == Patience.FIRST_LOOK && !job.isOverlap());
  }

  boolean looksAtOverlaps() {
    return runs(job -> job.patience() == Patience.FIRST_LOOK && job.isOverlap());
  }

  boolean isOverlapper(Copy copy) {
    return overlapper.equals(Optional.of(copy));
  }

  /** Returns whether the overlaps can have a copy beside the cells and the calls. */
  private boolean hasRoomForOverlaps() {
    return capacity >= ROOM_FOR_CALLS + (calls.nextLook().isPresent() ? 2 : 0);
  }

  private boolean needsOverlapper() {
    return overlapper.filter(each -> each.state() != Copy.State.ENDING).isEmpty()
        && overlaps.hasWork()
        && (hasRoomForOverlaps()
            || (planner.waitingForCopy().findAny().isEmpty() && !needsBreaker()));
  }

  /** A copy that waits for a lost write leaves the further calls to another. */
  private boolean needsBreaker() {
    return breaker
            .filter(each -> each.state() != Copy.State.ENDING)
            .filter(each ->
                !sparesRuns
                    || each.trial().filter(trial -> trial.question().isSuspected()).isEmpty())
            .isEmpty()
        && calls.nextLook().isPresent();
  }

  private boolean needsStopAll() {
    return !controls().canTestsFail()
        && planner
            .all()
            .anyMatch(each -> each.hasBegun() && !(each.isCall() && each.hadNoEffect()));
  }

  private boolean awaitsStopAll() {
    return needsStopAll() && !runs(Job.StopAll.class::isInstance);
  }

  /**
   * Returns a copy to launch, if there is room and work for one.
   *
   * @param savesTime whether it would start before the present copies have done the waiting cells
   */
  Optional<Copy> addCopy(BooleanSupplier savesTime, long now) {
    long starting = count(Copy.State.STARTING);
    if (isStopped || copies.size() >= capacity || starting >= mostStarting) {
      return Optional.empty();
    }
    Optional<Job.Trial> firstStart = firstStarts().stream().findFirst();
    if (firstStart.isEmpty() && starting >= wantedCopies(savesTime)) {
      return Optional.empty();
    }
    Copy copy = new Copy(!copies.isEmpty(), now);
    if (copies.isEmpty() && !controls().hasAny()) {
      controlCopy = Optional.of(copy);
    }
    copies.add(copy);
    hadSeveral |= copy.isFurther;
    if (copy.isFurther || firstStart.isPresent()) {
      planner.repeatFailures();
    }
    firstStart.ifPresent(trial -> begin(copy, trial));
    return Optional.of(copy);
  }

  /** Counts the jobs for which a further copy is worth its start. */
  private long wantedCopies(BooleanSupplier savesTime) {
    long cells = planner.waitingForCopy().count();
    // A copy that is passing its trial will soon be free for the check that the tests can fail.
    boolean hasFreeSoon =
        copies.stream()
            .anyMatch(each ->
                each.trial().filter(job -> job.question().evidence().isEmpty()).isPresent());
    return forFreshCopies().size()
        + (needsBreaker() ? 1 : 0)
        + (needsOverlapper() ? 1 : 0)
        + (cells > 0 && (workers() == 0 || savesTime.getAsBoolean()) ? cells : 0)
        + (!hasAnyStarted && !hasAllCells() && copies.isEmpty() ? 1 : 0)
        + (awaitsStopAll() && !hasFreeSoon ? 1 : 0);
  }

  /**
   * Returns the first starts that are due, the most urgent first. Each is launched as a new copy.
   */
  private List<Job.Trial> firstStarts() {
    long running =
        copies.stream()
            .flatMap(each -> each.trial().stream())
            .filter(trial -> trial.startsItsCopy() && trial.question().evidence().isEmpty())
            .count();
    Stream<Job.Trial> next =
        planner
            .waiting()
            .limit(running < MOST_FIRST_STARTS && mayBeginFirstStart() ? 1 : 0)
            .map(cell -> cell.trial(Kind.ALONE));
    return Stream.of(planner.repeats(), likelyNeeds(), next)
        .flatMap(some -> some)
        .filter(trial -> hasAnyStarted && trial.startsItsCopy())
        .toList();
  }

  private Stream<Job.Trial> likelyNeeds() {
    return isSeveral() ? planner.likelyNeeds() : Stream.empty();
  }

  /** Returns how many copies take cells, or will once they have started. */
  int workers() {
    return (int)
        copies.stream()
            .filter(each -> each.state() != Copy.State.ENDING && !(isSeveral() && isControl(each)))
            .filter(each -> !each.hasHadCalls() && !each.isOfFirstStart())
            .count();
  }

  long count(Copy.State state) {
    return copies.stream().filter(each -> each.state() == state).count();
  }

  private boolean runs(Predicate<Job> which) {
    return copies.stream().anyMatch(each -> each.job().filter(which).isPresent());
  }

  /** An overlap may have spoiled the first copy. */
  private boolean hasControlCopy() {
    return isSeveral() && controlCopy.filter(each -> each.state() != Copy.State.ENDING).isPresent();
  }

  boolean isControl(Copy copy) {
    return controlCopy.equals(Optional.of(copy));
  }

  /** Hears that a copy beside others does not start, and makes do with those. */
  void doWithout(Copy copy) {
    copy.end();
    ceiling = (int) Math.min(ceiling, Math.max(1, copies.size() - count(Copy.State.ENDING)));
    capacity = Math.min(capacity, ceiling);
    controls().wantRun();
  }

  void removed(Copy copy) {
    copy.end();
    copies.remove(copy);
    planner.narrowDown(copy.batch.take(), /* hasFailed= */ false);
  }

  /** Gives a copy its next job. Without one, the copy ends unless it is to wait for a later one. */
  Optional<Job> next(Copy copy) {
    if (copy.state() == Copy.State.ENDING || copy.isOfFirstStart()) {
      copy.end();
      return Optional.empty();
    }
    hasAnyStarted = true;
    if (copy.state() == Copy.State.STARTING
        && !isControl(copy)
        && hadSeveral
        && !(sparesRuns && hasStartedFurther)) {
      hasStartedFurther = true;
      controls().wantRun(); // Its set-up may have changed what the tests keep on the host.
    }
    copy.begin(Optional.empty());
    copy.runsTestsLater = isControl(copy) && copy.isFresh();
    if (sparesRuns) {
      controls().loseTraffic();
    }
    if (isControl(copy) && (copy.isFresh() || (hadSeveral && controls().needsRun()))) {
      controls().setRunning(true);
      copy.begin(Optional.of(copy.isFresh() ? new Job.Control(firstControl) : new Job.OneRun()));
    } else if (isControl(copy)
        && isSeveral()
        && sparesRuns
        && overlaps.hasWork()
        && !copy.batch.isDue(nowNanos, runNanos)) {
      overlapper = Optional.of(copy);

      begin(copy, overlaps.take());
    } else if (isControl(copy) && !copy.batch.isEmpty()) {
      copy.begin(Optional.of(new Job.RunTests()));
    } else if (!isControl(copy) || !isSeveral() || isComplete()) {
      controlCopy = controlCopy.filter(each -> !each.equals(copy));
      chooseOrRunTests(copy).ifPresentOrElse(job -> begin(copy, job), copy::end);
    }
    return copy.job();
  }

  /** The tests also run before a copy with a batch ends. */
  private Optional<Job> chooseOrRunTests(Copy copy) {
    Optional<Job> next = copy.batch.isDue(nowNanos, runNanos) ? Optional.empty() : choose(copy);
    return next.filter(job -> !copy.batch.endsBefore(job))
        .or(() -> Optional.of(new Job.RunTests()).filter(any -> !copy.batch.isEmpty()));
  }

  private Optional<Job> choose(Copy copy) {
    List<Job> urgent = forFreshCopies();
    Optional<Job> look =
        calls.nextLook().filter(any -> needsBreaker() || breaker.equals(Optional.of(copy)));
    boolean overlapsRequests =
        isOverlapper(copy) ? overlaps.hasWork() : copy.served().isEmpty() && needsOverlapper();
    if (isOverlapper(copy) && overlapsRequests && hasRoomForOverlaps()) {
      return Optional.of(overlaps.take());
    }
    if (capacity >= ROOM_FOR_CALLS
        && look.isPresent()
        && !(copy.isFresh() && urgent.stream().anyMatch(Job::isOfCalls))) {
      breaker = Optional.of(copy);
      return look;
    }
    if (copy.isFresh() && !urgent.isEmpty()) {
      return Optional.of(urgent.get(0));
    }
    if (needsRoom(copy, urgent)) {
      return Optional.empty();
    }
    if (overlapsRequests && !breaker.filter(any -> look.isPresent()).equals(Optional.of(copy))) {
      overlapper = Optional.of(copy);
      return Optional.of(overlaps.take());
    }
    if (awaitsStopAll() && (controls().doubtsTests() || planner.proofs().findAny().isPresent())) {
      return Optional.of(new Job.StopAll());
    }
    if (planner.waitingForCopy().findAny().isEmpty() && look.or(calls::nextHold).isPresent()) {
      look.ifPresent(any -> breaker = Optional.of(copy));
      return look.or(calls::nextHold);
    }
    // Beside other copies, a fresh one can begin the long wait at once, while another repeats.
    return planner
        .waitingForCopy()
        .filter(cell -> !copy.hasHadCalls() && (copy.isFresh() || !planner.isInDoubt(cell)))
        .min(
            Comparator.comparing(planner::isInDoubt)
                // Slow tests make each cell costly, and the main faults of one service can share a
                // run of them.
                .thenComparing(cell -> sparesRuns && !isMain(cell) && !cell.isAction())
                .thenComparing(cell -> !(isMain(cell) && copy.batch.has(cell.fault().target()))))
        .<Job>map(cell ->
            cell.trial(
                copy.isFresh() && (isSeveral() || planner.isInDoubt(cell))
                    ? Kind.ALONE
                    : Kind.SHARED))
        .or(() -> Optional.of(new Job.StopAll()).filter(any -> awaitsStopAll()));
  }

  private static boolean isMain(Question cell) {
    return cell.fault().cell().orElseThrow().fault().isMain();
  }

  /** Returns whether a copy must end, so that a fresh one can take its place. */
  private boolean needsRoom(Copy copy, List<Job> urgent) {
    return urgent.size() > capacity - count(Copy.State.WORKING)
        || (!copy.isFresh()
            && firstStarts().size() > capacity - copies.size() + count(Copy.State.ENDING));
  }

  /** Returns the jobs that need a fresh copy and have not begun, the most urgent first. */
  private List<Job> forFreshCopies() {
    List<Job> jobs = new ArrayList<>();
    // The user has already seen the harm of an overlap, and each repeat takes a fresh copy.
    boolean overlapsWait = sparesRuns && planner.waitingForCopy().anyMatch(Dispatcher::isMain);
    planner
        .repeats()
        .filter(trial -> !trial.startsItsCopy() && !(overlapsWait && trial.isOverlap()))
        .forEach(jobs::add);
    planner
        .proofs()
        .flatMap(proof -> controls().missing(proof, hasControlCopy()).stream())
        .filter(job -> job instanceof Job.Control && !runs(Job.Control.class::isInstance))
        .limit(1)
        .forEach(jobs::add);
    likelyNeeds().filter(trial -> !trial.startsItsCopy()).forEach(jobs::add);
    if (isSeveral()) {
      planner
          .waitingForCopy()
          .filter(planner::isInDoubt)
          .forEach(cell -> jobs.add(cell.trial(Kind.ALONE)));
    }
    return jobs;
  }

  private void begin(Copy copy, Job job) {
    if (job instanceof Job.Trial trial) {
      hasBegunFault = true;
      copy.runsTestsLater = trial.question().mayJoinBatch();
      planner.begin(
          trial, trial.isOfCalls() ? earlierCalls(copy, trial.question()) : copy.served());
    } else if (job instanceof Job.LearnStart start) {
      calls.begin(start);
    } else if (job instanceof Job.Control) {
      output.accept(
          new Command.Say(
              "running the tests just as often on a fresh stack without any fault, for comparison"));
    }
    copy.begin(Optional.of(job));
  }

  /**
   * Returns the latest calls of the same services that a copy has broken, except held replies and
   * restarts.
   */
  private static List<Question> earlierCalls(Copy copy, Question call) {
    List<Question> all =
        copy.served().stream()
            .filter(each -> call.isLike(each) && !each.isOverlap() && CallQueue.isQuick(each))
            .toList();
    return all.subList(Math.max(0, all.size() - MOST_EARLIER_CALLS), all.size());
  }

  /**
   * Hears how a copy's job has ended, unless it has shown that the tests can judge nothing.
   *
   * @param awaitsTests whether only flows have judged it
   */
  void learn(Copy copy, Report report, boolean awaitsTests) {
    copy.finishJob();
    boolean joinsBatch = awaitsTests && report.isPass();
    // A first look may leave its copy fit for more, although it has seen a failure.
    if (report.run().isPresent()
        || report.job() instanceof Job.StopAll
        // Nothing undoes an action.
        || (report.job() instanceof Job.Trial done && done.question().isAction())
        || (!report.isPass() && report.job().patience() != Patience.FIRST_LOOK)) {
      copy.end();
    }
    if (isControl(copy)) {
      controls().setRunning(false);
    } else if (!report.job().isOfCalls()
        && !joinsBatch
        && !(report.job() instanceof Job.RunTests)) {
      controls().wantRun();
    }
    if (report.job() instanceof Job.LearnCalls && !report.isPass()) {
      calls.failedToLearn(report.result());
      overlaps.failedToLearn(report.result());
    } else if (report.job() instanceof Job.LearnStart start && !report.isPass()) {
      calls.failedToLearn(start, report.result());
    } else if (report.job() instanceof Job.Trial trial && trial.isOfCalls() && !trial.isOverlap()) {
      calls.learn(trial, report);
    }
    if (joinsBatch) {
      copy.batch.add(report, nowNanos);
    } else if (report.job() instanceof Job.RunTests || report.job() instanceof Job.OneRun) {
      judge(copy.batch.take(), report);
    } else {
      planner.learn(report);
      if (report.outcome() == Outcome.BROKEN) {
        // Its restarts may have repaired what the batch had done.
        planner.narrowDown(copy.batch.take(), /* hasFailed= */ false);
      }
    }
    planner.settle(hasControlCopy());
    copies.stream()
        .filter(each ->
            each.trial().filter(trial -> !trial.question().isOpen()).isPresent()
                || (each.state() == Copy.State.STARTING && isComplete()))
        .forEach(Copy::end);
  }

  private void judge(List<Report> batch, Report tests) {
    if (tests.isPass()) {
      batch.forEach(planner::learn);
      return;
    }
    output.accept(
        new Command.Note(
            "the tests failed after %s that the flows had passed, so Ordeal repeats these with more runs of the tests"
                .formatted(Phrases.count(batch.size(), "fault"))));
    planner.narrowDown(batch, /* hasFailed= */ !tests.isUnsteady());
    if (tests.isUnsteady()) {
      controls().wantSteadyRuns();
    } else {
      controls().wantRun();
    }
  }
}
