package dev.ordeal.runner.owntests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.docker.DockerEnvironment;
import dev.ordeal.environments.docker.compose.TestEngine;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.TestCommandsTarget;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.RunOutcome;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioException;
import dev.ordeal.runner.scenario.ScenarioReader;
import dev.ordeal.runner.scenario.ScenarioTrial;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs shell scripts as test commands, in the services {@code db}, a node, and {@code client}. */
@Tag("images")
class CommandRunnerTests {
  private static final String HEAD =
      """
      #!/bin/bash -e
      always() { echo '{"antithesis_assert": {"assert_type": "always", "message": "m", "hit": true, "must_hit": true, "condition": '$1'}}'; }
      OUT=$ANTITHESIS_SDK_LOCAL_OUTPUT
      cd /tmp
      """;

  /** Each of these fails if it runs against the rule of its prefix. */
  private static final String RULES =
      """
      rules/first_a: flock -n all sleep 1; mkdir first
      rules/first_b: mkdir first
      rules/parallel_driver_a: test -e first -a ! -e single; touch driven; flock -sn all flock -sn drivers sleep 2
      rules/serial_driver_a: test -e first -a ! -e single; touch driven; flock -sn all flock -n drivers sleep 1
      rules/singleton_driver_a: test -e first; mkdir single driven; flock -sn all sleep 9
      rules/anytime_a: test -e first; flock -sn all sleep 3
      rules/eventually_a: test -e driven; flock -n all mkdir last
      rules/finally_a: test -e driven; flock -n all mkdir last
      rules/helper_a: exit 1
      helper_folder/anytime_a: exit 1
      """;

  private static final String CASES =
      """
      t/anytime_pass: echo any user may log >> $ANTITHESIS_OUTPUT_DIR/own.log
      t/anytime_exit: echo first >&2; sleep 1; echo last words; exit 3
      t/anytime_signal: kill -9 $$
      t/anytime_truncate: always false > $OUT; sleep 0.1; always true > $OUT
      t/anytime_unended: always false | tr -d '\\n' >> $OUT
      t/anytime_indented: always false | sed 's/^{/{\\n  /; s/}$/\\n}/' >> $OUT
      t/anytime_garbled: always maybe >> $OUT
      t/parallel_driver_endless: flock all sleep infinity
      t/eventually_alone: flock -n all true
      t/finally_exit: exit 1
      """;

  private static final String SETUP =
      """
      echo '{"antithesis_setup": {"status": "complete"}}' >> $ANTITHESIS_OUTPUT_DIR/sdk.jsonl; sleep infinity\
      """;

  @TempDir private static Path folder;
  private static TrialSimulator simulator;
  private static Path cases;

  @BeforeAll
  static void write_a_project() throws IOException {
    TestEngine.engine();
    Needs.jdk25(SimulatorJvm::find);
    simulator = new TrialSimulator();
    cases = project("cases", RULES + CASES, SETUP, true);
  }

  @AfterAll
  static void end_the_workers() {
    if (simulator != null) {
      simulator.close();
    }
  }

  private static Path project(String name, String scripts, String setup, boolean alsoInNode)
      throws IOException {
    for (String line : (scripts + "helper_setup: " + setup).lines().toList()) {
      String[] parts = line.split(": ", 2);
      Path file = folder.resolve(name).resolve(parts[0]);
      Files.createDirectories(file.getParent());
      Files.setPosixFilePermissions(
          Files.writeString(file, HEAD + parts[1] + "\n"),
          PosixFilePermissions.fromString("rwxr-xr-x"));
    }
    String mount = "'./%s:/opt/antithesis/test/v1:ro'".formatted(name);
    return Files.writeString(
        folder.resolve(name + ".yml"),
        """
        services:
          db: {image: 'debian:bookworm-slim', volumes: [%s], command: [sleep, infinity]}
          client: {image: 'debian:bookworm-slim', volumes: [%s], user: '1000', command: [/opt/antithesis/test/v1/helper_setup]}
        """
            .formatted(alsoInNode ? mount : "", mount));
  }

