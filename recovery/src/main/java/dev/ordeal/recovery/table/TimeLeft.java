package dev.ordeal.recovery.table;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.recovery.Baseline;
import dev.ordeal.recovery.BrokenCall;
import dev.ordeal.recovery.Patience;
import dev.ordeal.recovery.table.Job.Kind;
import dev.ordeal.runner.cells.RecoveryResult.Outcome;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.runner.walk.WalkStep.BreakCall;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.stream.Stream;

/**
 * Estimates how long a search still takes, from the trials that run and those that are expected.
 *
 * @param takesTurns whether only one copy can run the tests at a time
 */
record TimeLeft(
    TablePlanner planner, Situation search, Baseline baseline, boolean takesTurns, long now) {
  /**
   * Returns a range, since a suspicion may end with the next run of the tests, or need a repeat, a
   * long wait and restarts.
   */
  TableProgress.Range ofAll() {
    int workers = Math.max(1, search.capacity() - 1);
    Duration ofCells = ofCells(workers);
    Duration ofCalls =
        search.queues().stream()
            .map(kind -> kind.timeOfLooks(baseline))
            .reduce(Duration.ZERO, Duration::plus);
    Duration likely = Collections.max(List.of(ofCells, ofCalls));
    long doubts =
        Stream.concat(planner.open(), planner.waiting()).filter(planner::isInDoubt).count();
    Duration ofDoubt =
        Patience.FULL.of(planner.limit(), baseline).plus(baseline.watchLength().multipliedBy(4));
    return new TableProgress.Range(
        likely.dividedBy(doubts > 0 ? 4 : 2),
        ofCells
            .plus(ofCalls)
            .multipliedBy(2)
            .plus(ofDoubt.multipliedBy(doubts == 0 ? 0 : 1 + 2 * doubts / (workers + 1))),
        doubts > 0);
  }

  /** Gives each expected trial to the one of these many copies that is free first. */
  Duration ofCells(int copies) {
    PriorityQueue<Duration> freeIn = new PriorityQueue<>();
    for (Copy copy : search.copies()) {
      // A trial that is overdue still has to see its tests keep passing.
      copy.trial()
          .map(trial -> length(trial).minusNanos(now - copy.sinceNanos))
          .ifPresent(rest -> freeIn.add(rest.isNegative() ? baseline.watchLength() : rest));
    }
    int running = freeIn.size();
    while (freeIn.size() < Math.max(1, copies)) {
      freeIn.add(baseline.startLength());
    }
    List<Job.Trial> expected = planner.outlook();
    expected.forEach(trial -> freeIn.add(freeIn.remove().plus(length(trial))));
    if (takesTurns) {
      // Those that run have had half of their turns, on average.
      freeIn.add(baseline.runsOfWatch().multipliedBy(2L * expected.size() + running).dividedBy(2));
    }
    return Collections.max(freeIn);
  }

  private Duration length(Job.Trial trial) {
    Duration length =
        trial.patience() == Patience.FIRST_LOOK ? Duration.ZERO : baseline.watchLength();
    for (WalkStep step : trial.steps()) {
      if (step instanceof WalkStep.Wait wait) {
        length = length.plusNanos(wait.nanos());
      } else if (step instanceof BreakCall call && call.way().isLasting()) {
        length = length.plus(BrokenCall.HOLD);
      }
    }
    Optional<Outcome> first = trial.question().report(Kind.SHARED).map(Report::outcome);
    if (first.equals(Optional.of(Outcome.LOST))) {
      return length.plus(planner.limit());
    }
    boolean mayWait = trial.isOfCalls() ? first.isPresent() : planner.isInDoubt(trial.question());
    return mayWait ? length.plus(trial.patience().of(planner.limit(), baseline)) : length;
  }

  /** Says how long the tests take, and the rest of a table that has these many cells. */
  String words(int all) {
    long left =
        planner
            .all()
            .filter(each -> each.answer().isEmpty())
            .flatMap(each -> each.fault().cell().stream())
            .map(cell -> List.of(cell.service().name(), cell.column()))
            .distinct()
            .count();
    String tests = "the tests pass in " + Phrases.seconds(baseline.runNanos());
    return planner.open().allMatch(Question::hasFirstLook) && planner.waiting().findAny().isEmpty()
        ? tests
        : "%s; with %s of the stack, the table needs about %s for %s, plus the time that services take to come back"
            .formatted(
                tests,
                search.capacity() == 1 ? "one copy" : "up to " + search.capacity() + " copies",
                Phrases.count(ofCells(search.capacity() - 1).toMinutes() + 1, "minute"),
                (left == all ? "its " : left + " of its ") + Phrases.count(all, "cell"));
  }
}
