package dev.ordeal.harness.target;

/**
 * A target whose layout a search draws. Other targets may mean anything by the names of its two
 * settings.
 *
 * <p>This type is internal.
 */
public interface PartitionedTarget extends Target {
  /** The setting for the number of partitions of the keys. */
  String PARTITIONS = "partitions";

  /** The setting for the number of nodes that hold each partition. */
  String REPLICAS = "replicas";
}
