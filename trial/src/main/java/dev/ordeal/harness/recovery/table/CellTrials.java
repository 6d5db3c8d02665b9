package dev.ordeal.harness.recovery.table;

import dev.ordeal.harness.recovery.RecoveryResult.Outcome;
import dev.ordeal.harness.recovery.RecoveryTrials.Cell;
import dev.ordeal.harness.recovery.table.Job.Kind;
import dev.ordeal.report.search.RecoveryCell;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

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

  private final Set<Kind> suspected = EnumSet.noneOf(Kind.class);
  private boolean isReopened;
  private Optional<String> evidence = Optional.empty();
  private Optional<Outcome> outcome = Optional.empty();

  CellTrials(Cell cell) {
    this.cell = cell;
  }

  Cell cell() {
    return cell;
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

  boolean isSettled() {
    return outcome.isPresent();
  }

  /** Returns whether it has been decided without its fault having come. */
  boolean hadNoEffect() {
    return isSettled() && reports.values().stream().noneMatch(Report::tookEffect);
  }

  boolean hasFailed() {
    return outcome.filter(shown -> !shown.isPass()).isPresent();
  }

  boolean isConfirmed() {
    return outcome.filter(Outcome::isFailure).isPresent();
  }

  /** Notes that a trial is slow to recover, and returns whether that is news of this cell. */
  boolean suspect(Kind kind, String words) {
    suspected.add(kind);
    boolean isNews = evidence.isEmpty();
    evidence = evidence.or(() -> Optional.of(words));
    return isNews;
  }

  boolean wasSuspected() {
    return evidence.isPresent();
  }

  boolean isSuspected() {
    return isOpen() && wasSuspected();
  }

  /** Returns whether its failure is being seen a second time, which vouches for its service. */
  boolean isBeingRepeated() {
    return isSuspected()
        && Stream.of(Kind.SHARED, Kind.RESTARTS, Kind.AGAIN).anyMatch(begun::contains);
  }

  /** Returns the trial that it will need if the one that is suspected now goes on failing. */
  Optional<Kind> likelyNeed() {
    if (report(Kind.RESTARTS)
        .filter(each -> each.result().outcome() == Outcome.UNCLEAR)
        .isPresent()) {
      return Optional.of(Kind.UNDISTURBED)
          .filter(
              kind -> !cell.isFirstStart() && !reports.containsKey(Kind.ALONE) && !hasBegun(kind));
    }
    Kind waiting = hasBegun(Kind.ALONE) ? Kind.ALONE : Kind.SHARED;
    return Optional.of(waiting == Kind.SHARED ? Kind.ALONE : Kind.RESTARTS)
        .filter(
            kind ->
                suspected.contains(waiting) && !reports.containsKey(waiting) && !hasBegun(kind));
  }

  void add(Kind kind, Report report) {
    reports.put(kind, report);
  }

  /** Opens the cell again, since its fault has failed in the trial of a later cell. */
  void reopen(Report failed) {
    isReopened = true;
    reports.clear();
    begun.retainAll(Set.of(Kind.ALONE));
    begun.add(Kind.ALONE);
    reports.put(Kind.ALONE, failed);
    outcome = Optional.empty();
  }

  private Optional<Report> report(Kind kind) {
    return Optional.ofNullable(reports.get(kind));
  }

  /** Returns the cell as the table shows it while it is suspected. */
  Optional<RecoveryCell> suspicion() {
    return evidence
        .filter(any -> isOpen())
        .map(
            words ->
                new RecoveryCell(
                    cell.service().name(),
                    cell.fault().words(),
                    RecoveryCell.State.SUSPECTED,
                    0,
                    "Not confirmed so far: " + words));
  }

  /** Returns a failure of its shared copy that the cell's outcome does not account for. */
  Optional<String> otherFailure() {
    return report(Kind.SHARED)
        .map(Report::result)
        .filter(
            once ->
                once.outcome().isFailure()
                    && outcome
                        .filter(shown -> shown != once.outcome() && shown != Outcome.UNCLEAR)
                        .isPresent())
        .map(once -> "%s is suspected, and not confirmed: %s".formatted(cell.name(), once.words()));
  }

  /**
   * Decides from the trials that have ended. Those that were begun early change nothing, unless
   * they have seen a failure.
   *
   * @param needsRepeat whether one failure on a fresh copy is too little
   */
  Next next(Duration limit, boolean needsRepeat) {
    Optional<Report> shared = report(Kind.SHARED);
    if (hasBegun(Kind.SHARED) && shared.filter(report -> !report.isPass()).isEmpty()) {
      return shared.map(this::passed).orElse(new Try(Kind.SHARED));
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
    if (proof.isPass()) {
      return passed(proof);
    }
    if (proof.result().outcome().isUnfit()
        || (proof.result().outcome() == Outcome.UNCLEAR && cell.isFirstStart())) {
      return new Believe(proof);
    }
    if (proof.result().outcome() == Outcome.UNCLEAR) {
      Report unclear = proof;
      return report(Kind.UNDISTURBED)
          .<Next>map(quiet -> new Believe(quiet.result().outcome().isFailure() ? quiet : unclear))
          .orElse(new Try(Kind.UNDISTURBED));
    }
    return shared.isEmpty() && needsRepeat && !isReopened ? repeated(proof) : new Believe(proof);
  }

  private Next repeated(Report proof) {
    Kind second = proof.result().outcome() == Outcome.BROKEN ? Kind.RESTARTS : Kind.AGAIN;
    return report(second)
        .<Next>map(again -> again.isPass() ? new Doubt(proof) : new Believe(proof))
        .orElse(new Try(second));
  }

  /** A pass never hides a failure of another trial, unless that one has waited only briefly. */
  private Next passed(Report pass) {
    return reports.entrySet().stream()
        .filter(
            each ->
                each.getValue().result().outcome().isFailure()
                    && !(each.getKey() == Kind.RESTARTS
                        && each.getValue().result().outcome() == Outcome.BROKEN))
        .findFirst()
        .<Next>map(each -> new Doubt(each.getValue()))
        .orElse(new Believe(pass));
  }

  /** Returns the earlier cell at which a trial has failed before it reached this cell's fault. */
  Optional<Cell> failedEarlier(Report afterEarlier) {
    return earlier.stream().skip(afterEarlier.results().size() - 1L).findFirst();
  }
}
