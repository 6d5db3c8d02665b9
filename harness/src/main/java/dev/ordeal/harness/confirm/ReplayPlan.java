package dev.ordeal.harness.confirm;

import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.target.Judge;
import dev.ordeal.nemesis.Faults;
import dev.ordeal.runner.SimulatedState;
import dev.ordeal.runner.SimulatedState.TimedEvent;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.phases.LivenessFailure;
import dev.ordeal.runner.phases.StoppedNodes;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioTrial;
import dev.ordeal.runner.walk.WalkStep;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The information needed to replay a simulated failure on real nodes.
 *
 * @param standstill how the cluster has stopped for good after the moves, if that is the failure
 * @param states the state of the cluster just before a move, by move number
 * @param races each race, with the state of the cluster after it
 */
record ReplayPlan(
    Failure wanted,
    Optional<StoppedNodes> standstill,
    Moves moves,
    List<Hold> holds,
    Map<Integer, SimulatedState> states,
    Map<Race, SimulatedState> races) {
  /** Each state costs a run of the simulation. */
  private static final int STATES_MAX = 40;

  /** Simulates a scenario several times to collect this information; empty if it does not fail. */
  static Optional<ReplayPlan> of(Scenario scenario, Faults faults, TrialSimulator simulator)
      throws TrialException {
    SimulatedTrial run = ScenarioTrial.run(scenario, simulator);
    Optional<Failure> failure = Failure.of(run);
    if (failure.isEmpty()) {
      return Optional.empty();
    }
    boolean stopped = LivenessFailure.isOne(failure.get().kind());
    long until = stopped ? run.violations().get(0).timeNanos() : Long.MAX_VALUE;
    Moves moves = Moves.of(run.history(), until, scenario.plan().clients(), faults);
    Optional<StoppedNodes> standstill =
        stopped
            ? run.course().stoppedNodes().stream()
                .filter(each -> each.violation().equals(run.violations().get(0).violation()))
                .findFirst()
            : Optional.empty();
    if (!Judge.of(scenario.plan().target()).hasClients()) { // Real nodes take its steps.
      return Optional.of(
          new ReplayPlan(failure.get(), standstill, moves, List.of(), Map.of(), Map.of()));
    }
    List<Hold> holds = List.of();
    if (scenario.steps().stream().anyMatch(WalkStep.AtEvent.class::isInstance)
        || moves.made().stream().anyMatch(RealFaults::slowsDisks)) {
      List<TimedEvent> events =
          ScenarioTrial.look(scenario, run.endedAtNanos(), simulator).events().stream()
              .map(e -> new TimedEvent(e.atNanos() - run.begunAtNanos(), e.event(), e.sprung()))
              .toList();
      holds = Hold.all(moves.made(), events, scenario.steps());
    }
    Map<Integer, SimulatedState> states = new HashMap<>();
    long looked = -Hold.AT_ONCE_NANOS;
    for (int n = 0; n < moves.made().size() && states.size() < STATES_MAX; n++) {
      long at = moves.made().get(n).atNanos();
      if (at - looked >= Hold.AT_ONCE_NANOS && needsState(n, moves.made().get(n), holds)) {
        looked = at;
        states.put(n, ScenarioTrial.lookBefore(scenario, run.begunAtNanos() + at, simulator));
      }
    }
    Map<Race, SimulatedState> races = new HashMap<>();
    for (Race race : Race.all(moves.made(), states, scenario.plan().nodeNames())) {
      // A hold decides by itself how far its node gets.
      if (holds.stream()
          .noneMatch(hold -> hold.from() <= race.to() && race.from() <= hold.last())) {
        long over = run.begunAtNanos() + race.overAt(moves.made());
        races.put(race, ScenarioTrial.lookBefore(scenario, over, simulator));
      }
    }

    return Optional.of(new ReplayPlan(failure.get(), standstill, moves, holds, states, races));
  }

  /**
   * Returns whether the replay needs the cluster's state before a move. A move at a trap does not:
   * the trap blocks a thread, so the move must follow before the nodes could be queried.
   */
  private static boolean needsState(int number, Move move, List<Hold> holds) {
    if (number == 0) {
      return true;
    }
    boolean atTrap =
        holds.stream()
            .filter(Hold::isTrap)
            .anyMatch(trap -> Math.abs(move.atNanos() - trap.atNanos()) <= Hold.AT_ONCE_NANOS);
    return !atTrap
        && (!(move instanceof Move.Call) || holds.stream().anyMatch(hold -> hold.from() == number));
  }
}
