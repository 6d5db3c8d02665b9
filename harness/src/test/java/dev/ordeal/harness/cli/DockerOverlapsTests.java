package dev.ordeal.harness.cli;

import static dev.ordeal.harness.cli.PlantedFront.PLANTED;
import static dev.ordeal.harness.cli.PlantedFront.assertEnds;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Overlaps the requests of real containers, whose front checks a name and then writes it. */
@Tag("recovery")
@Tag("nightly")
class DockerOverlapsTests {
  private static final String TITLE = "POST /names/* is accepted twice if two arrive at once";

  @TempDir private Path folder;
  private PlantedFront stack;

  @BeforeEach
  void find_the_engine_and_a_port() throws IOException {
    stack = new PlantedFront(folder);
    stack.useScript(PLANTED.resolve("race-test.sh"));
  }

  private Result search(String variant, String... options) throws IOException {
    Path race =
        Files.writeString(
            folder.resolve("race.yml"),
            "services: {front: {volumes: ['%s/race.pl:/race.pl:ro']}}".formatted(PLANTED));
    return stack.explore(
        "command: [perl, /race.pl, %s]".formatted(variant),
        "",
        List.of(race),
        Stream.concat(Stream.of("--threads=1"), Stream.of(options)));
  }

  @Test
  void beside_other_faults_a_race_is_a_failure_that_is_drawn_repeated_and_accepted()
      throws IOException {
    String[] options = {"--nemesis=overlaps,calls", "--seeds=1"};

    assertEnds(
        search("planted", options),
        1,
        "FAILED  " + TITLE,
        "201 and 201; one at a time, 201 and 409",
        "overlaps  1 in 1 request: 1 fail");

    assertThat(stack.page().resolve("index.html"))
        .content(UTF_8)
        .contains("held reply of store: GET /*", "before POST /names/*");
    assertThat(stack.page().resolve("junit.xml"))
        .content(UTF_8)
        .contains("POST /names/*: overlaps", "<failure", TITLE);
    stack.assertStoresNoRequest();
    Path scenario = stack.scenarioIn("new");
    assertEnds(stack.run("recheck", scenario.toString(), "--runs=1"), 1, "still fails");
    Path known = Files.createDirectory(folder.resolve("known"));
    Files.copy(scenario, known.resolve("race.scenario"));
    assertEnds(
        search("planted", "--nemesis=overlaps", "--known=" + known, "--json"),
        0,
        "\"overlaps\":[{\"request\":\"POST /names/*\"");
  }

  @Test
  void a_request_with_a_token_for_one_use_is_left_out() throws IOException {
    stack.useTests("--", "env", "NONCE=yes", "bash", PLANTED.resolve("race-test.sh").toString());

    assertEnds(
        search("planted", "--nemesis=overlaps"),
        2,
        "valid only once are not overlapped",
        "no finding");
  }

  @Test
  void a_service_with_one_worker_gets_one_line() throws IOException {
    stack.useScript(PLANTED.resolve("call-test.sh"));

    assertEnds(
        stack.explore(
            PlantedFront.command("correct"), "", Stream.of("--nemesis=overlaps", "--threads=1")),
        2,
        "serves only one at a time");
  }

  @Test
  void no_write_gets_a_copy_if_only_reads_may_be_repeated() throws IOException {
    assertEnds(
        search("planted", "--nemesis=overlaps", "--set=traffic=reads"),
        2,
        "Ordeal sends no copy of 1 request");
  }
}
