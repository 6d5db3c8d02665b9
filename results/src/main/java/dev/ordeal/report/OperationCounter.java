package dev.ordeal.report;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalDouble;

/**
 * Counts the operations of a period, and computes the rates that a user would have seen.
 *
 * <p>A client waits for each answer, so it sends more operations to a node that refuses them than
 * to one that is slow or hangs. A plain share of the operations would therefore overstate a dead
 * node, and hide a paused one. So the period is divided into phases, within which no fault begins
 * or ends. A phase's rate is the mean of its nodes' rates, and counts by the length of the phase.
 */
final class OperationCounter {
  private static final class Counts {
    private final Map<CompletionKind, Long> byKind = new EnumMap<>(CompletionKind.class);
    private long all;

    void add(CompletionKind kind) {
      byKind.merge(kind, 1L, Long::sum);
      all++;
    }

    long of(CompletionKind kind) {
      return byKind.getOrDefault(kind, 0L);
    }
  }

  private final Counts total = new Counts();
  private final Map<Integer, Counts> ofNodes = new HashMap<>();
  private int phase;
  private long phaseNanos;
  private double okNanos;
  private double answeredNanos;
  private long allNanos;

  /**
   * Adds the next operation.
   *
   * @param busyNanos the time until the next operation of any client, without a rest of all clients
   */
  void add(CompletionKind kind, int node, int inPhase, long busyNanos) {
    if (inPhase != phase) {
      endPhase();
      phase = inPhase;
    }
    total.add(kind);
    ofNodes.computeIfAbsent(node, any -> new Counts()).add(kind);
    // In a history without times, each operation counts equally.
    phaseNanos += Math.max(1, busyNanos);
  }

  private void endPhase() {
    if (!ofNodes.isEmpty()) {
      double ok = 0;
      double answered = 0;
      for (Counts node : ofNodes.values()) {
        ok += (double) node.of(CompletionKind.OK) / node.all;
        answered +=
            (double) (node.of(CompletionKind.OK) + node.of(CompletionKind.REFUSED)) / node.all;
      }
      okNanos += ok / ofNodes.size() * phaseNanos;
      answeredNanos += answered / ofNodes.size() * phaseNanos;
      allNanos += phaseNanos;
    }
    ofNodes.clear();
    phaseNanos = 0;
  }

  /** Ends the period, which has lasted this long. */
  OperationCounts counts(long nanos) {
    endPhase();
    return new OperationCounts(
        total.of(CompletionKind.OK),
        total.of(CompletionKind.REFUSED),
        total.of(CompletionKind.FAIL),
        total.of(CompletionKind.INFO),
        nanos,
        rate(okNanos),
        rate(answeredNanos));
  }

  private OptionalDouble rate(double nanos) {
    return allNanos == 0 ? OptionalDouble.empty() : OptionalDouble.of(nanos / allNanos);
  }
}
