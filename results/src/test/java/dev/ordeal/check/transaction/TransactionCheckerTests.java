package dev.ordeal.check.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.check.Budget;
import dev.ordeal.check.Verdict;
import dev.ordeal.history.Call;
import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.History;
import dev.ordeal.history.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks what must hold for any history, and what malformed ones get. */
class TransactionCheckerTests {
  private static final int HISTORIES = 300;

  private static Verdict.Status judge(History history, IsolationLevel level) {
    return new TransactionChecker(level).check(history, Budget.DEFAULT).status();
  }

  private static History history(List<Event> events) {
    List<Event> numbered = new ArrayList<>();
    for (Event event : events) {
      numbered.add(event.withIndex(numbered.size()));
    }
    return new History(numbered);
  }

  /**
   * This holds where no read returns a write before it began. Otherwise the end of the history
   * hides who wrote what was read.
   */
  @Test
  void a_history_that_is_cut_short_does_not_become_invalid() {
    int cuts = 0;
    for (long seed = 0; seed < HISTORIES; seed++) {
      boolean lists = seed % 2 == 0;
      History whole = RandomTransactions.history(seed, lists, 6);
      for (IsolationLevel level : IsolationLevel.values()) {
        if (judge(whole, level) == Verdict.Status.VALID) {
          for (int end = 0; end < whole.events().size(); end++) {
            History history = history(whole.events().subList(0, end));
            assertThat(judge(history, level))
                .as("seed %d, %s, cut after %d events", seed, level.word(), end)
                .isEqualTo(
                    history.calls().stream().noneMatch(call -> call.outcome() == Call.Outcome.OK)
                        ? Verdict.Status.UNKNOWN
                        : Verdict.Status.VALID);
            cuts++;
          }
        }
      }
    }
    assertThat(cuts).isGreaterThan(HISTORIES);
  }

  @Test
  void names_of_keys_and_unrelated_transactions_do_not_matter() {
    for (long seed = 0; seed < HISTORIES; seed++) {
      boolean lists = seed % 2 == 0;
      History one = RandomTransactions.history(seed, lists, 5);
      History other = RandomTransactions.history(seed + HISTORIES, lists, 5);
      List<Event> both = new ArrayList<>();
      for (int i = 0; i < Math.max(one.events().size(), other.events().size()); i++) {
        if (i < one.events().size()) {
          both.add(renamed(one.events().get(i), "a-", 0));
        }
        if (i < other.events().size()) {
          both.add(renamed(other.events().get(i), "b-", 100));
        }
      }
      for (IsolationLevel level :
          List.of(
              IsolationLevel.READ_ATOMIC,
              IsolationLevel.SNAPSHOT_ISOLATION,
              IsolationLevel.SERIALIZABLE)) {
        assertThat(judge(history(both), level))
            .as("seed %d, %s", seed, level.word())
            .isEqualTo(judge(one, level).worst(judge(other, level)));
      }
    }
  }

  /** Events that happen at the same time may be recorded in either order. */
  @Test
  void the_order_of_simultaneous_invocations_or_completions_does_not_matter() {
    int swaps = 0;
    for (long seed = 0; seed < HISTORIES; seed++) {
      History history = RandomTransactions.history(seed, seed % 2 == 0, 5);
      List<Event> swapped = new ArrayList<>(history.events());
      for (int i = 1; i < swapped.size(); i++) {
        boolean invokes = swapped.get(i).type() == EventType.INVOKE;
        if (invokes == (swapped.get(i - 1).type() == EventType.INVOKE)) {
          Collections.swap(swapped, i - 1, i);
          swaps++;
          i++;
        }
      }
      List<Event> simultaneous = new ArrayList<>();
      for (Event event : swapped) {
        simultaneous.add(
            new Event(0, 0, event.process(), event.type(), event.operation(), null, null));
      }
      for (IsolationLevel level : IsolationLevel.values()) {
        assertThat(judge(history(simultaneous), level))
            .as("seed %d, %s", seed, level.word())
            .isEqualTo(judge(history, level));
      }
    }
    assertThat(swaps).isGreaterThan(HISTORIES);
  }

