package dev.ordeal.check;

import dev.ordeal.history.History;

/**
 * Decides whether a history satisfies some property. The result depends on the history alone,
 * except that the checker answers unknown when its budget runs out.
 *
 * <p>A jar adds a checker to {@code ordeal check --checker} by naming its class, which needs a
 * public constructor without arguments, in {@code META-INF/services/dev.ordeal.check.Checker}.
 */
public interface Checker {

  /** Returns the name to report the verdict under, such as {@code linearizability}. */
  String name();

  /** Returns what it checks, in a few words. */
  default String description() {
    return "";
  }

  /**
   * Returns whether it can check a trial that is still running: if the beginning of a history is
   * invalid, so is the whole. By default it cannot.
   */
  default boolean judgesBeginnings() {
    return false;
  }

  /**
   * Checks the history.
   *
   * @return valid or invalid only if that is proven; unknown if the budget ran out first, or if
   *     {@link SucceededOperations#proven nothing succeeded}
   * @throws RuntimeException only if the checker itself is broken, which is a failure of the
   *     harness and not a verdict
   */
  Verdict check(History history, Budget budget);
}
