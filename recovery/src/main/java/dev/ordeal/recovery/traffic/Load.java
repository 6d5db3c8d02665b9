package dev.ordeal.recovery.traffic;

import dev.ordeal.recovery.flows.Flow;
import dev.ordeal.recovery.flows.Step;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The traffic that a stack carries.
 *
 * @param usualNanos how long each step of the flows takes alone, by its number
 * @param width how many requests may be under way when a fault strikes
 * @param unqueued how many requests it serves side by side, without making any of them wait
 * @param hangNanos after how long a request counts as hung
 */
record Load(
    List<Flow> flows,
    Map<Integer, Long> usualNanos,
    double perSecond,
    int width,
    int unqueued,
    long hangNanos) {
  static final double LEAST_RATE = 0.5;

  Load with(List<Flow> fewer) {
    return new Load(fewer, usualNanos, perSecond, width, unqueued, hangNanos);
  }

  Load lowered() {
    return new Load(flows, usualNanos, Math.max(LEAST_RATE, perSecond / 4), 1, 1, 2 * hangNanos);
  }

  Stream<Step> steps() {
    return flows.stream().flatMap(flow -> flow.steps().stream());
  }

  /** A shared login may not have been timed. */
  long nanosOf(Step step) {
    return usualNanos.getOrDefault(step.number(), 0L);
  }
}
