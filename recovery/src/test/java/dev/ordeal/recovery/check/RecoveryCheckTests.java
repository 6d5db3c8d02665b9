package dev.ordeal.recovery.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.compose.ComposeTarget;
import dev.ordeal.environments.docker.compose.TestEngine;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TestCommandsTarget;
import dev.ordeal.harness.target.TestSuite;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioException;
import dev.ordeal.runner.scenario.ScenarioReader;
import dev.ordeal.runner.scenario.ScenarioText;
import dev.ordeal.runner.scenario.ScenarioTrial;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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

/** Judges {@code support/counter}, as it is and with other tests. */
@Tag("recovery")
class RecoveryCheckTests {
  private static final String BUGGY = "../support/counter/compose.yml";
  private static final String FIXED = BUGGY + ",../support/counter/fixed.yml";
  private static final String SMOKE = "bash /app/smoke.sh";
  private static final TrialSimulator SIMULATOR = new TrialSimulator();

  @TempDir private Path folder;

  @BeforeAll
  static void find_the_tools() {
    TestEngine.engine();
    Needs.jdk25(SimulatorJvm::find);
  }

  @AfterAll
  static void end_the_worker() {
    SIMULATOR.close();
  }

  private static Scenario scenario(String files, String tests, String steps)
      throws ScenarioException {
    return ScenarioReader.read(
        """
        target test-commands compose="%s" services="counter,web" client-services="counter,web" tests="%s"
        workload test-commands setup-limit="3s" recovery-limit="4s"
        nodes 2
        %s\
        """
            .formatted(files, tests, steps.replace("; ", "\n")),
        Registry.load(),
        new SimEnvironment());
  }

  static Stream<Arguments> cases() {
    return Stream.of(
        arguments(
            BUGGY,
            "tests",
            "kill counter",
            "INVALID No recovery: .*no answer from the counter. They passed once web was restarted."),
        arguments(
            FIXED, "tests", "kill counter; run tests; back n1", "VALID The tests passed again.*"),
        arguments(
            FIXED,
            "tests: echo oh; false",
            "kill web",
            "UNKNOWN The tests fail without any fault: .*code 1: oh."),
        arguments(
            FIXED,
            "tests: mkdir /once",
            "kill web",
            "UNKNOWN The tests are flaky or cannot run twice.*"),
        arguments(
            FIXED,
            "tests: mkdir /lock && " + SMOKE + " && rmdir /lock",
            "kill web; run tests",
            "UNKNOWN .*their own interrupted run.*"),
        arguments(
            FIXED,
            "tests: sleep 1; mkdir /lock && " + SMOKE + " && rmdir /lock",
            "kill counter; back counter; wait 4s",
            "UNKNOWN .*their own interrupted run.*"),
        arguments(
            FIXED, "tests: " + SMOKE + " || sleep infinity", "kill web; run tests", "VALID .*"),
        arguments(
            FIXED,
            "tests: [ -e /old ] || getent hosts web >/old; getent hosts web | cmp /old",
            "move web; wait 4s",
            "INVALID .*No restart helped."),
        arguments(FIXED, "web: getent hosts web | grep -wF $(hostname -i)", "move web", "VALID .*"),
        arguments(
            FIXED,
            "web: [ ! -e /lost ] && RES_OPTIONS=timeout:1 getent hosts counter || ! touch /lost",
            "fail-dns web; run tests; fast",
            "UNKNOWN .*No restart helped.*"),
        arguments(FIXED, "web: getent hosts counter", "fail-dns web; run tests; fast", "VALID .*"));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void only_a_stack_that_stays_broken_fails(
      String files, String tests, String steps, String expected) throws Exception {
    Verdict verdict = ScenarioTrial.run(scenario(files, tests, steps), SIMULATOR).verdict();

    assertThat(verdict.status() + " " + verdict.reason()).matches(expected);
  }

  @Test
  void a_scenario_is_written_with_the_names_of_services() throws Exception {
    assertThat(ScenarioText.of(scenario(BUGGY, "tests", "start tests; kill n2 counter"), List.of()))
        .contains("\nstart tests\nkill web counter\n");
  }

  @Test
  void a_trigger_names_services_too_but_not_in_its_pattern() throws Exception {
    String steps = "at 1s: pause web for 2s; after n1 log \"web n2: kill n1 now\" #2: kill n2";

    assertThat(ScenarioText.of(scenario(BUGGY, "tests", steps), List.of()))
        .contains(
            "at 1s: pause web for 2s\n",
            "after counter log \"web n2: kill n1 now\" #2: kill web\n");
  }

  @Test
  void a_migration_is_not_taken_for_the_tests_and_two_suites_need_a_choice() throws IOException {
    Path more =
        Files.writeString(
            folder.resolve("more.yml"),
            """
            services:
              e2e: &job {image: 'debian:bookworm-slim'}
              test-db: *job
              migrate-test: *job
            """);
    Trial trial = Trial.named("two").target(new TestCommandsTarget()).on(new SimEnvironment());

    assertThatThrownBy(
            () -> trial.environmentSettings(Map.of("compose", BUGGY + "," + more)).plan())
        .hasMessageStartingWith("the services e2e, tests all look like tests");
  }

  private Target chosen(String services) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("compose.yml"),
            "x-idle: &idle {image: 'debian:bookworm-slim', command: sleep 999}\nservices:\n"
                + services.indent(2));
    return TrialSimulator.withRoles(
        ComposeTarget.configured(new TestCommandsTarget(), Map.of("compose", file.toString())));
  }

  @Test
  void tests_behind_a_profile_start_with_their_dependencies_and_nothing_else() throws IOException {
    Target target =
        chosen(
            """
            web: *idle
            mail: {<<: *idle, profiles: [ci]}
            drop-tables: {<<: *idle, profiles: [ci]}
            e2e: {<<: *idle, profiles: [ci], depends_on: [mail]}
            """);

    assertThat(TestSuite.of(target).orElseThrow().ownService()).contains("e2e");
    assertThat(ComposeTarget.of(target).orElseThrow().stack().names())
        .containsOnly("web", "mail", "e2e");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ports: ['127.0.0.1::9229', '127.0.0.1::7000'] | counter does not listen on port 7000 or 9229
          healthcheck: {test: [CMD, bash, -c, ': </dev/tcp/counter/7000']} | Connection refused
          """)
  void without_tests_a_service_that_never_listens_again_fails(String judge, String error)
      throws Exception {
    Path more =
        Files.writeString(
            folder.resolve("more.yml"),
            """
            services:
              counter:
                command: sh -c 'mkdir /lock && exec perl /app/counter.pl; sleep 999'
                %s
            """
                .formatted(judge));

    Verdict verdict =
        ScenarioTrial.run(
                scenario(FIXED + "," + more + ",without:tests", "health-checks", "kill counter"),
                SIMULATOR)
            .verdict();

    assertThat(verdict.status()).as(verdict.reason()).isEqualTo(Verdict.Status.INVALID);
    assertThat(verdict.reason()).contains(error);
  }
}
