package dev.ordeal.runner.walker;

import dev.ordeal.runner.walk.ProbeSteps;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * The nodes that were out since the cluster was last whole. A system whose members follow its
 * failures may rightly stop if it loses a second node before the first has caught up.
 */
final class RecoveringNodes {
  /** For each such node, when it first served after its return. */
  private final Map<String, OptionalLong> servedAt = new TreeMap<>();

  /** Notes the nodes that are out now. Call it whenever a fault is about to begin, or has begun. */
  void noteOut(List<String> out, long nowNanos) {
    out.forEach(node -> servedAt.put(node, OptionalLong.empty()));
    if (servedAt.values().stream()
        .allMatch(at -> at.isPresent() && nowNanos - at.getAsLong() >= ProbeSteps.CATCH_UP_NANOS)) {
      servedAt.clear();
    }
  }

  void noteServed(String node, long nowNanos) {
    servedAt.computeIfPresent(node, (same, at) -> OptionalLong.of(at.orElse(nowNanos)));
  }

  int count() {
    return servedAt.size();
  }
}
