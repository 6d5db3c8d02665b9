package dev.ordeal.recovery.table;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.recovery.Patience;
import dev.ordeal.recovery.flows.Lessons;
import dev.ordeal.recovery.table.QuestionQueue.Offer;
import dev.ordeal.recovery.table.QuestionQueue.Rank;
import dev.ordeal.runner.cells.RecoveryResult.Outcome;
import dev.ordeal.runner.walk.WalkStep;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides when a copy is launched, and which job it gets.
 *
 * <p>With room for several copies, the first gets no fault. It runs the tests beside the others,
 * and no failure counts unless they pass there. A free copy takes the best offer of the {@link
 * QuestionQueue}s, or a repeat or control that a begun question needs.
 */
final class Dispatcher {
  private final TablePlanner planner;
  private final List<QuestionQueue> queues;
  private final BooleanSupplier startSavesTime;
  private final Consumer<Command> output;
  private final WalkStep.WatchSuite firstControl;
  private final List<Copy> copies = new ArrayList<>();

  /** The first copy, as long as it has had no fault. */
  private Optional<Copy> controlCopy = Optional.empty();

  private int capacity = 1;
  private int mostStarting = 1;

  /** How many copies there were when a further one did not start. */
  private int ceiling = Integer.MAX_VALUE;

  /** How many starts take a fifth of the processor's time so far. */
  private long cheapStarts;

  private long nowNanos;
  private long runNanos;
  private long controlRanNanos;
  private boolean sparesRuns;
  private boolean hadSeveral;
  private boolean hasStartedFurther;
  private boolean hasAnyStarted;
  private boolean hasBegunFault;
  private boolean isStopped;

