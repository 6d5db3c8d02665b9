package dev.ordeal.node.paxos;

import dev.ordeal.node.eventual.EventualSettings;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The settings of a node's core. All nodes of a cluster have the same ones, except for {@code node}
 * and {@code incarnation}, and for {@code reads} during an upgrade.
 *
 * @param node the name of this node
 * @param incarnation higher than that of every earlier process of this node
 * @param members all nodes of the cluster
 * @param founders the nodes with which the cluster began; must never change
 * @param partitions the number of groups; must never change
 * @param replicas members of each group; all nodes if there are fewer
 * @param virtualNodes points of each node on the ring
 * @param eventual how to treat keys without consensus; empty if older nodes may not know them
 * @param hasTags whether the tag of a key decides its partition; must never change
 * @param rejoinsEmpty whether the node may take part again after it has lost its log
 */
public record NodeSettings(
    String node,
    long incarnation,
    List<String> members,
    List<String> founders,
    int partitions,
    int replicas,
    int virtualNodes,
    Timing timing,
    Retention retention,
    ReadSettings reads,
    Optional<EventualSettings> eventual,
    boolean hasTags,
    boolean rejoinsEmpty) {
  public NodeSettings {
    Objects.requireNonNull(node, "node");
    Objects.requireNonNull(timing, "timing");
    Objects.requireNonNull(retention, "retention");
    Objects.requireNonNull(reads, "reads");
    Objects.requireNonNull(eventual, "eventual");
    members = List.copyOf(members);
    founders = founders.stream().sorted().toList();
    if (!members.contains(node)) {
      throw new IllegalArgumentException("node " + node + " is not among the members " + members);
    }
  }

  /** Whether no older node may be running, so that the log may hold what those do not know. */
  boolean allNodesAreNew() {
    return eventual.isPresent();
  }

  /** The other nodes. */
  List<String> peers() {
    return members.stream().filter(each -> !each.equals(node)).toList();
  }

  /** The settings of a node that only has keys with consensus, and never rejoins empty. */
  public NodeSettings(
      String node,
      long incarnation,
      List<String> members,
      int partitions,
      int replicas,
      int virtualNodes,
      Timing timing,
      Retention retention,
      ReadSettings reads) {
    this(
        node,
        incarnation,
        members,
        members,
        partitions,
        replicas,
        virtualNodes,
        timing,
        retention,
        reads,
        Optional.empty(),
        true,
        false);
  }
}
