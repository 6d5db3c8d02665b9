package dev.ordeal.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.Shortcut;
import dev.ordeal.environments.Trace;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.nemesis.Faults;
import dev.ordeal.report.RunStore;
import dev.ordeal.report.search.SearchRecord;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.RunOutcome;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.search.explorer.ExplorationSpace;
import dev.ordeal.search.explorer.Explorer;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import dev.ordeal.workload.SetWorkload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A shortcut changes the verdict of no search of a cluster, and of no recheck. */
@Tag("search")
class ShortcutSearchTests {
  @AutoClose private static final TrialSimulator SIMULATOR = new TrialSimulator();

  private final List<String> commands = new CopyOnWriteArrayList<>();
  private final List<String> said = new CopyOnWriteArrayList<>();
  @TempDir private Path store;

  @BeforeAll
  static void requireJdk() {
    Needs.jdk25(SimulatorJvm::find);
  }

  private SearchRecord search(String losesWith) throws Exception {
    return search(losesWith, Duration.ofHours(1), SearchPlan.Ending.TRIALS);
  }

  private SearchRecord search(String losesWith, Duration limit, SearchPlan.Ending ending)
      throws Exception {
    return search(losesWith, limit, ending, Optional.empty(), SIMULATOR);
  }

  private SearchRecord search(
      String losesWith,
      Duration limit,
      SearchPlan.Ending ending,
      Optional<Path> known,
      TrialSimulator simulator)
      throws Exception {
    ExplorationSpace space =
        ExplorationSpace.of(
                new SensitiveTarget(losesWith),
                Registry.load().workload(SetWorkload.NAME),
                Faults.BUILT_IN,
                "walk,kill")
            .withNodes(1);
    SearchPlan plan =
        new SearchPlan(
            "sensitive",
            space,
            Registry.load(),
            new Explorer.Bounds(1, 2, limit, known.isPresent() ? 2 : 1, 1),
            ending,
            1,
            1,
            Optional.empty(),
            known,
            Set.of(),
            store,
            Commands.of(space, List.of()));
    SearchProgress progress =
        new SearchProgress() {
          @Override
          public void say(String words) {
            said.add(words);
          }

          @Override
          public void seen(Failure failure, List<String> drawn, Path directory, String command) {
            commands.add(command);
          }
        };
    return ClusterSearch.run(plan, simulator, progress, () -> false).page().search();
  }

  @ParameterizedTest
  @CsvSource({"kept, with kept classes", "slow, with shortcuts=true"})
  void a_failure_that_a_shortcut_causes_turns_it_off_and_is_not_told(String with, String note)
      throws Exception {
    SearchRecord search = search(with);

    assertThat(commands).isEmpty();
    assertThat(said).anyMatch(line -> line.startsWith("suspected: "));
    assertThat(said)
        .filteredOn(line -> line.contains("to see whether a shortcut caused"))
        .hasSize(with.equals("slow") ? 1 : 0);
    assertThat(search.outcome()).isEqualTo(SearchRecord.Outcome.PASSED);
    assertThat(search.tried().trials()).isEqualTo(2);
    assertThat(search.notes()).hasSize(2).last().asString().contains("items of its plan");
    assertThat(search.notes().get(0)).contains(note);
  }

  @ParameterizedTest
  @CsvSource({"new, false, 1", "exact, true, 1", "any, false, 0"})
  void no_shortcut_hides_a_failure(String with, boolean isSetOff, int notes) throws Exception {
    SearchRecord search = search(with);

    assertThat(search.failures()).hasSize(1);
    assertThat(search.notes()).filteredOn(each -> each.startsWith("Seed")).hasSize(notes);
    assertThat(commands).hasSize(1);
    assertThat(commands.get(0).contains("--set shortcuts=false")).isEqualTo(isSetOff);
  }

  @Test
  void another_wrong_answer_of_the_second_run_is_reported_without_a_third() throws Exception {
    SearchRecord search = search("exact-or-invents");

    assertThat(search.failures()).singleElement().matches(each -> each.name().startsWith("lost"));
    assertThat(commands).singleElement().asString().contains("--set shortcuts=false");
    assertThat(new RunStore(store).list("explore")).hasSize(1);
  }

