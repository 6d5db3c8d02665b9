package dev.ordeal.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.recovery.Outcomes.Fate;
import dev.ordeal.recovery.Outcomes.Sample;
import dev.ordeal.report.search.UserImpact;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/** Each stream has ten requests a second, and its fault begins at the request 0. */
class OutcomesTests {
  private static final long TENTH = Watch.SECOND / 10;

  private static UserImpact impact(int kinds, IntFunction<Sample> request) {
    List<Sample> samples = new ArrayList<>();
    for (int i = -100; i < 3_000; i++) {
      samples.add(request.apply(i));
    }
    return new Outcomes(UserImpact.Source.REQUESTS, samples, kinds).since(0, List.of());
  }

  private static Sample quick(int i, boolean fails) {
    return new Sample(i * TENTH, i * TENTH + 1_000, fails ? Fate.FAILED : Fate.ANSWERED);
  }

  @Test
  void errors_before_the_fault_do_not_count() {
    assertThat(impact(1, i -> quick(i, i < 0)).failingMillis()).isZero();
  }

  @Test
  void two_stretches_add_up_without_the_time_between_them() {
    assertThat(
            impact(1, i -> quick(i, (i >= 0 && i < 50) || (i >= 600 && i < 620))).failingMillis())
        .isEqualTo(7_000);
  }

  @Test
  void a_fault_that_fails_one_of_four_requests_counts_for_all_its_time() {
    assertThat(impact(4, i -> quick(i, i >= 0 && i <= 600 && i % 4 == 0)).failingMillis())
        .isEqualTo(60_100);
  }

  @Test
  void requests_that_hang_count_once_and_until_they_are_answered() {
    UserImpact impact =
        impact(
            1,
            i -> i >= 0 && i < 70 ? new Sample(i * TENTH, 80 * TENTH, Fate.LATE) : quick(i, false));

    assertThat(impact.failingMillis()).isEqualTo(8_000);
  }

  @Test
  void the_slices_hold_each_request_and_any_trouble_shows_within_the_time_watched() {
    SplittableRandom random = new SplittableRandom(1);
    for (int round = 0; round < 50; round++) {
      int oneIn = 1 + random.nextInt(500);
      UserImpact impact =
          impact(1 + random.nextInt(12), i -> quick(i, i >= 0 && random.nextInt(oneIn) == 0));

      int failed = impact.slices().stream().mapToInt(UserImpact.Slice::failed).sum();
      assertThat(impact.slices().stream().mapToInt(UserImpact.Slice::all).sum()).isEqualTo(3_030);
      assertThat(impact.slices()).hasSizeLessThan(125);
      assertThat(impact.failingMillis()).isBetween(Math.max(0, failed - 1) * 100L, 300_000L);
    }
  }
}
