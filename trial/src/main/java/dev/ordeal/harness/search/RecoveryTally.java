package dev.ordeal.harness.search;

import dev.ordeal.harness.drive.FaultEffects;
import dev.ordeal.harness.drive.commands.RecoveryResult;
import dev.ordeal.harness.explore.RecoveryStrategy;
import dev.ordeal.harness.explore.SeedPath;
import dev.ordeal.harness.runner.SimulatedTrial;
import dev.ordeal.harness.scenario.RunOutcome;
import dev.ordeal.harness.walk.RecoveryTrials;
import dev.ordeal.harness.walk.ServiceFault;
import dev.ordeal.report.search.RecoveryCell;
import dev.ordeal.report.search.RecoveryCell.State;
import dev.ordeal.report.search.RecoveryTable;
import java.util.List;
import java.util.Optional;

/** Fills the recovery table from the trials of a search. Thread-safe. */
final class RecoveryTally {
  private final RecoveryTrials trials;
  private List<RecoveryCell> cells;
  private boolean hasEnded;
  private boolean haveTestsPassed;

  RecoveryTally(RecoveryTrials trials) {
    this.trials = trials;
    this.cells = trials.cells().stream().map(each -> cell(each, State.NOT_TRIED, 0, "")).toList();
  }

  private static RecoveryCell cell(
      RecoveryTrials.Cell place, State state, long millis, String words) {
    return new RecoveryCell(place.service().name(), place.fault().words(), state, millis, words);
  }

  /** Counts a trial, and returns its cell if that has another state now. */
  synchronized Optional<RecoveryCell> add(SeedPath path, RunOutcome outcome) {
    hasEnded = true;
    haveTestsPassed |= outcome.run().filter(run -> !run.course().steps().isEmpty()).isPresent();
    if (path.kind() != SeedPath.Kind.CELL || outcome.run().isEmpty() || !haveTestsPassed) {
      return Optional.empty();
    }
    int number = RecoveryStrategy.number(path);
    RecoveryCell seen = judged(trials.cell(number), outcome.run().get());
    boolean isOfOneFault =
        !List.of(RecoveryTrials.Round.TWICE, RecoveryTrials.Round.WITH_ANOTHER)
            .contains(trials.round(number));
    // Such a trial has no cell of its own, and its failure is listed apart. But a doubt must not
    // get lost.
    if (!isOfOneFault && seen.state() != State.UNCLEAR) {
      return Optional.empty();
    }
    if (!isOfOneFault) {
      seen =
          cell(
              trials.cell(number),
              seen.state(),
              seen.millis(),
              "With a second fault: " + seen.words());
    }
    State before =
        new RecoveryTable(cells).cell(seen.service(), seen.fault()).orElseThrow().state();
    cells = RecoveryCell.merged(cells, List.of(seen));
    return Optional.of(seen).filter(each -> each.state().compareTo(before) > 0);
  }

  private static RecoveryCell judged(RecoveryTrials.Cell place, SimulatedTrial run) {
    String words = run.verdict().reason();
    Optional<RecoveryResult> found = RecoveryResult.in(run.history());
    if (found.isEmpty()) {
      return cell(place, State.NO_VERDICT, 0, words);
    }
    RecoveryResult result = found.get();
    State state =
        switch (result.outcome()) {
          case BROKEN -> State.NEVER;
          case UNCLEAR -> State.UNCLEAR;
          case UNUSABLE_TESTS -> State.NO_VERDICT;
          case RECOVERED_AFTER_CRASH -> State.CRASH;
          case RECOVERED -> FaultEffects.anyIn(run.history()) ? State.RECOVERED : State.NO_EFFECT;
        };
    if (state == State.RECOVERED
        && result.passedInFault()
        && place.fault() == ServiceFault.OUTAGE
        && !place.service().hasPeers()) {
      return cell(
          place,
          State.UNTESTED,
          result.millis(),
          "The tests pass while it is down, so its row does not show that it recovers.");
    }
    return cell(place, state, result.millis(), words);
  }

  synchronized List<RecoveryCell> cells() {
    return cells;
  }

  /**
   * Returns whether no trial got as far as a fault, so that further ones would only repeat that.
   */
  synchronized boolean isStuck() {
    return hasEnded && !haveTestsPassed;
  }
}
