package dev.ordeal.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.invariant.Invariants;
import dev.ordeal.check.weaker.SequentialConsistency;
import dev.ordeal.check.weaker.Staleness;
import dev.ordeal.history.Call;
import dev.ordeal.history.Event;
import dev.ordeal.history.History;
import dev.ordeal.history.generate.HistoryPlan;
import dev.ordeal.model.Models;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the checkers of weaker promises with their definitions, on small random histories. */
class WeakerConsistencyTests {
  private static final int ROUNDS = 1_500;

  private static History history(String model, int seed, int values) {
    Random random = new Random(seed);
    HistoryPlan plan =
        new HistoryPlan(
            model,
            3 + random.nextInt(6),
            1 + random.nextInt(3),
            1 + random.nextInt(2),
            values,
            0.1 * random.nextInt(3),
            seed);
    return EveryModelTests.history(plan);
  }

  @ParameterizedTest
  @ValueSource(strings = {"cas-register", "fifo-queue", "multi-register", "owned-mutex"})
  @Tag("checkers")
  void a_sequentially_consistent_history_has_an_order_that_keeps_that_of_each_process(
      String model) {
    int invalid = 0;
    int weaker = 0;
    for (int seed = 0; seed < ROUNDS; seed++) {
      History history = history(model, seed, 3);
      Map<Integer, List<Call>> processes = new HashMap<>();
      for (Call call : history.calls()) {
        if (call.outcome() != Call.Outcome.FAIL) {
          processes.computeIfAbsent(call.process(), p -> new ArrayList<>()).add(call);
        }
      }
      boolean ordered = ordered(model, List.copyOf(processes.values()), Map.of(), new HashSet<>());

      Verdict verdict =
          new SequentialConsistency(Models.named(model), FailedCas.IGNORE)
              .check(history, Budget.DEFAULT);

      assertThat(verdict.status())
          .as("seed %d: %s", seed, history.events())
          .isEqualTo(ordered ? proven(history) : Verdict.Status.INVALID);
      invalid += ordered ? 0 : 1;
      weaker += ordered && BruteForce.unplaced(model, history.calls()) != null ? 1 : 0;
    }
    assertThat(invalid).isGreaterThan(ROUNDS / 20);
    assertThat(weaker).isGreaterThan(ROUNDS / 300);
  }

  /** Tries every next call of every process, and leaves out those of unknown outcome. */
  private static boolean ordered(
      String model, List<List<Call>> left, Map<String, Object> states, Set<Object> seen) {
    if (left.stream().allMatch(calls -> calls.stream().allMatch(Call::indeterminate))) {
      return true;
    }
    if (!seen.add(Arrays.asList(left, states))) {
      return false;
    }
    for (int process = 0; process < left.size(); process++) {
      if (!left.get(process).isEmpty()) {
        Call call = left.get(process).get(0);
        List<List<Call>> rest = new ArrayList<>(left);
        rest.set(process, left.get(process).subList(1, left.get(process).size()));
        String key = Objects.toString(call.operation().key());
        Object state = states.containsKey(key) ? states.get(key) : PlainObject.initial(model);
        for (Object after : PlainObject.after(model, state, call)) {
          Map<String, Object> next = new HashMap<>(states);
          next.put(key, after);
          if (ordered(model, rest, next, seen)) {
            return true;
          }
        }
      }
    }
    return false;
  }

  /** A process may take a value for older only if all processes can agree on an order. */
  @Test
  void session_guarantees_hold_if_no_client_goes_back_in_some_order_of_the_values() {
    int invalid = 0;
    int valid = 0;
    for (int seed = 0; seed < ROUNDS; seed++) {
      History history = history("register", seed, HistoryPlan.DISTINCT);
      boolean kept = true;
      Map<String, List<Call>> keys = new HashMap<>();
      for (Call call : history.calls()) {
        // A write of unknown outcome matters only if it was read, and then it took effect.
        boolean shows = !call.operation().f().equals("read") && call.indeterminate();
        if (call.outcome() == Call.Outcome.OK || shows) {
          keys.computeIfAbsent(call.operation().key(), key -> new ArrayList<>()).add(call);
        }
      }
      for (List<Call> key : keys.values()) {
        kept &= permuted(new ArrayList<>(), values(key), key);
      }

      Verdict verdict = Invariants.named("sessions").check(history, Budget.DEFAULT);

      boolean broken = verdict instanceof Verdict.Invalid;
      assertThat(broken).as("seed %d: %s", seed, history.events()).isEqualTo(!kept);
      invalid += kept ? 0 : 1;
      valid += verdict instanceof Verdict.Valid ? 1 : 0;
    }
    assertThat(invalid).isGreaterThan(ROUNDS / 50);
    assertThat(valid).isGreaterThan(ROUNDS / 10);
  }

  private static Object shown(Call call) {
    return call.operation().f().equals("read") ? call.result() : call.operation().value();
  }

  private static Set<Object> values(List<Call> calls) {
    Set<Object> values = new TreeSet<>();
    calls.stream().map(call -> shown(call)).filter(Objects::nonNull).forEach(values::add);
    return values;
  }

