package dev.ordeal.report.page;

import dev.ordeal.report.FaultEvidence;
import dev.ordeal.report.FaultWindow;
import dev.ordeal.report.page.Lane.State;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Follows the nodes through the faults of a trial. Faults may overlap, and a node runs again as
 * soon as one of its kills ends, so the state of each process is tracked apart from the faults.
 */
final class NodeStates {
  private static final Set<String> KILLS =
      Set.of("kill", "vanish", "shutdown", "power", "wipe", "restarts");
  private static final String PAUSE = "pause";

  private final List<String> nodes;
  private final Map<String, State> processes = new HashMap<>();
  private final Map<FaultWindow, Map<String, State>> inForce = new HashMap<>();
  private final Map<String, State> lostForGood = new HashMap<>();
  private final Set<String> leaders = new HashSet<>();
  private final Set<String> exited = new HashSet<>();

  NodeStates(List<String> nodes) {
    this.nodes = nodes;
  }

  /** Returns whether a fault ends processes, and starts them again when it is healed. */
  static boolean kills(FaultWindow fault) {
    return KILLS.contains(fault.fault());
  }

  /** A node goes on if only one of its threads is paused. */
  private static boolean pauses(FaultWindow fault) {
    return fault.fault().equals(PAUSE) && !fault.what().startsWith("thread: ");
  }

  /**
   * Begins a fault.
   *
   * @param details the value of the fault's event in the history
   */
  void begin(FaultWindow fault, Map<?, ?> details) {
    Map<String, State> marked = new HashMap<>();
    for (String node : reached(fault, fault.installing())) {
      if (kills(fault)) {
        stop(node);
        exited.remove(node);
      } else if (pauses(fault)) {
        processes.putIfAbsent(node, State.PAUSED);
      } else if (!fault.fault().equals("partition")) {
        marked.put(node, State.IMPAIRED);
      }
    }
    if (details.get("deaf") instanceof Map<?, ?> deaf && !fault.installing().refused()) {
      nodes.stream().filter(node -> isCut(node, deaf)).forEach(node -> marked.put(node, State.CUT));
    }
    inForce.put(fault, marked);
    if (details.get("lost") instanceof Map<?, ?> lost) {
      lost.forEach((node, fate) -> lose(String.valueOf(node), String.valueOf(fate)));
    }
  }

  private void lose(String node, String fate) {
    lostForGood.put(
        node,
        switch (fate) {
          case "dead" -> State.DOWN;
          case "paused" -> State.PAUSED;
          default -> State.CUT;
        });
  }

  private boolean isCut(String node, Map<?, ?> deaf) {
    long reached =
        nodes.stream()
            .filter(other -> !isDeaf(node, other, deaf) && !isDeaf(other, node, deaf))
            .count();
    return 2 * reached <= nodes.size();
  }

  private static boolean isDeaf(String node, String other, Map<?, ?> deaf) {
    return deaf.get(node) instanceof Collection<?> unheard && unheard.contains(other);
  }

  /** Heals a fault. */
  void end(FaultWindow fault) {
    forget(fault);
    for (String node : reached(fault, fault.healing())) {
      if (lostForGood.containsKey(node)) {
        continue;
      }
      if (kills(fault)) {
        processes.remove(node, State.DOWN);
        exited.remove(node);
      } else if (pauses(fault)) {
        processes.remove(node, State.PAUSED);
      }
    }
  }

  /** Ends a fault that another one replaces, without starting any process. */
  void forget(FaultWindow fault) {
    inForce.remove(fault);
  }

  private static List<String> reached(FaultWindow fault, FaultEvidence evidence) {
    return fault.nodes().stream()
        .filter(node ->
            evidence.nodes().containsKey(node)
                ? !evidence.nodes().get(node).status().equals("refused")
                : !evidence.refused())
        .toList();
  }

  private void stop(String node) {
    processes.put(node, State.DOWN);
    leaders.remove(node);
  }

  void exit(String node) {
    stop(node);
    exited.add(node);
  }

  /** Starts a node that has exited by itself; returns false for any other. */
  boolean restart(String node) {
    return exited.remove(node) && processes.remove(node, State.DOWN);
  }

  /**
   * Applies a sample of the leaders, which may predate a kill; returns whether the leaders have
   * changed.
   */
  boolean lead(Collection<String> seen) {
    Set<String> before = Set.copyOf(leaders);
    leaders.clear();
    seen.stream().filter(node -> state(node) != State.DOWN).forEach(leaders::add);
    return !leaders.equals(before);
  }

  /** Returns the state of each node now. */
  List<Lane> lanes() {
    return nodes.stream()
        .map(node -> new Lane(state(node), leaders.contains(node) && state(node) != State.DOWN))
        .toList();
  }

  private State state(String node) {
    State worst = processes.getOrDefault(node, State.UP);
    worst = worse(worst, lostForGood.getOrDefault(node, State.UP));
    for (Map<String, State> marked : inForce.values()) {
      worst = worse(worst, marked.getOrDefault(node, State.UP));
    }
    return worst;
  }

  private static State worse(State one, State other) {
    return one.compareTo(other) <= 0 ? one : other;
  }
}
