package dev.ordeal.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.docker.compose.TestEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Hands items to the queue of {@code support/planted}, while its worker is stopped. */
@Tag("recovery")
class LostWorkTests {
  private static final String WRITE = "write=api: : >/queue/$ID.job";
  private static final String LIST = "list=api: cat /queue/done";
  private static final String READ = "read=api: grep -q $ID /queue/done";

  @TempDir private Path folder;

  private Result explore(String on, String variant, List<String> settings) throws IOException {
    TestEngine.engine();
    Path more =
        Files.writeString(
            folder.resolve("more.yml"),
            "services: {worker: {command: perl /worker.pl %s}}".formatted(variant));
    String command =
        "explore --on=%s --compose=../support/planted/queue.yml,%s --services=worker --nemesis=action:restart --seeds=2 --stop-after=1 --seed=1 --threads=1 --set=recovery-limit=5s --store=%s"
            .formatted(on, more, folder);
    return Result.of(
        Stream.concat(Stream.of(command.split(" ", -1)), settings.stream().map("--set="::concat))
            .toArray(String[]::new));
  }

  /** Lets a read of a missing item run a command, once the first items are finished. */
  private static String afterStart(String command) {
    return " || { [ $(wc -l </queue/done) -gt 3 ] && " + command + "; }";
  }

  static Stream<Arguments> cases() {
    return Stream.of(
        Arguments.of("planted", List.of(WRITE, READ), 1, "LOST 1 of"),
        Arguments.of(
            "planted",
            List.of(WRITE, LIST, "tests=api: : >/queue/a$$.job; sleep 3; grep a$$ /queue/done"),
            1,
            "LOST 1 of"),
        Arguments.of(
            "planted", List.of(WRITE, READ + afterStart("sleep 99")), 2, "did not end within 30s"),
        Arguments.of(
            "planted",
            List.of(WRITE, READ + afterStart("timeout 1 sleep 9")),
            2,
            "exited with code 124"),
        Arguments.of("repeating", List.of(WRITE, LIST), 1, "TWICE 1 of"),
        Arguments.of("repeating", List.of(WRITE, LIST, "allow-doubles=true"), 0, "nothing found"),
        Arguments.of("correct", List.of(WRITE, LIST + " /queue/done"), 0, "nothing found"),
        Arguments.of("correct", List.of(WRITE, LIST + " | tail -n 10"), 2, "If the list is paged"),
        Arguments.of(
            "correct", List.of("write=api: : >/queue/1.job", LIST), 2, "write must hand in $ID"),
        Arguments.of("correct", List.of(WRITE, "read=api: true"), 2, "was never written"),
        Arguments.of(
            "correct",
            List.of(WRITE, "list=api: cat /nothing"),
            2,
            "never shows the accepted item"),
        Arguments.of("correct", List.of(WRITE), 254, "either list or read"),
        Arguments.of("correct", List.of("write=true", LIST), 254, "add --on docker"));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void only_work_that_a_fault_loses_or_doubles_fails(
      String variant, List<String> settings, int exitCode, String words) throws IOException {
    Result result = explore("sim", variant, settings);

    assertThat(result.out() + result.err()).contains(words);
    assertThat(result.exitCode()).as("%s", result).isEqualTo(exitCode);
  }

  @Test
  @Tag("nightly")
  void docker_shows_the_loss_too_and_its_scenario_has_no_command_of_the_host() throws IOException {
    Result result =
        explore(
            "docker", "planted", List.of(WRITE, "list=docker compose exec -T api cat /queue/done"));

    assertThat(result.out() + result.err()).contains("LOST 1 of");
    assertThat(Files.readString(folder.resolve("explore/latest/shrunk.scenario")))
        .contains("list=\"on-host\"");
  }
}