  @Test
  @Tag("nightly")
  void similar_failures_are_not_compared_on_kept_classes_once_those_are_turned_off()
      throws Exception {
    List<Set<Shortcut>> used = new CopyOnWriteArrayList<>();

    SearchRecord search =
        search(
            "other-trace",
            Duration.ofHours(1),
            SearchPlan.Ending.BUDGET, // It leaves out explaining, which tries kept classes itself.
            Optional.of(store.resolve("known")),
            SIMULATOR.reporting(used::add));

    assertThat(search.failures()).hasSize(1);
    assertThat(used).isNotEmpty().noneMatch(run -> run.contains(Shortcut.KEPT_CLASSES));
  }

  @Test
  @Tag("nightly")
  void a_search_is_no_pass_if_the_limit_cuts_its_comparison() throws Exception {
    SearchRecord search = search("endless", Duration.ofSeconds(15), SearchPlan.Ending.TRIALS);

    assertThat(search.outcome()).isEqualTo(SearchRecord.Outcome.UNKNOWN);
    assertThat(search.notes()).anyMatch(note -> note.startsWith("The time ran out"));
  }

  @Test
  @Tag("nightly")
  void the_end_of_a_budget_cuts_the_probe() throws Exception {
    SearchRecord search = search("stuck", Duration.ofSeconds(6), SearchPlan.Ending.BUDGET);

    assertThat(search.outcome()).isEqualTo(SearchRecord.Outcome.UNKNOWN);
    assertThat(search.notes()).anyMatch(note -> note.startsWith("No trial ended"));
    assertThat(Thread.interrupted()).isFalse();
  }

  @Test
  @Tag("nightly")
  void a_recheck_cannot_tell_if_the_limit_cuts_its_comparison() throws Exception {
    Scenario scenario = RunOutcome.of(plan("endless"), SIMULATOR.keepingClasses()::run).scenario();
    Deadline end = Deadline.after(Duration.ofSeconds(10), () -> false);

    Recheck runs =
        new Recheck.Runner(1, 1, end, SIMULATOR)
            .cutOffAt(end)
            .all(scenario, 8, Optional.of(new Recheck.Count(8, 8)));

    assertThat(runs.answer()).isEqualTo(Recheck.Answer.CANNOT_TELL);
    assertThat(runs.words()).contains("The time ran out");
  }

  private static TrialPlan plan(String with) {
    return Trial.named("sensitive")
        .target(new SensitiveTarget(with))
        .on(new SimEnvironment().with(Map.of("shortcuts", true)))
        .workload(Registry.load().workload(SetWorkload.NAME))
        .nodes(1)
        .nemesis("none")
        .timeLimit(Duration.ofSeconds(1))
        .rate(10)
        .seed(1)
        .plan();
  }

  @Test
  void a_run_reports_only_the_shortcuts_that_it_has_used() throws Exception {
    List<Set<Shortcut>> used = new ArrayList<>();
    TrialSimulator reporting = SIMULATOR.reporting(used::add);

    reporting.keepingClasses().run(plan("nothing"));
    reporting.run(plan("slow"));
    reporting.run(plan("nothing"));

    assertThat(used.get(0)).contains(Shortcut.KEPT_CLASSES).doesNotContain(Shortcut.WORLD);
    assertThat(used.get(1)).containsExactly(Shortcut.WORLD);
    assertThat(used.get(2)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"kept, true, INVALID", "kept, false, VALID", "new, true, INVALID"})
  void a_trial_is_stored_with_kept_classes_only_if_it_fails_again_with_its_trace(
      String losesWith, boolean isSameTrace, Verdict.Status verdict) throws Exception {
    TrialPlan plan = plan(losesWith).change().store(store).plan();
    Trace earlier = isSameTrace ? SIMULATOR.run(plan).trace() : new Trace("0".repeat(16), 1);

    TrialResult stored = SIMULATOR.keepingClasses().storeAgain(plan, TrialListener.NONE, earlier);

    assertThat(stored.verdict().status()).isEqualTo(verdict);
  }

  @ParameterizedTest
  @Tag("nightly")
  @CsvSource({"new, true", "exact, true", "kept, false", "nothing, false"})
  void a_recheck_answers_as_without_shortcuts(String with, boolean fails) throws Exception {

    Scenario scenario = RunOutcome.of(plan(with), SIMULATOR::run).scenario();

    Recheck runs =
        new Recheck.Runner(1, 1, Deadline.after(Duration.ofHours(1), () -> false), SIMULATOR)
            .all(scenario, 3, Optional.empty());

    assertThat(runs.example().isPresent()).as(runs.words()).isEqualTo(fails);
    assertThat(runs.doubts()).isEmpty();
  }
}