  /** Creates one whose first copy begins with this control. */
  Dispatcher(
      TablePlanner planner,
      List<QuestionQueue> queues,
      BooleanSupplier startSavesTime,
      WalkStep.WatchSuite firstControl,
      Consumer<Command> output) {
    this.planner = planner;
    this.queues = queues;
    this.startSavesTime = startSavesTime;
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

  Situation situation() {
    return new Situation(
        queues, copies, controlCopy, capacity, sparesRuns, cheapStarts, startSavesTime);
  }

  int capacity() {
    return capacity;
  }

  boolean isSeveral() {
    return situation().isSeveral();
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
        && queues.stream().noneMatch(kind -> kind.hasWork(situation()))
        && !planner.needsStopAll();
  }

  private boolean awaitsStopAll() {
    return planner.needsStopAll() && !runs(Job.StopAll.class::isInstance);
  }

  /** Returns a copy to launch, if there is room and work for one. */
  Optional<Copy> addCopy(long now) {
    long starting = count(Copy.State.STARTING);
    if (isStopped || copies.size() >= capacity || starting >= mostStarting) {
      return Optional.empty();
    }
    Optional<Job.Trial> firstStart = firstStarts().stream().findFirst();
    if (firstStart.isEmpty() && starting >= wantedCopies()) {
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
  private long wantedCopies() {
    // A copy that is passing its trial will soon be free for the check that the tests can fail.
    boolean hasFreeSoon =
        copies.stream()
            .anyMatch(each ->
                each.trial().filter(job -> job.question().evidence().isEmpty()).isPresent());
    return forFreshCopies().size()
        + queues.stream().mapToLong(kind -> kind.copiesToStart(situation())).sum()
        + (!hasAnyStarted && copies.isEmpty() && !isComplete() ? 1 : 0)
        + (awaitsStopAll() && !hasFreeSoon ? 1 : 0);
  }

  /**
   * Returns the first starts that are due, the most urgent first. Each is launched as a new copy.
   */
  private List<Job.Trial> firstStarts() {
    return Stream.of(planner.repeats(), likelyNeeds(), wantedByQueues())
        .flatMap(some -> some)
        .filter(trial -> hasAnyStarted && trial.startsItsCopy())
        .toList();
  }

  private Stream<Job.Trial> wantedByQueues() {
    return queues.stream().flatMap(kind -> kind.forFreshCopies(situation()));
  }

  private Stream<Job.Trial> likelyNeeds() {
    return isSeveral() ? planner.likelyNeeds() : Stream.empty();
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
    return situation().isControl(copy);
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
    planner.tryAgain(copy.batch.take());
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
    if (isControl(copy) && (copy.isFresh() || (hadSeveral && isControlDue()))) {
      controlRanNanos = nowNanos;
      controls().setRunning(true);
      copy.begin(Optional.of(copy.isFresh() ? new Job.Control(firstControl) : new Job.OneRun()));
    } else if (isControl(copy) && isSeveral() && sparesRuns) {
      keepControlBusy(copy);
    } else {
      giveFault(copy);
    }
    return copy.job();
  }

  /** Slow tests run on the control only now and then, unless a verdict waits for them. */
  private boolean isControlDue() {
    return controls().needsRun()
        && (!sparesRuns
            || controls().needsManyRuns()
            || nowNanos - controlRanNanos >= Batch.periodOf(runNanos)
            || planner.proofs().findAny().isPresent()
            || isComplete());
  }

  /** The copies share the processor, so the more there are, the rarer each runs the tests. */
  private boolean isBatchDue(Copy copy) {
    return copy.batch.isDue(nowNanos, runNanos * Math.max(1, copies.size() - 1));
  }

  /** Slow tests leave the control time for questions that inject no fault. */
  private void keepControlBusy(Copy control) {
    Optional<Job> job = Optional.empty();
    for (QuestionQueue kind : queues) {
      if (job.isEmpty() && !isBatchDue(control)) {
        job = kind.takeWithoutFault(control);
      }
    }
    job.ifPresentOrElse(taken -> begin(control, taken), () -> giveFault(control));
  }

  /** Beside other copies, the control gets a fault only once everything else is done. */
  private void giveFault(Copy copy) {
    if (isControl(copy) && !copy.batch.isEmpty()) {
      copy.begin(Optional.of(new Job.RunTests()));
    } else if (!isControl(copy) || !isSeveral() || isComplete()) {
      controlCopy = controlCopy.filter(each -> !each.equals(copy));
      chooseOrRunTests(copy).ifPresentOrElse(job -> begin(copy, job), copy::end);
    }
  }

  /** The tests also run before a copy with a batch ends. */
  private Optional<Job> chooseOrRunTests(Copy copy) {
    Optional<Job> next = isBatchDue(copy) ? Optional.empty() : choose(copy);
    return next.filter(job -> !copy.batch.endsBefore(job))
        .or(() -> Optional.of(new Job.RunTests()).filter(any -> !copy.batch.isEmpty()));
  }

  private Optional<Job> choose(Copy copy) {
    List<Job> urgent = forFreshCopies();
    List<Offer> offers = new ArrayList<>();
    if (copy.isFresh() && !urgent.isEmpty()) {
      Rank rank = urgent.stream().anyMatch(Job::isOfCalls) ? Rank.REPEAT_OF_LOOK : Rank.REPEAT;
      offers.add(new Offer(rank, urgent::getFirst));
    }
    queues.forEach(kind -> kind.offer(copy, situation()).ifPresent(offers::add));
    if (awaitsStopAll() && (controls().doubtsTests() || planner.proofs().findAny().isPresent())) {
      offers.add(new Offer(Rank.AWAITED_CHECK, Job.StopAll::new));
    }
    return offers.stream()
        .min(Comparator.comparing(Offer::rank))
        .filter(best -> best.rank().compareTo(Rank.REPEAT) <= 0 || !needsRoom(copy, urgent))
        .map(best -> best.job().get())
        // Every verdict needs the check that the tests can fail. That check ends its copy,
        // so it goes to a copy that has no other job or must make room.
        .or(() -> Optional.of(new Job.StopAll()).filter(any -> awaitsStopAll()));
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
    planner
        .repeats()
        .filter(trial -> !trial.startsItsCopy())
        .filter(trial -> queues.stream().noneMatch(kind -> kind.defers(trial, situation())))
        .forEach(jobs::add);
    planner
        .proofs()
        .flatMap(proof -> controls().missing(proof, hasControlCopy()).stream())
        .filter(job -> job instanceof Job.Control && !runs(Job.Control.class::isInstance))
        .limit(1)
        .forEach(jobs::add);
    Stream.concat(likelyNeeds(), wantedByQueues())
        .filter(trial -> !trial.startsItsCopy())
        .forEach(jobs::add);
    return jobs;
  }

  private void begin(Copy copy, Job job) {
    if (job instanceof Job.Trial trial) {
      hasBegunFault = true;
      copy.runsTestsLater = trial.question().mayJoinBatch();
      planner.begin(trial, copy.served());
    } else if (job instanceof Job.Control) {
      output.accept(
          new Command.Say(
              "running the tests just as often on a fresh stack without any fault, for comparison"));
    }
    copy.begin(Optional.of(job));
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
        || (report.job() instanceof Job.Trial done && done.question().fault().endsItsCopy())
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
    queues.forEach(kind -> kind.learn(report));
    if (joinsBatch) {
      copy.batch.add(report, nowNanos);
    } else if (report.job() instanceof Job.RunTests || report.job() instanceof Job.OneRun) {
      judge(copy.batch.take(), report);
    } else {
      planner.learn(report);
      if (report.outcome() == Outcome.BROKEN) {
        // Its restarts may have repaired what the batch had done.
        planner.tryAgain(copy.batch.take());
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
