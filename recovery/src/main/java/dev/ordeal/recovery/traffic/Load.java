package dev.ordeal.recovery.traffic;

import java.util.List;
import java.util.Map;

/**
 * The traffic that a stack carries.
 *
 * @param usualNanos how long each of the requests takes alone
 * @param width how many requests may be under way when a fault strikes
 * @param unqueued how many requests it serves side by side, without making any of them wait
 * @param hangNanos after how long a request counts as hung
 */
record Load(
    List<RepeatedRequest> requests,
    Map<RepeatedRequest, Long> usualNanos,
    double perSecond,
    int width,
    int unqueued,
    long hangNanos) {
  static final double LEAST_RATE = 0.5;

  Load with(List<RepeatedRequest> fewer) {
    return new Load(fewer, usualNanos, perSecond, width, unqueued, hangNanos);
  }

  Load lowered() {
    return new Load(requests, usualNanos, Math.max(LEAST_RATE, perSecond / 4), 1, 1, 2 * hangNanos);
  }
}
