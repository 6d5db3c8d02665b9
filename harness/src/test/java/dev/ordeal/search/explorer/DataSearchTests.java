package dev.ordeal.search.explorer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.target.Target;
import dev.ordeal.nemesis.Faults;
import dev.ordeal.runner.FittingWorkloads;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioNeeds;
import dev.ordeal.runner.scenario.ScenarioReader;
import dev.ordeal.runner.scenario.ScenarioText;
import dev.ordeal.runner.scenario.ScenarioTrial;
import dev.ordeal.runner.scenario.Shrinker;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import dev.ordeal.workload.RegisterWorkload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.example.journal.JournalStore;
import org.example.standby.StandbyTarget;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Deletions and values of many sizes, in a store that a target file describes. */
@Tag("search")
class DataSearchTests {
  private static final TrialSimulator SIMULATOR = new TrialSimulator();
  @TempDir private Path folder;

  @BeforeAll
  static void requireJdk() {
    Needs.jdk25(SimulatorJvm::find);
  }

  @AfterAll
  static void endWorker() {
    SIMULATOR.close();
  }

  private ExplorationSpace space(String bug) throws IOException {
    Target target = Registry.load().target(JournalStore.describe(folder, bug).toString());
    return ExplorationSpace.of(target, new RegisterWorkload(), Faults.BUILT_IN, "walk,kill");
  }

  private Scenario scenario(String bug, String settings, String steps) throws Exception {
    String text =
        "target %s\nworkload register %s\nnodes 1\n%s\nkill n1"
            .formatted(JournalStore.describe(folder, bug), settings, steps.replace("; ", "\n"));
    return ScenarioReader.read(text, Registry.load(), new SimEnvironment());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          deletion  | Lost deletion: a was deleted, but had the old value 1 at n1
          overwrite | Lost overwrite: b was overwritten, but had the old value "" at n1
          size      | 3:4000B, damaged from byte 1023
          none      | Linearizable
          """)
  void each_planted_bug_has_its_own_name(String bug, String words) throws Exception {
    Scenario scenario =
        scenario(
            bug,
            "deletes=true value-bytes=9",
            "write n1: a 1; delete n1: a; write n1: b \"\"; write n1: b 2; write n1: c 3:4000B");

    Verdict verdict = ScenarioTrial.run(scenario, SIMULATOR.keepingClasses()).verdict();

    assertThat(verdict.reason()).contains(words);
    assertThat(verdict.status())
        .isEqualTo(bug.equals("none") ? Verdict.Status.VALID : Verdict.Status.INVALID);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          delete n1: a     | needs the workload register with deletes=true
          write n1: a 1:9B | needs the workload register with value-bytes
          delete n1        | expected a line such as
          write n1: a      | expected a line such as
          write n1: a b    | expected a line such as
          write n9: a 1    | unknown node 'n9'
          """)
  void a_wrong_step_is_refused(String step, String words) {
    assertThatThrownBy(() -> ScenarioTrial.run(scenario("none", "", step), SIMULATOR))
        .hasMessageContaining(words);
  }

  @Test
  void a_deletion_without_its_key_is_refused() throws IOException {
    Path file = JournalStore.describe(folder, "none");
    Files.writeString(file, Files.readString(file).replace("DELETE /${key}", "DELETE /"));

    assertThatThrownBy(() -> Registry.load().target(file.toString()))
        .hasMessageContaining("it must use ${key}");
  }

  private static long walksThatDelete(ExplorationSpace space) {
    return LongStream.range(0, 30)
        .filter(seed ->
            SeedPath.ofWalk(seed).plan(space).workload().draw(0).functions().contains("delete"))
        .count();
  }

  @Test
  void some_walks_delete_unless_the_user_or_the_target_decides() throws IOException {
    ExplorationSpace space = space("none");
    assertThat(walksThatDelete(space)).isBetween(10L, 27L);
    assertThat(walksThatDelete(space.set("deletes", "true"))).isEqualTo(30);
    assertThat(walksThatDelete(space.set("deletes", "false"))).isZero();
    assertThat(space.set("deletes", "false").replayCommand()).contains("--set deletes=false");
    assertThat(walksThatDelete(space.set("actions", "false"))).isZero();

    Target without = new StandbyTarget();
    assertThat(
            walksThatDelete(ExplorationSpace.of(without, space.workload(), Faults.BUILT_IN, "all")))
        .isZero();
    assertThat(FittingWorkloads.refusal(without, space.set("deletes", "true").workload()))
        .get()
        .asString()
        .startsWith("deletes=true needs the function delete");
  }

  @Test
  void a_scenario_can_be_stripped_of_its_deletions() throws Exception {
    ExplorationSpace space = space("none");
    Scenario plain = scenario("none", "", "write n1: a 1");
    Scenario rich =
        scenario("none", "deletes=true value-bytes=9", "write n1: a 1:9B; delete n1: a");

    Scenario rest =
        ScenarioNeeds.of(plain, List.of())
            .restrict(rich, space.drawnSettings(rich.plan()), space.target());

    assertThat(ScenarioText.of(rest, List.of())).isEqualTo(ScenarioText.of(plain, List.of()));
  }

  private static ExplorationProgress search(ExplorationSpace space) throws Exception {
    return new Explorer(
            space, new Explorer.Bounds(1, 10, Duration.ofHours(1), 1, 1), new Corpus(1), SIMULATOR)
        .run(each -> {});
  }

  @Test
  @Tag("nightly")
  void a_search_finds_a_lost_deletion_and_shrinks_it_to_what_it_needs() throws Exception {
    ExplorationSpace space = space("deletion");

    Shrinker.Shrunk shrunk =
        new FailureStore(space, folder, 500)
            .keep(search(space).findings().get(0), () -> false, SIMULATOR)
            .shrunk()
            .orElseThrow();

    assertThat(shrunk.failure().name()).isEqualTo("lost deletion");
    assertThat(shrunk.scenario().steps()).hasSizeLessThan(5);
    assertThat(space.drawnSettings(shrunk.scenario().plan())).containsExactly("deletes=true");
    ExplorationProgress right = search(space("none"));
    assertThat(right.failed()).isZero();
    assertThat(right.coverage().reasons()).isEmpty();
  }
}
