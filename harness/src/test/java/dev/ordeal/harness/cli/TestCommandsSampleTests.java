package dev.ordeal.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.docker.compose.TestEngine;
import dev.ordeal.harness.target.TestCommandsTarget;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.search.SpaceOptions;
import dev.ordeal.search.explorer.ExplorationProgress;
import dev.ordeal.search.explorer.ExplorationSpace;
import dev.ordeal.search.explorer.Explorer;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import dev.ordeal.workload.settings.Durations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("images")
class TestCommandsSampleTests {
  private static final String BUGGY = "../samples/test-commands/compose.yml";
  private static final String FIXED = BUGGY + ",../samples/test-commands/fixed.yml";
  private static final String FAILURE =
      "Failed assertion: tests found false \"no ticket is sold twice\"";

  @TempDir private Path store;

  @BeforeAll
  static void needs_an_engine_and_the_simulator() {
    TestEngine.engine();
    Needs.jdk25(SimulatorJvm::find);
  }

  private Result ordeal(String arguments) {
    return Result.of(
        Stream.concat(Stream.of(arguments.split(" ", -1)), Stream.of("--store=" + store))
            .toArray(String[]::new));
  }

  private Result explore(String files, String options) {
    return ordeal("explore --seed=1 --threads=1 --compose=" + files + " " + options);
  }

  @Test
  void the_search_finds_the_ticket_that_is_sold_twice() throws Exception {
    ExplorationSpace space =
        new SpaceOptions(
                TestCommandsTarget.NAME,
                Optional.empty(),
                Optional.empty(),
                "partition",
                Optional.empty(),
                Optional.of(BUGGY),
                Optional.empty())
            .space(Registry.load(), Optional.empty(), Map.of(), Durations.LONGEST, same -> same);

    ExplorationProgress search =
        Explorer.run(space, new Explorer.Bounds(1, 20, Duration.ofMinutes(10), 1, 1), any -> {});

    assertThat(search.findings())
        .extracting(each -> each.failure().words())
        .singleElement()
        .asString()
        .startsWith(FAILURE);
  }

  @Test
  @Tag("nightly")
  void the_shrunk_failure_keeps_its_first_command() {
    Result found = explore(BUGGY, "--stop-after=1 --seeds=20 --nemesis=partition");

    assertThat(found.exitCode()).as("%s", found).isEqualTo(1);
    assertThat(found.out()).contains(FAILURE, "run tests tickets/first_prepare", "  cut shop");
  }

  @Test
  @Tag("nightly")
  void the_fixed_shops_pass() {
    Result passed = explore(FIXED, "--seeds=7");

    assertThat(passed.exitCode()).as("%s", passed).isZero();
    assertThat(passed.out())
        .contains("result: nothing found")
        .doesNotContain("without a verdict", "never reached");
  }

  @Test
  @Tag("nightly")
  void a_search_without_faults_is_unknown_and_lists_what_never_held() {
    Result idle = explore(BUGGY, "--seeds=1 --nemesis=none");

    assertThat(idle.exitCode()).as("%s", idle).isEqualTo(2);
    assertThat(idle.out()).contains("No fault took effect", "never reached: a shop is closed");
  }

  @Test
  @Tag("nightly")
  void docker_confirms_the_failure() throws IOException {
    String buy = "run tests tickets/parallel_driver_buy\n";
    Path file =
        Files.writeString(
            store.resolve("twice.scenario"),
            "target test-commands compose=\"%s\"\nnodes 3\npower n1\n%s"
                .formatted(BUGGY, buy.repeat(3)));

    Result confirmed = ordeal("replay " + file + " --on=docker");

    assertThat(confirmed.exitCode()).as("%s", confirmed).isEqualTo(1);
    assertThat(confirmed.out()).contains("confirmed", FAILURE).doesNotContain("not confirmed");
  }

  @Test
  @Tag("nightly")
  void a_trial_on_docker_spares_the_service_with_the_tests() {
    Result passed =
        ordeal("test --compose=" + FIXED + " --nemesis=partition:one@5s+10s --time-limit=16s");

    assertThat(passed.exitCode()).as("%s", passed).isZero();
    assertThat(passed.out() + passed.err())
        .contains("3 test-commands nodes")
        .doesNotContain("also cut nodes off");
  }
}
