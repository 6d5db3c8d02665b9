package dev.ordeal.harness.target;

/** Which nodes of each group a system can lose and still serve. */
public enum Survives {
  /** As a setting of the world: whatever the target promises. */
  AS_PROMISED,
  MINORITY,
  /** One node, lost from a cluster that has recovered from all earlier faults. */
  ONE,
  /** All nodes but one, although it may then wait for the node with the newest data. */
  ALL_BUT_ONE,
  NOTHING
}
