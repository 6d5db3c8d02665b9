package dev.ordeal.junit.world;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RunTimeTests {
  @Test
  void time_counts_only_once_a_container_has_booted() throws InterruptedException {
    RunTime time = new RunTime(0);

    time.noteBoot();
    Thread.sleep(5);
    boolean duringBoot = time.isUsedUp();
    boolean afterBoot = false;
    // Other tests may load classes meanwhile.
    for (int looks = 0; looks < 100 && !afterBoot; looks++) {
      Thread.sleep(5);
      afterBoot = time.isUsedUp();
    }

    assertThat(duringBoot).isFalse();
    assertThat(afterBoot).isTrue();
  }
}
