package dev.ordeal.runner.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.history.Event;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.search.explorer.ExplorationSpace;
import dev.ordeal.simulator.LinuxProgram;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.example.fragile.FragileTarget;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Late links, stalled threads and damaged files, each against a server with and without a weakness.
 */
@Tag("search")
class NamedFaultsTests {
  private static final Registry REGISTRY = Registry.load();
  private static final TrialSimulator SIMULATOR = new TrialSimulator();
  private static final String LATE =
      "delay {'kind':'link','nodes':['n1'],'to':['n2'],'millis':300}";
  private static final String STALL = "pause {'kind':'thread','nodes':['n1'],'call':3}";

  @TempDir static Path folder;

  @BeforeAll
  static void compile() throws Exception {
    Needs.noObstacle(Prerequisite.TRACING, LinuxProgram.unsupported());
    Needs.that(Prerequisite.LANGUAGES, Files.isExecutable(Path.of("/usr/bin/cc")), "no C compiler");
    Process cc =
        new ProcessBuilder(
                "cc",
                "-pthread",
                "-o",
                folder + "/registers",
                "src/test/resources/linux/registers.c")
            .start();
    assertThat(cc.waitFor()).isZero();
  }

  @AfterAll
  static void close() {
    SIMULATOR.close();
  }

  private static String target(String mode, String more) throws IOException {
    return Files.writeString(
            folder.resolve(mode + ".yml"),
"""
port: 8080
values: numbers
http:
  read: {request: "GET /${key}", absent: 404}
  write: {request: "PUT /${key}/${value}"}
node:
  peer-ports: [8081]
  command: [./registers, "${node}", "${data}", %s]
%s
"""
                .formatted(mode, more))
        .toString();
  }

  private static Scenario scenario(String mode, String... lines) throws Exception {
    return read(
        "target " + target(mode, "") + "\nnodes 3\n" + String.join("\n", lines).replace('\'', '"'));
  }

  private static Scenario read(String text) throws ScenarioException {
    return ScenarioReader.read(text, REGISTRY, new SimEnvironment());
  }

  private static SimulatedTrial run(Scenario scenario) throws TrialException {
    return ScenarioTrial.run(scenario, SIMULATOR);
  }

  private static String faults(SimulatedTrial run) {
    return run.history().events().stream()
        .filter(Event::isNemesis)
        .map(event -> event.operation().value())
        .toList()
        .toString();
  }

  private static String assertPasses(Scenario scenario) throws Exception {
    SimulatedTrial run = run(scenario);
    assertThat(Failure.of(run)).isEmpty();
    assertThat(run.verdict().status()).as(run.verdict().reason()).isEqualTo(Verdict.Status.VALID);
    return faults(run);
  }

  private static void assertFails(Scenario scenario) throws Exception {
    SimulatedTrial run = run(scenario);
    assertThat(run.clientsSaw()).as(faults(run)).isEqualTo(Verdict.Status.INVALID);
  }

  private static String damage(String kind, String node) {
    return "disk {'kind':'%s','nodes':['%s']}".formatted(kind, node);
  }

  @Test
  void a_late_link_shows_a_stale_cache_only_at_its_end() throws Exception {
    assertFails(scenario("caching", LATE, "write n1", "read n2"));
    assertPasses(scenario("caching", LATE, "write n1", "read n3"));
    assertPasses(scenario("sound", LATE, "write n1", "read n2"));
  }

  @Test
  void the_walks_own_faults_leave_injected_ones_in_force() throws Exception {
    assertFails(
        scenario("caching", LATE, "delay n3 0.01s for 1s", "wait 2s", "write n1", "read n2"));
    assertFails(
        scenario("caching", "delay n2 0.15s", LATE + " for 1s", "wait 2s", "write n1", "read n2"));
    assertThat(assertPasses(scenario("sound", "partition n2 deaf to n1", "cut n3", "back n3")))
        .containsSubsequence("alone: n3, n2 deaf to n1", "strike=3", "it hears n3");
  }

  @Test
  void a_stalled_thread_shows_a_hasty_answer() throws Exception {
    assertFails(scenario("hasty", STALL, "write n1", "read n2"));
    assertPasses(scenario("hasty", STALL, "fast", "pause n3", "write n1", "read n2"));
    assertThat(assertPasses(scenario("sound", STALL + " for 1s", "write n1", "read n2")))
        .contains("(registers) was held before write");
  }

