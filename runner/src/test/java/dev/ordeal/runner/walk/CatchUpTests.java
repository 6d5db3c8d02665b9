package dev.ordeal.runner.walk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.simulator.event.ProgramEvent.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CatchUpTests {
  private static final int WALKS = 200;

  /** A read of a walk: the nodes that were in, and whether a trap interrupted it. */
  private record Read(List<String> in, boolean sprung) {}

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void walks_often_interrupt_a_catch_up_and_go_on_without_its_source(int size) {
    List<String> nodes = IntStream.rangeClosed(1, size).mapToObj(i -> "n" + i).toList();
    int interrupted = 0;
    for (long seed = 1; seed <= WALKS; seed++) {
      List<Read> reads = reads(nodes, seed);
      for (int i = 2; i < reads.size(); i++) {
        interrupted += leavesSource(reads.get(i - 2), reads.get(i - 1), reads.get(i)) ? 1 : 0;
      }
    }

    // The usual rounds alone do this in at most one walk of five.
    assertThat(interrupted).isGreaterThan(WALKS);
  }

  private static boolean leavesSource(Read before, Read during, Read after) {
    CatchUp nodes = CatchUp.of(during.in(), before.in());
    return !before.sprung()
        && during.sprung()
        && !after.sprung()
        && nodes.sources().size() == 1
        && after.in().containsAll(nodes.learners())
        && Collections.disjoint(after.in(), nodes.sources());
  }

  private static List<Read> reads(List<String> nodes, long seed) {
    WalkText text = WalkText.parse("walk:12,kill").orElseThrow();
    FakeCluster cluster = new FakeCluster(nodes, List.of(new EventKind(true, Kind.FSYNC, "log")));
    Walk.Steps steps = new RandomWalk(nodes, List.of(nodes), text, 1, seed).begin(cluster);
    List<Read> reads = new ArrayList<>();
    for (Optional<WalkStep> step = steps.next(); step.isPresent(); step = steps.next()) {
      List<String> in = cluster.in();
      cluster.take(step.get());
      if (step.get() instanceof WalkStep.Read) {
        assertThat(2 * in.size()).as("seed %d", seed).isGreaterThan(nodes.size());
        reads.add(new Read(in, cluster.sprung()));
      }
    }
    return reads;
  }
}
