package dev.ordeal.target.zookeeper;

/** How a client changes a znode. */
enum ZooKeeperWrites {
  /** By {@code setData} or {@code create}. */
  SINGLE,
  /** By a {@code multi} with one of them, which servers log and apply by other code. */
  MULTI
}
