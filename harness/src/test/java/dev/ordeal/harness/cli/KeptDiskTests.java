package dev.ordeal.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.docker.compose.TestEngine;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.ScenarioReader;
import dev.ordeal.runner.scenario.ScenarioTrial;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs a service whose entry script has a costly first boot, and counts its starts in a file. */
@Tag("images")
class KeptDiskTests {
  @AutoClose private static final TrialSimulator SIMULATOR = new TrialSimulator();

  @TempDir private Path folder;
  private Path compose;

  @BeforeAll
  static void find_the_tools() {
    TestEngine.engine();
    Needs.jdk25(SimulatorJvm::find);
  }

  private void stack(String firstBoot, String laterBoot, String tests) throws IOException {
    Path app = Files.createDirectories(folder.resolve("app"));
    Files.writeString(app.resolve("tests"), tests);
    Files.writeString(
        app.resolve("entry"),
        """
        if [ -e starts ]; then %s
        else dd if=/dev/zero of=/dev/null bs=1 count=5000; %s
        fi
        printf x >>starts
        exec sleep infinity
        """
            .formatted(laterBoot, firstBoot));
    services("db: {<<: *db}");
  }

  private void services(String lines) throws IOException {
    compose =
        Files.writeString(
            Files.createTempFile(folder, "compose", ".yml"),
            """
            x-db: &db
              image: debian:bookworm-slim
              command: sh /app/entry
              working_dir: /data
              volumes: ['./app:/app:ro', 'data:/data']
            services: {%s}
            volumes: {data: {}}
            """
                .formatted(lines));
  }

  /** The verdict has the last line of tests that fail. */
  private SimulatedTrial run(boolean keptDisks) throws Exception {
    String text =
        """
        target test-commands compose="%s" services="db" client-services="db" tests="db: sleep 1; sh /app/tests; false"
        workload test-commands setup-limit="2s"
        world keptDisks=%s
        nodes 1
        kill db
        """
            .formatted(compose, keptDisks);
    return ScenarioTrial.run(
        ScenarioReader.read(text, Registry.load(), new SimEnvironment()), SIMULATOR);
  }

  @Test
  void a_kept_disk_has_the_files_of_a_fresh_boot_and_the_cache_leaves_no_trace() throws Exception {
    stack(
        "echo one >a; chown 7:8 a; chmod 640 a; ln a b; ln -s a c; rm /etc/issue; chmod 600 /etc/motd",
        ":",
        "echo $(cat starts c; stat -c '%a %u:%g %h' b /etc/motd; ls /etc/issue*)");
    String files = "one 640 7:8 2 600 0:0 1 /etc/issue.net";

    SimulatedTrial first = run(true);

    assertThat(first.verdict().reason()).contains(": xx" + files);
    assertThat(run(true).trace()).isEqualTo(first.trace());
    assertThat(run(false).verdict().reason()).contains(": x" + files);
  }

  @Test
  @Tag("nightly")
  void a_changed_file_or_setting_gets_a_new_disk() throws Exception {
    stack("echo $(cat /app/seed) $WORD >made", ":", "cat starts made");
    assertThat(run(true).verdict().reason()).contains(": xx.");

    Files.writeString(folder.resolve("app/seed"), "one");
    assertThat(run(true).verdict().reason()).contains(": xxone.");

    Files.writeString(folder.resolve("app/seed"), "two");
    assertThat(run(true).verdict().reason()).contains(": xxtwo.");

    services("db: {<<: *db, environment: [WORD=more]}");
    assertThat(run(true).verdict().reason()).contains(": xxtwo more.");
  }

  @Test
  @Tag("nightly")
  void a_changed_image_gets_a_new_disk() throws Exception {
    stack("cat /version >made", ":", "cat starts made");
    Path image = Files.createDirectory(folder.resolve("image"));
    Files.writeString(image.resolve("Dockerfile"), "FROM debian:bookworm-slim\nCOPY version /");

    for (String version : List.of("one", "two")) {
      Files.writeString(image.resolve("version"), version);
      services("db: {build: image, command: sh /app/entry, volumes: ['./app:/app:ro']}");

      assertThat(run(true).verdict().reason()).contains(": xx" + version);
    }
  }

  @ParameterizedTest
  @Tag("nightly")
  @CsvSource({
    "export NEW=1, db: *db, 1",
    "getent hosts peer, db: *db, 0",
    "sleep 999 &, db: *db, 0",
    ":, 'db: *db, other: {<<: *db, command: sleep infinity}', 0"
  })
  void a_script_that_does_more_than_fill_its_own_disk_boots_afresh(
      String firstBoot, String services, int notes) throws Exception {
    stack(firstBoot, ":", "cat starts");
    services(services);

    SimulatedTrial run = run(true);

    assertThat(run.verdict().reason()).contains(": x.");
    assertThat(run.course().refusedShortcuts()).hasSize(notes);
  }

  /** Returns the summary, from the table on. */
  private String search(String faults, int exitCode, String... options) throws Exception {
    Stream<String> usual =
        Stream.of(
            "explore",
            "--compose=" + compose,
            "--set=tests=db: sleep 1; sh /app/tests",
            "--set=setup-limit=5s",
            "--set=recovery-limit=5s",
            "--nemesis=" + faults,
            "--seed=1",
            "--seeds=4",
            "--threads=1",
            "--store=" + folder.resolve("runs"));
    Result result =
        Result.inOwnJvm(Map.of(), Stream.concat(usual, Stream.of(options)).toArray(String[]::new));
    assertThat(result.exitCode()).as("%s", result).isEqualTo(exitCode);
    return result.out().substring(result.out().lastIndexOf("\nservice "));
  }

  @Test
  @Tag("nightly")
  void a_script_that_refuses_existing_data_gets_fresh_boots_and_one_note() throws Exception {
    stack(":", "echo not empty; exit 1", "true");

    assertThat(search("pause", ExitCode.VALID))
        .containsOnlyOnce(
            "boots afresh each time, since its entry script refuses existing data: not empty");
  }

  @Test
  @Tag("nightly")
  void a_stack_that_fails_only_on_kept_disks_gets_fresh_boots_and_one_note() throws Exception {
    stack(":", ":", "grep -x x starts");

    assertThat(search("pause", ExitCode.VALID))
        .containsOnlyOnce("had another verdict on kept disks");
  }

  /** The planted failure needs a power failure, which comes after the fresh first trial. */
  @Test
  @Tag("nightly")
  void a_planted_failure_is_found_on_kept_disks_and_replays_in_another_jvm() throws Exception {
    stack(
        ":",
        ":",
        "id=/proc/sys/kernel/random/boot_id; [ -e boot ] || cat $id >boot; sync; grep -f boot $id");

    // Without these settings, the failed cell would be stored from a fresh boot.
    assertThat(
            search("kill,power", ExitCode.INVALID, "--set=shortcuts=true", "--set=keptDisks=true"))
        .contains("NEVER")
        .doesNotContain("afresh");
    Path runs = folder.resolve("runs");
    assertThat(
            Result.inOwnJvm(Map.of(), "replay", runs + "/explore/latest", "--store=" + runs).out())
        .contains("started from the kept disk", "same trace as recorded");
  }
}