  private static Scenario scenario(Path project, String steps) throws ScenarioException {
    return ScenarioReader.read(
        "target test-commands compose=\"%s\" services=\"db\" client-services=\"db\"\nnodes 1\n%s"
            .formatted(project, steps.replace("; ", "\n")),
        Registry.load(),
        new SimEnvironment());
  }

  private static String words(Verdict verdict) {
    return verdict.status() + " " + verdict.reason();
  }

  /** The cases that depend on how an environment runs, kills and listens to commands. */
  static Stream<Arguments> ofEnvironment() {
    return Stream.of(
        arguments(
            "run client t/anytime_exit",
            "INVALID Failed command: t/anytime_exit in client exited with code 3: last words"),
        arguments(
            "run db t/anytime_signal",
            "INVALID Failed command: t/anytime_signal in db exited with code 137"),
        arguments("run client t/anytime_unended", "INVALID Failed assertion"),
        arguments(
            "start db t/parallel_driver_endless; wait 1s; kill n1; run db t/anytime_pass; back n1; pause n1; run db t/anytime_pass; run client t/anytime_pass",
            "VALID 1 test command passed"),
        arguments(
            "start client t/parallel_driver_endless; wait 1s; run client t/eventually_alone",
            "VALID 1 test command passed"));
  }

  static Stream<Arguments> ofRunner() {
    return Stream.of(
        arguments(
            "run client t/anytime_truncate", "INVALID Failed assertion: client found false \"m\""),
        arguments("run client t/anytime_indented", "INVALID Failed assertion"),
        arguments("run client t/anytime_garbled", "UNKNOWN An assertion may be lost"),
        arguments(
            "run client t/anytime_gone",
            "UNKNOWN No test command ran: client has no executable t/anytime_gone"),
        arguments(
            "run client t/parallel_driver_endless",
            "UNKNOWN t/parallel_driver_endless did not end within 10m"),
        arguments(
            "start db t/parallel_driver_endless; power n1",
            "UNKNOWN No test command ran to its end"),
        arguments(
            "start db t/parallel_driver_endless; kill n1; run db t/finally_exit",
            "UNKNOWN t/finally_exit did not run, since a fault"),
        arguments("run db t/finally_exit", "UNKNOWN t/finally_exit did not run, since no driver"),
        arguments(
            "run db rules/first_a; start db rules/parallel_driver_a; start db rules/serial_driver_a; start db rules/parallel_driver_a; run db rules/finally_a",
            "VALID 5 test commands passed"));
  }

  @ParameterizedTest
  @MethodSource({"ofEnvironment", "ofRunner"})
  void the_simulation_gives_the_verdict(String steps, String verdict) throws Exception {
    assertThat(words(ScenarioTrial.run(scenario(cases, steps), simulator).verdict()))
        .startsWith(verdict);
  }

  @ParameterizedTest
  @MethodSource("ofEnvironment")
  @Tag("nightly")
  void docker_gives_the_verdict(String steps, String verdict) throws Exception {
    Scenario scenario = scenario(cases, steps);
    TrialPlan plan =
        scenario.plan().change().on(new DockerEnvironment()).store(folder.resolve("store")).plan();

    assertThat(words(Trial.run(plan, scenario.script(), TrialListener.NONE).verdict()))
        .startsWith(verdict);
  }

