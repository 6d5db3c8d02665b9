package dev.ordeal.target.zookeeper;

/** How a client reads a value. */
enum ZooKeeperReads {
  /** After a transaction that changes nothing has been committed by a quorum: never stale. */
  QUORUM,
  /** After a {@code sync}: stale only while a deposed leader has not noticed. */
  SYNC,
  /** From the memory of the client's server, which may be behind. */
  LOCAL
}
