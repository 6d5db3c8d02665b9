package dev.ordeal.harness.cli;

import static dev.ordeal.harness.cli.PlantedFront.PLANTED;
import static dev.ordeal.harness.cli.PlantedFront.assertEnds;
import static dev.ordeal.harness.cli.PlantedFront.command;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kills the planted front amid its migration, in the simulator and on Docker. */
@Tag("recovery")
class FirstStartTests {
  @TempDir private Path folder;
  private PlantedFront stack;

  private Result search(String place, String variant, String others) throws IOException {
    Needs.jdk25(SimulatorJvm::find);
    stack = new PlantedFront(folder);
    stack.useTests("--on=" + place);
    return stack.explore(
        command(variant),
        """
        tests: {image: 'debian:bookworm-slim', volumes: ['%s/call-test.sh:/test.sh:ro'], environment: {FRONT: 'front:8000'}, command: [bash, /test.sh]}
        """
                .formatted(PLANTED)
            + others,
        Stream.of(
            "--seed=1",
            "--threads=1",
            "--nemesis=restarts",
            "--seeds=" + (place.equals("sim") && others.isEmpty() ? 2 : 10),
            "--stop-after=1",
            "--set=setup-limit=30s"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"sim", "docker"})
  void a_lock_that_stays_is_a_failure_which_its_scenario_repeats(String place) throws IOException {
    assertEnds(
        search(place, "locks", ""),
        1,
        "FAILED  the stack does not start after front is killed at its first start",
        "the migration is locked");

    Path scenario = stack.scenarioIn("new");
    if (place.equals("sim")) {
      stack.useTests();
      assertEnds(stack.run("replay", scenario.toString(), "--on=docker"), 1, "confirmed");
    }
    assertEnds(stack.run("recheck", scenario.toString(), "--runs=1"), 1, "still fails");
  }

  @ParameterizedTest
  @ValueSource(strings = {"sim", "docker"})
  void a_migration_that_can_be_repeated_passes(String place) throws IOException {
    assertEnds(search(place, "unlocks", ""), 0, "nothing found");

    assertThat(stack.cell("front", "first start").text()).isEqualTo("ok");
  }

  @ParameterizedTest
  @ValueSource(strings = {"sim", "docker"})
  void a_job_has_a_row_of_its_own(String place) throws IOException {
    String job =
        """
        migrate:
          image: debian:bookworm-slim
          init: true
          depends_on: [store]
          volumes: ['%s/front.pl:/front.pl:ro']
          command: [sh, -c, "sed '/^my .server/,$$d' /front.pl | perl - locks"]
        """
            .formatted(PLANTED);

    assertEnds(
        search(place, "correct", job),
        1,
        "FAILED  the stack does not start after migrate is killed at its first start",
        "the migration is locked");
  }
}