  @Test
  @Tag("nightly")
  void drawn_walks_run_every_command_by_its_rule_and_their_steps_repeat_them() throws Exception {
    TrialPlan base = scenario(project("rules", RULES, SETUP, false), "wait 0s").plan();
    SortedMap<String, Boolean> passed = new TreeMap<>();
    for (int seed = 1; seed <= 20; seed++) {
      TrialPlan plan =
          base.change().nemesis("walk:3,kill").timeLimit(Duration.ofHours(1)).seed(seed).plan();
      SimulatedTrial run = simulator.run(plan);
      assertThat(words(run.verdict())).startsWith("VALID");
      assertThat(ScenarioTrial.run(RunOutcome.of(plan, run).scenario(), simulator).trace())
          .isEqualTo(run.trace());
      CommandChecker.reached(run.history())
          .forEach((name, held) -> passed.merge(name, held, Boolean::logicalOr));
    }

    assertThat(passed).hasSize(8).doesNotContainValue(false);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          no         | kill n1; back n1           | INVALID .* n1 exited by itself, and its restart policy leaves it down.*
          on-failure | kill n1; back n1           | VALID .*
          no         | disk {"kind":"full","nodes":["n1"]}; wait 3s; fast | VALID .*
          """)
  void a_service_that_exits_follows_its_restart_policy_unless_its_disk_ended_it(
      String policy, String faults, String verdict) throws Exception {
    String server =
        "if rmdir /lock; then exit 1; fi; mkdir /lock; while head -c 9000 /dev/zero >>/log; do sleep 1; done; rmdir /lock; exit 2";
    Path override =
        Files.writeString(
            Files.createTempFile(folder, "policy", ".yml"),
            "services: {db: {restart: '%s', command: [sh, -c, '%s']}}".formatted(policy, server));
    Scenario scenario =
        scenario(Path.of(cases + "," + override), faults + "; wait 1s; run client t/anytime_pass");

    assertThat(words(ScenarioTrial.run(scenario, simulator).verdict())).matches(verdict);
  }

  @Test
  void a_service_that_stays_down_is_quoted_by_its_exception_and_matches_its_earlier_scenarios()
      throws Exception {
    Path printed =
        Path.of("../environments/src/test/resources/tracebacks/gunicorn-boot.txt").toRealPath();
    Path override =
        Files.writeString(
            folder.resolve("traceback.yml"),
            """
            services:
              db:
                volumes: ['%s:/printed:ro']
                command: [sh, -c, 'mkdir /lock && sleep infinity; cat /printed; exit 3']
            """
                .formatted(printed));
    Scenario scenario =
        scenario(
            Path.of(cases + "," + override),
            "kill n1; back n1; wait 1s; run client t/anytime_pass");

    Failure failure = Failure.of(ScenarioTrial.run(scenario, simulator)).orElseThrow();

    assertThat(failure.words())
        .contains("down: ConnectionRefusedError: [Errno 111] Connection refused");
    assertThat(failure.cause())
        .isEqualTo(
            "exited by itself, and its restart policy leaves it down: [INFO] Reason: Worker failed to boot.");
  }

  @Test
  @Tag("nightly")
  void no_command_runs_before_setup_complete() throws Exception {
    Scenario scenario =
        scenario(project("silent", CASES, "sleep infinity", false), "run client t/anytime_exit");

    assertThat(words(ScenarioTrial.run(scenario, simulator).verdict()))
        .startsWith("UNKNOWN No test command ran: no service reported setup_complete");
  }

  @Test
  @Tag("nightly")
  void a_file_without_test_commands_needs_a_target() throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("plain.yml"), "services: {db: {image: 'debian:bookworm-slim'}}");
    Trial trial = Trial.named("plain").target(new TestCommandsTarget()).on(new SimEnvironment());

    assertThatThrownBy(() -> trial.environmentSettings(Map.of("compose", file.toString())).plan())
        .hasMessageStartingWith("--compose needs --target");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          run t/anytime_a                                        | expected a service and a test command
          run db t/helper_a                                      | is no test command
          write n1                                               | take the place of clients
          run db t/anytime_a; run db u/anytime_a                 | of one template
          run db t/anytime_a; run db t/first_a                   | must come before all others
          run db t/serial_driver_a; run db t/singleton_driver_a  | must be the only driver
          run db t/finally_a; kill n1                            | must be the last step
          """)
  void a_scenario_against_the_rules_is_refused(String steps, String words) {
    assertThatThrownBy(() -> scenario(cases, steps)).hasMessageContaining(words);
  }
}
