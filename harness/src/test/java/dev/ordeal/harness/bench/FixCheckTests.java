package dev.ordeal.harness.bench;

import static dev.ordeal.harness.bench.FixCheck.Outcome.OTHER_FAILURE;
import static dev.ordeal.harness.bench.FixCheck.Outcome.SAME_FAILURE;
import static dev.ordeal.harness.bench.FixCheck.Outcome.UNKNOWN;
import static dev.ordeal.harness.bench.FixCheck.Outcome.VALID;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.TrialException;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The check must not mistake lucky seeds for a fix. */
class FixCheckTests {
  private static final int TRIES = 2_000;

  @ParameterizedTest
  @ValueSource(doubles = {0.02, 0.1, 0.2, 0.33, 0.5, 0.9})
  void a_version_that_fails_just_as_often_is_rarely_taken_for_a_fix(double chance)
      throws Exception {
    assertThat(shareTakenForFixed(chance, chance)).isLessThan(0.01);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.2, 0.33, 1})
  void a_fix_is_recognised_even_if_the_bug_needs_a_certain_leader(double chance) throws Exception {
    assertThat(shareTakenForFixed(chance, 0)).isGreaterThan(0.9);
  }

  @Test
  void the_fixed_version_must_reach_a_verdict_and_not_fail_otherwise() throws Exception {
    FixCheck.Version broken = offset -> SAME_FAILURE;

    assertThat(FixCheck.isFixed(broken, offset -> UNKNOWN)).isFalse();
    assertThat(FixCheck.isFixed(broken, offset -> offset == 3 ? OTHER_FAILURE : VALID)).isFalse();
    assertThat(FixCheck.isFixed(broken, offset -> offset == 3 ? VALID : UNKNOWN)).isTrue();
  }

  private static double shareTakenForFixed(double before, double after) throws TrialException {
    SplittableRandom random = new SplittableRandom(1);
    int fixed = 0;
    for (int i = 0; i < TRIES; i++) {
      if (FixCheck.isFixed(failing(before, random), failing(after, random))) {
        fixed++;
      }
    }
    return (double) fixed / TRIES;
  }

  private static FixCheck.Version failing(double chance, SplittableRandom random) {
    return offset -> random.nextDouble() < chance ? SAME_FAILURE : VALID;
  }
}
