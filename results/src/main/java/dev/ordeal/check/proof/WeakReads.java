package dev.ordeal.check.proof;

import static dev.ordeal.check.proof.PlainTransactions.NONE;
import static dev.ordeal.check.proof.PlainTransactions.key;
import static dev.ordeal.check.proof.PlainTransactions.list;
import static dev.ordeal.check.proof.PlainTransactions.reads;
import static dev.ordeal.check.proof.PlainTransactions.value;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Checks an order at the levels at which a transaction may read older states than the one just
 * before it: read atomic, read committed and read uncommitted.
 */
final class WeakReads {
  private static final int OWN = -2;
  private static final int INITIAL = -1;
  private static final int NEVER = -3;

  private final PlainTransactions transactions;
  private final LevelRules level;

  /** What was written to each key. */
  private final Map<Object, Versions> versions = new HashMap<>();

  /** The transactions in order. */
  private final List<Integer> placed = new ArrayList<>();

  /**
   * The values written to a key in order, and the place of each transaction by the last value that
   * it wrote.
   */
  private static final class Versions {
    final List<Object> values = new ArrayList<>();
    final Map<Object, Integer> places = new HashMap<>();
    final List<Integer> writers = new ArrayList<>();
  }

  WeakReads(PlainTransactions transactions, LevelRules level) {
    this.transactions = transactions;
    this.level = level;
  }

  /** Returns what is wrong with the next transaction, or null. */
  String refusal(int transaction, int[] begun, int place) {
    if (begun[transaction] != NONE) {
      return "has too many places";
    }
    begun[transaction] = place;
    placed.add(transaction);
    if (level.reads() == LevelRules.UNCOMMITTED) {
      return null;
    }
    String problem = transactions.ok(transaction) ? read(transaction) : null;
    write(transaction, place);
    return problem;
  }

  private String read(int transaction) {
    Map<Object, List<Object>> own = new HashMap<>();
    Map<Object, Object> known = new HashMap<>();
    Map<Object, Integer> sources = new HashMap<>();
    for (Object operation : transactions.operations(transaction)) {
      Object key = key(operation);
      Object value = value(operation);
      List<Object> mine = own.computeIfAbsent(key, name -> new ArrayList<>());
      if (!reads(operation)) {
        mine.add(value);
        if (!transactions.lists()) {
          known.put(key, value);
        } else if (known.containsKey(key)) {
          List<Object> longer = new ArrayList<>(list(known.get(key)));
          longer.add(value);
          known.put(key, longer);
        }
        continue;
      }
      int source = source(key, value, mine);
      if (source == NEVER) {
        return "read something from " + key + " that was not committed before it";
      }
      if (level.reads() == LevelRules.ATOMIC) {
        boolean same =
            !known.containsKey(key)
                || (transactions.lists()
                    ? list(known.get(key)).equals(list(value))
                    : Objects.equals(known.get(key), value));
        boolean whole = mine.isEmpty() || transactions.shows(value, mine.get(mine.size() - 1));
        if (!same || !whole) {
          return "contradicts itself on " + key;
        }
        known.put(key, value);
        if (source != OWN) {
          sources.put(key, source);
        }
      }
    }
    String problem = fractured(sources);
    return problem == null ? stale(transaction, sources) : problem;
  }

  /** Checks that the writes of transactions that came before a reader were not missed. */
  private String stale(int reader, Map<Object, Integer> sources) {
    for (Map.Entry<Object, Integer> read : sources.entrySet()) {
      List<Integer> writers = versions.getOrDefault(read.getKey(), new Versions()).writers;
      for (int i = writers.size() - 1; i >= 0 && writers.get(i) > read.getValue(); i--) {
        if (transactions.precedes(placed.get(writers.get(i)), reader, level.timing())) {
          return "missed a write to " + read.getKey() + " that came before it";
        }
      }
    }
    return null;
  }

  /** Returns the place of the transaction that wrote what was read. */
  private int source(Object key, Object value, List<Object> own) {
    Versions states = versions.getOrDefault(key, new Versions());
    if (!transactions.lists()) {
      return value == null
          ? INITIAL
          : own.contains(value) ? OWN : states.places.getOrDefault(value, NEVER);
    }
    List<?> list = list(value);
    int size = Math.min(list.size(), states.values.size());
    if (!list.subList(0, size).equals(states.values.subList(0, size))) {
      return NEVER;
    }
    if (list.size() > size) {
      List<?> rest = list.subList(size, list.size());
      return rest.size() <= own.size() && rest.equals(own.subList(0, rest.size())) ? OWN : NEVER;
    }
    return size == 0 ? INITIAL : states.places.getOrDefault(list.get(size - 1), NEVER);
  }

  private String fractured(Map<Object, Integer> sources) {
    for (int source : sources.values()) {
      if (source >= 0) {
        for (Object operation : transactions.operations(placed.get(source))) {
          int seen = sources.getOrDefault(key(operation), Integer.MAX_VALUE);
          if (!reads(operation) && seen < source) {
            return "saw only a part of another transaction";
          }
        }
      }
    }
    return null;
  }

  private void write(int transaction, int place) {
    Map<Object, Object> last = new HashMap<>();
    for (Object operation : transactions.operations(transaction)) {
      if (!reads(operation)) {
        versions
            .computeIfAbsent(key(operation), name -> new Versions())
            .values
            .add(value(operation));
        last.put(key(operation), value(operation));
      }
    }
    last.forEach((key, value) -> {
      versions.get(key).places.put(value, place);
      versions.get(key).writers.add(place);
    });
  }

  /** Checks at {@code read-uncommitted} that each read shows committed writes in this order. */
  String refusalAtEnd(int[] begun) {
    Map<List<Object>, int[]> writers = new HashMap<>();
    for (int each = 0; each < transactions.size(); each++) {
      Map<Object, Integer> counts = new HashMap<>();
      for (Object operation : transactions.operations(each)) {
        if (!reads(operation)) {
          int nth = counts.merge(key(operation), 1, Integer::sum);
          writers.put(List.of(key(operation), value(operation)), new int[] {each, nth});
        }
      }
    }
    for (int each = 0; each < transactions.size(); each++) {
      for (Object operation : transactions.ok(each) ? transactions.operations(each) : List.of()) {
        if (reads(operation) && !isInOrder(operation, writers, begun)) {
          return "the transaction of index "
              + transactions.calls().callIndex(each)
              + " read "
              + key(operation)
              + " in another order";
        }
      }
    }
    return null;
  }

  private boolean isInOrder(Object read, Map<List<Object>, int[]> writers, int[] begun) {
    List<Object> elements = new ArrayList<>();
    if (transactions.lists()) {
      elements.addAll(list(value(read)));
    } else if (value(read) != null) {
      elements.add(value(read));
    }
    if (new HashSet<>(elements).size() < elements.size()) {
      return false;
    }
    int last = NONE;
    Map<Integer, Integer> counts = new HashMap<>();
    for (Object element : elements) {
      int[] writer = writers.get(List.of(key(read), element));
      if (writer == null) {
        return false;
      }
      if (transactions.lists() && counts.merge(writer[0], 1, Integer::sum) != writer[1]) {
        return false;
      }
      if (transactions.ok(writer[0])) {
        if (begun[writer[0]] < last) {
          return false;
        }
        last = begun[writer[0]];
      }
    }
    return true;
  }
}
