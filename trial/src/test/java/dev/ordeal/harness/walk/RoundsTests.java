package dev.ordeal.harness.walk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RoundsTests {
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private final FakeCluster cluster = new FakeCluster(NODES, List.of());

  private List<String> lines(String nemesis, long seed, int refusesFrom) {
    Walk.Steps steps =
        new RandomWalk(NODES, List.of(NODES), WalkText.parse(nemesis).orElseThrow(), 1, seed)
            .begin(cluster);
    List<String> lines = new ArrayList<>();
    for (Optional<WalkStep> step = steps.next(); step.isPresent(); step = steps.next()) {
      cluster.take(step.get());
      lines.add(StepText.of(step.get()));
      if (lines.size() == refusesFrom) {
        cluster.refuseWrites();
      }
    }
    return lines;
  }

  @Test
  void a_walk_that_cannot_write_ends_all_faults_and_then_itself() {
    List<String> lines = lines("walk:100,kill", 1, 5);

    assertThat(lines).hasSizeLessThan(25);
    assertThat(String.join(";", lines)).matches(".*;fast;(back[^;]*;read[^;]*;)?write[^;]*");
    assertThat(cluster.in()).hasSize(3);
  }

  @Test
  void a_minority_misses_the_burst_of_writes() {
    assertThat(String.join(";", lines("walk:2,kill,load:70", 1, 0)))
        .containsPattern("kill (n.);load( (?!\\1)n.){2} 70;");
  }

  @ParameterizedTest
  @ValueSource(strings = {"load n1", "load n1 0", "load n1 1000000", "load"})
  void a_burst_needs_its_number_of_writes(String line) {
    assertThatThrownBy(() -> StepText.read(line, NODES)).hasMessageContaining("'load n1 n2 100'");
  }
}
