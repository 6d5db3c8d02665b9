package dev.ordeal.search.explorer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.Liveness;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.harness.target.Target;
import dev.ordeal.history.EventType;
import dev.ordeal.nemesis.Faults;
import dev.ordeal.report.RunStore;
import dev.ordeal.report.search.SearchRecord;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.phases.Doubt;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.RunOutcome;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioText;
import dev.ordeal.runner.scenario.ScenarioTrial;
import dev.ordeal.runner.scenario.Shrinker;
import dev.ordeal.runner.walk.StepText;
import dev.ordeal.search.ClusterSearch;
import dev.ordeal.search.Commands;
import dev.ordeal.search.Deadline;
import dev.ordeal.search.Recheck;
import dev.ordeal.search.SearchPlan;
import dev.ordeal.search.SearchProgress;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import dev.ordeal.workload.SetWorkload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.example.standby.StandbyTarget;
import org.example.till.TillTarget;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Searches of Java programs that are not built on majorities. */
@Tag("search")
class SystemShapesTests {
  private static final TrialSimulator SIMULATOR = new TrialSimulator();

  @TempDir private Path store;

  @BeforeAll
  static void requireJdk() {
    Needs.jdk25(SimulatorJvm::find);
  }

  @AfterAll
  static void endWorker() {
    SIMULATOR.close();
  }

  private static ExplorationSpace space(Target target, String workload, String settings) {
    ExplorationSpace space =
        ExplorationSpace.of(
            target, Registry.load().workload(workload), Faults.BUILT_IN, "walk,kill");
    for (String each : settings.split(" ", -1)) {
      space = space.set(each.split("=", 2)[0], each.split("=", 2)[1]);
    }
    return space;
  }

  private static ExplorationSpace learned(ExplorationSpace space) throws TrialException {
    return SystemProbe.run(space, SIMULATOR).profile().orElseThrow().applyTo(space);
  }

