package dev.ordeal.targetapi.file;

import dev.ordeal.report.secret.Secrets;
import java.util.HashMap;
import java.util.Map;

/** The values that the steps of one trial have kept, such as a token. Thread-safe. */
final class KeptValues {
  private final Map<String, Object> first = new HashMap<>();
  private final Map<String, Map<String, Object>> byNode = new HashMap<>();

  synchronized void keep(String node, String name, String value) {
    Secrets.remember(value);
    Object earlier = byNode.computeIfAbsent(node, _ -> new HashMap<>()).put(name, value);
    // A node that keeps a new token after its restart must replace the one that others have from
    // it.
    first.merge(name, value, (old, next) -> old.equals(earlier) ? next : old);
  }

  /** Returns the values of a node's own answers, and otherwise those of the first that has one. */
  synchronized Map<String, Object> at(String node) {
    Map<String, Object> all = new HashMap<>(first);
    all.putAll(byNode.getOrDefault(node, Map.of()));
    return all;
  }
}
