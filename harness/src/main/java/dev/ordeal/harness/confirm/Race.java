package dev.ordeal.harness.confirm;

import dev.ordeal.nemesis.FaultInjection;
import dev.ordeal.runner.SimulatedState;
import dev.ordeal.runner.phases.Victims;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A restart while a majority was about to elect a leader. A simulated process is there at once. A
 * real one needs seconds, in which the others would elect, let sessions expire and move on.
 *
 * @param from the number of the first of the moves that happen at that instant
 * @param to the number of the last of them
 * @param restarted the nodes that start
 * @param others the nodes that run meanwhile
 */
record Race(int from, int to, List<String> restarted, List<String> others) {
  private static final Set<String> ENDING = Set.of("kill", "power");

  /**
   * Finds the races of a simulated trial.
   *
   * @param states the state of the cluster just before a move, by move number
   */
  static List<Race> all(List<Move> moves, Map<Integer, SimulatedState> states, List<String> nodes) {
    List<Race> races = new ArrayList<>();
    boolean wasLed = false;
    for (Map.Entry<Integer, SimulatedState> state : new TreeMap<>(states).entrySet()) {
      List<String> leaders = leaders(state.getValue());
      wasLed |= !leaders.isEmpty();
      Race race = at(state.getKey(), moves, nodes);
      if (wasLed
          && !race.restarted.isEmpty()
          && 2 * race.others.size() > nodes.size()
          && leaders.stream().noneMatch(race.others::contains)) {
        races.add(race);
      }
    }
    return races;
  }

  /** Returns the leaders that serve. */
  static List<String> leaders(SimulatedState state) {
    return state.leaders().values().stream().filter(state.serving()::contains).toList();
  }

  private static Race at(int from, List<Move> moves, List<String> nodes) {
    long until = moves.get(from).atNanos() + Hold.AT_ONCE_NANOS;
    Map<Integer, FaultInjection> inForce = new HashMap<>();
    List<String> restarted = new ArrayList<>();
    List<String> others = new ArrayList<>(nodes);
    int to = from;
    for (int n = 0; n < moves.size(); n++) {
      Move move = moves.get(n);
      if (n >= from
          && (move instanceof Move.Call || move.action().isPresent() || move.atNanos() >= until)) {
        break;
      }
      to = n;
      if (move instanceof Move.Begin begin) {
        begin.replaces().ifPresent(inForce::remove);
        inForce.put(begin.number(), begin.fault());
      } else if (move instanceof Move.End end) {
        FaultInjection fault = inForce.remove(end.number());
        if (n >= from && stops(fault)) {
          others.removeAll(Victims.of(fault));
          restarted.addAll(ENDING.contains(fault.family()) ? Victims.of(fault) : List.of());
        }
      }
    }
    for (FaultInjection fault : inForce.values()) {
      if (stops(fault)) {
        others.removeAll(Victims.of(fault));
        restarted.removeAll(Victims.of(fault));
      }
    }
    return new Race(from, to, restarted, others);
  }

  private static boolean stops(FaultInjection fault) {
    return ENDING.contains(fault.family()) || fault.family().equals("pause");
  }

  /** Returns the simulated time by which the race was over: the next answer, or the next fault. */
  long overAt(List<Move> moves) {
    for (Move move : moves.subList(to + 1, moves.size())) {
      if (!(move instanceof Move.Call call)) {
        return move.atNanos();
      }
      if (call.success().isPresent()) {
        return call.success().get().time();
      }
    }
    return moves.get(moves.size() - 1).atNanos();
  }
}
