package dev.ordeal.check.invariant;

import dev.ordeal.check.anomaly.Anomaly;
import dev.ordeal.check.anomaly.Anomaly.Involved;
import dev.ordeal.check.explain.Phrases;
import dev.ordeal.history.Call;
import dev.ordeal.model.Action;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The session guarantees (Terry et al., Session Guarantees for Weakly Consistent Replicated Data,
 * 1994), for each key: read your writes, monotonic reads, monotonic writes, and writes follow
 * reads. They hold together if the written values have some order that no client goes back in.
 *
 * <p>Values that were written twice are left out, because nobody can tell which write was read.
 */
final class Sessions implements Invariant<Sessions.Key> {

  /** One client saw or wrote a value after another. */
  record Step(Call before, Object from, Call after, Object to) {
    String guarantee() {
      return reads(before)
          ? reads(after) ? "monotonic reads" : "writes follow reads"
          : reads(after) ? "read your writes" : "monotonic writes";
    }
  }

  /**
   * What a key shows: how many steps there were, and some that lead in a cycle.
   *
   * @param ownReads how often a client read its own last write
   */
  record Key(int steps, int ownReads, List<Step> cycle) {}

  @Override
  public String name() {
    return "sessions";
  }

  @Override
  public String asks() {
    return "no client goes back to a value older than what it saw or wrote";
  }

  private static boolean reads(Call call) {
    return call.operation().f().equals("read") || call.operation().f().equals("get");
  }

  @Override
  public Key count(List<Call> calls) {
    Set<Object> written = new HashSet<>();
    Set<Object> twice = new HashSet<>();
    for (Call call : calls) {
      if (call.outcome() != Call.Outcome.FAIL && !reads(call)) {
        Object value = left(call);
        if (value == null || !written.add(value)) {
          twice.add(value);
        }
      }
    }
    List<Step> steps = new ArrayList<>();
    int ownReads = 0;
    Map<Integer, Call> lastCall = new HashMap<>();
    Map<Integer, Object> lastValue = new HashMap<>();
    for (Call call : calls) {
      for (Object value : shown(call)) {
        if (!twice.contains(value)) {
          Call before = lastCall.get(call.client());
          Object from = lastValue.get(call.client());
          if (!call.indeterminate()) {
            // Else it may take effect after what the client does next.
            lastCall.put(call.client(), call);
            lastValue.put(call.client(), value);
          }
          if (before != null && isAfter(call, before)) {
            if (!Objects.equals(from, value)) {
              steps.add(new Step(before, from, call, value));
            } else if (reads(call) && !reads(before)) {
              ownReads++;
            }
          }
        }
      }
    }
    return new Key(steps.size(), ownReads, SessionCycle.in(steps));
  }

  static boolean isAnsweredRead(Call call) {
    return reads(call) && call.outcome() == Call.Outcome.OK;
  }

  static boolean mayHaveWritten(Call call) {
    return !reads(call) && call.outcome() != Call.Outcome.FAIL;
  }

  /** Concurrent operations of a client have no order. */
  private static boolean isAfter(Call call, Call before) {
    return before.callIndex() == call.callIndex() || before.returnIndex() < call.callIndex();
  }

  /** Returns what a call showed to its client or wrote, in order. */
  private static List<Object> shown(Call call) {
    boolean ok = call.outcome() == Call.Outcome.OK;
    List<Object> shown = new ArrayList<>();
    if (reads(call)) {
      if (ok) {
        shown.add(call.result());
      }
    } else if (call.outcome() != Call.Outcome.FAIL) {
      if (ok && call.operation().f().equals("cas")) {
        shown.add(((List<?>) call.operation().value()).get(0));
      }
      shown.add(left(call));
    }
    return shown;
  }

  /** Returns the value that a change leaves in its register; null for a deletion. */
  static Object left(Call call) {
    Object value = call.operation().value();
    return switch (call.operation().f()) {
      case "write", "put" -> value;
      case "delete", "remove" -> null;
      case "cas" -> {
        if (value instanceof List<?> pair && pair.size() == 2) {
          yield pair.get(1);
        }
        throw new IllegalArgumentException(
            "the value of the cas of index " + call.callIndex() + " must be [expected, new]");
      }
      default ->
          throw new IllegalArgumentException(
              "this checker knows read, write, cas and delete, or get, put and remove, but not "
                  + call.operation().f());
    };
  }

  @Override
  public Finding conclude(List<Key> keys) {
    int steps = 0;
    int broken = 0;
    Key first = null;
    for (Key key : keys) {
      steps += key.steps();
      broken += key.cycle().isEmpty() ? 0 : 1;
      first = first == null && !key.cycle().isEmpty() ? key : first;
    }
    if (first != null) {
      return Finding.invalid(
          anomaly(first.cycle()),
          broken == 1 ? "" : "So it is" + Wording.onKeys(broken, keys.size()) + ".");
    }
    int ownReads = keys.stream().mapToInt(Key::ownReads).sum();
    if (steps == 0 && ownReads > 0) {
      return Finding.valid(
          "Clients read their own writes "
              + Phrases.count(ownReads, "time")
              + ", and none saw a second value.");
    }
    return steps == 0
        ? Finding.unknown("No client saw or wrote two values that can be told apart.")
        : Finding.valid(
            "Clients read their own writes, and none went back in time: "
                + Phrases.count(steps, "step")
                + " from one value to the next fit together.");
  }

  private static Anomaly anomaly(List<Step> cycle) {
    List<String> words = new ArrayList<>();
    List<Involved> involved = new ArrayList<>();
    Set<String> guarantees = new LinkedHashSet<>();
    for (Step step : cycle) {
      boolean replaced = step.before().callIndex() == step.after().callIndex();
      words.add(
          "process "
              + step.after().process()
              + (replaced ? " found " : reads(step.before()) ? " read " : " wrote ")
              + Action.inWords(step.from())
              + (reads(step.after()) ? " and then read " : " and then wrote ")
              + Action.inWords(step.to()));
      involved.add(new Involved("before", step.before()));
      involved.add(new Involved("after", step.after()));
      guarantees.add(step.guarantee());
    }
    String key = cycle.get(0).after().operation().key();
    return Anomaly.of(
        "session went back",
        (key == null ? "" : "on key " + key + ", ")
            + (cycle.size() == 1
                ? words.get(0) + ", although nothing is older than every value"
                : Phrases.joined(words, 0) + ", and no order of the writes fits that")
            + " ("
            + String.join(", ", guarantees)
            + ")",
        involved);
  }
}
