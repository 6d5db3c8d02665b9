package dev.ordeal.runner.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.Findings;
import dev.ordeal.check.Verdict;
import dev.ordeal.check.anomaly.Anomaly;
import dev.ordeal.environments.ObservedViolation;
import dev.ordeal.harness.target.Violation;
import java.util.List;
import org.junit.jupiter.api.Test;

class FailureTests {

  @Test
  void numbers_do_not_tell_failures_apart_even_if_they_have_only_letters() {
    assertThat(Failure.withoutNumbers("The epoch, d, is older than 0x1f"))
        .isEqualTo(Failure.withoutNumbers("The epoch, 6, is older than 0x30"));
  }

  @Test
  void a_stale_read_may_shrink_to_a_lost_write_but_not_the_other_way_round() {
    Failure stale = new Failure("nonlinearizable-read", "Stale read");
    Failure lost = new Failure("nonlinearizable-read", "Lost write", "lost");

    assertThat(lost.isLoss()).isTrue();
    assertThat(stale.isShownBy(lost)).isTrue();
    assertThat(lost.isShownBy(stale)).isFalse();
    assertThat(new Failure("no-answer", "No answer").isShownBy(lost)).isFalse();
  }

  @Test
  void wrong_answers_without_a_counterexample_differ_by_their_anomaly() {
    assertThat(wrong("lost elements").isLoss()).isTrue();
    assertThat(wrong("lost elements").isLike(wrong("lost element"))).isTrue();
    assertThat(wrong("lost elements").isLike(wrong("duplicate element"))).isFalse();
  }

  private static Failure wrong(String anomaly) {
    return Failure.of(
            List.of(), new Verdict.Invalid("", Findings.NONE, null, Anomaly.of(anomaly, "")))
        .orElseThrow();
  }

  @Test
  void the_exit_of_a_service_is_the_same_failure_whichever_line_is_quoted() {
    String exit = "no recovery, worker stays down after exit code ";

    assertThat(wrong(exit + "raise Gone | Gone").isShownBy(wrong(exit + "Gone"))).isTrue();
    assertThat(wrong(exit + "Gone").isLike(wrong(exit.replace("worker", "web") + "Gone")))
        .isFalse();
  }

  @Test
  void a_node_that_cannot_start_is_told_by_its_last_words_and_not_by_the_quote_before_them() {
    Violation exited =
        new Violation(
            "cannot-start",
            "",
            "n1 exited again at each of 3 starts: KeyError: 'id'; its last words: Worker stops.");

    assertThat(Failure.of(List.of(new ObservedViolation(exited, 0, 0)), new Verdict.Valid("")))
        .map(Failure::expectation)
        .contains("cannot-start: exited again at each of starts: Worker stops.");
  }

  @Test
  void asserts_without_a_message_differ_by_their_method() {
    assertThat(failedAssert("n1", "Log.append:9").isLike(failedAssert("n2", "Log.append:12")))
        .isTrue();
    assertThat(failedAssert("n1", "Log.append:9").isLike(failedAssert("n1", "Log.commit:9")))
        .isFalse();
  }

  private static Failure failedAssert(String node, String frame) {
    Violation failed =
        new Violation(
            "assert", "", "An assert of %s failed in %s < Main.run:3".formatted(node, frame));
    return Failure.of(List.of(new ObservedViolation(failed, 0, 0)), new Verdict.Valid(""))
        .orElseThrow();
  }

  @Test
  void only_a_lost_deletion_reproduces_one() {
    Failure deletion = new Failure("nonlinearizable-read", "", "lost deletion");
    Failure write = new Failure("nonlinearizable-read", "", "lost");
    Failure stale = new Failure("nonlinearizable-read", "", "stale read");

    assertThat(List.of(deletion, write, stale))
        .filteredOn(deletion::isShownBy)
        .containsExactly(deletion);
    assertThat(write.isShownBy(deletion)).isFalse();
    assertThat(stale.isShownBy(deletion)).isTrue();
  }

  @Test
  void a_stale_replica_does_not_reproduce_a_loss_but_meets_a_scenario_that_expects_one() {
    Failure read = new Failure("nonlinearizable-read", "", "stale read");
    Failure replica = new Failure("nonlinearizable-read", "", Anomaly.STALE_REPLICA);
    Failure lost = new Failure("nonlinearizable-read", "", "lost");

    assertThat(List.of(read, replica, lost))
        .filteredOn(replica::isShownBy)
        .containsExactly(replica, lost);
    assertThat(List.of(read, replica, lost)).filteredOn(lost::isShownBy).containsExactly(lost);
    assertThat(List.of(read, replica, lost))
        .filteredOn(each -> each.meets(lost))
        .containsExactly(replica, lost);
  }
}
