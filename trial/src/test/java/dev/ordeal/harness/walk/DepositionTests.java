package dev.ordeal.harness.walk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.simulator.event.ProgramEvent.Kind;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DepositionTests {
  private static final List<String> NODES = List.of("n1", "n2", "n3");

  /** n2 leads. */
  private static final class Cluster implements Walk.Position {
    private final List<String> in = new ArrayList<>(NODES);
    private long writes;

    void take(WalkStep step) {
      if (step instanceof WalkStep.Out) {
        in.removeAll(step.nodes());
      } else if (step instanceof WalkStep.Write) {
        writes++;
      }
    }

    @Override
    public long events(List<String> nodes, Kind kind) {
      return nodes.contains("n2") ? 4 * writes : writes;
    }

    @Override
    public long nowNanos() {
      return 0;
    }

    @Override
    public List<String> in() {
      return in;
    }

    @Override
    public List<EventKind> eventKinds() {
      return List.of();
    }

    @Override
    public boolean sprung() {
      return false;
    }

    @Override
    public boolean stalled() {
      return false;
    }

    @Override
    public void removeTraps() {}
  }

  @Test
  void asks_the_old_leader_right_after_the_election_and_the_write_of_the_others() {
    for (long seed = 1; seed <= 100; seed++) {
      WalkText text = WalkText.parse(seed % 2 == 0 ? "walk" : "walk,delay").orElseThrow();
      StepDraw draw = new StepDraw(new RandomWalk(NODES, List.of(NODES), text, 0, seed));
      Cluster cluster = new Cluster();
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
