package dev.ordeal.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A file with a target that no machine can run is a mistake, not a failure of the harness. */
class TargetsOfFilesTests {
  @TempDir Path store;

  private void assertRefused(String command, String yaml) throws IOException {
    assertRefused(command, yaml, "must name the folder of etcd, but /none has no such program");
  }

  private void assertRefused(String command, String yaml, String why) throws IOException {
    Path file = Files.writeString(store.resolve("file.yml"), yaml);
    StringWriter said = new StringWriter();

    int code =
        Ordeal.commandLine()
            .setOut(new PrintWriter(said))
            .setErr(new PrintWriter(said))
            .execute(command, file.toString(), "--store=" + store);

    assertThat(said.toString()).contains(why);
    assertThat(code).isEqualTo(ExitCode.BAD_ARGUMENTS);
  }

  @Test
  void a_night_is_refused() throws IOException {
    assertRefused(
        "nightly",
        "{budget: 1m, trial: {set: {programs: /none}}, matrix: [{targets: [etcd], environments: [sim]}]}");
  }

  @Test
  @Tag("systems") // Asks Maven's repository.
  void a_misspelt_version_is_refused_on_local_too() throws IOException {
    assertRefused(
        "nightly",
        "{budget: 5m, trial: {set: {version: 3.9.33}}, matrix: [{targets: [zookeeper], environments: [local]}]}",
        "check the version of target zookeeper");
  }

  @Test
  void an_experiment_is_refused() throws IOException {
    assertRefused(
        "experiment",
        """
        {name: e, hypothesis: h, repetitions: 1, target: etcd, environment: sim, trial: {set: {programs: /none}},
         schedule: [{fault: 'kill:one', at: 1s, for: 1s}], steady-state: {verdict: valid}}
        """);
  }
}
