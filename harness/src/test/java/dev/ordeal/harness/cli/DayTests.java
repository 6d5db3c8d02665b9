package dev.ordeal.harness.cli;

import static dev.ordeal.harness.cli.PlantedFront.assertEnds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.docker.compose.TestEngine;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("recovery")
class DayTests {
  @TempDir private Path folder;

  private Result explore(String nemesis) {
    TestEngine.engine();
    return Result.of(
            "explore",
            "--compose=" + PlantedFront.PLANTED.resolve("heartbeat.yml"),
            "--nemesis=" + nemesis,
            "--seeds=1",
            "--seed=1",
            "--threads=1",
            "--set=recovery-limit=5s",
            "--store=" + folder)
        .unwrapped();
  }

  @Test
  void a_day_is_not_blamed_for_a_missed_heartbeat_and_the_advice_shows_the_bug() {
    Result day = explore("clock");

    assertEnds(day, 2, "it fails alike after a cut", "--nemesis partition");
    assertThat(day.out()).doesNotContain("FAILED");
    assertEnds(explore("partition"), 1, "FAILED  api does not recover after");
  }
}
