package dev.ordeal.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.Budget;
import dev.ordeal.check.Checker;
import dev.ordeal.check.Verdict;
import dev.ordeal.check.invariant.Invariants;
import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.History;
import dev.ordeal.history.Operation;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.workload.Workloads;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The histories end as a walk does: each node is read, and one that lacks a write again. */
class LostWritesTests {
  private static final Checker REGISTER = Workloads.register().draw(1).checker();

  private final List<Event> events = new ArrayList<>();

  private void ok(String node, String f, String key, Object value) {
    for (EventType type : List.of(EventType.INVOKE, EventType.OK)) {
      boolean isUnknown = type == EventType.INVOKE && f.equals("read");
      Operation operation = new Operation(f, key, isUnknown ? null : value);
      long time = (events.size() + 1) * 500_000_000L;
      events.add(new Event(events.size(), time, 0, type, operation, node, null));
    }
  }

  private Verdict verdict(Checker checker) {
    History history = new History(events);
    return LostWrites.named(checker.check(history, Budget.DEFAULT), history);
  }

  @Test
  void a_value_that_one_node_still_returns_is_not_lost() {
    ok("n3", "write", "k", 1L);
    ok("n1", "read", "k", null);
    ok("n2", "read", "k", null);
    ok("n3", "read", "k", 1L);
    ok("n1", "read", "k", null);

    Verdict verdict = verdict(REGISTER);

    assertThat(verdict.status()).isEqualTo(Verdict.Status.INVALID);
    assertThat(verdict.reason())
        .startsWith(
            "Stale replica: k was up to date at n3, but still missing at n1 n2 after Ordeal had"
                + " watched for 4.00 s without a fault. First, n1 found k empty")
        .doesNotContainIgnoringCase("lost");
    assertThat(Failure.of(List.of(), verdict).orElseThrow().isLoss()).isFalse();
  }

  @Test
  void a_value_that_was_read_once_and_then_by_no_node_is_lost() {
    ok("n3", "write", "k", 1L);
    ok("n3", "read", "k", 1L);
    ok("n1", "read", "k", null);
    ok("n3", "read", "k", null);

    assertThat(verdict(REGISTER).reason()).startsWith("Lost write: the value of k was still");
  }

  @Test
  void a_node_with_an_older_value_does_not_have_the_write() {
    ok("n1", "write", "k", 1L);
    ok("n1", "write", "k", 2L);
    ok("n1", "read", "k", 2L);
    ok("n2", "read", "k", null);
    ok("n1", "read", "k", 1L);

    assertThat(verdict(REGISTER).reason()).startsWith("Lost write: ");
  }

  @Test
  void a_deletion_that_one_node_has_is_not_lost() {
    ok("n1", "write", "k", 1L);
    ok("n1", "delete", "k", null);
    ok("n1", "read", "k", null);
    ok("n2", "read", "k", 1L);
    ok("n2", "write", "other", 2L);
    ok("n2", "read", "k", 1L);

    assertThat(verdict(REGISTER).reason())
        .startsWith("Stale replica: k was up to date at n1, but still had the old value 1 at n2");
  }

  @Test
  void an_element_is_lost_only_if_no_node_has_it() {
    ok("n1", "add", "s", 1L);
    ok("n1", "read", "s", List.of(1L));
    ok("n2", "read", "s", List.of());

    assertThat(verdict(Invariants.named("set-full")).reason())
        .startsWith("Stale replica: 1 was in s at n1, but still missing at n2 after Ordeal had");

    ok("n1", "read", "s", List.of());

    assertThat(verdict(Invariants.named("set-full")).reason()).startsWith("Lost element: ");
  }
}
