package dev.ordeal.target;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.history.Event;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioReader;
import dev.ordeal.runner.scenario.ScenarioTrial;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The servers of Debian's packages run in the simulation. */
@Tag("linux")
class SimulatedLinuxServersTests {
  private static TrialSimulator simulator;

  @BeforeAll
  static void begin() {
    simulator = new TrialSimulator();
  }

  @AfterAll
  static void end() {
    simulator.close();
  }

  private static SimulatedTrial run(String text) throws Exception {
    Scenario scenario = ScenarioReader.read(text, Registry.load(), new SimEnvironment());
    Needs.check(
        Prerequisite.SERVERS,
        EnvironmentException.class,
        () -> new SimEnvironment().check(scenario.plan().target()));
    return ScenarioTrial.run(scenario, simulator);
  }

  private static void assertValid(SimulatedTrial run) {
    assertThat(run.verdict().status()).as(run.verdict().reason()).isEqualTo(Verdict.Status.VALID);
    assertThat(run.history().events()).anyMatch(Event::isNemesis);
  }

  /** NATS has one node, since a cluster of its version 2.9 loses writes. */
  @ParameterizedTest
  @CsvSource({
    "etcd, register, 3, power",
    "nats, register, 1, kill",
    "redis, set, 3, kill",
    "postgres, register, 1, power"
  })
  void a_write_outlives_a_fault(String target, String workload, int nodes, String fault)
      throws Exception {
    assertValid(
        run(walk(target, nodes, fault).replaceFirst("\n", "\nworkload " + workload + "\n")));
  }

  private static String walk(String target, int nodes, String fault) {
    return "target %s\nnodes %s\nwrite n1\n%s n%2$s\nback n%2$s\nwrite n1\n"
        .formatted(target, nodes, fault);
  }

  @Test
  @Tag("nightly")
  void an_fsync_that_the_first_start_lacks_shows_unless_the_world_is_settled(@TempDir Path folder)
      throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("t.yml"),
            """
            built-in: etcd
            node:
              command: [sh, -c, 'test -e born || { echo 1 >id; touch born; sync born; }; cat id && etcd --listen-client-urls=$0 --advertise-client-urls=$0', 'http://${host}:${port}']
            """);
    String walk = "target %s\nworld settled=%s\nnodes 1\npower n1\nback n1\nwrite n1\n";

    assertValid(run(walk.formatted(file, true)));
    assertThat(Failure.of(run(walk.formatted(file, false))).map(Failure::kind))
        .contains("cannot-start");
  }

  @Test
  @Tag("nightly")
  void a_standby_of_postgres_comes_back() throws Exception {
    assertValid(run(walk("postgres", 2, "power")));
  }

  @Test
  @Tag("nightly")
  void etcd_without_fsync_loses_a_write_with_the_power() throws Exception {
    assertThat(Failure.of(run(walk("etcd fsync=\"off\"", 1, "power"))))
        .hasValueSatisfying(failure -> assertThat(failure.isWrongAnswer()).isTrue());
  }

  @Test
  @Tag("nightly")
  void a_file_starts_a_program_from_a_chosen_folder_for_a_built_in_client(@TempDir Path folder)
      throws Exception {
    Path wrapper =
        Files.writeString(
            folder.resolve("etcd"),
            "#!/bin/sh\nPATH=${PATH#*:} exec etcd --listen-client-urls=$1 --advertise-client-urls=$1");
    Files.setPosixFilePermissions(wrapper, PosixFilePermissions.fromString("rwx------"));
    Path file =
        Files.writeString(
            folder.resolve("t.yml"),
            "{built-in: etcd, node: {command: [etcd, 'http://${host}:${port}']}}");

    assertValid(run(walk("%s programs=\"%s\"".formatted(file, folder), 1, "power")));
  }

  @Test
  @Tag("nightly")
  void a_serializable_read_of_etcd_is_stale() throws Exception {
    String scenario =
        "target etcd reads=\"serializable\"\nnodes 3\ncut n2\nawait-election n1 n3\nwait 5s\nwrite n3\nread n2";

    assertThat(Failure.of(run(scenario)).map(Failure::name)).contains("stale read");
  }

  @Test
  @Tag("nightly")
  void a_restart_does_not_follow_a_link_in_place_of_the_data(@TempDir Path folder)
      throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("t.yml"),
            """
            built-in: nats
            node:
              command: [sh, -c, 'rmdir data && mkdir kept && ln -s /node/kept data; nats-server -js -sd data']
            """);

    assertValid(run(walk(file.toString(), 1, "kill")));
  }

  @Test
  @Tag("nightly")
  void a_program_that_spins_from_its_start_has_no_verdict(@TempDir Path folder) throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("t.yml"),
            "{built-in: etcd, node: {command: [sh, -c, 'while :; do :; done']}}");
    Verdict verdict = run(walk(file.toString(), 1, "kill")).verdict();
    assertThat(verdict.status()).isEqualTo(Verdict.Status.UNKNOWN);
    assertThat(verdict.reason()).contains("spins without a system call");
  }

  @ParameterizedTest
  @Tag("nightly")
  @CsvSource({"everysec, INVALID", "always, VALID"})
  void redis_keeps_its_writes_only_with_an_fsync_for_each(String fsync, Verdict.Status expected)
      throws Exception {
    assertThat(
            run(walk("redis fsync=\"" + fsync + "\"\nworkload set", 1, "power")).verdict().status())
        .isEqualTo(expected);
  }

  @Test
  @Tag("nightly")
  void a_node_starts_as_root_and_becomes_another_user(@TempDir Path folder) throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("t.yml"),
            """
            built-in: nats
            node:
              user: root
              command: [sh, -c, 'chown 7 data && exec setpriv --reuid 7 nats-server -js -sd data']
            """);

    assertValid(run(walk(file.toString(), 1, "kill")));
  }
}
