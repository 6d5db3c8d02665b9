package dev.ordeal.target.nats;

/** How a client reads a value. */
enum Reads {
  /**
   * From the stream's leader, after a quorum has stored a message: stale only if a deposed leader
   * still answers beside the new one.
   */
  QUORUM,
  /** From any server ("direct get"), which may be behind. */
  DIRECT
}