  private static Explorer search(ExplorationSpace space, int trials) {
    return new Explorer(
        space, new Explorer.Bounds(1, trials, Duration.ofHours(1), 1, 1), new Corpus(1), SIMULATOR);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          2 | queue    | hot=false                    | {serving=leader, survives=all-but-one}
          3 | register | hot=true                     | {serving=leader-writes, survives=all-but-one}
          3 | set      | takeover=false               | {serving=leader, survives=nothing}
          3 | register | survives=nothing window=8192 | {serving=leader, survives=nothing, window=8192}
          1 | register | restart=25                   | {failover=52s, patience=260s}
          """)
  void each_shape_is_learned_and_then_walked_with_a_verdict(
      int nodes, String workload, String settings, String world) throws Exception {
    ExplorationSpace space =
        learned(space(new StandbyTarget(), workload, settings).withNodes(nodes));

    ExplorationProgress progress = search(space, 3).run(each -> {});

    assertThat(space.world()).hasToString(world);
    assertThat(SeedPath.ofWalk(1).plan(space).environment().settings())
        .containsAllEntriesOf(space.world());
    assertThat(progress.seeds()).isEqualTo(3);
    assertThat(progress.findings()).isEmpty();
    assertThat(progress.coverage().reasons()).isEmpty();
  }

  @Test
  void a_probe_that_ends_early_holds_the_system_to_no_loss() {
    List<SystemProfile.Loss> first =
        List.of(new SystemProfile.Loss("kill n1", 1, Duration.ZERO, true));
    SystemProfile partial = new SystemProfile(Liveness.Serving.ALL, first, Duration.ZERO, 1, true);

    assertThat(partial.applyTo(space(new StandbyTarget(), "register", "hot=true")).world())
        .containsEntry("survives", "nothing");
  }

  @Test
  void the_probe_waits_out_a_failover_of_minutes() throws Exception {
    ExplorationSpace space =
        learned(space(new StandbyTarget(), "register", "lease=100").withNodes(2));

    assertThat(space.world()).containsEntry("survives", "all-but-one").containsKey("failover");
  }

  @Test
  void a_stall_that_ends_is_reported_and_is_no_finding() throws Exception {
    ExplorationSpace space =
        space(new StandbyTarget(), "register", "restart=60 patience=10s window=65536").withNodes(1);

    ExplorationProgress progress = search(space, 1).run(each -> {});

    assertThat(progress.failed()).isZero();
    assertThat(progress.coverage().lateRecoveries())
        .first()
        .asString()
        .matches("w1: late recovery: n1 served again only after [678]\\d s");
  }

  @Test
  void a_failure_names_the_drawn_setting_that_it_needs_and_the_user_can_turn_that_off()
      throws Exception {
    ExplorationSpace space = space(new StandbyTarget(), "register", "picky=true").withNodes(1);
    ExplorationProgress progress = search(space, 24).run(each -> {});

    Shrinker.Shrunk shrunk =
        new FailureStore(space, store, 100)
            .keep(progress.findings().get(0), () -> false, SIMULATOR)
            .shrunk()
            .orElseThrow();

    assertThat(shrunk.failure().kind()).isEqualTo("never-ready");
    assertThat(shrunk.isMinimal()).isTrue();
    assertThat(space.drawnSettings(shrunk.scenario().plan())).containsExactly("asserts=true");
    assertThat(
            search(space.set("asserts", "false"), (int) progress.seeds()).run(each -> {}).failed())
        .isZero();
  }

  @ParameterizedTest
  @CsvSource({"start, never-ready", "restart, cannot-start"})
  void a_race_shrinks_to_one_switch_that_is_put_into_words(String race, String kind)
      throws Exception {
    ExplorationSpace space =
        space(new StandbyTarget(), "register", "races=on race=" + race).withNodes(1);
    Finding finding = search(space, 40).run(each -> {}).findings().get(0);

    FailureStore.Kept kept =
        new FailureStore(space, store, 200).keep(finding, () -> false, SIMULATOR);

    assertThat(kept.scenario().orElseThrow().switches()).hasSize(1);
    assertThat(kept.scenario().orElseThrow().steps()).hasSizeBetween(1, 2);
    assertThat(kept.directory().resolve(FailureStore.SCENARIO))
        .content(UTF_8)
        .contains("expect " + kind)
        .containsPattern("stopped at RacyStart.add:.*meanwhile .* ran RacyStart.add:")
        .doesNotContain("races=\"on");
  }

  @Test
  void roles_are_walked_and_a_failure_is_on_disk_from_the_moment_it_is_seen() throws Exception {
    ExplorationSpace space = learned(space(new TillTarget(2), "set", "ops-per-key=10000"));
    FailureStore failures = new FailureStore(space, store, 1_000);
    Path file = store.resolve("latest").resolve(FailureStore.SCENARIO);
    List<Long> sizes = new ArrayList<>();
    SearchListener storing =
        new SearchListener() {
          @Override
          public Optional<TrialResult> seen(SeedPath path, RunOutcome failed)
              throws TrialException {
            return failures.store(
                path, failed, SIMULATOR, directory -> sizes.add(file.toFile().length()));
          }
        };
    Finding finding = search(space, 5).telling(storing).run(each -> {}).findings().get(0);

    FailureStore.Kept kept =
        failures.keep(finding, () -> !sizes.add(file.toFile().length()), SIMULATOR);

    assertThat(finding.failure().isLoss()).isTrue();
    assertThat(sizes.get(sizes.size() - 1)).isPositive().isLessThan(sizes.get(0));
    assertThat(kept.scenario().orElseThrow().steps())
        .map(StepText::of)
        .containsExactly("kill ledger");
    assertThat(file).content(UTF_8).contains("expect wrong-history: lost\n");
  }

  @Test
  void a_probe_that_ends_early_claims_no_more_than_it_saw() throws Exception {
    List<SystemProfile.Loss> first =
        List.of(new SystemProfile.Loss("kill n1", 1, Duration.ZERO, true));

    assertThat(
            new SystemProfile(Liveness.Serving.ALL, first, Duration.ZERO, 1, false)
                .applyTo(space(new StandbyTarget(), "register", "hot=true"))
                .world())
        .hasToString("{survives=one}");
  }

  @Test
  void a_stall_is_suspected_at_once_and_waited_out_after_other_trials() throws Exception {
    ExplorationSpace space =
        space(new StandbyTarget(), "register", "restart=9000 patience=10s window=65536")
            .withNodes(1);
    List<String> heard = new ArrayList<>();
    SearchListener listener =
        new SearchListener() {
          @Override
          public void suspected(SeedPath path, RunOutcome suspect) {
            heard.add("suspected");
          }

          @Override
          public void ended(SeedPath path, RunOutcome outcome) {
            heard.add("ended");
          }
        };

    ExplorationProgress progress =
        search(space, 2)
            .postponingStallsWithin(Duration.ofHours(1))
            .telling(listener)
            .run(each -> {});

    assertThat(heard).startsWith("suspected", "suspected", "suspected");
    assertThat(progress.seeds()).isEqualTo(2);
    assertThat(progress.findings()).singleElement().matches(each -> each.failure().isStall());
  }

  @Test
  void a_failure_that_may_be_another_bug_is_a_finding_of_its_own() throws Exception {
    ExplorationSpace space =
        space(new StandbyTarget(), "register", "restart=9000 patience=10s window=65536")
            .withNodes(1);
    SearchListener secondIsApart =
        new SearchListener() {
          private int failures;

          @Override
          public boolean mayBeAnotherBug(SeedPath path, RunOutcome failed) {
            return ++failures == 2;
          }
        };
    Explorer.Bounds three = new Explorer.Bounds(1, 3, Duration.ofHours(1), 3, 1);

    ExplorationProgress progress =
        new Explorer(space, three, new Corpus(1), SIMULATOR).telling(secondIsApart).run(each -> {});

    assertThat(progress.failed()).isEqualTo(3);
    assertThat(progress.findings()).hasSize(2);
  }

  @Test
  void only_one_run_of_a_stall_waits_it_out() throws Exception {
    ExplorationSpace space =
        space(new StandbyTarget(), "register", "restart=9000 patience=10s window=65536")
            .withNodes(1);
    List<String> notes = new ArrayList<>();
    SearchListener noting =
        new SearchListener() {
          @Override
          public void note(SeedPath path, String words) {
            notes.add(words);
          }
        };
    Finding finding = search(space, 1).telling(noting).run(each -> {}).findings().get(0);

    FailureStore.Kept kept =
        new FailureStore(space, store, 100).keep(finding, () -> false, SIMULATOR);

    assertThat(notes).last().asString().endsWith("for 100 s");
    assertThat(kept.directory().resolve("verdict.json"))
        .content(UTF_8)
        .contains("\"invalid\"", "for 10 s");
    assertThat(kept.directory().resolve(FailureStore.SCENARIO))
        .content(UTF_8)
        .contains("for 100 s")
        .doesNotContain("onStall=\"");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          walk:timed,kill,reset | (?s).*: kill n.*at .*write.*
          walk:12,kill,reset    | (?s).*\\nreset n.*
          reset                 | (?s).*at \\S+: reset n.*
          """)
  void each_strategy_resets_connections_and_its_scenario_repeats_it(String nemesis, String text)
      throws Exception {
    TrialPlan plan =
        Trial.named("any")
            .target(new StandbyTarget())
            .on(new SimEnvironment())
            .nodes(2)
            .nemesis(nemesis)
            .interval(Duration.ofSeconds(1))
            .timeLimit(Duration.ofSeconds(40))
            .rate(5)
            .seed(1)
            .plan();

    RunOutcome drawn = RunOutcome.of(plan, SIMULATOR.keepingClasses()::run);

    SimulatedTrial run = drawn.run().orElseThrow();
    assertThat(run.history().events())
        .anyMatch(each -> each.toString().matches(".*[1-9]\\d* connections were reset.*"));
    assertThat(ScenarioText.of(drawn.scenario(), List.of())).matches(text);
    assertThat(ScenarioTrial.run(drawn.scenario(), SIMULATOR.keepingClasses()).trace())
        .isEqualTo(run.trace());
  }