  private static boolean permuted(List<Object> order, Set<Object> left, List<Call> calls) {
    if (left.isEmpty()) {
      return fits(order, calls);
    }
    for (Object next : left) {
      Set<Object> rest = new TreeSet<>(left);
      rest.remove(next);
      order.add(next);
      if (permuted(order, rest, calls)) {
        return true;
      }
      order.remove(order.size() - 1);
    }
    return false;
  }

  private static boolean fits(List<Object> order, List<Call> calls) {
    for (Call before : calls) {
      for (Call after : calls) {
        boolean later =
            before.process() == after.process() && before.callIndex() < after.callIndex();
        if (later && order.indexOf(shown(after)) < order.indexOf(shown(before))) {
          return false;
        }
      }
    }
    return true;
  }

  @Test
  void reads_are_as_stale_as_the_least_shift_that_makes_an_order_possible() {
    int stale = 0;
    for (int seed = 0; seed < ROUNDS; seed++) {
      History history = history("register", seed, 3);
      long least = 0;
      Map<String, List<Call>> keys = new HashMap<>();
      for (Call call : history.calls()) {
        if (call.outcome() != Call.Outcome.FAIL) {
          keys.computeIfAbsent(call.operation().key(), key -> new ArrayList<>()).add(call);
        }
      }
      for (List<Call> key : keys.values()) {
        least = Math.max(least, leastShift(key));
      }

      Verdict verdict =
          new Staleness(Models.named("register"), FailedCas.IGNORE, null)
              .check(history, Budget.DEFAULT);

      if (least == Long.MAX_VALUE) {
        assertThat(verdict).as("seed %d", seed).isInstanceOf(Verdict.Invalid.class);
      } else if (proven(history) == Verdict.Status.UNKNOWN) {
        assertThat(verdict).as("seed %d", seed).isInstanceOf(Verdict.Unknown.class);
      } else if (least == 0) {
        assertThat(verdict.reason()).as("seed %d", seed).isEqualTo("No read was stale.");
      } else {
        stale++;
        Verdict enough = limited(history, least);
        Verdict tooFew = limited(history, least - 1);
        assertThat(enough).as("seed %d: %s", seed, least).isInstanceOf(Verdict.Valid.class);
        assertThat(tooFew).as("seed %d: %s", seed, least).isInstanceOf(Verdict.Invalid.class);
      }
    }
    assertThat(stale).isGreaterThan(ROUNDS / 50);
  }

  private static Verdict limited(History history, long nanos) {
    return new Staleness(Models.named("register"), FailedCas.IGNORE, Duration.ofNanos(nanos))
        .check(history, Budget.DEFAULT);
  }

  /** Returns the least of the times between events that suffices, or the greatest number. */
  private static long leastShift(List<Call> calls) {
    Set<Long> shifts = new TreeSet<>(Set.of(0L));
    for (Call read : calls) {
      for (Call other : calls) {
        if (other.outcome() == Call.Outcome.OK && other.returnTime() < read.callTime()) {
          shifts.add(read.callTime() - other.returnTime());
        }
      }
    }
    for (long shift : shifts) {
      if (linearizable(calls, null, shift)) {
        return shift;
      }
    }
    return Long.MAX_VALUE;
  }

  private static boolean linearizable(List<Call> left, Object state, long shift) {
    if (left.stream().allMatch(Call::indeterminate)) {
      return true;
    }
    for (Call next : left) {
      long begin = next.callTime() - (next.operation().f().equals("read") ? shift : 0);
      boolean first =
          left.stream()
              .noneMatch(other ->
                  !other.equals(next)
                      && other.outcome() == Call.Outcome.OK
                      && other.returnTime() < begin);
      if (first) {
        for (Object after : PlainObject.after("register", state, next)) {
          List<Call> rest = new ArrayList<>(left);
          rest.remove(next);
          if (linearizable(rest, after, shift)) {
            return true;
          }
        }
      }
    }
    return false;
  }

  @Test
  void a_lock_that_its_owner_releases_is_not_stale() {
    History history =
        new Story().invoke(0, "acquire", null).ok(0).invoke(0, "release", null).ok(0).history();

    Verdict verdict =
        new Staleness(Models.named("owned-mutex"), FailedCas.IGNORE, null)
            .check(history, Budget.DEFAULT);

    assertThat(verdict.reason()).isEqualTo("No read was stale.");
  }

  @Test
  void names_what_a_client_saw() {
    History history =
        new Story()
            .invoke(0, "write", 1L)
            .ok(0)
            .invoke(0, "write", 2L)
            .ok(0)
            .invoke(1, "read", null)
            .ok(1, 2L)
            .invoke(1, "read", null)
            .ok(1, 1L)
            .history();
    List<Event> events = history.events();
    assertThat(events).hasSize(8);

    assertThat(Invariants.named("sessions").check(history, Budget.DEFAULT).reason())
        .startsWith("Session went back: ")
        .contains("process 1 read 2 and then read 1", "process 0 wrote 1 and then wrote 2")
        .contains("monotonic reads", "monotonic writes");
    assertThat(
            new SequentialConsistency(Models.named("register"), FailedCas.IGNORE)
                .check(history, Budget.DEFAULT)
                .reason())
        .startsWith("Not sequentially consistent: ");
  }

  private static Verdict.Status proven(History history) {
    return history.calls().stream().noneMatch(call -> call.outcome() == Call.Outcome.OK)
        ? Verdict.Status.UNKNOWN
        : Verdict.Status.VALID;
  }
}
