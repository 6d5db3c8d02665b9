package dev.ordeal.harness.recovery.table;

import dev.ordeal.harness.recovery.RecoveryResult.Outcome;
import dev.ordeal.harness.recovery.RecoveryTrials.Cell;
import dev.ordeal.harness.recovery.table.Job.Kind;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The trials of one cell so far, and what follows from them. */
final class CellTrials {
  /** What a cell needs next. */
  sealed interface Next {}

  /** The result of this trial, which may be running already. */
  record Try(Kind kind) implements Next {}

  /** This trial decides the cell, once its control has passed. */
  record Believe(Report report) implements Next {}

  /** The cell has failed in this trial, but not in its repeat. */
  record Doubt(Report once) implements Next {}

  private final Cell cell;
  private final Set<Kind> begun = EnumSet.noneOf(Kind.class);
  private final Map<Kind, Report> reports = new EnumMap<>(Kind.class);

  /** The cells that its shared copy had served before. */
  private List<Cell> earlier = List.of();

  private Optional<Outcome> outcome = Optional.empty();

  CellTrials(Cell cell) {
    this.cell = cell;
  }

  Cell cell() {
    return cell;
  }

  String name() {
    return cell.service().name() + ", " + cell.fault().words();
  }

  List<Cell> earlier() {
    return earlier;
  }

  void begin(Kind kind, List<Cell> served) {
    begun.add(kind);
    if (kind == Kind.SHARED) {
      earlier = served;
    }
  }

  boolean hasBegun() {
    return !begun.isEmpty();
  }

  boolean hasBegun(Kind kind) {
    return begun.contains(kind);
  }

  boolean isOpen() {
    return hasBegun() && outcome.isEmpty();
  }

  void settle(Outcome shown) {
    outcome = Optional.of(shown);
  }

  boolean hasFailed() {
    return outcome.filter(shown -> !shown.isPass()).isPresent();
  }

  void add(Kind kind, Report report) {
    reports.put(kind, report);
  }

  /** Opens the cell again, since its fault has failed in the trial of a later cell. */
  void reopen(Report failed) {
    reports.clear();
    begun.retainAll(Set.of(Kind.ALONE));
    begun.add(Kind.ALONE);
    reports.put(Kind.ALONE, failed);
    outcome = Optional.empty();
  }

  private Optional<Report> report(Kind kind) {
    return Optional.ofNullable(reports.get(kind));
  }

  /** Returns what a shared copy has shown, unless the cell's outcome accounts for it. */
  Optional<String> suspicion() {
    return report(Kind.SHARED)
        .filter(shared -> !shared.isPass())
        .map(Report::result)
        .filter(
            seen ->
                outcome.isEmpty()
                    || (seen.outcome().isFailure()
                        && !List.of(seen.outcome(), Outcome.UNCLEAR).contains(outcome.get())))
        .map(seen -> "%s is suspected, and not confirmed: %s".formatted(name(), seen.words()));
  }

  Next next(Duration limit) {
    Optional<Report> shared = report(Kind.SHARED);
    if (hasBegun(Kind.SHARED) && shared.filter(report -> !report.isPass()).isEmpty()) {
      return shared.<Next>map(Believe::new).orElse(new Try(Kind.SHARED));
    }
    if (!reports.containsKey(Kind.ALONE)) {
      return new Try(Kind.ALONE);
    }
    Report proof = reports.get(Kind.ALONE);
    if (shared.isPresent() && proof.result().contradicts(shared.get().result(), limit)) {
      if (earlier.isEmpty()) {
        return new Doubt(shared.get());
      }
      if (!reports.containsKey(Kind.AFTER_EARLIER)) {
        return new Try(Kind.AFTER_EARLIER);
      }
      proof = reports.get(Kind.AFTER_EARLIER);
      if (failedEarlier(proof).isPresent()
          || proof.result().contradicts(shared.get().result(), limit)) {
        return new Doubt(shared.get());
      }
    }
    if (proof.result().outcome() == Outcome.UNCLEAR) {
      if (!reports.containsKey(Kind.UNDISTURBED)) {
        return new Try(Kind.UNDISTURBED);
      }
      proof =
          report(Kind.UNDISTURBED)
              .filter(quiet -> quiet.result().outcome().isFailure())
              .orElse(proof);
    }
    return new Believe(proof);
  }

  /** Returns the earlier cell at which a trial has failed before it reached this cell's fault. */
  Optional<Cell> failedEarlier(Report afterEarlier) {
    return earlier.stream().skip(afterEarlier.results().size() - 1L).findFirst();
  }
}
