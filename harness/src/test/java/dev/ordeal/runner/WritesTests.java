package dev.ordeal.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.Budget;
import dev.ordeal.check.SucceededOperations;
import dev.ordeal.check.Verdict;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.History;
import dev.ordeal.history.Operation;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.workload.AppendTxnWorkload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WritesTests {
  private final List<Event> events = new ArrayList<>();

  private void call(String f, Object value, EventType end, Object result) {
    int index = events.size();
    events.add(
        new Event(index, index, index, EventType.INVOKE, new Operation(f, "k", value), "n1", null));
    events.add(
        new Event(
            index + 1L,
            index + 1L,
            index,
            end,
            new Operation(f, "k", result),
            "n1",
            end == EventType.OK ? null : "read-only"));
  }

  private static TrialPlan plan(String workload) {
    Registry registry = Registry.load();
    return Trial.named("t")
        .on(registry.environment("sim"))
        .target(registry.target("paxos"))
        .workload(registry.workload(workload))
        .nemesis("none", registry.faults())
        .plan();
  }

  private Verdict verdict(String workload) {
    return TrialVerdicts.of(
        TrialScript.of(plan(workload)),
        new History(events),
        Course.of(List.of()),
        new Budget(Duration.ofMinutes(1)));
  }

  @ParameterizedTest
  @CsvSource({
    "register, write, read, FAIL",
    "register, write, read, INFO",
    "lin-kv, write, read, FAIL",
    "append, append, get, FAIL"
  })
  void reads_alone_prove_nothing(String workload, String write, String read, EventType end) {
    call(read, null, EventType.OK, read.equals("get") ? "" : null);
    assertThat(verdict(workload).reason()).startsWith("No write succeeded (0 tried)");

    call(write, "a", end, "a");
    assertThat(verdict(workload).status()).isEqualTo(Verdict.Status.UNKNOWN);
    assertThat(verdict(workload).reason()).contains("(1 tried)", "read-only");

    call(write, "b", EventType.OK, "b");
    assertThat(verdict(workload).status()).isEqualTo(Verdict.Status.VALID);
  }

  @Test
  void a_transaction_that_only_reads_is_no_write() {
    List<?> write = List.of(List.of("append", "x", 1));
    List<?> read = List.of(Arrays.asList("r", "x", null));
    call("txn", write, EventType.FAIL, write);
    call("txn", read, EventType.OK, read);

    assertThat(verdict(new AppendTxnWorkload().name()).reason())
        .startsWith("No write succeeded (1 tried)");
  }

  @Test
  void a_trial_that_met_a_damaged_value_is_not_valid() {
    call("write", 1, EventType.OK, 1);
    call("read", null, EventType.OK, 1);
    Verdict valid = verdict("register");
    Operation read = new Operation("read", "k", null);
    events.add(new Event(4, 4, 4, EventType.INVOKE, read, "n1", null));
    events.add(new Event(5, 5, 4, EventType.FAIL, read, "n1", "damaged value: [1,"));

    assertThat(verdict("register").status()).isEqualTo(Verdict.Status.UNKNOWN);
    assertThat(verdict("register").reason()).contains("n1", "[1,");
    assertThat(SucceededOperations.proven(valid, new History(events)).status())
        .isEqualTo(Verdict.Status.UNKNOWN);
  }

  @Test
  void an_invalid_history_stays_invalid() {
    call("write", 1, EventType.FAIL, 1);
    call("read", null, EventType.OK, 1);

    assertThat(verdict("register").status()).isEqualTo(Verdict.Status.INVALID);
  }

  @ParameterizedTest
  @CsvSource({"put, strong-read", "list-append, list", "getAndSet, multi_get", "fetch-add, fetch"})
  void a_users_function_is_known_by_its_name(String write, String read) {
    Writes writes = new Writes(TrialScript.of(plan("register")).workload());
    call(read, null, EventType.OK, null);
    events.forEach(writes::accept);
    assertThat(writes.missing()).isPresent();

    call(write, 1, EventType.OK, 1);
    events.forEach(writes::accept);
    assertThat(writes.missing()).isEmpty();
  }
}
