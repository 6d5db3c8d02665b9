package dev.ordeal.runner.phases;

import dev.ordeal.harness.target.Violation;
import dev.ordeal.history.EventType;
import dev.ordeal.workload.SizedValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reads each key from the own copy of every node, and remembers the keys on which they differ. */
public final class CopyComparison {
  /** The kind of failure of nodes that have caught up, but hold different values. */
  public static final String COPIES_DIFFER = "copies-differ";

  private static final int SHOWN_CHARACTERS = 60;

  private final ReplicaClients clients;
  private final List<String> nodes;
  private final boolean isOfSets;

  /** The keys on which the nodes have not agreed yet, with each node's value in the last pass. */
  private final Map<String, List<Object>> open = new LinkedHashMap<>();

  /** The keys for which two passes found the same difference. */
  private final List<String> lasting = new ArrayList<>();

  private Optional<String> unanswered = Optional.empty();

  CopyComparison(
      ReplicaClients clients, List<String> nodes, Collection<String> keys, boolean isOfSets) {
    this.clients = clients;
    this.nodes = nodes;
    this.isOfSets = isOfSets;
    keys.forEach(key -> open.put(key, List.of()));
  }

  /** Reads the open keys, up to the first read that fails. */
  void pass(Runnable done) {
    unanswered = Optional.empty();
    readNext(new ArrayList<>(open.keySet()).iterator(), done);
  }

  private void readNext(Iterator<String> keys, Runnable done) {
    if (keys.hasNext() && unanswered.isEmpty()) {
      read(keys.next(), new ArrayList<>(), () -> readNext(keys, done));
    } else {
      done.run();
    }
  }

  private void read(String key, List<Object> values, Runnable then) {
    if (values.size() == nodes.size()) {
      if (values.stream().distinct().count() == 1) {
        open.remove(key);
      } else if (values.equals(open.put(key, values))) {
        lasting.add(key);
      }
      then.run();
      return;
    }
    String node = nodes.get(values.size());
    clients.readCopy(
        node,
        key,
        answer -> {
          if (answer.type() == EventType.OK) {
            values.add(comparable(answer.value()));
            read(key, values, then);
          } else {
            unanswered =
                Optional.of(
                    "read-local of %s failed at %s (%s)"
                        .formatted(name(key), node, answer.error()));
            then.run();
          }
        });
  }

  /** A store may list a set in any order, and need not tell an empty set from none. */
  private Object comparable(Object value) {
    return isOfSets && Objects.requireNonNullElse(value, List.of()) instanceof List<?> elements
        ? new LinkedHashSet<>(elements)
        : value;
  }

  /** Returns why the copies are not known to be equal; empty if they are. */
  Optional<String> undecided() {
    return unanswered.or(
        () -> open.keySet().stream().map(key -> name(key) + " kept changing").findFirst());
  }

  /** Returns the first difference that two passes have found. */
  Optional<Violation> difference() {
    if (lasting.isEmpty()) {
      return Optional.empty();
    }
    String key = lasting.get(0);
    List<Object> values = open.get(key);
    Map<Object, String> holders = new LinkedHashMap<>();
    for (int i = 0; i < nodes.size(); i++) {
      holders.merge(values.get(i), nodes.get(i), (some, next) -> some + " " + next);
    }
    return Optional.of(
        new Violation(
            COPIES_DIFFER,
            "nodes that have applied the same log hold the same values",
            "all nodes got new writes, but their own copies of %s%s still differed: %s"
                .formatted(
                    name(key),
                    lasting.size() == 1 ? "" : " (and of " + (lasting.size() - 1) + " more)",
                    holders.entrySet().stream()
                        .map(each -> each.getValue() + " " + words(each.getKey(), values))
                        .collect(Collectors.joining("; ")))));
  }

  private static String name(String key) {
    return key == null ? "the only key" : "key " + key;
  }

  private static String words(Object value, List<Object> all) {
    if (value instanceof Collection<?> own) {
      Collection<Object> missing = new LinkedHashSet<>();
      for (Object other : all) {
        missing.addAll(other instanceof Collection<?> elements ? elements : List.of());
      }
      own.forEach(missing::remove);
      if (!missing.isEmpty()) {
        return "lacked " + shortened(missing);
      }
    }
    return value == null
        ? "had no value"
        : "had "
            + shortened(value instanceof String text ? '"' + SizedValue.nameOf(text) + '"' : value);
  }

  private static String shortened(Object value) {
    String text = value.toString();
    return text.length() <= SHOWN_CHARACTERS ? text : text.substring(0, SHOWN_CHARACTERS) + "…";
  }
}
