package dev.ordeal.search.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class CostlyTrialsTests {
  private static final SeedPath WALK = new SeedPath(1, List.of(), SeedPath.Kind.WALK);
  private static final SeedPath RACES = new SeedPath(1, List.of(), SeedPath.Kind.RACES);
  private final CostlyTrials costly = new CostlyTrials();

  private void ran(int times, SeedPath path, int seconds) {
    for (int i = 0; i < times; i++) {
      costly.took(path, Duration.ofSeconds(seconds));
      costly.tookSteps(path, 1_000);
    }
  }

  @Test
  void they_follow_the_cheap_ones_and_pay_their_time_unless_trials_are_counted() {
    ran(19, WALK, 1);
    assertThat(costly.areDue(false)).isFalse();
    ran(1, WALK, 1);
    assertThat(costly.areDue(false)).isTrue();

    costly.chose(RACES);
    ran(1, RACES, 50);
    ran(79, WALK, 1);
    assertThat(costly.areDue(false)).isFalse();
    assertThat(costly.areDue(true)).isTrue();
    ran(1, WALK, 1);
    assertThat(costly.areDue(false)).isTrue();
  }
}
