package dev.ordeal.harness.confirm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.Findings;
import dev.ordeal.check.Verdict;
import dev.ordeal.check.anomaly.Anomaly;
import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import dev.ordeal.runner.scenario.Failure;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A try must neither claim another failure as the simulated one, nor make one up by a retry. */
class SameFailureTests {
  private static Failure wrongAnswer(String anomaly) {
    return Failure.of(
            List.of(), new Verdict.Invalid("", Findings.NONE, null, Anomaly.of(anomaly, "")))
        .orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({
    "stale read, lost write, true",
    "lost element, lost elements, true",
    "lost write, stale read, false",
    "stale read, invented value, false",
    "write skew, write skew, true",
    "write skew, lost update, false"
  })
  void a_wrong_answer_counts_only_if_it_is_of_the_same_kind(
      String anomaly, String other, boolean counts) {
    assertThat(wrongAnswer(anomaly).isShownBy(wrongAnswer(other))).isEqualTo(counts);
  }

  @Test
  void a_transaction_is_retried_with_values_that_nobody_has_written() {
    List<Object> read = Arrays.asList("r", "x", null);
    Operation refused =
        new Operation(
            "txn",
            "k",
            List.of(
                read,
                List.of("w", "x", 1L),
                List.of("append", "a", List.of(2L, -5L)),
                List.of("append", "b", List.of(2L, 5L))));

    Operation next =
        RealClients.next(refused, EventType.FAIL, new AtomicLong(100)::incrementAndGet);

    assertThat(next.value())
        .isEqualTo(
            List.of(
                read,
                List.of("w", "x", 101L),
                List.of("append", "a", List.of(102L, -5L)),
                List.of("append", "b", List.of(102L, 5L))));
  }
}
