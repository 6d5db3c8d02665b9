package dev.ordeal.recovery.table;

import dev.ordeal.runner.cells.ServiceFault;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The interrupted first starts. Each launches a copy of its own, so its budget is the processor.
 */
final class FirstStartQueue implements QuestionQueue {

  /** A start takes the most processor time, so no more than these are interrupted at once. */
  private static final int MOST_AT_ONCE = 2;

  /** Until each service has had these faults, first starts get a fifth of the processor. */
  private static final Set<ServiceFault> EARLIER =
      EnumSet.of(ServiceFault.OUTAGE, ServiceFault.FAILOVER, ServiceFault.KILL);

  /** Until then they also leave this many copies to the other cells. */
  private static final int LEAST_FOR_CELLS = 2;

  private final TablePlanner planner;

  FirstStartQueue(TablePlanner planner) {
    this.planner = planner;
  }

  @Override
  public boolean hasWork(Situation now) {
    return planner.waiting().anyMatch(Question::isFirstStart);
  }

  @Override
  public Stream<Job.Trial> forFreshCopies(Situation now) {
    long running =
        now.copies().stream()
            .flatMap(each -> each.trial().stream())
            .filter(trial -> trial.startsItsCopy() && trial.question().evidence().isEmpty())
            .count();
    return planner
        .waiting()
        .limit(running < MOST_AT_ONCE && mayBegin(now) ? 1 : 0)
        .filter(Question::isFirstStart)
        .map(cell -> cell.trial(Job.Kind.ALONE));
  }

  private boolean mayBegin(Situation now) {
    long begun = planner.all().filter(each -> each.isFirstStart() && each.hasBegun()).count();
    long forCells = now.capacity() - now.living().filter(each -> takesNoCell(each, now)).count();
    return (begun < now.cheapStarts() && forCells > LEAST_FOR_CELLS)
        || planner
            .waitingForCopy()
            .noneMatch(each -> EARLIER.contains(each.fault().cell().orElseThrow().fault()));
  }

  private static boolean takesNoCell(Copy copy, Situation now) {
    return now.isControl(copy)
        || copy.hasHadCalls()
        || copy.isOfFirstStart()
        || copy.trial().filter(trial -> trial.question().isSuspected()).isPresent();
  }

  @Override
  public void takeNoMore() {
    planner.takeNoMore();
  }
}
