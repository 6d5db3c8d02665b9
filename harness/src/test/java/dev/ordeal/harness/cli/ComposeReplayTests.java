package dev.ordeal.harness.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.docker.compose.TestEngine;
import dev.ordeal.environments.simulated.jvm.CertificateFilesTests;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A project mounts itself, with a certificate, and its test command fails with what it sees. */
@Tag("images")
class ComposeReplayTests {
  @TempDir Path folder;

  @BeforeEach
  void write_a_project() throws IOException {
    TestEngine.engine();
    Needs.jdk25(SimulatorJvm::find);
    script(
        "helper_up",
        "echo '{\"antithesis_setup\": {\"status\": \"complete\"}}' >> $ANTITHESIS_OUTPUT_DIR/sdk.jsonl; sleep infinity");
    script(
        "singleton_driver_look", "echo on $(date +%F) with $(ls -A /app) at $(date +%N); exit 1");
    Files.writeString(folder.resolve("server.crt"), CertificateFilesTests.PEM);
    Files.writeString(
        folder.resolve("compose.yml"),
        """
        services:
          app:
            image: debian:bookworm-slim
            command: [/app/t/helper_up]
            volumes: ['./t:/opt/antithesis/test/v1/t:ro', '.:/app']
            environment: {LD_LIBRARY_PATH: /opt/lib, GLIBC_TUNABLES: 'glibc.cpu.hwcaps=-${HIDDEN:-NONE}'}
        """);
  }

  private void script(String name, String text) throws IOException {
    Path file = Files.createDirectories(folder.resolve("t")).resolve(name);
    Files.setPosixFilePermissions(
        Files.writeString(file, "#!/bin/sh\n" + text),
        PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private String failure(Map<String, String> variables, String command) throws Exception {
    String line = (command + " --store=@/out/all").replace("@", folder.toString());
    Result result = Result.inOwnJvm(variables, line.split(" ", -1));
    assertThat(result.exitCode()).as("%s", result).isEqualTo(ExitCode.INVALID);
    return result.out();
  }

  @Test
  void a_trial_starts_after_its_certificate_and_repeats_on_an_older_processor() throws Exception {
    String first =
        failure(
            Map.of(),
            "test --on=sim --compose=@/compose.yml --nemesis=none --time-limit=2s --seed=1");

    assertThat(first).contains("on 2026-02-04 with compose.yml server.crt t at");
    assertThat(folder.resolve("out/all/latest/trial.json"))
        .content(UTF_8)
        .contains("--date 2026-02-04");
    assertThat(failure(Map.of("HIDDEN", "AVX2"), "replay @/out/all/latest"))
        .contains("same trace as recorded, event by event")
        .contains(
            first.lines().filter(line -> line.startsWith("invalid")).findFirst().orElseThrow());
  }

  @Test
  @Tag("nightly")
  void a_search_writes_its_date_down_and_a_scenario_keeps_its_own() throws Exception {
    assertThat(
            failure(
                Map.of(),
                "explore --compose=@/compose.yml --nemesis=pause --seed=1 --seeds=1 --threads=1"))
        .contains("on 2026-02-04 with compose.yml server.crt t at", "--date 2026-02-04");
    Path scenario = folder.resolve("out/all/explore/latest/shrunk.scenario").toRealPath();
    assertThat(scenario).content(UTF_8).contains("world date=\"2026-02-04\"");

    Files.writeString(scenario, Files.readString(scenario).replaceAll("(?m)^world .*", ""));
    assertThat(failure(Map.of(), "replay " + scenario))
        .contains("on 2026-01-01 with", "give --date=2026-02-04");
    assertThat(failure(Map.of(), "replay --date=2030-01-01 " + scenario))
        .contains("on 2030-01-01 with");

    Path trial = scenario.resolveSibling("trial.json");
    Files.writeString(
        trial, Files.readString(trial).replace("\"processor\" : \"", "\"processor\" : \"Other "));
    script("singleton_driver_look", "true");
    assertThat(
            Result.inOwnJvm(
                    Map.of(), "replay", scenario.toString(), "--store=" + folder.resolve("out/all"))
                .out())
        .contains(
            "did NOT fail",
            "NOT the same configuration",
            "NOT the same processor as recorded: \"Other",
            "unchanged: version of Ordeal");
  }
}