  @Test
  @Tag("nightly")
  void to_spin_for_a_stalled_thread_is_no_failure() throws Exception {
    assertPasses(scenario("spinning", STALL, "send write n1", "wait 80s"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"flip", "truncate", "older"})
  void damage_fails_a_node_that_trusts_its_files_but_not_one_that_aborts(String kind)
      throws Exception {
    String[] lines = {
      "workload register keys=1 ops-per-key=1",
      "write n1",
      "write n1",
      damage(kind, "n1"),
      "read n1 n2 n3"
    };
    assertFails(scenario("trusting", lines));
    assertThat(assertPasses(scenario("sound", lines))).contains("exit code 134; repaired: ");
  }

  @Test
  void only_a_minority_is_damaged_and_only_in_what_it_wrote() throws Exception {
    assertThat(
            assertPasses(
                scenario(
                    "sound",
                    damage("flip", "n2"),
                    damage("flip", "n1"),
                    "fast",
                    damage("flip", "n3"))))
        .containsSubsequence("has written no file", "is flipped", "only a minority");
  }

  @Test
  void a_node_that_is_down_stays_down_and_is_repaired_once_it_refuses_to_start() throws Exception {
    assertThat(
            assertPasses(scenario("sound", "kill n1", damage("truncate", "n1"), "fast", "back n1")))
        .contains("is cut from", "its files stay as they are")
        .doesNotContain("started for this");
  }

  @Test
  @Tag("nightly")
  void a_java_program_gets_damage_but_no_stalled_thread() throws Exception {
    TrialPlan plan =
        Trial.named("java")
            .target(new FragileTarget())
            .on(new SimEnvironment())
            .nodes(3)
            .nemesis("pause:thread@1s+1s,disk:truncate@3s+1s")
            .timeLimit(Duration.ofSeconds(5))
            .rate(5)
            .seed(1)
            .plan();
    SimulatedTrial run = SIMULATOR.run(plan);
    assertThat(faults(run)).contains("is for Linux programs", "data/starts is cut", "repaired: ");
    assertThat(run.violations()).isEmpty();
  }

  @ParameterizedTest
  @Tag("nightly")
  @ValueSource(strings = {"", "walk:8,pause,"})
  void drawn_faults_repeat_as_a_scenario(String walk) throws Exception {
    TrialPlan plan =
        Trial.named("drawn")
            .target(REGISTRY.target(target("sound", "")))
            .on(new SimEnvironment())
            .nodes(3)
            .nemesis(walk + "delay:link,pause:thread,disk:older")
            .interval(Duration.ofSeconds(2))
            .timeLimit(Duration.ofSeconds(walk.isEmpty() ? 25 : 300))
            .rate(4)
            .seed(1)
            .plan();
    SimulatedTrial run = SIMULATOR.run(plan);
    String text = ScenarioText.of(Scenario.of(plan, run), List.of());

    assertThat(Failure.of(run)).isEmpty();
    assertThat(text).contains("{\"kind\":");
    assertThat(run(read(text)).trace()).isEqualTo(run.trace());
  }

  @Test
  @Tag("nightly")
  void shrinking_keeps_the_fault_that_is_needed() throws Exception {
    Scenario failing =
        scenario("caching", damage("flip", "n3"), STALL, "fast", LATE, "write n1", "read n2");

    Shrinker.Shrunk shrunk =
        Shrinker.shrink(
                RunOutcome.of(failing.plan(), run(failing)),
                new Shrinker.Limits(30, () -> false, 1),
                SIMULATOR,
                SIMULATOR,
                each -> {})
            .orElseThrow();

    assertThat(ScenarioText.of(shrunk.scenario(), List.of()))
        .contains("\"link\"")
        .doesNotContain("\"thread\"", "\"flip\"");
  }

  @Test
  void damage_is_promised_only_by_its_name() throws Exception {
    Target target =
        REGISTRY.target(target("promising", "survives: {faults: [kill, disk, 'disk:older']}"));
    Target silent = REGISTRY.target(target("sound", ""));

    assertThat(TargetAbilities.of(target).promisedDamage()).containsExactly("disk:older");
    assertThat(TargetAbilities.of(silent).promisedDamage()).isEmpty();
    assertThat(
            ExplorationSpace.of(silent, REGISTRY.workload("register"), REGISTRY.faults(), "all")
                .faults())
        .doesNotContain("disk", "disk:flip");
  }

  @Test
  void wrong_details_are_refused() {
    assertThatThrownBy(() -> scenario("sound", LATE.replace("n2", "n9")))
        .hasMessageContaining("unknown node 'n9'");
    assertThatThrownBy(() -> scenario("sound", LATE.replace("n2", "n1")))
        .hasMessageContaining("leads to another node");
    assertThatThrownBy(() -> scenario("sound", STALL.replace("3", "0")))
        .hasMessageContaining("a number from 1");
  }
}
