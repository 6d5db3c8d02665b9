package dev.ordeal.runner.walker;

import dev.ordeal.runner.walk.WalkText;

/**
 * Notices that the nodes of a long walk work hard and serve no request. Virtual time then passes so
 * slowly that one wait would use up the search.
 */
final class BusyWatch {
  /** An idle cluster costs far less in this time, so a quiet stall is still waited out. */
  private static final long WINDOW_NANOS = 60_000_000_000L;

  private final long costMax;
  private long progress;
  private long begunNanos;
  private long begunCost;

  /** One step may restart all nodes, which costs about as much as their first start. */
  BusyWatch(long startCost) {
    costMax = Math.max(startCost, WalkText.COST_OF_LONG / 2);
    begunCost = startCost;
  }

  /** Takes a count that grows with each step and each successful request. */
  boolean isTooBusy(long progressNow, long nowNanos, long cost) {
    if (progressNow > progress || nowNanos - begunNanos > WINDOW_NANOS) {
      progress = progressNow;
      begunNanos = nowNanos;
      begunCost = cost;
    }
    return cost - begunCost > costMax;
  }
}
