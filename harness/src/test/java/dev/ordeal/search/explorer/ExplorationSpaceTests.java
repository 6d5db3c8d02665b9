package dev.ordeal.search.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.SingleServer;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.paxos.PaxosTarget;
import dev.ordeal.nemesis.Faults;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.workload.RegisterWorkload;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What an exploration varies, and what it leaves as the user chose it. */
class ExplorationSpaceTests {
  @Test
  void a_setting_that_the_user_chose_is_the_same_in_every_trial() {
    Registry registry = Registry.load();
    ExplorationSpace space =
        ExplorationSpace.of(
                registry.target("paxos"), registry.workload("register"), registry.faults(), "all")
            .set("keys", "17")
            .set("partitions", "6");
    SplittableRandom random = new SplittableRandom(1);

    for (int i = 0; i < 50; i++) {
      TrialPlan plan = TrialParameters.draw(random, space).plan(space);

      assertThat(plan.workload().settings().toJson()).containsEntry("keys", 17);
      assertThat(plan.target().settings().changes()).containsEntry("partitions", 6);
    }
  }

  @Test
  void threads_of_java_programs_take_turns_in_both_ways() {
    Registry registry = Registry.load();
    ExplorationSpace space =
        ExplorationSpace.of(
                registry.target("paxos"), registry.workload("register"), registry.faults(), "none")
            .set("simulate", "program");
    SplittableRandom random = new SplittableRandom(1);

    assertThat(Stream.generate(() -> TrialParameters.draw(random, space).plan(space)).limit(20))
        .extracting(plan -> plan.environment().settings().getOrDefault("interleaving", "random"))
        .contains("random", "priorities");
  }

  @Test
  void a_target_that_does_not_replicate_has_one_node_in_every_trial() {
    Registry registry = Registry.load();
    ExplorationSpace space =
        ExplorationSpace.of(
            new SingleServer(), registry.workload("register"), registry.faults(), "all");
    SplittableRandom random = new SplittableRandom(1);

    assertThat(Stream.generate(() -> TrialParameters.draw(random, space).plan(space)).limit(20))
        .extracting(TrialPlan::nodes)
        .containsOnly(1);
  }

  @Test
  void nodes_lose_their_data_only_if_a_planted_bug_needs_it() {
    Registry registry = Registry.load();

    assertThat(faults(registry, registry.target("paxos"))).contains("kill").doesNotContain("wipe");
    assertThat(faults(registry, registry.target("paxos").planted("M43"))).contains("kill", "wipe");
  }

  private static List<String> faults(Registry registry, Target target) {
    return ExplorationSpace.of(target, registry.workload("register"), registry.faults(), "all")
        .faults();
  }

  @Test
  void no_member_leaves_where_the_simulator_cannot_do_that() {
    ExplorationSpace cores =
        ExplorationSpace.of(new PaxosTarget(), new RegisterWorkload(), Faults.BUILT_IN, "all");

    assertThat(cores.faults()).contains("leave");
    assertThat(cores.set("simulate", "program").faults()).doesNotContain("leave");
  }
}
