package dev.ordeal.search.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.Findings;
import dev.ordeal.check.Verdict;
import dev.ordeal.runner.Course;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TrialScript;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.RunOutcome;
import dev.ordeal.runner.walk.Aims;
import dev.ordeal.runner.walk.EventKind;
import dev.ordeal.runner.walk.RoleEvent;
import dev.ordeal.runner.walk.WalkStep.Way;
import dev.ordeal.simulator.event.ProgramEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CoveragePlanTests {
  private static final Explorer.Bounds BOUNDS =
      new Explorer.Bounds(1, Long.MAX_VALUE, Duration.ofMinutes(5), 1, 1);
  private static final List<RoleEvent> EVENTS =
      IntStream.range(0, 120)
          .mapToObj(
              i -> new RoleEvent(new EventKind(true, ProgramEvent.Kind.FSYNC, "file" + i), true))
          .toList();

  private final ExplorationSpace space = DrawnSettingsTests.space("all");

  private CoveragePlan plan(long seed) {
    return new Corpus(seed).plan(space);
  }

  private List<String> items(CoveragePlan plan, int trials) {
    return drawn(plan, trials).map(PlanItem::words).toList();
  }

  private Stream<PlanItem> drawn(CoveragePlan plan, int trials) {
    return Stream.generate(() -> plan.next(BOUNDS))
        .limit(trials)
        .flatMap(path -> PlanItem.of(path, path.plan(space), space).stream());
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 1_001, 2_001, 3_001, 4_001, 5_001, 6_001, 7_001})
  @Tag("search")
  void the_first_two_dozen_trials_are_broad(long seed) {
    assertThat(items(plan(seed), 24))
        .contains(
            "a walk of 1 node",
            "a walk of 3 nodes",
            "a walk of 5 nodes",
            "timed faults under steady load",
            "a burst of 100 writes",
            "clock")
        .containsAnyOf("partition:bridge", "partition:mute");
  }

  @Test
  void a_later_search_begins_with_what_the_file_lacks(@TempDir Path folder) throws IOException {
    SeedFile file = SeedFile.in(folder, space);
    file.write(
        List.of(),
        drawn(plan(1), 100)
            .map(PlanItem::key)
            .filter(each -> !each.equals("partition:bridge"))
            .toList());
    CoveragePlan later = plan(9_001);

    later.resume(file.tried(), 1, 1);

    assertThat(items(later, 4)).contains("partition:bridge");
    assertThat(later.status().next())
        .as("no trial has ended, so the costly ones still wait")
        .containsExactly("a burst of 6,000 writes", "partition:bridge", "preempted threads");
    assertThat(file.read()).isEmpty();
  }

  private List<SeedPath> trials(ExplorationSpace searched, long seed) {
    Explorer.Bounds bounds = new Explorer.Bounds(seed, 30, BOUNDS.time(), 1, 1);
    CoveragePlan plan = Corpus.of(bounds, 1, List.of()).plan(searched);
    return Stream.generate(() -> plan.next(bounds)).limit(bounds.seeds()).toList();
  }

  @Test
  void a_usual_walk_comes_first_and_then_one_of_elections() {
    assertThat(trials(space, 5))
        .map(SeedPath::kind)
        .startsWith(SeedPath.Kind.WALK, SeedPath.Kind.ELECTIONS);
  }

  @Test
  void a_walk_of_elections_writes_each_key_once() {
    assertThat(IntStream.range(1, 20).mapToObj(seed -> SeedPath.parse("e" + seed).plan(space)))
        .allSatisfy(plan ->
            assertThat(plan.workload().settings().toJson()).containsEntry("ops-per-key", 1));
  }

  @Test
  void nearby_first_seeds_share_no_trial() {
    assertThat(
            Stream.of(1, 2, 3)
                .flatMap(seed -> trials(space, seed).stream().map(SeedPath::seed).distinct()))
        .doesNotHaveDuplicates();
  }

  @Test
  void walks_of_elections_need_three_nodes_and_keep_to_the_named_faults() {
    assertThat(trials(DrawnSettingsTests.space("kill,delay"), 1))
        .filteredOn(path -> path.kind() == SeedPath.Kind.ELECTIONS)
        .hasSizeGreaterThan(6)
        .map(path ->
            SeedPath.parse(path.toString())
                .plan(DrawnSettingsTests.space("kill,delay"))
                .nemesis()
                .text())
        .containsOnly("walk:elections,kill,delay");
    assertThat(trials(space.withNodes(2), 1))
        .map(SeedPath::kind)
        .doesNotContain(SeedPath.Kind.ELECTIONS);
  }

  @Test
  void a_system_that_needs_a_cluster_gets_no_single_node() {
    CoveragePlan plan = plan(1);
    plan.next(BOUNDS);

    plan.dropSingleNode();

    assertThat(items(plan, 200)).doesNotContain("a walk of 1 node");
  }

  @Test
  void once_a_single_node_has_run_it_gets_turns_of_its_own() {
    CoveragePlan plan = plan(1);
    for (int trial = 0; trial < 12; trial++) {
      plan.learn(plan.next(BOUNDS), ComparisonChoiceTests.run(1, 1));
    }

    assertThat(items(plan, 38))
        .filteredOn("a walk of 1 node"::equals)
        .hasSizeGreaterThanOrEqualTo(4);
  }

  @Test
  void a_failure_that_needs_only_what_every_walk_has_does_not_end_the_walks() {
    CoveragePlan plan = new Corpus(1).plan(space.withNodes(1));
    SimulatedTrial failed =
        ComparisonChoiceTests.run(1, 1)
            .judged(new Verdict.Invalid("A write is lost.", Findings.NONE, null, null));
    IntStream.range(1, 20).forEach(seed -> plan.learn(SeedPath.ofWalk(seed), failed));

    assertThat(Stream.generate(() -> plan.next(BOUNDS)).limit(12))
        .filteredOn(SeedPath::walks)
        .hasSizeGreaterThan(8);
  }

  @Test
  void walks_are_short_where_they_take_minutes() {
    CoveragePlan plan = plan(1);

    plan.took(SeedPath.parse("p1"), Duration.ofMinutes(1));

    assertThat(SeedPath.parse(plan.next(BOUNDS).toString()).plan(space).nemesis().text())
        .startsWith("walk:3,");
  }

  private CoveragePlan probed(long restartCost, Duration time) {
    List<Course.Taken> steps =
        List.of(
            new Course.Taken("kill n1", 0, 300_000),
            new Course.Taken("back n1", 1, 400_000),
            new Course.Taken("kill n2", 2, 400_000 + restartCost));
    SimulatedTrial any = ComparisonChoiceTests.run(1, 1);
    SimulatedTrial run =
        new SimulatedTrial(
            any.history(),
            List.of(),
            any.trace(),
            any.footprint(),
            0,
            2,
            any.verdict(),
            new Course(List.of(), List.of(), steps, List.of(), List.of()));
    SeedPath path = SeedPath.parse("p1");
    CoveragePlan plan = plan(1);
    plan.learn(new SystemProbe(path, RunOutcome.of(path.plan(space), run)));
    plan.took(path, time);
    return plan;
  }

  @Test
  void walks_are_long_where_restarts_are_costly_and_time_is_left() {
    CoveragePlan plan = probed(100_000, Duration.ofSeconds(45));

    SeedPath first = SeedPath.parse(plan.next(BOUNDS).toString());
    plan.took(first, BOUNDS.time());

    assertThat(first.plan(space).nemesis().text())
        .startsWith("walk:long,")
        .contains("kill", "partition", "pause", "reset");
    assertThat(plan.next(BOUNDS).kind()).isEqualTo(SeedPath.Kind.SHORT);
    assertThat(
            Stream.generate(() -> plan.next(new Explorer.Bounds(1, 9, BOUNDS.time(), 1, 1)))
                .filter(path -> path.plan(space).nodes() > 1)
                .findFirst())
        .map(SeedPath::kind)
        .contains(SeedPath.Kind.LONG);
  }

  @Test
  void the_first_long_walk_must_leave_time_to_check_its_shortcuts() {
    assertThat(probed(100_000, Duration.ofSeconds(75)).next(BOUNDS).kind())
        .isEqualTo(SeedPath.Kind.SHORT);
  }

  @Test
  void cheap_restarts_change_no_trial() {
    assertThat(probed(5_000, Duration.ofSeconds(1)).next(BOUNDS)).isEqualTo(plan(1).next(BOUNDS));
  }

  /** Returns the events that so many sweeps are aimed at, as far as each gets. */
  private Set<RoleEvent> swept(
      int walks, Predicate<PlanItem> isOwn, Predicate<EventKind> isAvoided) {
    ExplorationSpace kills = DrawnSettingsTests.space("kill");
    Set<PlanItem> tried = new HashSet<>();
    Set<RoleEvent> struck = new HashSet<>();
    EventPlan plan = new EventPlan(List.of(Way.KILL), tried::contains);
    for (int seed = 1; seed <= walks; seed++) {
      tried.addAll(
          plan.learn(
              EVENTS.stream()
                  .map(each ->
                      new RoleEvent.Seen(
                          each, true, struck.contains(each) ? List.of(Way.KILL) : List.of()))
                  .toList()));
      SeedPath walk = SeedPath.ofWalk(seed);
      String name = plan.aim(walk, walk.plan(kills), true, isOwn, isAvoided).toString();
      Aims aims =
          new Aims(
              TrialScript.nemesisSeed(SeedPath.parse(name).plan(kills).seed()), List.of(Way.KILL));
      EVENTS.stream()
          .filter(each -> aims.at(each).isPresent())
          .limit(Aims.STRIKES_OF_SWEEP)
          .forEach(struck::add);
    }
    return struck;
  }

  /** Blind draws of as many events would leave out about eight. */
  @Test
  void the_name_of_a_walk_aims_it_at_untried_events() {
    assertThat(swept(12, any -> true, any -> false)).hasSameSizeAs(EVENTS);
  }

  @Test
  void a_shard_prefers_its_share() {
    Set<RoleEvent> struck = swept(2, item -> item.words().matches(".*[02468]\".*"), any -> false);

    assertThat(struck)
        .filteredOn(each -> EVENTS.indexOf(each) % 2 == 0)
        .hasSizeGreaterThan(struck.size() * 2 / 3);
  }

  @Test
  void what_frequent_failures_share_is_avoided_until_they_are_rare() {
    RepeatedFailures failures = new RepeatedFailures();
    EventKind cause = EVENTS.get(0).kind();
    for (int i = 1; i <= 3; i++) {
      failures.add(
          Optional.of(new Failure("cannot-start", "")),
          Set.of(),
          List.of(cause.words(), EVENTS.get(i).kind().words()));
      failures.add(
          Optional.of(new Failure("no-answer", "")),
          i == 1 ? Set.of(PlanItem.SINGLE_NODE, PlanItem.TIMED) : Set.of(PlanItem.TIMED),
          List.of());
    }

    assertThat(swept(12, any -> true, failures::need))
        .contains(EVENTS.get(1))
        .doesNotContain(EVENTS.get(0));
    assertThat(failures.areLikelyWith(Set.of(PlanItem.TIMED))).isTrue();
    assertThat(failures.areLikelyWith(Set.of(PlanItem.SINGLE_NODE))).isFalse();

    IntStream.range(0, 12).forEach(i -> failures.add(Optional.empty(), Set.of(), List.of()));
    assertThat(failures.need(cause)).isFalse();
  }

  @Test
  void keys_are_fixed_and_the_sentences_of_a_release_mean_the_same_items(@TempDir Path folder)
      throws IOException {
    SeedFile file = SeedFile.in(folder, space);
    Files.writeString(
        file.path(),
        """
        # tried: a walk of 1 node
        # tried: a burst of 10,000 writes
        # tried: timed faults under steady load
        # tried: preempted threads
        # tried: disk:eio after fsync "file0" at the leader
        # tried: kill before log "*a $1 line*" at a follower
        """);
    RoleEvent logged =
        new RoleEvent(new EventKind(false, ProgramEvent.Kind.LOG, "*a $1 line*"), false);
    List<String> keys =
        Stream.of(
                PlanItem.SINGLE_NODE,
                PlanItem.load(10_000),
                PlanItem.TIMED,
                PlanItem.SWITCHES,
                PlanItem.atEvent(Way.EIO, EVENTS.get(0)),
                PlanItem.atEvent(Way.KILL, logged))
            .map(PlanItem::key)
            .toList();

    assertThat(file.tried())
        .isEqualTo(keys)
        .containsExactly(
            "trial/nodes/1",
            "trial/load/10000",
            "trial/timed",
            "trial/switches",
            "event/disk:eio/leader/after/fsync/file0",
            "event/kill/follower/before/log/*a $1 line*");
    file.write(List.of(), keys);
    assertThat(file.tried()).containsExactlyInAnyOrderElementsOf(keys);
  }
}
