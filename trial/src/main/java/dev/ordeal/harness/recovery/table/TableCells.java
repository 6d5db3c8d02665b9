package dev.ordeal.harness.recovery.table;

import dev.ordeal.harness.recovery.RecoveryResult.Outcome;
import dev.ordeal.harness.recovery.RecoveryTrials;
import dev.ordeal.harness.recovery.RecoveryTrials.Cell;
import dev.ordeal.harness.recovery.RecoveryTrials.Round;
import dev.ordeal.harness.recovery.table.Job.Kind;
import dev.ordeal.report.search.RecoveryCell;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The cells of a table, and the trials that they need. It knows nothing of copies or controls. */
final class TableCells {
  private final RecoveryTrials trials;
  private final Duration limit;
  private final List<CellTrials> cells;
  private final Set<Cell> failed = new HashSet<>();

  /** The service that was stuck after a fault, by the service that got the fault. */
  private final Map<String, String> stuck = new HashMap<>();

  private boolean takesCells = true;
  private boolean takesFirstStarts = true;
  private boolean repeatsFailures;
  private int laterTrial;

  TableCells(RecoveryTrials trials, List<Cell> order, Duration limit) {
    this.trials = trials;
    this.limit = limit;
    cells = order.stream().map(CellTrials::new).toList();
  }

  Duration limit() {
    return limit;
  }

  /** Begins no further cell. Those that have begun still get all their trials. */
  void takeNoMore() {
    takesCells = false;
  }

  /**
   * Has a failure on a fresh copy repeated on another. Without this, a cell has failed on a shared
   * copy before, or the simulator repeats it.
   */
  void repeatFailures() {
    repeatsFailures = true;
  }

  void leaveOutFirstStarts() {
    takesFirstStarts = false;
  }

  boolean hasAnyBegun() {
    return cells.stream().anyMatch(CellTrials::hasBegun);
  }

  void foundStuck(Job.OfCell job, String service) {
    if (job.kind() != Kind.AFTER_EARLIER) {
      stuck.putIfAbsent(of(job).cell().service().name(), service);
    }
  }

  Optional<String> knownStuck(Job.OfCell job) {
    return Optional.ofNullable(stuck.get(of(job).cell().service().name()));
  }

  List<String> notes() {
    return cells.stream().flatMap(cell -> cell.otherFailure().stream()).toList();
  }

  List<RecoveryCell> suspicions() {
    return cells.stream().flatMap(cell -> cell.suspicion().stream()).toList();
  }

  /** Returns the job of a numbered trial on a fresh stack. */
  Job.OfCell trial(int number) {
    Kind kind = trials.round(number) == Round.UNDISTURBED ? Kind.UNDISTURBED : Kind.ALONE;
    return new Job.OfCell(number, kind, job(of(trials.cell(number)), kind).steps());
  }

  Stream<CellTrials> waiting() {
    return cells.stream().filter(cell -> takesCells && !cell.hasBegun() && isDue(cell));
  }

  /** Returns the waiting cells that a copy can take once it has started. */
  Stream<CellTrials> waitingForCopy() {
    return waiting().filter(cell -> !cell.cell().isFirstStart());
  }

  /** The moments of a first start go two at a time, until one fails or does not come. */
  private boolean isDue(CellTrials cell) {
    if (!cell.cell().isFirstStart()) {
      return true;
    }
    List<CellTrials> earlier = alike(cell).takeWhile(other -> !other.equals(cell)).toList();
    return takesFirstStarts
        && !isInDoubt(cell)
        && earlier.stream().noneMatch(CellTrials::hadNoEffect)
        && earlier.stream().filter(other -> !other.isSettled()).count() < 2;
  }

  Stream<CellTrials> open() {
    return cells.stream().filter(CellTrials::isOpen);
  }

  /** Returns the cells of the same service whose faults are likely to fail alike. */
  private Stream<CellTrials> alike(CellTrials cell) {
    return cells.stream()
        .filter(other -> other.cell().service().equals(cell.cell().service()))
        .filter(other -> other.cell().fault().group() == cell.cell().fault().group());
  }

  /**
   * Returns whether a cell like this one has failed or is suspected, so that it is likely to fail.
   */
  boolean isInDoubt(CellTrials cell) {
    return alike(cell).anyMatch(other -> other.hasFailed() || other.isSuspected());
  }

  CellTrials.Next need(CellTrials cell) {
    return cell.next(limit, repeatsFailures && alike(cell).noneMatch(CellTrials::isConfirmed));
  }

