package dev.ordeal.harness;

import java.util.List;

/**
 * What to do with the cluster of an invalid trial before it is removed. A trial that has one is
 * checked while it runs, and ends at the first wrong answer, with all faults still in force.
 */
@FunctionalInterface
public interface OnViolation {

  /**
   * Looks at the cluster, and returns when it is no longer needed.
   *
   * @param reason what went wrong
   * @param access how to reach each node, a line each
   */
  void look(String reason, List<String> access);
}
