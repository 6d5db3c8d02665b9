package dev.ordeal.harness.walk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DepositionTests {
  private static final List<String> NODES = List.of("n1", "n2", "n3");

  @Test
  void asks_the_old_leader_right_after_the_election_and_the_write_of_the_others() {
    for (long seed = 1; seed <= 100; seed++) {
      WalkText text = WalkText.parse(seed % 2 == 0 ? "walk" : "walk,delay").orElseThrow();
      StepDraw draw = new StepDraw(new RandomWalk(NODES, List.of(NODES), text, 0, seed));
      FakeCluster cluster = new FakeCluster(NODES, List.of());
      Deposition round = new Deposition(NODES, cluster, draw);
      List<String> lines = new ArrayList<>();

      for (List<WalkStep> steps = round.more(); !steps.isEmpty(); steps = round.more()) {
        steps.forEach(cluster::take);
        steps.stream()
            .filter(step -> !(step instanceof WalkStep.Wait))
            .map(StepText::of)
            .forEach(lines::add);
      }

      assertThat(String.join(";", lines))
          .matches(
              ".*;send \\w+ n2;cut n2;(fast;)?await-election n1 n3;"
                  + "write n[13] n[13];(read|write) n2;back n2;read n2");
    }
  }
}
