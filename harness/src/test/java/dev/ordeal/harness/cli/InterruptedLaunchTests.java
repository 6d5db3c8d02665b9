package dev.ordeal.harness.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.docker.compose.TestEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ends Ordeal as a cancelled CI job does, with a signal that Compose does not get. */
@Tag("docker")
class InterruptedLaunchTests {
  private static final String NEVER_HEALTHY =
      """
      services:
        db:
          image: debian:bookworm-slim
          command: sleep 999
          healthcheck: {test: [CMD, "false"], interval: 1s, retries: 999}
        web:
          image: debian:bookworm-slim
          command: sleep 999
          depends_on: {db: {condition: service_healthy}}
      """;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "test --target=src/test/resources/releases/e7f31f73/files/target-http.yml",
        "explore --on=docker --threads=1"
      })
  void nothing_is_left_of_a_stack_that_compose_still_waits_for(String words, @TempDir Path folder)
      throws Exception {
    TestEngine.engine();
    List<String> command = OrdealJvm.command(words.split(" "));
    command.add("--compose=" + Files.writeString(folder.resolve("compose.yml"), NEVER_HEALTHY));
    command.add("--store=" + folder);
    Path log = folder.resolve("output");
    Process ordeal =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    String own = "--filter=name=ordeal-" + ordeal.pid() + "-";
    try {
      while (ordeal.isAlive() && docker("ps", own, "--filter=health=starting").isEmpty()) {
        Thread.sleep(500);
      }
    } finally {
      ordeal.destroy();
    }

    int exitCode = ordeal.waitFor();

    assertThat(exitCode).as(Files.readString(log)).isEqualTo(143);
    assertThat(log).content(UTF_8).doesNotContain("not torn down", "error:");
    assertThat(docker("ps", "--all", own) + docker("network", "ls", own)).isEmpty();
  }

  private static String docker(String... words) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("docker"));
    command.addAll(List.of(words));
    command.add("--quiet");
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }
}
