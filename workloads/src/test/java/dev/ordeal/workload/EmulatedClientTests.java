package dev.ordeal.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class EmulatedClientTests {
  /** One register; another client may be faster, and answers may be prepared. */
  private static final class Register implements Client {
    private final Deque<Object> fasterWrites = new ArrayDeque<>();
    private Object value;
    private Completion nextCas;

    @Override
    public CompletionStage<Completion> invoke(Operation operation) {
      return CompletableFuture.completedFuture(
          operation.f().equals("read") ? Completion.ok(value) : cas((List<?>) operation.value()));
    }

    private Completion cas(List<?> pair) {
      if (nextCas != null) {
        return nextCas;
      }
      if (!fasterWrites.isEmpty()) {
        value = fasterWrites.remove();
      }
      if (!Objects.equals(value, pair.get(0))) {
        return Completion.fail(pair, "cas-mismatch: actual " + value);
      }
      value = pair.get(1);
      return Completion.ok(pair);
    }

    @Override
    public void close() {}
  }

  private final Register register = new Register();
  private final Client sets =
      new EmulatedClient(register, new SetWorkload().draw(1).emulation().orElseThrow());

  private Completion invoke(String f, Object value) {
    return sets.invoke(new Operation(f, "k", value)).toCompletableFuture().join();
  }

  @Test
  void an_absent_key_is_the_empty_set() {
    assertThat(invoke("read", null)).isEqualTo(Completion.ok(List.of()));
  }

  @Test
  void an_element_is_added_also_if_another_client_was_faster() {
    register.fasterWrites.add(List.of(7L));

    assertThat(invoke("add", 1L)).isEqualTo(Completion.ok(1L));
    assertThat(invoke("read", null)).isEqualTo(Completion.ok(List.of(7L, 1L)));
  }

  @Test
  void an_unknown_outcome_stays_unknown_and_is_not_repeated() {
    register.nextCas = Completion.info(null, "timed out");

    assertThat(invoke("add", 1L)).isEqualTo(Completion.info(1L, "timed out"));
  }

  @Test
  void an_add_that_never_wins_has_surely_failed() {
    for (long i = 0; i < 30; i++) {
      register.fasterWrites.add(List.of(i));
    }

    Completion add = invoke("add", 99L);

    assertThat(add.type()).isEqualTo(EventType.FAIL);
    assertThat(register.value.toString()).doesNotContain("99");
  }

  @Test
  void a_value_of_another_type_is_named_as_damaged() {
    register.value = "[1,";
    for (WorkloadPlan plan :
        List.of(
            new SetWorkload(),
            new BankWorkload(),
            new CounterWorkload(),
            new AppendTxnWorkload())) {
      Client client = new EmulatedClient(register, plan.draw(1).emulation().orElseThrow());
      assertThat(client.invoke(new Operation("read", "k", null)).toCompletableFuture().join())
          .isEqualTo(Completion.fail(null, "damaged value: [1,"));
    }
  }
}
