package dev.ordeal.harness.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.docker.compose.TestEngine;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A start that fails keeps the nodes' logs, and quotes the last error in them. */
@Tag("docker")
class FailedStartTests {
  private static final String ERROR = "ERROR the licence has expired";

  /** The node listens, but closes each connection without an answer. */
  private static final String NEVER_READY =
      "use IO::Socket::INET; my $s = IO::Socket::INET->new(LocalAddr => shift, Listen => 9);"
          + " close $_ while $_ = $s->accept;";

  @TempDir private Path folder;

  private String[] command(String environment, String ending, String limit) throws IOException {
    TestEngine.engine();
    Files.writeString(
        folder.resolve("node.pl"),
        "$| = 1; print qq(%s\\n), qq(still starting\\n) x 4; %s".formatted(ERROR, ending));
    Path target =
        Files.writeString(
            folder.resolve("target.yml"),
            """
            port: 8080
            start-limit: %s
            http:
              read: {request: "GET /${key}", absent: 404}
              write: {request: "PUT /${key}", body: "${value}"}
            node:
              %s
              command: [perl, ./node.pl, "${host}:${port}"]
            """
                .formatted(
                    limit, environment.equals("docker") ? "image: debian:bookworm-slim" : ""));
    return new String[] {
      "test",
      "--on=" + environment,
      "--target=" + target,
      "--nodes=1",
      "--nemesis=none",
      "--store=" + folder.resolve("runs")
    };
  }

  private void assertKeepsTheLog() {
    assertThat(folder.resolve("runs/latest/nodes/n1/node.log")).content(UTF_8).contains(ERROR);
  }

  @ParameterizedTest
  @CsvSource({"local, true", "local, false", "docker, true", "docker, false", "sim, true"})
  void a_node_that_exits_or_never_gets_ready(String environment, boolean exits) throws IOException {
    Result result = Result.of(command(environment, exits ? "exit 3" : NEVER_READY, "2s"));

    assertThat(result.exitCode()).as("%s", result).isGreaterThan(ExitCode.UNKNOWN);
    assertThat(result.err()).contains(ERROR, "the nodes' logs are in " + folder);
    assertKeepsTheLog();
  }

  @ParameterizedTest
  @ValueSource(strings = {"local", "docker"})
  void a_start_that_is_interrupted(String environment) throws Exception {
    Process ordeal =
        new ProcessBuilder(OrdealJvm.command(command(environment, NEVER_READY, "10m")))
            .redirectErrorStream(true)
            .start();
    StringBuilder output = new StringBuilder();
    try (BufferedReader lines = ordeal.inputReader(UTF_8)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        output.append(line).append('\n');
        if (line.contains("checking the client") || line.contains("awaiting readiness")) {
          ordeal.toHandle().destroy();
        }
      }
    }
    ordeal.waitFor();

    assertThat(output).contains("interrupted before the cluster was ready", ERROR);
    assertKeepsTheLog();
  }
}
