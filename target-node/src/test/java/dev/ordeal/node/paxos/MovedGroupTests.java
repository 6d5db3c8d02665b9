package dev.ordeal.node.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.node.ring.Placement;
import dev.ordeal.node.ring.Ring;
import dev.ordeal.node.store.Op;
import dev.ordeal.node.store.Outcome;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The only group moves to other nodes, while some nodes are down or start again. */
class MovedGroupTests {
  private static final List<String> FOUR = List.of("n1", "n2", "n3", "n4");

  /** The members of the group, the one that should lead first. */
  private static List<String> placedOn(List<String> ring) {
    return new Ring(ring, 1, 3, 16, Placement.CONSISTENT).replicasByLeader().get(0);
  }

  private static List<String> without(List<String> all, List<String> some) {
    List<String> left = new ArrayList<>(all);
    left.removeAll(some);
    return left;
  }

  private static void move(ClusterFixture cluster, String client, List<String> ring) {
    assertThat(cluster.call(client, RingMembers.change(ring))).isInstanceOf(Outcome.Ok.class);
  }

  @Test
  void a_node_does_not_get_its_deleted_data_back_at_each_start() {
    // It writes its state to the log as often as it can.
    ClusterFixture cluster =
        new ClusterFixture(3, new Retention(1, 4096, 1 << 10, Retention.DEFAULT.leftNanos()), FOUR);
    String left = placedOn(FOUR).get(1);
    cluster.runSeconds(3);
    move(cluster, left, without(FOUR, List.of(left)));
    cluster.runSeconds(30);
    assertThat(cluster.status(left).groups()).isEmpty();

    for (int start = 1; start <= 3; start++) {
      cluster.stop(left);
      cluster.start(left);
      cluster.runSeconds(1);
      assertThat(cluster.status(left).groups()).as("start %s", start).isEmpty();
    }
  }

  @Test
  void a_late_answer_from_before_a_node_left_and_joined_allows_no_read() {
    ClusterFixture cluster = new ClusterFixture(3, Retention.DEFAULT, FOUR);
    String leader = placedOn(FOUR).get(0);
    String follower = placedOn(FOUR).get(1);
    List<String> others = without(FOUR, List.of(follower));
    cluster.runSeconds(10);
    cluster.submit(follower, new Op.Read("k"));
    cluster.runSeconds(0.005);
    Runnable late = cluster.delay(Message.Kind.READ_SLOT);
    move(cluster, leader, others);
    cluster.runSeconds(30);
    assertThat(cluster.status(follower).groups()).isEmpty();
    move(cluster, leader, FOUR);
    cluster.runSeconds(10);
    others.forEach(each -> cluster.cut(follower, each));
    assertThat(cluster.call(leader, new Op.Write("k", "new"))).isInstanceOf(Outcome.Ok.class);

    long read = cluster.submit(follower, new Op.Read("k"));
    late.run();

    assertThat(cluster.outcome(read)).isNull();
  }

  /** Otherwise it would copy everything again each ten seconds. */
  @Test
  void a_next_member_keeps_its_data_while_the_next_leader_is_down() {
    String joining = without(FOUR, placedOn(FOUR)).get(0);
    List<String> next =
        placedOn(FOUR).stream()
            .map(leaving -> placedOn(without(FOUR, List.of(leaving))))
            .filter(members -> !members.get(0).equals(joining))
            .findFirst()
            .orElseThrow();
    ClusterFixture cluster = new ClusterFixture(3, Retention.DEFAULT, FOUR);
    cluster.runSeconds(3);
    cluster.stop(next.get(0));
    cluster.runSeconds(3);
    move(cluster, joining, next);
    cluster.runSeconds(60);

    assertThat(cluster.status(joining).groups()).hasSize(1);
    assertThat(cluster.records(joining)).noneMatch(LogRecord.Deleted.class::isInstance);
  }

  /** The members that it knows have all left the group, and deleted it. */
  @Test
  void a_node_that_was_down_finds_the_members_to_which_its_group_has_moved() {
    List<String> all = List.of("n1", "n2", "n3", "n4", "n5", "n6");
    List<String> before = placedOn(all);
    String down = before.get(0);
    ClusterFixture cluster = new ClusterFixture(3, Retention.DEFAULT, all);
    cluster.runSeconds(3);
    cluster.stop(down);
    cluster.runSeconds(3);
    move(cluster, before.get(1), without(all, before));
    cluster.runSeconds(30);
    assertThat(cluster.status(before.get(1)).groups()).isEmpty();
    assertThat(cluster.status(before.get(2)).groups()).isEmpty();

    cluster.start(down);
    cluster.runSeconds(30);

    assertThat(before).allMatch(each -> cluster.status(each).groups().isEmpty());
    assertThat(all).allMatch(each -> cluster.status(each).ready());
  }

  /** It kept silent, since it had lost its disk, and heard from a leader until it was cut off. */
  @Test
  void a_silent_member_learns_that_its_group_has_moved_away() {
    ClusterFixture cluster = new ClusterFixture(3, Retention.DEFAULT, FOUR);
    String silent = placedOn(FOUR).get(1);
    List<String> others = without(FOUR, List.of(silent));
    cluster.runSeconds(3);
    cluster.wipe(silent);
    cluster.start(silent);
    cluster.runSeconds(0.3);
    assertThat(cluster.status(silent).groups())
        .singleElement()
        .satisfies(group -> assertThat(group.leader()).isPresent());
    others.forEach(each -> cluster.cut(silent, each));
    move(cluster, others.get(0), others);
    cluster.runSeconds(5);
    cluster.heal();
    cluster.runSeconds(20);

    assertThat(cluster.status(silent).groups()).isEmpty();
    assertThat(cluster.status(silent).ready()).isTrue();
  }
}
