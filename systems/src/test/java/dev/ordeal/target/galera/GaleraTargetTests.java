package dev.ordeal.target.galera;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.Faults;
import dev.ordeal.search.explorer.ExplorationSpace;
import dev.ordeal.workload.RegisterWorkload;
import org.junit.jupiter.api.Test;

class GaleraTargetTests {
  @Test
  void a_search_stops_no_node_unasked() {
    ExplorationSpace space =
        ExplorationSpace.of(new GaleraTarget(), new RegisterWorkload(), Faults.BUILT_IN, "all");

    assertThat(space.walkFaults()).containsExactly("partition", "pause", "disk:slow", "delay");
  }
}
