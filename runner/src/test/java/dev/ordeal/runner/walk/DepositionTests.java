package dev.ordeal.runner.walk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DepositionTests {
  private static final List<String> THREE = List.of("n1", "n2", "n3");
  private static final List<String> FIVE = List.of("n1", "n2", "n3", "n4", "n5");

  @Test
  void asks_the_old_leader_right_after_the_election_and_the_write_of_the_others() {
    for (long seed = 1; seed <= 100; seed++) {
      FakeCluster cluster = new FakeCluster(THREE, List.of());

      assertThat(steps(Deposition.ofLeader(THREE, cluster, draw(THREE, seed)), cluster))
          .matches(
              ".*;send \\w+ n2;cut n2;(fast;)?await-election n1 n3;"
                  + "write n[13] n[13];(read|write) n2;back n2;read n2");
    }
  }

  @Test
  void the_others_write_before_they_see_what_the_leader_and_one_follower_have_stored() {
    for (long seed = 1; seed <= 100; seed++) {
      FakeCluster cluster = new FakeCluster(FIVE, List.of());

      assertThat(steps(Deposition.ofMinority(FIVE, cluster, draw(FIVE, seed)), cluster))
          .matches(
              ".*;cut(?<others>( n[1345]){3});(send write n2;)+cut (?<two>n2 n[1345]);"
                  + "back\\k<others>;write\\k<others>;back \\k<two>;read \\k<two>");
      assertThat(cluster.in()).containsExactlyInAnyOrderElementsOf(FIVE);
    }
  }

  private static StepDraw draw(List<String> nodes, long seed) {
    WalkText text = WalkText.parse(seed % 2 == 0 ? "walk" : "walk,delay").orElseThrow();
    return new StepDraw(
        new RandomWalk(nodes, List.of(nodes), text, 0, seed), new FakeCluster(nodes, List.of()));
  }

  /** Takes the round's steps, and returns them without the waits. */
  private static String steps(Deposition round, FakeCluster cluster) {
    List<String> lines = new ArrayList<>();
    for (List<WalkStep> steps = round.more(); !steps.isEmpty(); steps = round.more()) {
      steps.forEach(cluster::take);
      steps.stream()
          .filter(step -> !(step instanceof WalkStep.Wait))
          .map(StepText::of)
          .forEach(lines::add);
    }
    return String.join(";", lines);
  }
}
