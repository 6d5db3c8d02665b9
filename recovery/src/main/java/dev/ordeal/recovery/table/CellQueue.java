package dev.ordeal.recovery.table;

import dev.ordeal.nemesis.ActionFault;
import dev.ordeal.recovery.table.Job.Kind;
import dev.ordeal.runner.cells.RecoveryTrials;
import dev.ordeal.runner.cells.RecoveryTrials.Cell;
import dev.ordeal.runner.cells.ServiceFault;
import dev.ordeal.runner.walk.WalkStep;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The cells of a stack that runs, and the order in which copies take them. */
final class CellQueue implements QuestionQueue {

  /** The fault of a cell, which may also be a first start. */
  record CellFault(Cell place, List<WalkStep> steps, List<WalkStep> undisturbed) implements Fault {

    static CellFault of(Cell cell, RecoveryTrials trials, Duration limit) {
      return new CellFault(cell, trials.steps(cell), trials.undisturbedSteps(cell, limit));
    }

    @Override
    public String name() {
      return place.name();
    }

    @Override
    public String target() {
      return place.action().map(ActionFault::word).orElse(place.service().name());
    }

    @Override
    public ServiceFault.Group group() {
      return place.fault().group();
    }

    @Override
    public Optional<Cell> cell() {
      return Optional.of(place);
    }

    /** Nothing undoes an action. */
    @Override
    public boolean endsItsCopy() {
      return group() == ServiceFault.Group.ACTION || place.isFirstStart();
    }

    @Override
    public List<Question> contributors(List<Question> served) {
      return served;
    }

    /** The restart of another service could repair what only the tests would see. */
    @Override
    public boolean endsBatch(Batch batch) {
      return endsItsCopy() || batch.faults().noneMatch(each -> each.target().equals(target()));
    }
  }

  private final TablePlanner planner;

  CellQueue(TablePlanner planner) {
    this.planner = planner;
  }

  private static boolean isMain(Question cell) {
    return cell.fault().cell().orElseThrow().fault().isMain();
  }

  @Override
  public boolean hasWork(Situation now) {
    return wantsCopy(now);
  }

  @Override
  public boolean wantsCopy(Situation now) {
    return planner.waitingForCopy().findAny().isPresent();
  }

  @Override
  public long copiesToStart(Situation now) {
    long cells = planner.waitingForCopy().count();
    return cells > 0 && (now.workers() == 0 || now.startSavesTime().getAsBoolean()) ? cells : 0;
  }

  /** One copy takes the cells, and one is their control. */
  @Override
  public int reservedCopies() {
    return 2;
  }

  @Override
  public Optional<Offer> offer(Copy copy, Situation now) {
    // Slow tests make each cell costly, and the main faults of one service can share a run of them.
    Comparator<Question> order =
        Comparator.comparing(planner::isInDoubt)
            .thenComparing(cell -> now.sparesRuns() && !isMain(cell) && !cell.fault().endsItsCopy())
            .thenComparing(cell ->
                !isMain(cell) || copy.batch.isEmpty() || cell.fault().endsBatch(copy.batch));
    return planner
        .waitingForCopy()
        .filter(cell -> !copy.hasHadCalls() && (copy.isFresh() || !planner.isInDoubt(cell)))
        .min(order)
        .map(cell -> new Offer(Rank.NEXT_QUESTION, () -> cell.trial(kindOfTrial(cell, copy, now))));
  }

  /** Beside other copies, a fresh one can begin the long wait at once, while another repeats. */
  private Kind kindOfTrial(Question cell, Copy copy, Situation now) {
    return copy.isFresh() && (now.isSeveral() || planner.isInDoubt(cell))
        ? Kind.ALONE
        : Kind.SHARED;
  }

  @Override
  public Stream<Job.Trial> forFreshCopies(Situation now) {
    return planner
        .waitingForCopy()
        .filter(cell -> now.isSeveral() && planner.isInDoubt(cell))
        .map(cell -> cell.trial(Kind.ALONE));
  }

  /** The user has already seen the harm of such a fault, and each repeat takes a fresh copy. */
  @Override
  public boolean defers(Job.Trial repeat, Situation now) {
    return now.sparesRuns()
        && repeat.question().fault().repeatsItself()
        && planner.waitingForCopy().anyMatch(CellQueue::isMain);
  }

  @Override
  public void takeNoMore() {
    planner.takeNoMore();
  }
}
