package dev.ordeal.runner;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.history.Call;
import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.History;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What each node has answered to reads of a key since the last fault ended.
 *
 * @param byNode the successful reads of each node that has any, in order
 */
record LastReads(long healedAt, Map<String, List<Call>> byNode) {

  static LastReads of(History history, String key) {
    long healedAt =
        history.events().stream()
            .filter(Event::isNemesis)
            .mapToLong(Event::time)
            .reduce(0, Math::max);
    // A walk that is cut short leaves its faults in force.
    if (count(history, "start-") != count(history, "stop-")) {
      return new LastReads(healedAt, Map.of());
    }
    return new LastReads(
        healedAt,
        history.calls().stream()
            .filter(call ->
                call.outcome() == Call.Outcome.OK
                    && call.operation().f().equals("read")
                    && Objects.equals(call.operation().key(), key)
                    && call.returnTime() >= healedAt)
            .collect(
                Collectors.groupingBy(
                    call -> String.valueOf(call.node()), TreeMap::new, Collectors.toList())));
  }

  /** Names the nodes whose reads pass a test; empty if there is none. */
  String nodes(Predicate<List<Call>> chosen) {
    return byNode.keySet().stream()
        .filter(node -> chosen.test(byNode.get(node)))
        .collect(Collectors.joining(" "));
  }

  /**
   * Says how long the nodes had for a change: from it, or from the last fault, to the last read.
   */
  String watched(Optional<Call> change) {
    long changedAt = change.filter(call -> !call.indeterminate()).map(Call::returnTime).orElse(0L);
    long lastRead =
        byNode.values().stream().mapToLong(own -> own.getLast().returnTime()).max().orElseThrow();
    return Phrases.duration(lastRead - Math.max(healedAt, changedAt));
  }

  private static long count(History history, String verb) {
    return history.events().stream()
        .filter(event ->
            event.isNemesis()
                && event.type() == EventType.INVOKE
                && event.operation().f().startsWith(verb))
        .count();
  }
}
