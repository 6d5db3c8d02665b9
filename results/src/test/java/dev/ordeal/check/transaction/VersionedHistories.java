package dev.ordeal.check.transaction;

import dev.ordeal.history.Call;
import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.History;
import dev.ordeal.history.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/** Histories of registers whose system reports versions, now and then a wrong one or none. */
public final class VersionedHistories {
  private static final int VERSION = 3;

  private VersionedHistories() {}

  /** Adds versions to a history. Most follow the order in which transactions ended. */
  public static History of(History plain, long seed) {
    Random random = new Random(seed);
    double mistakes = random.nextInt(3) * 0.1;
    Map<List<Object>, Long> versions = new HashMap<>();
    for (Call call : plain.calls()) {
      long end = call.outcome() == Call.Outcome.OPEN ? plain.events().size() : call.returnIndex();
      long version = random.nextInt(4) == 0 ? random.nextInt(plain.events().size()) : end;
      for (List<?> step : steps(call.operation().value())) {
        if (!step.get(0).equals("r")) {
          versions.put(List.of(step.get(1), step.get(2)), version);
        }
      }
    }
    String key = random.nextBoolean() ? "k9" : null;
    List<Event> events = new ArrayList<>();
    for (Event event : plain.events()) {
      List<Object> steps = new ArrayList<>();
      for (List<?> step : steps(event.operation().value())) {
        Long version = versions.get(Arrays.asList(step.get(1), step.get(2)));
        if (version != null && random.nextDouble() < mistakes) {
          version = random.nextBoolean() ? null : Long.valueOf(random.nextInt(10));
        }
        steps.add(Arrays.asList(step.get(0), step.get(1), step.get(2), version));
      }
      events.add(
          event.type() == EventType.OK
              ? new Event(
                  event.index(),
                  event.time(),
                  event.process(),
                  event.type(),
                  new Operation("txn", key, steps),
                  null,
                  null)
              : new Event(
                  event.index(),
                  event.time(),
                  event.process(),
                  event.type(),
                  new Operation("txn", key, event.operation().value()),
                  null,
                  null));
    }
    return new History(events);
  }

  @SuppressWarnings("unchecked")
  private static List<List<?>> steps(Object value) {
    return (List<List<?>>) value;
  }

  /**
   * Returns whether transactions wrote each key in the order of its versions. Those of a key count
   * if all committed transactions that wrote it have one, each another.
   */
  static boolean agree(List<Call> calls, List<Call> order) {
    Map<Call, Set<Object>> reports = new HashMap<>();
    Set<Call> committed = new HashSet<>();
    for (Call call : calls) {
      if (call.outcome() != Call.Outcome.OK) {
        continue;
      }
      committed.add(call);
      for (List<?> step : steps(call.result())) {
        for (Call writer : calls) {
          if (step.get(2) != null && wrote(writer, step.get(1), step.get(2))) {
            committed.add(writer);
            if (step.size() > VERSION && step.get(VERSION) != null) {
              reports.computeIfAbsent(writer, any -> new HashSet<>()).add(step.get(VERSION));
            }
          }
        }
      }
    }
    for (String key : List.of("k0", "k1")) {
      List<Object> versions = new ArrayList<>();
      List<Call> writers = new ArrayList<>(order);
      writers.removeIf(call -> !committed.contains(call) || !wrote(call, key, null));
      for (Call call : writers) {
        Set<Object> those = reports.getOrDefault(call, Set.of());
        versions.add(those.size() == 1 ? those.iterator().next() : null);
      }
      boolean count = !versions.contains(null) && new HashSet<>(versions).size() == versions.size();
      for (int i = 1; count && i < versions.size(); i++) {
        if ((Long) versions.get(i - 1) > (Long) versions.get(i)) {
          return false;
        }
      }
    }
    return true;
  }

  private static boolean wrote(Call call, Object key, Object value) {
    return steps(call.operation().value()).stream()
        .anyMatch(step ->
            !step.get(0).equals("r")
                && step.get(1).equals(key)
                && (value == null || step.get(2).equals(value)));
  }
}