  private static Event renamed(Event event, String prefix, int processes) {
    List<Object> operations = new ArrayList<>();
    for (Object each : (List<?>) event.operation().value()) {
      List<Object> parts = new ArrayList<>((List<?>) each);
      parts.set(1, prefix + parts.get(1));
      operations.add(parts);
    }
    return new Event(
        event.index(),
        0,
        event.process() + processes,
        event.type(),
        new Operation("txn", null, operations),
        null,
        null);
  }

  private static Event event(EventType type, Object value) {
    return new Event(
        type == EventType.INVOKE ? 0 : 1,
        0,
        0,
        type,
        new Operation("txn", null, value),
        null,
        null);
  }

  /** Two blind writes, and a read of what the first one wrote after both had ended. */
  private static History blind(Object firstVersion, Object secondVersion) {
    List<Object> read = Arrays.asList("r", "x", null);
    return history(
        List.of(
            event(EventType.INVOKE, List.of(List.of("w", "x", 1))),
            event(EventType.OK, List.of(Arrays.asList("w", "x", 1, firstVersion))),
            event(EventType.INVOKE, List.of(List.of("w", "x", 2), List.of("w", "y", 2))),
            event(
                EventType.OK,
                List.of(
                    Arrays.asList("w", "x", 2, secondVersion),
                    Arrays.asList("w", "y", 2, secondVersion))),
            event(EventType.INVOKE, List.of(read, Arrays.asList("r", "y", null))),
            event(
                EventType.OK,
                List.of(
                    Arrays.asList("r", "x", 1, firstVersion),
                    Arrays.asList("r", "y", 2, secondVersion)))));
  }

  @Test
  void versions_tell_the_order_of_blind_writes_and_the_verdict_names_them() {
    TransactionChecker checker = new TransactionChecker(IsolationLevel.SERIALIZABLE);

    assertThat(checker.check(blind(null, null), Budget.DEFAULT).status())
        .isEqualTo(Verdict.Status.VALID);
    assertThat(checker.check(blind(8, 7), Budget.DEFAULT).status()).isEqualTo(Verdict.Status.VALID);
    Verdict skewed = checker.check(blind(7, 8), Budget.DEFAULT);
    assertThat(skewed.reason()).startsWith("Fractured read").doesNotContain("were ignored");
    assertThat(skewed.findings().proof().words())
        .anyMatch(line -> line.endsWith("write x = 2 (version 8), write y = 2 (version 8)"));
  }

  @Test
  void versions_that_are_incomplete_or_the_same_are_ignored_and_the_verdict_says_so() {
    for (History history : List.of(blind(7, null), blind(null, 8), blind(7, 7))) {
      Verdict verdict =
          new TransactionChecker(IsolationLevel.SERIALIZABLE).check(history, Budget.DEFAULT);
      assertThat(verdict.status()).isEqualTo(Verdict.Status.VALID);
      assertThat(verdict.reason())
          .endsWith(
              " The versions that the system reported of x are incomplete or contradict one"
                  + " another, and were ignored.");
    }
  }

  @Test
  void says_what_is_wrong_with_a_call_that_is_no_transaction() {
    assertMalformed("it must be a list", "x");
    assertMalformed("[\"r\", key, value]", List.of(List.of("cas", "x", 1)));
    assertMalformed(
        "each value may be written once",
        List.of(List.of("append", "x", 1), List.of("append", "x", 1)));
    assertMalformed("not both", List.of(List.of("append", "x", 1), List.of("w", "y", 1)));
  }

  private static void assertMalformed(String words, Object value) {
    History history = new History(List.of(event(EventType.INVOKE, value)));
    assertThatThrownBy(() -> judge(history, IsolationLevel.SERIALIZABLE))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("the transaction of index 0 is malformed")
        .hasMessageContaining(words);
  }

  @Test
  void an_empty_history_proves_no_level() {
    for (IsolationLevel level : IsolationLevel.values()) {
      assertThat(judge(new History(List.of()), level)).isEqualTo(Verdict.Status.UNKNOWN);
    }
  }
}
