package dev.ordeal.harness.cli;

import static dev.ordeal.harness.cli.PlantedFront.assertEnds;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.report.search.CallFault;
import dev.ordeal.report.search.CallRow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Searches {@code support/planted/shop.yml}, which has a worker, a call that is made once, and
 * several flaws to choose from.
 */
@Tag("recovery")
@Tag("nightly")
class DockerShopTests {
  private static final String SWITCH = "echo >>/term; echo promoted >/proc/1/fd/1";

  @TempDir private Path folder;
  private PlantedFront stack;

  @BeforeEach
  void find_the_engine_and_a_port() throws IOException {
    stack = new PlantedFront(folder);
    stack.useScript(PlantedFront.PLANTED.resolve("shop-test.sh"));
  }

  private Result search(String flaw, String... options) throws IOException {
    Path more =
        Files.writeString(
            folder.resolve("more.yml"),
            """
            services:
              front: {command: [perl, /shop.pl, front, %1$s], ports: ['%2$s:8000']}
              worker: {command: [perl, /shop.pl, worker, %1$s]}
            """
                .formatted(flaw, stack.port()));
    return stack.run(
        Stream.concat(
                Stream.of(
                    "explore",
                    "--compose=" + PlantedFront.PLANTED.resolve("shop.yml") + "," + more,
                    "--threads=3",
                    "--stop-after=1",
                    "--set=recovery-limit=5s"),
                Stream.of(options))
            .toArray(String[]::new));
  }

  @Test
  void a_sound_shop_passes_every_fault_and_a_ping_is_no_call() throws IOException {
    assertEnds(search("none", "--nemesis=calls"), 0, "no failure");

    assertThat(stack.record().calls())
        .extracting(row -> row.caller() + " " + row.name())
        .containsExactly(
            "front POST /charges/*",
            "front PUBLISH",
            "worker BRPOP",
            "worker SET",
            "worker BRPOP",
            "front GET /charges/*",
            "worker push",
            "front GET /keys, made once after a start");
    assertThat(
            stack.record().calls().stream()
                .flatMap(row -> row.attempts().stream())
                .filter(CallRow.Attempt::wasBroken)
                .map(CallRow.Attempt::fault))
        .contains(CallFault.values());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "leaks|front leaks connections and does not recover after a call from front to broker gets 503",
        "caches|front does not recover after a call from front to broker gets 503 (GET /keys, made once after a start)",
        "doubles|POST /charges/* is done twice",
        "forgets|front confirms a write that broker never got",
        "loses|confirmed work is lost when worker is killed after a call to broker"
      })
  void each_flaw_has_its_headline_and_its_scenario_repeats_it(String flaw, String headline)
      throws IOException {
    assertEnds(search(flaw, "--nemesis=calls"), 1, "FAILED  " + headline);
    assertEnds(
        stack.run("recheck", stack.scenarioIn("new").toString(), "--runs=1"), 1, "still fails");
  }

  @Test
  void an_action_in_a_service_is_a_column_with_a_scenario() throws IOException {
    String[] options = {
      "--nemesis=action:rotate-password", "--set=action:rotate-password=broker: " + SWITCH
    };

    assertEnds(
        search("stays", options),
        1,
        "FAILED  front does not recover after the action rotate-password",
        "broker, rotate-password: NEVER");
    assertEnds(
        stack.run("recheck", stack.scenarioIn("new").toString(), "--runs=1"), 1, "still fails");
    assertEnds(search("none", options), 0, "nothing found");
  }

  @Test
  void an_action_on_the_host_is_not_stored_and_must_be_given_again() throws IOException {
    String action = "--set=action:switchover=docker compose exec -T broker sh -c '" + SWITCH + "'";

    assertEnds(
        search("stays", "--nemesis=action:switchover", action),
        1,
        "whole stack, switchover: NEVER");
    Path scenario = stack.scenarioIn("new");
    assertThat(scenario).content(UTF_8).doesNotContain("promoted");
    assertThat(stack.run("recheck", scenario.toString()).err())
        .contains("add --set action:switchover=COMMAND");
    assertEnds(stack.run("recheck", scenario.toString(), "--runs=1", action), 1, "still fails");
  }

  @Test
  void an_action_that_fails_or_changes_nothing_is_no_pass() throws IOException {
    assertEnds(
        search(
            "stays",
            "--nemesis=action:fails,action:idles",
            "--set=action:fails=broker: echo no such replica; exit 3",
            "--set=action:idles=broker: echo nothing to do"),
        2,
        "broker, fails: no effect",
        "exited with code 3: no such replica",
        "broker, idles: no effect",
        "printed this: nothing to do");
  }
}
