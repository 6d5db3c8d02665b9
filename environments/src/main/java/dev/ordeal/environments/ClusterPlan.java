package dev.ordeal.environments;

import dev.ordeal.nemesis.Capability;
import java.util.List;
import java.util.Set;

/**
 * Describes the cluster to launch.
 *
 * @param cluster a name unique to the trial: lower-case letters, digits and hyphens
 * @param nodes the nodes' names, in order
 * @param seed seeds the environment's random choices, if it has any
 * @param workload the name of the workload whose operations clients execute
 * @param faults what the faults of the trial need; an environment may have to prepare nodes for it
 */
public record ClusterPlan(
    String cluster, List<String> nodes, long seed, String workload, Set<Capability> faults) {
  private static final String REGISTER = "register";

  private static final Set<Capability> OF_DISKS =
      Set.of(Capability.POWER, Capability.DISK_SLOW, Capability.DISK_FULL, Capability.DISK_EIO);

  /** Creates a plan for faults that need no preparation. */
  public ClusterPlan(String cluster, List<String> nodes, long seed, String workload) {
    this(cluster, nodes, seed, workload, Set.of());
  }

  /** Creates a plan for the workload {@code register}. */
  public ClusterPlan(String cluster, List<String> nodes, long seed) {
    this(cluster, nodes, seed, REGISTER);
  }

  /** Creates a plan for environments without random choices. */
  public ClusterPlan(String cluster, List<String> nodes) {
    this(cluster, nodes, 0);
  }

  /** Rejects an invalid name and an empty cluster. */
  public ClusterPlan {
    nodes = List.copyOf(nodes);
    faults = Set.copyOf(faults);
    if (!cluster.matches("[a-z0-9-]+")) {
      throw new IllegalArgumentException(
          "a cluster's name is made of a-z, 0-9 and hyphens, not '" + cluster + "'");
    }
    if (nodes.isEmpty()) {
      throw new IllegalArgumentException("a cluster has at least one node");
    }
  }

  /** Returns whether nodes can lose their power. */
  public boolean losesPower() {
    return faults.contains(Capability.POWER);
  }

  /** Returns whether a fault slows disks down. */
  public boolean slowsDisks() {
    return faults.contains(Capability.DISK_SLOW);
  }

  /** Returns whether a fault deletes the data of nodes. */
  public boolean deletesData() {
    return faults.contains(Capability.WIPE);
  }

  /** Returns whether a fault needs each real node to have a disk of its own. */
  public boolean needsDisks() {
    return faults.stream().anyMatch(OF_DISKS::contains);
  }

  /** Returns whether a fault sets the time of day of real nodes wrong. */
  public boolean setsClocks() {
    return faults.contains(Capability.WALL_CLOCK);
  }
}
