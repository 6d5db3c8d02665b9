package dev.ordeal.runner.walk;

/**
 * Counts the {@link Walk.Position#cost} that a long walk spends on requests without an answer. A
 * system may stop serving when a walk moves from one bare majority to the next, and its idle
 * servers cost as much as many rounds.
 */
final class Outages {
  private static final double SHARE_MAX = 0.1;

  private long cost;
  private long costOfWaiting;

  /** Takes the position after each step. */
  void note(Walk.Position position) {
    costOfWaiting += position.unanswered() ? position.cost() - cost : 0;
    cost = position.cost();
  }

  /** Returns whether rounds should begin with all nodes in, until the share has fallen. */
  boolean areTooCostly() {
    return costOfWaiting > SHARE_MAX * cost;
  }
}
