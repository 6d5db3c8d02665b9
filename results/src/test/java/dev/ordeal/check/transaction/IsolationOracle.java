package dev.ordeal.check.transaction;

import dev.ordeal.check.transaction.IsolationLevel.Reads;
import dev.ordeal.history.Call;
import dev.ordeal.history.History;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Decides the level of a small history by trying every order of its transactions on plain lists and
 * registers. It follows the definitions in docs/reference/checkers.md word by word and shares no
 * code with the checker.
 */
final class IsolationOracle {
  private final IsolationLevel level;
  private final List<Call> calls;
  private final boolean lists;
  private List<Call> committed;

  private IsolationOracle(IsolationLevel level, List<Call> calls) {
    this.level = level;
    this.calls = calls;
    this.lists =
        calls.stream()
            .flatMap(call -> operations(call).stream())
            .anyMatch(
                operation -> operation.get(0).equals("append") || operation.get(2) instanceof List);
  }

  static boolean holds(IsolationLevel level, History history) {
    List<Call> calls = new ArrayList<>(history.calls());
    return new IsolationOracle(level, calls).holds();
  }

  @SuppressWarnings("unchecked")
  private static List<List<Object>> operations(Call call) {
    Object value = call.outcome() == Call.Outcome.OK ? call.result() : call.operation().value();
    return (List<List<Object>>) value;
  }

  private static boolean reads(List<Object> operation) {
    return operation.get(0).equals("r");
  }

  private static boolean ok(Call call) {
    return call.outcome() == Call.Outcome.OK;
  }