  @Test
  void a_timed_trial_with_traps_shrinks() throws Exception {
    TrialPlan plan =
        Trial.named("any")
            .target(new TillTarget(2))
            .on(new SimEnvironment())
            .workload(new SetWorkload())
            .nemesis("walk:timed,kill")
            .interval(Duration.ofSeconds(1))
            .timeLimit(Duration.ofSeconds(20))
            .rate(5)
            .seed(1)
            .plan();
    TrialSimulator quick = SIMULATOR.keepingClasses();

    Shrinker.Shrunk shrunk =
        Shrinker.shrink(
                RunOutcome.of(plan, quick::run),
                new Shrinker.Limits(200, () -> false, 1),
                quick,
                quick,
                each -> {})
            .orElseThrow();

    assertThat(shrunk.scenario().operations()).isEmpty();
    assertThat(shrunk.scenario().steps()).map(StepText::of).containsExactly("kill ledger");
  }

  @Test
  void a_slow_start_is_reported_and_is_no_finding() throws Exception {
    ExplorationProgress progress =
        search(space(new StandbyTarget(), "register", "start=70").withNodes(1), 1).run(each -> {});

    assertThat(progress.failed()).isZero();
    assertThat(progress.coverage().lateRecoveries())
        .singleElement()
        .asString()
        .matches("w1: late start: .* after 7\\d s");
  }

