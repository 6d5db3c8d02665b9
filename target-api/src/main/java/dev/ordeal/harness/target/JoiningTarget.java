package dev.ordeal.harness.target;

/**
 * A target whose usual client relies on how the target sets up its nodes, and which has another
 * client for containers of Compose or Testcontainers.
 */
public interface JoiningTarget extends Target {
  /**
   * Returns the target whose ports, probes and clients suit nodes that somebody else has set up.
   */
  Target joining();
}
