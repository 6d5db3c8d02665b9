package dev.ordeal.search;

import dev.ordeal.harness.TrialException;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.RunOutcome;
import dev.ordeal.search.explorer.FailureStore;
import dev.ordeal.search.explorer.SeedPath;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Notices that a stack starts in no trial of a search. The simulator may be the cause, so that is
 * no failure. Thread-safe.
 */
final class FailedStart {
  private record First(SeedPath path, RunOutcome outcome) {}

  private Optional<First> first = Optional.empty();
  private boolean hasStarted;
  private final List<First> excused = new ArrayList<>();

  /** Counts a trial. A stack with ordinary tests has started once they pass. */
  synchronized void add(SeedPath path, RunOutcome outcome, boolean hasTests) {
    if (excuses(outcome)) {
      excused.add(new First(path, outcome));
    }
    hasStarted |= hasTests ? outcome.hasSteps() : outcome.run().isPresent();
    first = hasStarted ? Optional.empty() : Optional.of(new First(path, outcome));
  }

  synchronized boolean excuses(RunOutcome failed) {
    return !hasStarted && failed.run().isEmpty();
  }

  /** A failed start loses its excuse if another trial, or the probe, has started the stack. */
  synchronized void forEachUnexcused(BiConsumer<SeedPath, RunOutcome> suspects) {
    if (hasStarted) {
      excused.forEach(each -> suspects.accept(each.path, each.outcome));
    }
  }

  synchronized void clear() {
    excused.clear();
    first = Optional.empty();
  }

  synchronized Optional<String> reason() {
    return first
        .map(First::outcome)
        .map(outcome ->
            outcome
                .failure()
                .map(Failure::words)
                .orElseGet(() -> outcome.run().orElseThrow().verdict().reason()))
        .map(Secrets::masked);
  }

  /**
   * Returns the reason if its trial was a cell of a table; any other reason goes into the notes.
   */
  synchronized Optional<String> reasonOfCell() {
    return reason().filter(any -> first.orElseThrow().path.kind() == SeedPath.Kind.CELL);
  }

  /** Runs that trial again to keep its logs, and says where they are. */
  synchronized List<String> notes(SearchPlan plan, FailureStore store, TrialSimulator simulator)
      throws TrialException {
    List<String> notes = new ArrayList<>();
    if (first.isPresent()) {
      if (reasonOfCell().isEmpty()) {
        notes.add(reason().orElseThrow());
      }
      store.store(
          first.get().path,
          first.get().outcome,
          simulator,
          run -> notes.add("The logs are in " + run + "."));
      notes.add("The simulator may be the cause. " + Commands.onDocker(plan.space()));
    }
    return notes;
  }
}
