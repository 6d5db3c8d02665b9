package dev.ordeal.search;

import dev.ordeal.environments.compose.ComposeTarget;
import dev.ordeal.harness.target.TestSuite;
import dev.ordeal.recovery.table.RecoveryTally;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.search.RecoveryCell;
import dev.ordeal.report.search.RecoveryTable;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.RecoveryTrials;
import dev.ordeal.runner.cells.ServiceFault;
import dev.ordeal.runner.phases.FaultEffects;
import dev.ordeal.runner.scenario.RunOutcome;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioText;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.search.explorer.RecoveryStrategy;
import dev.ordeal.search.explorer.SeedPath;
import dev.ordeal.targetapi.shell.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/** Turns the simulated trials of a search into its recovery table. Thread-safe. */
final class SimulatedTable {
  private static final String LIKE_CUT =
      "The stack did not recover from the day, but it fails alike after a cut. So the cause may be a missed heartbeat, which a real day does not bring. --nemesis partition shows that failure.";

  private final RecoveryTrials trials;
  private final BiConsumer<Scenario, RecoveryResult> passes;
  private final RecoveryTally tally;
  private final RunDirectory directory;
  private final Map<RecoveryCell, String> notes = new LinkedHashMap<>();
  private final Set<String> jobs = new TreeSet<>();
  private final boolean hasTests;

  /**
   * Creates an empty table.
   *
   * @param passes hears each recovery from one fault, which may have warnings
   */
  SimulatedTable(
      RecoveryTrials trials,
      RunDirectory directory,
      boolean hasTests,
      BiConsumer<Scenario, RecoveryResult> passes) {
    this.trials = trials;
    this.passes = passes;
    this.hasTests = hasTests;
    this.tally = new RecoveryTally(trials, /* isReal= */ false);
    this.directory = directory;
  }

  /** Counts a trial, and returns its cell if that has another state now. */
  synchronized Optional<RecoveryCell> add(SeedPath path, RunOutcome outcome) {

    if (path.kind() != SeedPath.Kind.CELL) {
      return Optional.empty();
    }
    int number = RecoveryStrategy.number(path);
    if (outcome.run().isEmpty()) {
      return tally.addUndecided(number, outcome.failure().orElseThrow().words());
    }
    SimulatedTrial run = outcome.run().get();
    Optional<RecoveryResult> result = RecoveryResult.in(run.history());
    if (outcome.failure().isPresent()
        && result.filter(each -> each.outcome().isFailure()).isEmpty()) {
      return tally.addInvalid(
          number, outcome.failure().get().name(), outcome.failure().get().words());
    }
    if (!hasTests && outcome.hasSteps() && !FaultEffects.anyIn(run.history())) {
      return tally.addWithoutEffect(number);
    }
    if (!hasTests && outcome.isValid()) {
      return tally.addValid(number, run.verdict().reason());
    }
    result.ifPresent(each -> jobs.addAll(each.details().jobs()));
    if (result.isEmpty()) {
      return tally.addUndecided(number, run.verdict().reason());
    }
    if (result.get().outcome().isUnfit() && !outcome.hasSteps()) {
      tally.addFailedStart(result.get().words());
      return Optional.empty();
    }
    if (trials.cell(number).fault() == ServiceFault.DAY
        && result.get().outcome().isPass()
        && outcome.scenario().steps().stream().noneMatch(WalkStep.JumpClocks.class::isInstance)) {
      return tally.add(number, RecoveryResult.of(RecoveryResult.Outcome.UNCLEAR, LIKE_CUT), true);
    }
    if (!result.get().details().warnings().isEmpty() && trials.round(number).hasOneFault()) {
      passes.accept(outcome.scenario(), result.get());
    }
    Optional<RecoveryCell> changed =
        tally.add(number, result.get(), FaultEffects.anyIn(run.history()));
    if (changed.isPresent() && result.get().outcome() == RecoveryResult.Outcome.UNCLEAR) {
      keepScenario(changed.get(), outcome);
    }
    return changed;
  }

  private void keepScenario(RecoveryCell cell, RunOutcome outcome) {
    Path file = directory.path().resolve("unclear-" + (notes.size() + 1) + ".scenario");
    try {
      directory.write(file, ScenarioText.of(outcome.scenario(), List.of(cell.words())));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    notes.put(
        cell,
        "This repeats the unclear trial of %s, %s: %s"
            .formatted(cell.service(), cell.fault(), Shell.ordeal("replay", file)));
  }

  /** Returns the services that have turned out to end by themselves. */
  synchronized List<String> jobs() {
    return List.copyOf(jobs);
  }

  RecoveryTable table() {
    return tally.table();
  }

  Optional<String> failedStart() {
    return tally.failedStart();
  }

  Optional<String> unfit() {
    return tally.unfit();
  }

  /** Returns the notes of a search that has ended, and whose trials took this long. */
  synchronized List<String> notes(ComposeTarget target, Duration took) {
    List<String> all = new ArrayList<>();
    notes.forEach((cell, note) -> {
      if (table().cell(cell.service(), cell.fault()).orElseThrow().state() == cell.state()) {
        all.add(note);
      }
    });
    target.suite().map(TestSuite::note).ifPresent(all::add);
    if (unfit().isEmpty()
        && table().cells().stream()
            .noneMatch(cell ->
                cell.state().isFailure() || cell.state() == RecoveryCell.State.NO_VERDICT)) {
      table().shortfall(took).ifPresent(all::add);
    }
    return all;
  }
}