  Stream<Job.OfCell> repeats() {
    return open()
        .flatMap(
            cell ->
                need(cell) instanceof CellTrials.Try next
                        && !cell.hasBegun(next.kind())
                        && !awaitsOtherCell(cell, next.kind())
                    ? Stream.of(job(cell, next.kind()))
                    : Stream.empty());
  }

  /** Once one failure of a service is confirmed, its other cells need no repeat. */
  private boolean awaitsOtherCell(CellTrials cell, Kind kind) {
    return (kind == Kind.RESTARTS || kind == Kind.AGAIN)
        && !cell.isBeingRepeated()
        && alike(cell).anyMatch(CellTrials::isBeingRepeated);
  }

  /** Returns the trials that only lack their control. */
  Stream<Report> proofs() {
    return open()
        .flatMap(
            cell ->
                need(cell) instanceof CellTrials.Believe proof
                    ? Stream.of(proof.report())
                    : Stream.empty());
  }

  /** Of the cells of one service, only the first that is suspected gets a copy for restarts. */
  boolean needsDiagnosis(CellTrials cell) {
    return alike(cell).noneMatch(CellTrials::isConfirmed)
        && !stuck.containsKey(cell.cell().service().name())
        && alike(cell).noneMatch(other -> other.isOpen() && other.hasBegun(Kind.RESTARTS))
        && alike(cell)
            .filter(
                other -> other.isOpen() && other.likelyNeed().equals(Optional.of(Kind.RESTARTS)))
            .findFirst()
            .equals(Optional.of(cell));
  }

  Job.OfCell job(CellTrials cell, Kind kind) {
    int number = trials.cells().indexOf(cell.cell());
    return kind == Kind.UNDISTURBED
        ? new Job.OfCell(
            trials.undisturbed(number), kind, trials.undisturbedSteps(cell.cell(), limit))
        : new Job.OfCell(number, kind, trials.inTurn(faultsOf(cell, kind)));
  }

  static List<Cell> faultsOf(CellTrials cell, Kind kind) {
    return Stream.concat(
            cell.earlier().stream().filter(any -> kind == Kind.AFTER_EARLIER),
            Stream.of(cell.cell()))
        .toList();
  }

  private CellTrials of(Cell cell) {
    return cells.stream().filter(each -> each.cell().equals(cell)).findFirst().orElseThrow();
  }

  CellTrials of(Job.OfCell job) {
    return of(trials.cell(job.number()));
  }

  Job.OfCell laterTrial() {
    while (List.of(Round.IDLE, Round.UNDISTURBED).contains(trials.round(laterTrial))
        || (trials.cell(laterTrial).isFirstStart() && !trials.round(laterTrial).hasOneFault())
        || (isSpent(of(trials.cell(laterTrial))) && !cells.stream().allMatch(this::isSpent))) {
      laterTrial++;
    }
    return trial(laterTrial++);
  }

  /** Returns whether further trials of a cell are unlikely to show anything new. */
  private boolean isSpent(CellTrials cell) {
    return failed.contains(cell.cell())
        || (cell.cell().isFirstStart()
            && (!cell.isSettled() || alike(cell).anyMatch(other -> failed.contains(other.cell()))));
  }

  void learn(Job.OfCell trial, Report report) {
    CellTrials cell = of(trial);
    Round round = trials.round(trial.number());
    if (round == Round.WITH_ANOTHER) {
      return;
    }
    if (report.result().outcome().isFailure()) {
      failed.add(cell.cell());
    }
    if (round.compareTo(Round.UNDISTURBED) > 0) {
      if (report.result().outcome() == Outcome.UNCLEAR
          && !cell.hasBegun(Kind.UNDISTURBED)
          && !cell.cell().isFirstStart()) {
        cell.reopen(report);
      }
      return;
    }
    cell.add(trial.kind(), report);
    if (trial.kind() == Kind.AFTER_EARLIER) {
      cell.failedEarlier(report).ifPresent(earlier -> of(earlier).reopen(report));
    }
  }

  /** Returns the cell that is being decided, or else the next one. */
  Optional<Cell> presentCell() {
    return Stream.of(open(), waiting(), cells.stream())
        .flatMap(some -> some)
        .findFirst()
        .map(CellTrials::cell);
  }

  /** Returns the trials that are expected, and have not begun. */
  List<Job.OfCell> outlook() {
    Stream<Job.OfCell> ofOpen =
        open().flatMap(cell -> cell.likelyNeed().map(kind -> job(cell, kind)).stream());
    return Stream.of(
            repeats(),
            ofOpen.filter(job -> job.kind() == Kind.ALONE),
            waiting().map(cell -> job(cell, Kind.ALONE)))
        .flatMap(some -> some)
        .toList();
  }
}
