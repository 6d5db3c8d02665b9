package dev.ordeal.harness.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.Verdict;
import dev.ordeal.harness.experiment.ConditionResult.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each condition limits the latency to one second. */
class BlameTests {
  static Stream<Condition> conditions() {
    return Stream.of(new Condition.Every(), new Condition.Mean(), new Condition.InShare(0.9))
        .map(in ->
            new Condition(Metric.LATENCY_P99, OptionalDouble.empty(), OptionalDouble.of(1), in));
  }

  private static Repetition trial(double latency, String... unseen) {
    return new Repetition(
        1,
        1,
        Optional.of(Verdict.Status.VALID),
        "",
        Map.of(Metric.LATENCY_P99.word(), latency),
        List.of(unseen),
        Optional.empty(),
        "",
        Optional.empty());
  }

  private static ConditionResult judged(
      Condition condition, Repetition each, boolean hasOtherFaults) {
    return Blame.judged(condition, List.of(each, each, each), 0.95, hasOtherFaults);
  }

  @ParameterizedTest
  @MethodSource("conditions")
  void a_limit_that_only_the_fault_breaks_fails(Condition condition) {
    assertThat(judged(condition, trial(2).with(trial(0.5)), true).outcome())
        .isEqualTo(Outcome.FAILED);
  }

  @ParameterizedTest
  @MethodSource("conditions")
  void a_limit_that_the_control_misses_too_is_unknown(Condition condition) {
    ConditionResult result = judged(condition, trial(2).with(trial(1.5)), true);

    assertThat(result.outcome()).isEqualTo(Outcome.UNKNOWN);
    assertThat(result.advice()).startsWith("The control group misses this limit too");
  }

  @ParameterizedTest
  @MethodSource("conditions")
  void another_version_that_misses_it_under_the_same_faults_is_no_excuse(Condition condition) {
    assertThat(judged(condition, trial(2).with(trial(1.5)), false).outcome())
        .isEqualTo(Outcome.FAILED);
  }

  @ParameterizedTest
  @MethodSource("conditions")
  void a_fault_that_was_not_injected_is_not_blamed(Condition condition) {
    assertThat(judged(condition, trial(2, "kill n1"), false).outcome()).isEqualTo(Outcome.UNKNOWN);
  }
}
