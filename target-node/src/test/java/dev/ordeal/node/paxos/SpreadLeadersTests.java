package dev.ordeal.node.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.node.store.Op;
import dev.ordeal.node.store.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Leaders are spread evenly over the nodes, and clients do not notice how they get there. */
class SpreadLeadersTests {
  private static final long SEEDS = Long.getLong("leaders.seeds", 3);
  private static final int PARTITIONS = 15;
  private static final List<String> NODES = List.of("n1", "n2", "n3", "n4", "n5");

  private static ClusterFixture cluster(long seed) {
    return new ClusterFixture(PARTITIONS, 3, Retention.DEFAULT, NODES, 100 * seed);
  }

  /** How many partitions each node leads. */
  private static Map<String, Integer> led(ClusterFixture cluster, List<String> running) {
    Map<String, Integer> led = new TreeMap<>();
    for (String node : running) {
      long count =
          cluster.status(node).groups().stream()
              .filter(group -> group.role() == Role.LEADING)
              .count();
      led.put(node, (int) count);
    }
    return led;
  }

  private static void expectEven(ClusterFixture cluster, String when) {
    Map<String, Integer> led = led(cluster, NODES);
    assertThat(led.values().stream().mapToInt(each -> each).sum()).as(when).isEqualTo(PARTITIONS);
    assertThat(led.values()).as("%s: %s", when, led).allMatch(each -> each >= 2 && each <= 4);
  }

  @Test
  void they_are_spread_soon_after_the_first_start_and_after_a_node_was_down() {
    for (long seed = 1; seed <= SEEDS; seed++) {
      ClusterFixture cluster = cluster(seed);
      cluster.runSeconds(15);
      expectEven(cluster, "seed " + seed + " after the start");

      String down = NODES.get((int) seed % NODES.size());
      cluster.stop(down);
      cluster.runSeconds(3);
      cluster.start(down);
      cluster.runSeconds(15);
      expectEven(cluster, "seed " + seed + " after " + down + " was down");
    }
  }

  @Test
  void no_operation_fails_while_leaders_hand_over_or_nodes_leave() {
    for (long seed = 1; seed <= SEEDS; seed++) {
      ClusterFixture cluster = cluster(seed);
      cluster.runSeconds(2);
      Map<String, Integer> before = led(cluster, NODES);
      expectAnswers(cluster, 13, "seed " + seed + " while leaders are spread");
      assertThat(led(cluster, NODES)).as("seed %s", seed).isNotEqualTo(before);

      List<String> stay = NODES.subList(0, 4);
      assertThat(cluster.call("n1", RingMembers.change(stay))).isInstanceOf(Outcome.Ok.class);
      expectAnswers(cluster, 15, "seed " + seed + " while n5 leaves");
      assertThat(led(cluster, NODES)).as("seed %s", seed).containsEntry("n5", 0);
    }
  }

  /** Reads and writes, without a way to repeat a write, at all nodes for some seconds. */
  private static void expectAnswers(ClusterFixture cluster, int seconds, String when) {
    List<Long> calls = new ArrayList<>();
    for (int i = 0; i < 100 * seconds; i++) {
      String key = "k" + i % 97;
      Op op = i % 3 == 0 ? new Op.Read(key) : new Op.Write(key, "v" + i);
      calls.add(cluster.submit(NODES.get(i % NODES.size()), op));
      cluster.runSeconds(0.01);
    }
    cluster.runSeconds(2);
    assertThat(calls)
        .as(when)
        .allSatisfy(call -> {
          assertThat(cluster.outcome(call)).isInstanceOf(Outcome.Ok.class);
          // An election would take longer.
          assertThat(cluster.millisToAnswer(call)).isLessThan(200);
        });
  }
}