  @Test
  @Tag("nightly")
  void a_thread_that_cannot_be_interrupted_costs_its_trial_and_not_the_search() throws Exception {
    ExplorationSpace space = space(new StandbyTarget(), "register", "hangs=true").withNodes(1);
    System.setProperty("ordeal.longest-step", "2");
    try {
      ExplorationProgress progress =
          Explorer.run(space, new Explorer.Bounds(1, 2, Duration.ofHours(1), 1, 1), each -> {});

      assertThat(progress.coverage().undecided()).isEqualTo(2);
      assertThat(progress.coverage().reasons().get(0).words()).contains("never gave way");
      assertThat(progress.coverage().reasons().get(0).kind()).isEqualTo(Doubt.Kind.THREAD_HUNG);
    } finally {
      System.clearProperty("ordeal.longest-step");
    }
  }

  @Test
  void the_scenario_of_an_aimed_walk_with_a_burst_repeats_its_trace() throws Exception {
    ExplorationSpace space =
        learned(space(new StandbyTarget(), "register", "hot=true").withNodes(3));
    int struck = 0;
    for (int seed = 1; seed <= 4; seed++) {
      TrialPlan plan =
          SeedPath.ofWalk(seed).plan(space).change().nemesis("walk:6,kill,load:30").plan();
      SimulatedTrial run = SIMULATOR.keepingClasses().run(plan);

      assertThat(
              ScenarioTrial.run(RunOutcome.of(plan, run).scenario(), SIMULATOR.keepingClasses())
                  .trace())
          .isEqualTo(run.trace());
      assertThat(run.history().events())
          .filteredOn(each ->
              each.type() == EventType.OK
                  && each.operation().f().equals("write")
                  && each.operation().key().startsWith("k100000"))
          .hasSize(60);
      struck += run.course().struckKinds().size();
    }
    assertThat(struck).isGreaterThan(4);
  }

  @ParameterizedTest
  @CsvSource({"wait, 1", "doubt, 0"})
  void one_stored_run_confirms_a_stall_unless_the_user_excuses_stalls(String onStall, int runs)
      throws Exception {
    ExplorationSpace space =
        space(
                new StandbyTarget(),
                "register",
                "restart=9000 patience=10s window=65536 onStall=" + onStall)
            .withNodes(1);
    SearchPlan plan =
        new SearchPlan(
            "stall",
            space,
            Registry.load(),
            new Explorer.Bounds(1, 2, Duration.ofHours(1), 1, 1),
            SearchPlan.Ending.TRIALS,
            1,
            1,
            Optional.empty(),
            Optional.empty(),
            Set.of(),
            store,
            Commands.of(space, List.of()));

    SearchRecord search =
        ClusterSearch.run(
                plan,
                SIMULATOR,
                new SearchProgress() {
                  @Override
                  public void say(String words) {}
                },
                () -> false)
            .page()
            .search();

    assertThat(search.failures())
        .hasSize(runs)
        .allMatch(each -> each.words().contains("for 100 s"));
    assertThat(search.outcome()).isNotEqualTo(SearchRecord.Outcome.PASSED);
    assertThat(new RunStore(store).list("explore")).hasSize(runs);
  }

  @Test
  void a_scenario_that_does_not_wait_for_stalls_is_not_fixed_by_one() throws Exception {
    ExplorationSpace space =
        space(
                new StandbyTarget(),
                "register",
                "restart=9000 patience=10s window=65536 onStall=doubt")
            .withNodes(1);
    Scenario scenario = RunOutcome.of(SeedPath.ofWalk(1).plan(space), SIMULATOR::run).scenario();

    Recheck runs =
        new Recheck.Runner(1, 1, Deadline.after(Duration.ofHours(1), () -> false), SIMULATOR)
            .all(scenario, 1, Optional.empty());

    assertThat(runs.example()).as(runs.words()).isPresent();
  }
}
