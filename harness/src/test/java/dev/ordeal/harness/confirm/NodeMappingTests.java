package dev.ordeal.harness.confirm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.FaultContext;
import dev.ordeal.nemesis.FaultInjection;
import dev.ordeal.nemesis.Faults;
import dev.ordeal.runner.phases.Victims;
import dev.ordeal.runner.scenario.NodeMapping;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NodeMappingTests {
  private static final List<String> NODES =
      IntStream.rangeClosed(1, 11).mapToObj(i -> "n" + i).toList();

  @Test
  void the_others_keep_their_order_when_a_node_gets_the_part_of_the_leader() {
    List<String> five = NODES.subList(0, 5);

    NodeMapping mapping = new NodeMapping(five, five).with("n5", "n3");

    assertThat(mapping.to()).containsExactly("n1", "n2", "n4", "n5", "n3");
    assertThat(mapping.thread(9)).isEqualTo(7);
    assertThat(mapping.swapped("n3", "n1").map("n5")).isEqualTo("n1");
  }

  @Test
  void any_fault_hits_the_players_of_its_victims() {
    Random random = new Random(1);
    for (Fault fault : Faults.BUILT_IN.parse("partition,kill,pause,delay,power,disk,clock")) {
      for (int round = 0; round < 20; round++) {
        List<String> players = new ArrayList<>(NODES);
        Collections.shuffle(players, random);
        NodeMapping mapping = new NodeMapping(NODES, players);
        FaultInjection simulated =
            fault.choose(new FaultContext(NODES, Map.of("group", "n1")), random);

        FaultInjection real = mapping.fault(simulated, Faults.BUILT_IN);

        assertThat(Victims.of(real))
            .containsExactlyInAnyOrderElementsOf(
                Victims.of(simulated).stream().map(mapping::map).toList());
        assertThat(new NodeMapping(players, NODES).fault(real, Faults.BUILT_IN).what())
            .isEqualTo(simulated.what());
      }
    }
  }
}
