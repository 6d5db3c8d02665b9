package dev.ordeal.harness.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.docker.compose.TestEngine;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A service and its test command print and copy every secret that a Compose file gives them. */
@Tag("images")
class ComposeSecretsTests {
  private static final String SCRIPT =
      """
      #!/bin/bash
      told="told $(cat /run/secrets/login) $POOL $MAIL_PASSWORD"
      sdk() { echo "$1" >> $ANTITHESIS_OUTPUT_DIR/sdk.jsonl; }
      deny() { sdk '{"antithesis_assert": {"assert_type": "'$1'", "message": "'"$1 $told"'", "details": {"a": "'"$told"'"}, "hit": true, "must_hit": true, "condition": false}}'; }
      echo "$told" | tee /tmp/text /data/text
      cp /etc/keystore /data/binary
      """;

  @TempDir Path folder;

  @Test
  void a_simulated_trial_shows_none() throws Exception {
    no_output_shows_them("test --on=sim --nemesis=none --time-limit=2s", "exit 1", "report.md");
  }

  @ParameterizedTest
  @Tag("nightly")
  @CsvSource({
    "test --on=docker --nemesis=none --time-limit=2s, deny always; exit 1, report.md",
    "explore --nemesis=pause --seeds=3 --threads=1 --stop-after=1, deny always, binary",
    "test --on=sim --nemesis=none --time-limit=20s --json, touch /tmp/crash; sleep 9, report.md"
  })
  void no_output_shows_them(String command, String failure, String stored) throws Exception {
    TestEngine.engine();
    Needs.jdk25(SimulatorJvm::find);
    Path runs = folder.resolve("runs");
    String line = "%s --seed=1 --compose=%s --store=%s".formatted(command, project(failure), runs);

    Result result = Result.inOwnJvm(Map.of(), line.split(" ", -1));

    assertThat(result.exitCode()).as("%s", result).isEqualTo(ExitCode.INVALID);
    assertThat(result.out() + result.err())
        .doesNotContain("MADEUP")
        .contains("told [masked] [masked] [masked]");
    try (Stream<Path> all = Files.walk(runs)) {
      List<Path> files = all.filter(Files::isRegularFile).toList();
      assertThat(files)
          .anyMatch(file -> file.endsWith(stored))
          .allSatisfy(file ->
              assertThat((file + Files.readString(file, ISO_8859_1)).lines())
                  .filteredOn(text -> text.matches("(?is).*madeup.*"))
                  .isEmpty());
    }
  }

  private Path project(String failure) throws IOException {
    script(
        "helper_up",
        """
        sdk '{"antithesis_setup": {"status": "complete"}}'
        until test -e /tmp/crash; do sleep 1; done; echo "panic: $told" >&2; exit 2
        """);
    script("singleton_driver_check", "deny sometimes; " + failure);
    Files.writeString(folder.resolve("login"), "MADEUP-of-file\n");
    Files.writeString(folder.resolve("keystore"), "\0\1ÿMADEUP-binaryþ\0", ISO_8859_1);
    Files.writeString(folder.resolve(".env"), "POOL_PASSWORD='MADEUP of dotenv' # rotated\n");
    Files.writeString(folder.resolve("mail.env"), "MAIL_PASSWORD=MADEUP-of-env-file\n");
    return Files.writeString(
        folder.resolve("compose.yml"),
        """
        services:
          app:
            image: debian:bookworm-slim
            command: [/opt/antithesis/test/v1/t/helper_up]
            volumes: ['./t:/opt/antithesis/test/v1/t:ro', /data]
            environment: {POOL: '${POOL_PASSWORD}'}
            env_file: mail.env
            secrets: [login, {source: keystore, target: /etc/keystore}]
        secrets: {login: {file: ./login}, keystore: {file: ./keystore}}
        """);
  }

  private void script(String name, String text) throws IOException {
    Path file = Files.createDirectories(folder.resolve("t")).resolve(name);
    Files.setPosixFilePermissions(
        Files.writeString(file, SCRIPT + text), PosixFilePermissions.fromString("rwxr-xr-x"));
  }
}
