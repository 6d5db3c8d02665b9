package dev.ordeal.harness.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.docker.compose.TestEngine;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a target file states also holds if a simulated Compose file starts its nodes. */
@Tag("commands")
class ComposeTargetFileTests {
  private static final String STORE =
      """
      settings: {promise: regular}
      promises: ${promise}
      port: 8080
      http:
        read: {request: 'GET /${key}', absent: 404}
        write: {request: 'PUT /${key}', body: '${value}'}
      """;

  @TempDir private Path folder;

  @BeforeAll
  static void find_the_tools() {
    TestEngine.engine();
    Needs.jdk25(SimulatorJvm::find);
  }

  @BeforeEach
  void copyStore() throws IOException {
    Files.copy(Path.of("../support/planted/store.pl"), folder.resolve("store.pl"));
    Files.writeString(folder.resolve("store.yml"), STORE);
    Files.writeString(
        folder.resolve("compose.yml"),
        """
        services:
          store:
            image: debian:bookworm-slim
            command: [perl, /store.pl, planted, /data, '8080']
            volumes: ['./store.pl:/store.pl:ro']
        """);
  }

  private Result run(String words) {
    return Result.of(
        Stream.concat(
                Stream.of(words.split(" ")),
                Stream.of(
                    "--compose=" + folder.resolve("compose.yml"),
                    "--target=" + folder.resolve("store.yml"),
                    "--store=" + folder.resolve("runs"),
                    "--seed=1"))
            .toArray(String[]::new));
  }

  @Test
  void a_trial_is_judged_by_the_promise_and_its_replay_notices_a_changed_file() throws IOException {
    Result result = run("test --on=sim --nemesis=none --time-limit=1s --rate=10 --name=t");

    assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
    Path latest = folder.resolve("runs/t/latest");
    assertThat(latest.resolve("verdict.json")).content(UTF_8).contains("\"checker\" : \"regular\"");

    Files.writeString(folder.resolve("store.yml"), STORE + "start-limit: 9s");
    assertThat(Result.of("replay", latest.toString(), "--store=" + folder.resolve("runs")).out())
        .contains("NOT the same target as recorded");
  }

  @Test
  void a_search_is_judged_by_the_promise() {
    Result result = run("explore --nemesis=kill --seeds=1 --threads=1 --stop-after=1");

    assertThat(result.exitCode()).as(result.out() + result.err()).isEqualTo(ExitCode.INVALID);
    assertThat(folder.resolve("runs/explore/latest/shrunk.scenario"))
        .content(UTF_8)
        .contains("promises=\"regular\"");
  }

  @Test
  void an_unknown_setting_gets_the_position_of_the_known_ones() {
    assertThat(run("test --on=sim --set=promis=sessions").err())
        .hasLineCount(1)
        .contains("store.yml:1:11: unknown setting 'promis'");
  }
}
