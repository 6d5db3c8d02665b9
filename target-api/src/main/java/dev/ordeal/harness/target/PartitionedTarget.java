package dev.ordeal.harness.target;

/**
 * A target whose number of partitions and replicas a search draws for each trial. Without this
 * interface, the search leaves settings of these names alone.
 */
public interface PartitionedTarget extends Target {
  /** The setting for the number of partitions of the keys. */
  String PARTITIONS = "partitions";

  /** The setting for the number of nodes that hold each partition. */
  String REPLICAS = "replicas";
}
