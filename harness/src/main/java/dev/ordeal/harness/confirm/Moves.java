package dev.ordeal.harness.confirm;

import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.History;
import dev.ordeal.nemesis.FaultInjection;
import dev.ordeal.nemesis.Faults;
import dev.ordeal.runner.phases.Victims;
import dev.ordeal.runner.walk.WalkStep;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The moves of a simulated history.
 *
 * @param made the moves in order, without most of the operations that only probed a node
 * @param unanswered the operations that were left out since the last success
 */
record Moves(List<Move> made, List<Move.Call> unanswered) {
  /** The most consecutive unsuccessful operations that are kept for each node. */
  private static final int IN_VAIN_MAX = 2;

  /** Reads the moves that began before {@code untilNanos}. */
  static Moves of(History history, long untilNanos, int clients, Faults faults) {
    Map<Long, Event> completions = completions(history);
    List<Move> made = new ArrayList<>();
    List<Move.Call> unanswered = new ArrayList<>();
    Map<String, Integer> inVain = new HashMap<>();
    Map<Integer, FaultInjection> begun = new HashMap<>();
    for (Event event : history.events()) {
      if (event.type() != EventType.INVOKE || event.time() >= untilNanos) {
        continue;
      }
      if (event.isNemesis()) {
        inVain.clear();
        addFault(event, faults, begun, made);
        continue;
      }
      Optional<Event> end = Optional.ofNullable(completions.get(event.index()));
      Optional<Event> success = end.filter(each -> each.type() == EventType.OK);
      Move.Call call =
          new Move.Call(
              event.time(), event.index(), event.process() % clients, event.operation(), success);
      // A request that was under way at a fault can leave a trace, such as a session, and still
      // fail.
      boolean refused =
          end.filter(each -> each.type() == EventType.FAIL && !hasFault(history, event, each))
              .isPresent();
      if (success.isPresent()) {
        inVain.clear();
        unanswered.clear();
        made.add(call);
      } else if (!refused && inVain.merge(event.node(), 1, Integer::sum) <= IN_VAIN_MAX) {
        made.add(call);
      } else {
        unanswered.add(call);
      }
    }
    return new Moves(made, unanswered);
  }

  private static boolean hasFault(History history, Event from, Event to) {
    return history.events().stream()
        .anyMatch(
            each -> each.isNemesis() && each.index() > from.index() && each.index() < to.index());
  }

  /** Returns the completion of each operation, by the index of its invocation. */
  private static Map<Long, Event> completions(History history) {
    Map<Integer, Long> open = new HashMap<>();
    Map<Long, Event> completions = new HashMap<>();
    for (Event event : history.events()) {
      if (event.type() == EventType.INVOKE) {
        open.put(event.process(), event.index());
      } else if (!event.isNemesis()) {
        completions.put(open.get(event.process()), event);
      }
    }
    return completions;
  }

  private static void addFault(
      Event event, Faults faults, Map<Integer, FaultInjection> begun, List<Move> made) {
    if (!(event.operation().value() instanceof Map<?, ?> json)
        || !(json.get("strike") instanceof Number strike)) {
      return; // This event lists the nodes that never recover; real nodes cannot replay it.
    }
    if (List.of(
            WalkStep.Move.WORD,
            WalkStep.FailDns.WORD,
            WalkStep.Recreate.WORD,
            WalkStep.JumpClocks.WORD,
            WalkStep.InterruptStart.WORD,
            WalkStep.Way.VANISH.fault())
        .contains(json.get("fault"))) {
      return; // Only test commands have these, and their containers take the scenario's steps.
    }
    if (event.operation().f().startsWith("stop-")) {
      made.add(new Move.End(event.time(), event.index(), strike.intValue()));
      return;
    }
    Map<String, Object> details = new LinkedHashMap<>();
    json.forEach((name, value) -> details.put(name.toString(), value));
    FaultInjection fault =
        faults.repeat(details.get("fault").toString(), details.get("what").toString(), details);
    begun.put(strike.intValue(), fault);
    Optional<Integer> replaced = Optional.empty();
    if (!made.isEmpty()
        && made.get(made.size() - 1) instanceof Move.End end
        && end.atNanos() == event.time()
        && takesThePlace(fault, begun.get(end.number()))) {
      made.remove(made.size() - 1);
      replaced = Optional.of(end.number());
    }
    made.add(new Move.Begin(event.time(), event.index(), strike.intValue(), fault, replaced));
  }

  /**
   * Returns whether a fault replaces the old one directly. Healing the old one first would let real
   * nodes communicate, or run, for a moment.
   */
  private static boolean takesThePlace(FaultInjection fault, FaultInjection old) {
    if (List.of("partition", "delay").contains(fault.family())) {
      return old.family().equals(fault.family());
    }
    return List.of("kill", "power").contains(fault.family())
        && List.of("kill", "pause", "shutdown").contains(old.family())
        && Victims.of(fault).equals(Victims.of(old));
  }
}
