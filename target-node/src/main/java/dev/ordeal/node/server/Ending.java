package dev.ordeal.node.server;

/** How an incarnation of a node has ended. */
public sealed interface Ending {

  /** It was told to stop. */
  record Closed() implements Ending {}

  /** It could not write its log, or it has a bug. */
  record Halted(String reason) implements Ending {}

  /**
   * Its peers know a later incarnation of its lost disk. Close it, and start it again.
   *
   * @param next the lowest incarnation for that start
   */
  record Outdated(long next) implements Ending {}
}
