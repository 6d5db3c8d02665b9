package dev.ordeal.runner.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.runner.walk.StepText;
import dev.ordeal.runner.walk.WalkStep;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FewerStepsTests {
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final List<String> LINES =
      List.of(
          "kill %s",
          "cut %s",
          "back %s",
          "back %s",
          "write %s",
          "slow-disk %s 1s",
          "fast",
          "after n1 fsync: power %s");

  private static List<WalkStep> steps(String text) {
    return Stream.of(text.split(";", -1)).map(line -> StepText.read(line, NODES)).toList();
  }

  @Test
  void the_steps_after_a_skipped_range_find_the_same_nodes_out() {
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < 1_000; i++) {
      List<WalkStep> steps =
          Stream.generate(() -> LINES.get(random.nextInt(LINES.size())))
              .map(line -> StepText.read(line.replace("%s", NODES.get(random.nextInt(3))), NODES))
              .limit(12)
              .toList();
      FaultsInForce whole = FaultsInForce.after(steps);

      FaultsInForce skipped =
          FaultsInForce.after(FewerSteps.skipping(steps, random.nextInt(12), 12));

      assertThat(skipped.out()).as("%s", steps).containsExactlyInAnyOrderElementsOf(whole.out());
      assertThat(skipped.isSlow()).as("%s", steps).isEqualTo(whole.isSlow());
    }
  }

  @Test
  void joins_like_neighbours_and_drops_what_does_nothing() {
    assertThat(
            FewerSteps.tidy(
                steps(
                    "kill n1;fast;back n3;kill n2;cut n3;wait 1s;wait 2s;back n1;back n2;write n1;write n2")))
        .isEqualTo(steps("kill n1 n2;cut n3;wait 3s;back n1 n2;write n1;write n2"));
  }

  @Test
  void a_trap_hits_a_node_that_came_back_after_it_was_set() {
    List<WalkStep> walk = steps("kill n1;after n1 fsync: power n1;back n1;write n2;back n1");

    assertThat(FewerSteps.tidy(walk)).isEqualTo(walk);
    assertThat(FewerSteps.skipping(walk, 0, 2)).isEqualTo(walk);
  }

  @Test
  void one_operation_of_each_run_still_waits_for_the_cluster() {
    assertThat(
            FewerSteps.withFewerOperations(
                steps("read n1;write n2;write n3;kill n1;write n2;read n3")))
        .isEqualTo(steps("write n2;kill n1;write n2;read n3"));
  }
}
