package dev.ordeal.report;

import dev.ordeal.history.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Combines the events of the nemesis into faults.
 *
 * <p>Each {@code start-x} and {@code stop-x} occurs twice: when it begins and when it ends. Events
 * belong together if they have the same number or, in histories without numbers, the same kind of
 * fault. Any other pair of events is a fault that heals at once.
 */
final class FaultLog {
  private static final String START = "start-";
  private static final String STOP = "stop-";

  private final List<FaultWindow> windows = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  void accept(Event event) {
    Map<?, ?> value = event.operation().value() instanceof Map<?, ?> map ? map : Map.of();
    String f = event.operation().f();
    if (number(value) == 0) {
      f = JepsenFaults.name(f, kind -> last(value, kind, window -> !window.healed()) >= 0);
    }
    if (f.startsWith(STOP)) {
      stop(event, value, f.substring(STOP.length()));
    } else if (f.startsWith(START)) {
      start(event, value, f.substring(START.length()));
    } else {
      once(event, value, f);
    }
  }

  private void start(Event event, Map<?, ?> value, String fault) {
    // A numbered fault that takes no time, such as a reset, begins to end before its start has
    // ended.
    int open =
        last(
            value,
            fault,
            window ->
                window.inForceNanos() == FaultWindow.NEVER
                    && (window.number() != 0 || !begun(window)));
    if (open < 0) {
      windows.add(window(event, value, fault));
    } else {
      FaultWindow window = windows.get(open);
      // Jepsen names the nodes only once the fault is in force.
      windows.set(
          open,
          window.described(what(value, window.what())).inForce(event.time(), evidence(value)));
    }
  }

  private void stop(Event event, Map<?, ?> value, String fault) {
    int healing = last(value, fault, window -> begun(window) && !window.healed());
    if (healing >= 0) {
      windows.set(healing, windows.get(healing).healed(event.time(), evidence(value)));
      return;
    }
    int open = last(value, fault, window -> !begun(window));
    if (open >= 0) {
      FaultWindow window = windows.get(open);
      if (value.get("effect") instanceof Map<?, ?> later) {
        window = window.inForce(window.inForceNanos(), FaultEvidence.of(later));
      }
      windows.set(open, window.healBegins(event.time()));
    } else {
      notes.add(
          "The nemesis ends a fault that never started: "
              + fault
              + " (event "
              + event.index()
              + "). This page does not show it.");
    }
  }

  private void once(Event event, Map<?, ?> value, String f) {
    int open = last(value, f, window -> !window.healed());
    if (open < 0) {
      windows.add(window(event, value, f));
    } else {
      long now = event.time();
      FaultEvidence evidence = evidence(value);
      windows.set(
          open, windows.get(open).inForce(now, evidence).healBegins(now).healed(now, evidence));
    }
  }

  private static boolean begun(FaultWindow window) {
    return window.healBeginNanos() != FaultWindow.NEVER;
  }

  private int last(Map<?, ?> value, String fault, Predicate<FaultWindow> wanted) {
    long number = number(value);
    for (int i = windows.size() - 1; i >= 0; i--) {
      FaultWindow window = windows.get(i);
      if (window.number() == number && window.fault().equals(fault) && wanted.test(window)) {
        return i;
      }
    }
    return -1;
  }

  private static FaultWindow window(Event event, Map<?, ?> value, String fault) {
    List<String> nodes = new ArrayList<>();
    if (value.get("nodes") instanceof List<?> list) {
      list.forEach(node -> nodes.add(String.valueOf(node)));
    }
    return new FaultWindow(
        number(value),
        fault,
        what(value, ""),
        nodes,
        event.time(),
        FaultWindow.NEVER,
        FaultWindow.NEVER,
        FaultWindow.NEVER,
        FaultEvidence.NONE,
        FaultEvidence.NONE);
  }

  private static String what(Map<?, ?> value, String before) {
    if (value.containsKey("what")) {
      return String.valueOf(value.get("what"));
    }
    boolean foreign = number(value) == 0 && !value.containsKey("nodes");
    return foreign ? JepsenFaults.description(value, before) : before;
  }

  private static long number(Map<?, ?> value) {
    return value.get("strike") instanceof Number number ? number.longValue() : 0;
  }

  private static FaultEvidence evidence(Map<?, ?> value) {
    return FaultEvidence.of(value.get("evidence"));
  }

  /** Returns the faults in the order in which their injection began. */
  List<FaultWindow> windows() {
    return List.copyOf(windows);
  }

  /** Returns remarks about inconsistent events, in sentences. */
  List<String> notes() {
    return List.copyOf(notes);
  }
}
