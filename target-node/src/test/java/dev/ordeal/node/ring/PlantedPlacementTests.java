package dev.ordeal.node.ring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.node.mutants.Mutants;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The planted bugs of the placement. */
class PlantedPlacementTests {

  private static final int PARTITIONS = 64;

  private static Ring ring(String plant, int members) {
    Placement placement =
        plant.isEmpty()
            ? Placement.CONSISTENT
            : Mutants.byId(plant).orElseThrow().policies().placement();
    List<String> names = new ArrayList<>();
    for (int i = 1; i <= members; i++) {
      names.add("n" + i);
    }
    return new Ring(names, PARTITIONS, 3, 128, placement);
  }

  /** The number of partitions with fewer than three distinct replicas. */
  private static long shortOfReplicas(Ring ring) {
    long shortOfThem = 0;
    for (int partition = 0; partition < PARTITIONS; partition++) {
      shortOfThem += ring.replicasOf(partition).stream().distinct().count() < 3 ? 1 : 0;
    }
    return shortOfThem;
  }

  /** The number of replicas that a join moves between old nodes. */
  private static long movedBetweenOldMembers(String plant) {
    Ring before = ring(plant, 5);
    Ring after = ring(plant, 6);
    long moved = 0;
    for (int partition = 0; partition < PARTITIONS; partition++) {
      List<String> old = before.replicasOf(partition);
      moved +=
          after.replicasOf(partition).stream()
              .filter(member -> !old.contains(member) && !member.equals("n6"))
              .count();
    }
    return moved;
  }

  @Test
  void m46_names_a_replica_twice() {
    assertThat(shortOfReplicas(ring("", 5))).isZero();
    assertThat(shortOfReplicas(ring("M46", 5))).isPositive();
    assertThat(shortOfReplicas(ring("M47", 5))).isZero();
  }

  @Test
  void m47_moves_partitions_between_old_members() {
    assertThat(movedBetweenOldMembers("")).isZero();
    assertThat(movedBetweenOldMembers("M47")).isGreaterThan(PARTITIONS / 2);
  }

  /** The number of replicas that have to be copied when the number of members changes. */
  private static long copied(String plant, int from, int to) {
    Ring before = ring(plant, from);
    Ring after = ring(plant, to);
    long copied = 0;
    for (int partition = 0; partition < PARTITIONS; partition++) {
      List<String> old = before.replicasOf(partition);
      copied += after.replicasOf(partition).stream().filter(each -> !old.contains(each)).count();
    }
    return copied;
  }

  /** Counts how many of 192 replicas are copied when a sixth node joins and when it leaves. */
  @Test
  void consistent_hashing_copies_far_fewer_replicas_than_a_modulo() {
    assertThat(copied("", 5, 6)).isEqualTo(33);
    assertThat(copied("", 6, 5)).isEqualTo(33);
    assertThat(copied("M47", 5, 6)).isEqualTo(110);
    assertThat(copied("M47", 6, 5)).isEqualTo(110);
  }
}
