package dev.ordeal.harness.recovery.table;

import dev.ordeal.harness.recovery.Observation;
import dev.ordeal.harness.recovery.Patience;
import dev.ordeal.harness.recovery.RecoveryResult;
import dev.ordeal.harness.recovery.RecoveryResult.Outcome;
import dev.ordeal.harness.recovery.RecoveryTrials;
import dev.ordeal.harness.recovery.RecoveryTrials.Cell;
import dev.ordeal.harness.recovery.table.Job.Kind;
import dev.ordeal.harness.walk.WalkStep;
import dev.ordeal.report.search.RecoveryCell;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Decides what runs next for a recovery table: cells, their repeats, the restarts of suspects, and
 * controls. It hears how each job goes, and does no I/O. Not thread-safe.
 *
 * <p>With room for several copies, the first gets no fault. It runs the tests beside the others,
 * and no failure counts unless they pass there. A further one breaks the {@link CallTrials calls}.
 */
public final class TablePlanner {
  /** Hears what the planner has decided. */
  public interface Listener {
    default void say(String words) {}

    /** Hears a cell's result, and the trial that has shown it. */
    default void settled(Cell cell, RecoveryResult result, Report trial) {}

    /** Hears that the stack has recovered from a broken call, perhaps with warnings. */
    default void passed(Job job, RecoveryResult result) {}

    /** Hears that a broken call has failed on a fresh copy too. */
    default void failed(Report trial) {}
  }

  /** With fewer copies, the calls come after the cells. */
  private static final int ROOM_FOR_CALLS = 3;

  /** A start takes the most processor time, so no more than these are interrupted at once. */
  private static final int MOST_FIRST_STARTS = 2;

  private final Listener listener;
  private final TableCells cells;
  private final CallTrials calls;
  private final Controls controls = new Controls();
  private final List<Copy> copies = new ArrayList<>();

  /** The first copy, as long as it has had no fault. */
  private Optional<Copy> controlCopy = Optional.empty();

  /** The copy that takes first looks at broken calls. */
  private Optional<Copy> breaker = Optional.empty();

  private int capacity = 1;

  /** How many copies there were when a further one did not start. */
  private int ceiling = Integer.MAX_VALUE;

  private boolean hadSeveral;
  private boolean hasAnyStarted;
  private boolean isStopped;

  /**
   * Plans a table.
   *
   * @param order the cells to try
   * @param limit the time that the stack gets to recover
   */
  public TablePlanner(RecoveryTrials trials, List<Cell> order, Duration limit, Listener listener) {
    this(trials, order, limit, Optional.empty(), listener);
  }

  /**
   * Plans a table, and the calls beside it.
   *
   * @param ofCalls picks the ways to break a call that are tried; empty if none is
   */
  public TablePlanner(
      RecoveryTrials trials,
      List<Cell> order,
      Duration limit,
      Optional<UnaryOperator<List<WalkStep.BreakCall>>> ofCalls,
      Listener listener) {
    this.listener = listener;
    calls = new CallTrials(ofCalls, listener);
    cells = new TableCells(trials, order, limit);
  }

  /**
   * Returns the next trial for a place where each has a fresh stack and its own {@link #controlOf}.
   * Once the table is full, these are the later rounds, which leave out the cells that have failed.
   */
  public Job.OfCell nextTrial() {
    Job.OfCell job =
        cells
            .repeats()
            .findFirst()
            .or(() -> cells.waiting().findFirst().map(cell -> cells.job(cell, Kind.ALONE)))
            .orElseGet(cells::laterTrial);
    cells.of(job).begin(job.kind(), List.of());
    return job;
  }

  /** Returns the job of a numbered trial on a fresh stack. */
  public Job.OfCell trial(int number) {
    return cells.trial(number);
  }

  TableCells cells() {
    return cells;
  }

  public void leaveOutFirstStarts() {
    cells.leaveOutFirstStarts();
  }

  public CallTrials calls() {
    return calls;
  }

  /** Returns what must pass on a stack without faults, before a trial's result is believed. */
  public List<Job> controlOf(Report trial) {
    return controls.missing(trial, isSeveral());
  }

  /**
   * Sets how many copies may exist at a time. It can only grow while the first has had no fault.
   */
  void setCapacity(int room) {
    capacity = Math.min(room, controlCopy.isPresent() ? ceiling : capacity);
    copies.stream()
        .skip(capacity)
        .filter(each -> each.state() == Copy.State.STARTING)
        .forEach(Copy::end);
  }

  int capacity() {
    return capacity;
  }

  private boolean isSeveral() {
    return capacity > 1;
  }

  /** Returns whether two copies have existed at once, so that one may have disturbed the other. */
  boolean hadSeveral() {
    return hadSeveral;
  }

