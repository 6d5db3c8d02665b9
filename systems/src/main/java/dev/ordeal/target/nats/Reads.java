package dev.ordeal.target.nats;

/** How a client reads a value. */
enum Reads {
  /** From the stream's leader, after a quorum has stored a message: never stale. */
  QUORUM,
  /** From any server ("direct get"), which may be behind. */
  DIRECT
}
