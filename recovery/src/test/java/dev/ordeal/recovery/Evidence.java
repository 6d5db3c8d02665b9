package dev.ordeal.recovery;

import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.RecoveryResult.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Makes the evidence of a stack that has recovered from a fault. */
final class Evidence {
  private Evidence() {}

  static CheckEvidence of(Optional<ItemLedger.Count> items, GracefulStops stops) {
    RecoveryRule rule =
        new RecoveryRule(
            new Baseline(1, Map.of()),
            new RecoveryRule.Faults(0, 0, List.of(), List.of(), false),
            Duration.ZERO,
            Patience.FULL,
            List.of(),
            Optional::empty,
            false);
    return new CheckEvidence(
        RecoveryResult.of(Outcome.RECOVERED, ""),
        Optional.of(rule),
        Optional.empty(),
        Optional.empty(),
        items,
        Optional.empty(),
        Optional.empty(),
        List.of(),
        stops,
        false,
        false,
        List.of());
  }
}
