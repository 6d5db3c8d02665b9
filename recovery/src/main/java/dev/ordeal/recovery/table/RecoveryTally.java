package dev.ordeal.recovery.table;

import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.report.search.RecoveryCell;
import dev.ordeal.report.search.RecoveryCell.State;
import dev.ordeal.report.search.RecoveryTable;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.RecoveryResult.OtherCause;
import dev.ordeal.runner.cells.RecoveryTrials;
import dev.ordeal.runner.cells.ServiceFault;
import java.util.List;
import java.util.Optional;

/** Fills the recovery table from the results of a search. Thread-safe. */
public final class RecoveryTally {
  private final RecoveryTrials trials;
  private final boolean isReal;
  private List<RecoveryCell> cells;
  private Optional<String> unfit = Optional.empty();
  private Optional<String> failedStart = Optional.empty();

  /**
   * Creates an empty table.
   *
   * @param isReal whether its times count from the beginning of each fault, as users see them
   */
  public RecoveryTally(RecoveryTrials trials, boolean isReal) {
    this.isReal = isReal;
    this.trials = trials;
    this.cells =
        trials.cells().stream().map(each -> cell(each, State.NOT_TRIED, 0, "")).distinct().toList();
  }

  private static RecoveryCell cell(
      RecoveryTrials.Cell place, State state, long millis, String words) {
    return new RecoveryCell(place.service().name(), place.column(), state, millis, words);
  }

  /**
   * Counts the trial with this number, and returns its cell if that has another state now.
   *
   * @param tookEffect whether its fault was seen to take effect
   */
  public synchronized Optional<RecoveryCell> add(
      int number, RecoveryResult result, boolean tookEffect) {
    RecoveryTrials.Cell place = trials.cell(number);
    if (result.outcome().isUnfit() && place.isFirstStart()) {
      return put(cell(place, State.NO_VERDICT, 0, result.words()));
    }
    if (result.outcome().isUnfit()) {
      unfit = unfit.or(() -> Optional.of(result.words()));
    }
    State state =
        switch (result.outcome()) {
          case BROKEN -> State.NEVER;
          case DOWNTIME -> State.DOWNTIME;
          case WARNED -> State.INVALID;
          case LOST -> State.LOST;
          case DOUBLED -> State.TWICE;
          case UNCLEAR, UNUSABLE_TESTS, CANNOT_FAIL -> State.UNCLEAR;
          case RECOVERED_AFTER_CRASH -> State.CRASH;
          case RECOVERED -> tookEffect ? State.RECOVERED : State.NO_EFFECT;
        };
    if (result.otherCause() == OtherCause.NO_EFFECT) {
      return put(cell(place, State.COMMAND_IN_VAIN, 0, result.words()));
    }
    if (state == State.NO_EFFECT && place.fault() == ServiceFault.OUTSIDE_OUTAGE) {
      return put(
          cell(
              place,
              State.UNTESTED,
              result.millis(),
              "The stack did not call this host during its outage."));
    }
    if (!trials.round(number).hasOneFault()) {
      // Such a trial has no cell of its own, and its failure is listed apart. But a doubt must not
      // get lost.
      return state == State.UNCLEAR
          ? put(cell(place, state, result.millis(), "With a second fault: " + result.words()))
          : Optional.empty();
    }
    if (state == State.RECOVERED
        && result.passedInFault()
        && !result.details().hadStandby()
        && result.items() == 0
        && place.fault().isOutage()
        && !place.service().hasPeers()) {
      return put(
          cell(
              place,
              State.UNTESTED,
              result.millis(),
              "The tests pass while this service is down, so they cannot show whether it recovers."));
    }
    return put(
        new RecoveryCell(
            place.service().name(),
            place.column(),
            state,
            result.millis(),
            result.words(),
            result.wrongItems(),
            result.items(),
            state == State.INVALID ? nameOfWarned(result) : result.details().brief(),
            result.details().diagnoses(),
            result.details().caveats(),
            isReal ? result.details().impacts() : List.of()));
  }

  private static String nameOfWarned(RecoveryResult result) {
    return result.details().diagnoses().stream()
            .anyMatch(each -> each.symptom() == Diagnosis.Symptom.LOSES_EARLIER_DATA)
        ? "data gone"
        : "warning";
  }

  /** Counts a stack that has not come as far as its first fault, and so says nothing of a cell. */
  public synchronized void addFailedStart(String why) {
    failedStart = failedStart.or(() -> Optional.of(why));
  }

  public synchronized Optional<String> failedStart() {
    return failedStart;
  }

  /** Counts a trial of clients or test commands that their checker has passed. */
  public synchronized Optional<RecoveryCell> addValid(int number, String words) {
    return put(cell(trials.cell(number), State.VALID, 0, words));
  }

  public synchronized Optional<RecoveryCell> addWithoutEffect(int number) {
    return put(cell(trials.cell(number), State.NO_EFFECT, 0, ""));
  }

  /** Counts a trial that has failed by anything else than a rule of recovery. */
  public synchronized Optional<RecoveryCell> addInvalid(int number, String name, String words) {
    RecoveryTrials.Cell place = trials.cell(number);
    return trials.round(number).hasOneFault()
        ? put(
            new RecoveryCell(
                place.service().name(),
                place.column(),
                State.INVALID,
                0,
                words,
                0,
                0,
                name,
                List.of(),
                List.of(),
                List.of()))
        : Optional.empty();
  }

  /** Counts a trial that was given up. */
  public synchronized Optional<RecoveryCell> addUndecided(int number, String why) {
    return trials.round(number).hasOneFault()
        ? put(cell(trials.cell(number), State.NO_VERDICT, 0, why))
        : Optional.empty();
  }

  private Optional<RecoveryCell> put(RecoveryCell seen) {
    State before = table().cell(seen.service(), seen.fault()).orElseThrow().state();
    cells = RecoveryCell.merged(cells, List.of(seen));
    return seen.state().compareTo(before) > 0 ? Optional.of(seen) : Optional.empty();
  }

  public synchronized RecoveryTable table() {
    return new RecoveryTable(cells);
  }

  /** Says why the tests can judge no fault, so that further trials are in vain. */
  public synchronized Optional<String> unfit() {
    return unfit.or(() -> failedStart);
  }
}
