package dev.ordeal.recovery;

import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.runner.cells.RecoveryResult;
import java.util.List;
import java.util.Optional;

/**
 * All that one check of a copy has seen, as far as it bears on the outcome.
 *
 * @param tests what the runs of the tests have shown by their {@link Rule}
 * @param recovery that rule, if the check has followed a fault
 * @param writes what has become of the confirmed writes of flows
 * @param trafficHarm the result of tests that have stopped beside the repeated requests
 * @param lostReads describes each earlier read that has lost its answer
 * @param missesStops whether the tests were to meet a graceful stop, but are too quick for that
 * @param hasNewRefusals whether Ordeal has refused a connection without which the stack has never
 *     worked
 * @param warnings what the stack has done wrong, if it has recovered; proven harm comes first
 */
public record CheckEvidence(
    RecoveryResult tests,
    Optional<RecoveryRule> recovery,
    Optional<BrokenCall> call,
    Optional<ActionRun> action,
    Optional<ItemLedger.Count> items,
    Optional<WriteCount> writes,
    Optional<RecoveryResult> trafficHarm,
    List<String> lostReads,
    GracefulStops stops,
    boolean missesStops,
    boolean hasNewRefusals,
    List<Diagnosis> warnings) {
  boolean wasRepaired() {
    return recovery.filter(RecoveryRule::wasRepaired).isPresent();
  }
}
