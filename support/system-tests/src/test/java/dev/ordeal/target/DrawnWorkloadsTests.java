package dev.ordeal.target;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.Target;
import dev.ordeal.nemesis.Faults;
import dev.ordeal.runner.FittingWorkloads;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioNeeds;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.search.explorer.ExplorationSpace;
import dev.ordeal.search.explorer.FailureStore;
import dev.ordeal.search.explorer.SeedPath;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DrawnWorkloadsTests {
  private static ExplorationSpace space(String name) {
    Target target = Registry.load().target(name);
    return ExplorationSpace.of(target, FittingWorkloads.usual(target), Faults.BUILT_IN, "all");
  }

  private static List<TrialPlan> walks(ExplorationSpace space) {
    FailureStore plans = new FailureStore(space, Path.of("target"), 1);
    return LongStream.range(0, 60).mapToObj(SeedPath::ofWalk).map(plans::plan).toList();
  }

  @ParameterizedTest
  @CsvSource({
    "zookeeper, register, watch",
    "etcd, register, watch",
    "microraft, register, watch",
    "kafka, set, kafka"
  })
  @Tag("systems")
  void some_walks_have_another_workload_which_their_failures_may_need(
      String target, String usual, String other) {
    ExplorationSpace space = space(target);
    TrialPlan plan =
        walks(space).stream()
            .filter(each -> each.workload().name().equals(other))
            .findFirst()
            .orElseThrow();
    Scenario scenario =
        new Scenario(plan, List.of(), List.of(), Optional.empty())
            .withSteps(List.of(new WalkStep.Wait(1)));

    Scenario plain =
        ScenarioNeeds.of(scenario, List.of())
            .restrict(scenario, space.drawnSettings(plan), space.target());

    assertThat(space.drawnSettings(plan)).contains("workload=" + other);
    assertThat(plain.plan().workload().name()).isEqualTo(usual);
    assertThat(walks(space.set("actions", "false")))
        .allMatch(each -> each.workload().name().equals(usual));
  }

  @ParameterizedTest
  @CsvSource({"microraft", "ratis", "sofa-jraft", "jgroups-raft"})
  @Tag("systems")
  void some_walks_of_a_raft_library_apply_slowly_and_some_write_large_values(String target) {
    ExplorationSpace space = space(target);

    assertThat(walks(space))
        .flatMap(space::drawnSettings)
        .contains("apply=slow", "value-bytes=100000");
  }

  @Test
  void some_walks_with_power_failures_lose_renames_unless_the_disk_is_given() {
    Predicate<TrialPlan> losesRenames =
        plan -> "posix".equals(plan.environment().settings().get("disk"));

    assertThat(walks(space("ratis")))
        .filteredOn(losesRenames)
        .isNotEmpty()
        .allMatch(plan -> plan.nemesis().text().contains("power"));
    assertThat(walks(space("ratis").set("disk", "forced"))).noneMatch(losesRenames);
  }

  @Test
  void no_walk_limits_a_stream_below_the_values_that_the_user_asks_for() {
    Predicate<TrialPlan> isLimited =
        plan -> plan.target().settings().changes().containsKey("small-blocks");

    assertThat(walks(space("nats"))).anyMatch(isLimited);
    assertThat(walks(space("nats").set("value-bytes", "500000"))).noneMatch(isLimited);
  }

  @ParameterizedTest
  @CsvSource({
    "zookeeper, admin, action:snapshot",
    "zookeeper, observe-first, action:members",
    "zookeeper, persistent-watches, watch",
    "microraft, catch-up, action:members"
  })
  @Tag("systems")
  void a_setting_of_an_action_is_drawn_only_with_it_and_only_if_it_is_not_given(
      String target, String setting, String use) {
    ExplorationSpace space = space(target);
    ExplorationSpace fixed = space.set(setting, "false");
    Predicate<TrialPlan> hasIt = plan -> plan.target().settings().changes().containsKey(setting);

    assertThat(walks(space))
        .filteredOn(hasIt)
        .isNotEmpty()
        .allSatisfy(plan -> {
          assertThat(plan.nemesis().text() + " " + plan.workload().name()).contains(use);
          assertThat(space.drawnSettings(plan)).contains(setting + "=true");
          assertThat(plan.target().simpler()).anyMatch(each -> !hasIt.test(plan.with(each)));
        });
    assertThat(walks(space.set("actions", "false"))).noneMatch(hasIt);
    assertThat(walks(fixed)).noneMatch(hasIt);
    assertThat(fixed.replayCommand()).contains(setting + "=false");
  }

  @Test
  void an_old_zookeeper_gets_no_persistent_watches() {
    ExplorationSpace old = space("zookeeper").set("version", "3.8.4");

    assertThat(walks(old))
        .noneMatch(plan -> plan.target().settings().changes().containsKey("persistent-watches"));
    assertThat(old.target().with(Map.of("persistent-watches", true)).refusal("watch").orElseThrow())
        .contains("needs ZooKeeper 3.9");
  }
}
