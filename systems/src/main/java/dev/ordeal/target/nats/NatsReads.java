package dev.ordeal.target.nats;

/** How a client reads a value. */
enum NatsReads {
  /** From the stream's leader, with a quorum. Before 2.11, a deposed leader may still answer. */
  QUORUM,
  /** From any server ("direct get"), which may be behind. */
  DIRECT
}