  /** Ends all copies, and decides nothing more. */
  void stop() {
    isStopped = true;
    copies.forEach(Copy::end);
  }

  boolean isOver() {
    return copies.isEmpty() && (isStopped || isComplete());
  }

  private boolean isComplete() {
    return hasAllCells() && calls.isDone() && !needsStopAll();
  }

  boolean hasAllCells() {
    return cells.open().findAny().isEmpty() && cells.waiting().findAny().isEmpty();
  }

  boolean takesFirstLooks() {
    return runs(TablePlanner::isFirstLook);
  }

  private boolean needsBreaker() {
    return calls.nextLook().isPresent()
        && breaker.filter(each -> each.state() != Copy.State.ENDING).isEmpty();
  }

  private boolean needsStopAll() {
    return !controls.canTestsFail() && (cells.hasAnyBegun() || calls.hasBrokenAny());
  }

  /**
   * Returns a copy to launch, if there is room and work for one.
   *
   * @param savesTime whether it would start before the present copies have done the waiting cells
   */
  Optional<Copy> addCopy(int mostStarting, boolean savesTime) {
    long starting = count(Copy.State.STARTING);
    Optional<Job.OfCell> firstStart = firstStarts().stream().findFirst();
    // A copy that is passing its cell will soon be free for the check that the tests can fail.
    boolean hasFreeSoon =
        copies.stream()
            .anyMatch(
                each -> each.trial().filter(job -> !cells.of(job).wasSuspected()).isPresent());
    long work =
        forFreshCopies().size()
            + (needsBreaker() ? 1 : 0)
            + (savesTime || workers() == 0 ? cells.waitingForCopy().count() : 0)
            + (firstStart.isPresent() ? starting + 1 : 0)
            + (!hasAnyStarted && !hasAllCells() && copies.isEmpty() ? 1 : 0)
            + (needsStopAll() && !runs(Job.StopAll.class::isInstance) && !hasFreeSoon ? 1 : 0);
    if (isStopped || copies.size() >= capacity || starting >= Math.min(work, mostStarting)) {
      return Optional.empty();
    }
    Copy copy = new Copy();
    if (copies.isEmpty() && !controls.hasAny()) {
      controlCopy = Optional.of(copy);
    }
    copies.add(copy);
    if (copies.size() > 1) {
      hadSeveral = true;
      cells.repeatFailures();
    }
    if (firstStart.isPresent()) {
      cells.repeatFailures();
      begin(copy, firstStart.get());
    }
    return Optional.of(copy);
  }

  /**
   * Returns the first starts that are due, the most urgent first. Each is launched as a new copy.
   */
  private List<Job.OfCell> firstStarts() {
    long running =
        copies.stream()
            .flatMap(each -> each.trial().stream())
            .filter(job -> job.startsItsCopy() && !cells.of(job).wasSuspected())
            .count();
    Stream<Job.OfCell> next =
        cells
            .waiting()
            .limit(running < MOST_FIRST_STARTS ? 1 : 0)
            .map(cell -> cells.job(cell, Kind.ALONE));
    return Stream.of(cells.repeats(), likelyNeeds(), next)
        .flatMap(some -> some)
        .filter(job -> hasAnyStarted && job.startsItsCopy())
        .toList();
  }

