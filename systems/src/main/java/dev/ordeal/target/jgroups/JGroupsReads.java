package dev.ordeal.target.jgroups;

/** How a client reads a value. */
enum JGroupsReads {
  /** By a command in the replicated log, like a write: never stale. */
  LOG,
  /** By a read-only command, which the leader answers after a round of messages: never stale. */
  GET,
  /** From the memory of the client's node, which may be behind. */
  LOCAL
}