  /** Tries every set of transactions with an unknown outcome that may have committed. */
  private boolean holds() {
    List<Call> unknown = calls.stream().filter(Call::indeterminate).toList();
    for (int chosen = 0; chosen < 1 << unknown.size(); chosen++) {
      committed = new ArrayList<>();
      for (Call call : calls) {
        int place = unknown.indexOf(call);
        if (ok(call) || (place >= 0 && (chosen >> place & 1) == 1)) {
          committed.add(call);
        }
      }
      boolean possible =
          level.snapshots()
              ? snapshots(new ArrayList<>(), new LinkedHashMap<>(), Map.of(), new HashMap<>())
              : serial(new ArrayList<>());
      if (possible) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether a transaction must come after another one whatever they did. */
  private boolean waits(Call later, Call earlier) {
    return switch (level.timing()) {
      case NONE -> false;
      case SESSION ->
          later.process() == earlier.process() && later.callIndex() > earlier.callIndex();
      case REAL_TIME -> ok(earlier) && earlier.returnIndex() < later.callIndex();
    };
  }

  private boolean serial(List<Call> order) {
    if (order.size() == committed.size()) {
      return (level.reads() == Reads.SERIAL || weak(order))
          && (level.reads() == Reads.ANY || VersionedHistories.agree(calls, order));
    }
    for (Call next : committed) {
      boolean free =
          !order.contains(next)
              && committed.stream()
                  .noneMatch(
                      other -> !order.contains(other) && !other.equals(next) && waits(next, other));
      if (free && (level.reads() != Reads.SERIAL || run(next, state(order)) != null)) {
        order.add(next);
        if (serial(order)) {
          return true;
        }
        order.remove(order.size() - 1);
      }
    }
    return false;
  }

  private Map<Object, Object> state(List<Call> order) {
    Map<Object, Object> state = new HashMap<>();
    for (Call call : order) {
      state = write(call, state);
    }
    return state;
  }

  private Map<Object, Object> write(Call call, Map<Object, Object> before) {
    Map<Object, Object> state = new HashMap<>(before);
    for (List<Object> operation : operations(call)) {
      if (!reads(operation)) {
        state.put(operation.get(1), written(state.get(operation.get(1)), operation.get(2)));
      }
    }
    return state;
  }

  private Object written(Object before, Object value) {
    if (!lists) {
      return value;
    }
    List<Object> longer = new ArrayList<>(list(before));
    longer.add(value);
    return longer;
  }

  private static List<?> list(Object value) {
    return value == null ? List.of() : (List<?>) value;
  }

  private boolean same(Object one, Object other) {
    return lists ? list(one).equals(list(other)) : Objects.equals(one, other);
  }

  /** Returns the state after a transaction, or null if it read something else. */
  private Map<Object, Object> run(Call call, Map<Object, Object> before) {
    Map<Object, Object> state = new HashMap<>(before);
    for (List<Object> operation : operations(call)) {
      Object key = operation.get(1);
      if (!reads(operation)) {
        state.put(key, written(state.get(key), operation.get(2)));
      } else if (ok(call) && !same(state.get(key), operation.get(2))) {
        return null;
      }
    }
    return state;
  }

  /** Tries every order of begins and commits. */
  private boolean snapshots(
      List<Call> done,
      Map<Call, Integer> open,
      Map<Object, Object> state,
      Map<Object, Integer> lastCommits) {
    if (done.size() == committed.size()) {
      return VersionedHistories.agree(calls, done);
    }
    int now = done.size() + open.size() + done.size();
    for (Call call : committed) {
      if (open.containsKey(call)) {
        int begun = open.get(call);
        boolean alone =
            operations(call).stream()
                .filter(operation -> !reads(operation))
                .allMatch(operation -> lastCommits.getOrDefault(operation.get(1), -1) < begun);
        if (alone) {
          Map<Object, Integer> commits = new HashMap<>(lastCommits);
          operations(call).stream()
              .filter(operation -> !reads(operation))
              .forEach(operation -> commits.put(operation.get(1), now));
          Map<Call, Integer> others = new LinkedHashMap<>(open);
          others.remove(call);
          List<Call> more = new ArrayList<>(done);
          more.add(call);
          if (snapshots(more, others, write(call, state), commits)) {
            return true;
          }
        }
      } else if (!done.contains(call)
          && committed.stream().allMatch(other -> done.contains(other) || !waits(call, other))
          && run(call, state) != null) {
        Map<Call, Integer> others = new LinkedHashMap<>(open);
        others.put(call, now);
        if (snapshots(done, others, state, lastCommits)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Checks an order at the levels where reads need not agree with it. */
  private boolean weak(List<Call> order) {
    for (int place = 0; place < order.size(); place++) {
      if (ok(order.get(place)) && !weak(order, place)) {
        return false;
      }
    }
    return true;
  }

  private boolean weak(List<Call> order, int place) {
    Call call = order.get(place);
    Map<Object, Object> known = new HashMap<>();
    Map<Object, List<Object>> own = new HashMap<>();
    Map<Object, Integer> sources = new HashMap<>();
    for (List<Object> operation : operations(call)) {
      Object key = operation.get(1);
      Object value = operation.get(2);
      List<Object> mine = own.computeIfAbsent(key, name -> new ArrayList<>());
      if (!reads(operation)) {
        mine.add(value);
        if (known.containsKey(key) || !lists) {
          known.put(key, written(known.get(key), value));
        }
        continue;
      }
      if (level.reads() == Reads.ANY) {
        if (!shown(order, key, value)) {
          return false;
        }
        continue;
      }
      int source = source(order, place, key, value, mine);
      if (source == NEVER) {
        return false;
      }
      if (level.reads() == Reads.ATOMIC) {
        boolean endsWithMine =
            !lists
                || mine.isEmpty()
                || (!list(value).isEmpty()
                    && list(value).get(list(value).size() - 1).equals(mine.get(mine.size() - 1)));
        if (!endsWithMine || (known.containsKey(key) && !same(known.get(key), value))) {
          return false;
        }
        known.put(key, value);
        if (source != OWN) {
          sources.put(key, source);
        }
      }
    }
    return level.reads() != Reads.ATOMIC || (whole(order, sources) && fresh(order, call, sources));
  }

  private static final int NEVER = -3;
  private static final int OWN = -2;
  private static final int INITIAL = -1;

  /** Returns the place of the transaction that committed what was read. */
  private int source(List<Call> order, int place, Object key, Object value, List<Object> mine) {
    Map<Object, Object> state = new HashMap<>();
    int source = same(null, value) ? INITIAL : NEVER;
    for (int earlier = 0; earlier < place; earlier++) {
      Object before = state.get(key);
      state = write(order.get(earlier), state);
      if (!same(before, state.get(key)) && same(state.get(key), value)) {
        source = earlier;
      }
    }
    Object now = state.get(key);
    for (Object each : mine) {
      now = written(now, each);
      if (same(now, value)) {
        source = OWN;
      }
    }
    return source;
  }

  /** Returns whether a reader of one write of a transaction missed none of its others. */
  private boolean whole(List<Call> order, Map<Object, Integer> sources) {
    for (int source : sources.values()) {
      if (source != INITIAL) {
        for (List<Object> operation : operations(order.get(source))) {
          if (!reads(operation)
              && sources.getOrDefault(operation.get(1), Integer.MAX_VALUE) < source) {
            return false;
          }
        }
      }
    }
    return true;
  }

  /** Returns whether a reader missed no write of a transaction that must come before it. */
  private boolean fresh(List<Call> order, Call reader, Map<Object, Integer> sources) {
    for (int place = 0; place < order.size(); place++) {
      if (waits(reader, order.get(place))) {
        for (List<Object> operation : operations(order.get(place))) {
          if (!reads(operation)
              && sources.getOrDefault(operation.get(1), Integer.MAX_VALUE) < place) {
            return false;
          }
        }
      }
    }
    return true;
  }

  /** Returns whether a list shows appends of committed transactions in this order. */
  private boolean shown(List<Call> order, Object key, Object value) {
    List<Object> all = lists ? new ArrayList<>(list(value)) : new ArrayList<>();
    if (!lists && value != null) {
      all.add(value);
    }
    if (new HashSet<>(all).size() < all.size()) {
      return false;
    }
    int last = -1;
    for (int i = 0; i < all.size(); i++) {
      Object element = all.get(i);
      Call writer = null;
      Object before = null;
      for (Call call : calls) {
        Object own = null;
        for (List<Object> operation : operations(call)) {
          if (!reads(operation) && operation.get(1).equals(key)) {
            if (operation.get(2).equals(element)) {
              writer = call;
              before = own;
            }
            own = operation.get(2);
          }
        }
      }
      if (writer == null || (lists && before != null && !all.subList(0, i).contains(before))) {
        return false;
      }
      if (ok(writer)) {
        if (order.indexOf(writer) < last) {
          return false;
        }
        last = order.indexOf(writer);
      }
    }
    return true;
  }
}