  /** Returns the trials that suspected cells will need, if there is room to begin them early. */
  private Stream<Job.OfCell> likelyNeeds() {
    return cells
        .open()
        .filter(any -> isSeveral())
        .flatMap(cell -> cell.likelyNeed().map(kind -> cells.job(cell, kind)).stream())
        .filter(job -> job.kind() != Kind.RESTARTS || cells.needsDiagnosis(cells.of(job)));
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

  private boolean isControl(Copy copy) {
    return controlCopy.equals(Optional.of(copy));
  }

  /** Hears that a copy beside others does not start, and makes do with those. */
  void doWithout(Copy copy) {
    copy.end();
    ceiling = (int) Math.min(ceiling, Math.max(1, copies.size() - count(Copy.State.ENDING)));
    capacity = Math.min(capacity, ceiling);
    controls.wantRun();
  }

  void removed(Copy copy) {
    copy.end();
    copies.remove(copy);
  }

  /** Returns the next job of a copy. Without one, the copy ends unless it is to ask again later. */
  Optional<Job> next(Copy copy) {
    if (copy.state() == Copy.State.ENDING) {
      return Optional.empty();
    }
    if (copy.isOfFirstStart()) {
      copy.end();
      return Optional.empty();
    }
    hasAnyStarted = true;
    if (copy.state() == Copy.State.STARTING && !isControl(copy) && hadSeveral) {
      controls.wantRun(); // Its set-up may have changed what the tests keep on the host.
    }
    copy.begin(Optional.empty());
    if (isControl(copy) && (copy.isFresh() || (hadSeveral && controls.owesRun()))) {
      controls.setRunning(true);
      copy.begin(
          Optional.of(
              copy.isFresh() ? new Job.Control(WalkStep.WatchSuite.USUAL) : new Job.OneRun()));
    } else if (!isControl(copy) || !isSeveral() || isComplete()) {
      controlCopy = controlCopy.filter(each -> !each.equals(copy));
      choose(copy).ifPresentOrElse(job -> begin(copy, job), copy::end);
    }
    return copy.job();
  }

  private Optional<Job> choose(Copy copy) {
    List<Job> urgent = forFreshCopies();
    boolean hasRoom = capacity >= ROOM_FOR_CALLS;
    Optional<Job> look =
        calls.nextLook().filter(any -> needsBreaker() || breaker.equals(Optional.of(copy)));
    if (hasRoom && look.isPresent() && !(copy.isFresh() && !calls.confirmations().isEmpty())) {
      breaker = Optional.of(copy);
      return look;
    }
    if (copy.isFresh() && !urgent.isEmpty()) {
      return Optional.of(urgent.get(0));
    }
    if (urgent.size() > capacity - count(Copy.State.WORKING)) {
      return Optional.empty(); // It makes room for a fresh one.
    }
    if (!copy.isFresh()
        && firstStarts().size() > capacity - copies.size() + count(Copy.State.ENDING)) {
      return Optional.empty();
    }
    Optional<CellTrials> cell =
        cells
            .waitingForCopy()
            .filter(each -> !cells.isInDoubt(each) || copy.isFresh())
            .filter(any -> !copy.hasHadCalls())
            .min(Comparator.comparing(cells::isInDoubt));
    if (cells.waitingForCopy().findAny().isEmpty() && !isStopAllUrgent()) {
      look.ifPresent(any -> breaker = Optional.of(copy));
      Optional<Job> ofCalls = look.or(calls::nextHold);
      if (ofCalls.isPresent()) {
        return ofCalls;
      }
    }
    if (isStopAllUrgent()
        || (needsStopAll() && !runs(Job.StopAll.class::isInstance) && cell.isEmpty())) {
      return Optional.of(new Job.StopAll());
    }
    // Beside other copies, a fresh one can begin the long wait at once, while another repeats.
    return cell.map(
        each ->
            cells.job(
                each,
                copy.isFresh() && (isSeveral() || cells.isInDoubt(each))
                    ? Kind.ALONE
                    : Kind.SHARED));
  }

  private boolean isStopAllUrgent() {
    return needsStopAll()
        && !runs(Job.StopAll.class::isInstance)
        && (controls.doubtsTests() || cells.proofs().findAny().isPresent());
  }

  /** Returns the jobs that need a fresh copy and have not begun, the most urgent first. */
  private List<Job> forFreshCopies() {
    List<Job> jobs = new ArrayList<>(calls.confirmations());
    cells.repeats().filter(job -> !job.startsItsCopy()).forEach(jobs::add);
    cells
        .proofs()
        .flatMap(proof -> controlOf(proof).stream())
        .filter(job -> job instanceof Job.Control && !runs(Job.Control.class::isInstance))
        .limit(1)
        .forEach(jobs::add);
    likelyNeeds().filter(job -> !job.startsItsCopy()).forEach(jobs::add);
    if (isSeveral()) {
      cells
          .waitingForCopy()
          .filter(cells::isInDoubt)
          .forEach(cell -> jobs.add(cells.job(cell, Kind.ALONE)));
    }
    return jobs;
  }

  private void begin(Copy copy, Job job) {
    if (job instanceof Job.OfCell trial) {
      CellTrials cell = cells.of(trial);
      if (cell.hasBegun()) {
        listener.say(
            cell.cell().name()
                + switch (trial.kind()) {
                  case SHARED, ALONE, AGAIN -> ": repeating it on a fresh stack";
                  case RESTARTS ->
                      ": repeating it on a fresh stack"
                          + (trial.startsItsCopy() ? "" : ", to find the stuck service");
                  case AFTER_EARLIER ->
                      ": it passed by itself, so it is now repeated after the faults that came before it";
                  case UNDISTURBED ->
                      ": no restart helped; repeating it, with no run of the tests during or just after the fault";
                });
      }
      cell.begin(
          trial.kind(),
          copy.trials().stream()
              .flatMap(each -> TableCells.faultsOf(cells.of(each), each.kind()).stream())
              .toList());
    } else if (job instanceof Job.OfCalls ofCalls) {
      calls.begin(ofCalls);
    } else if (job instanceof Job.Control) {
      listener.say(
          "running the tests just as often on a fresh stack without any fault, for comparison");
    }
    copy.begin(Optional.of(job));
  }

  /** Hears each run of the tests on a copy that has started. */
  void observed(Copy copy, Observation run) {
    controls.observed(run, isControl(copy));
    if (!run.isGood() && copy.trial().filter(job -> cells.of(job).isSuspected()).isPresent()) {
      controls.wantRun();
    }
  }

  /** Hears that a copy is slow to recover, with a sentence and further lines of evidence. */
  void suspect(Copy copy, List<String> evidence) {
    copy.trial().ifPresent(job -> suspect(job, evidence));
  }

  private void suspect(Job.OfCell job, List<String> evidence) {
    if (cells.of(job).suspect(job.kind(), String.join(" ", evidence))) {
      listener.say(
          "suspected: %s: %s"
              .formatted(cells.of(job).cell().name(), String.join("\n  ", evidence)));
    }
  }

  /** Hears that a restart of this service alone has repaired a copy. */
  void foundStuck(Copy copy, String service) {
    copy.trial().ifPresent(job -> cells.foundStuck(job, service));
    copy.brokenCall().ifPresent(job -> calls.foundStuck(job, service));
  }

  /** Returns the service that another copy has found stuck after a similar fault. */
  Optional<String> knownStuck(Copy copy) {
    return copy.trial()
        .flatMap(cells::knownStuck)
        .or(() -> copy.brokenCall().flatMap(calls::knownStuck));
  }

  /** Returns what a job tries, unless it is a control. */
  Optional<String> nameOf(Job job) {
    if (job instanceof Job.OfCell trial) {
      return Optional.of(cells.of(trial).cell().name());
    }
    return Optional.of("broken calls").filter(any -> job instanceof Job.OfCalls);
  }

  boolean awaitsControl() {
    return controls.delaysFailure();
  }

  /** Hears how a copy's job has ended, unless it has shown that the tests can judge nothing. */
  void learn(Copy copy, Report report) {
    if (copy.job().isEmpty()) {
      return; // It was ended early.
    }
    if (!report.isPass() && !report.result().outcome().isUnfit()) {
      suspect(copy, List.of(report.result().words()));
    }
    copy.finishJob();
    if (report.job() instanceof Job.OfCalls) {
      // A first look may leave its copy fit for more, although it has seen a failure.
      if (report.run().isPresent() || (!report.isPass() && !isFirstLook(report.job()))) {
        copy.end();
      }
      calls.learn(report);
    } else {
      if (isControl(copy)) {
        controls.setRunning(false);
      } else {
        controls.wantRun();
      }
      if (!report.isPass() || report.job() instanceof Job.StopAll) {
        copy.end();
      }
      learn(report);
    }
    copies.stream()
        .filter(
            each ->
                each.trial().filter(job -> !cells.of(job).isOpen()).isPresent()
                    || (each.state() == Copy.State.STARTING && isComplete()))
        .forEach(Copy::end);
  }

  private static boolean isFirstLook(Job job) {
    return job instanceof Job.OfCall trial && trial.patience() == Patience.FIRST_LOOK;
  }

  /** Hears how a job on a stack of its own has ended. */
  public void learn(Report report) {
    controls.learn(report);
    if (report.job() instanceof Job.OfCell trial) {
      cells.learn(trial, report);
    }
    // A failure that is confirmed may spare an earlier cell of its service the repeat.
    long before;
    do {
      before = cells.open().count();
      cells.open().toList().forEach(this::settleIfDecided);
    } while (cells.open().count() < before);
  }

  private void settleIfDecided(CellTrials cell) {
    CellTrials.Next next = cells.need(cell);
    if (next instanceof CellTrials.Doubt doubt) {
      String words =
          "It failed once, but not when it was repeated on a fresh stack. "
              + doubt.once().result().words();
      settle(cell, RecoveryResult.of(Outcome.UNCLEAR, words), doubt.once());
    } else if (next instanceof CellTrials.Believe proof
        && (proof.report().isPass() || controlOf(proof.report()).isEmpty())) {
      settle(cell, proof.report().result(), proof.report());
    }
  }

  private void settle(CellTrials cell, RecoveryResult result, Report trial) {
    cell.settle(result.outcome());
    if (cell.wasSuspected() && result.outcome().isPass()) {
      listener.say("no longer suspected: %s: %s".formatted(cell.cell().name(), result.words()));
    } else if (result.outcome().isFailure()) {
      listener.say("confirmed: %s: %s".formatted(cell.cell().name(), result.words()));
    }
    listener.settled(cell.cell(), result, trial);
  }

  /** Names the failures that were seen once, and that no cell shows. */
  public List<String> notes() {
    return cells.notes();
  }

  /** Returns the cells that have failed so far, and are not decided. */
  public List<RecoveryCell> suspicions() {
    return cells.suspicions();
  }
}
