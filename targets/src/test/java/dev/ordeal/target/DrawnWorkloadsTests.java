package dev.ordeal.target;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.explore.ExplorationSpace;
import dev.ordeal.harness.explore.FailureStore;
import dev.ordeal.harness.explore.SeedPath;
import dev.ordeal.harness.registry.Registry;
import dev.ordeal.harness.runner.FittingWorkloads;
import dev.ordeal.harness.scenario.Scenario;
import dev.ordeal.harness.scenario.ScenarioNeeds;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.walk.WalkStep;
import dev.ordeal.nemesis.Faults;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.LongStream;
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
    return LongStream.range(0, 40).mapToObj(SeedPath::ofWalk).map(plans::plan).toList();
  }

  @ParameterizedTest
  @CsvSource({"zookeeper, register, watch", "etcd, register, watch", "kafka, set, kafka"})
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

  @Test
  void no_walk_limits_a_stream_below_the_values_that_the_user_asks_for() {
    Predicate<TrialPlan> isLimited =
        plan -> plan.target().settings().changes().containsKey("small-blocks");

    assertThat(walks(space("nats"))).anyMatch(isLimited);
    assertThat(walks(space("nats").set("value-bytes", "500000"))).noneMatch(isLimited);
  }
}
