package dev.ordeal.harness.search;

import dev.ordeal.harness.drive.FaultEffects;
import dev.ordeal.harness.environment.compose.ComposeTarget;
import dev.ordeal.harness.explore.RecoveryStrategy;
import dev.ordeal.harness.explore.SeedPath;
import dev.ordeal.harness.recovery.RecoveryResult;
import dev.ordeal.harness.recovery.RecoveryTally;
import dev.ordeal.harness.recovery.RecoveryTrials;
import dev.ordeal.harness.runner.SimulatedTrial;
import dev.ordeal.harness.scenario.RunOutcome;
import dev.ordeal.harness.scenario.ScenarioText;
import dev.ordeal.harness.shell.Shell;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.search.RecoveryCell;
import dev.ordeal.report.search.RecoveryTable;
import dev.ordeal.report.secret.Secrets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Turns the simulated trials of a search into its recovery table. Thread-safe. */
final class SimulatedTable {
  private final RecoveryTally tally;
  private final RunDirectory directory;
  private final List<String> notes = new ArrayList<>();
  private boolean hasEnded;
  private boolean haveTestsPassed;

  SimulatedTable(RecoveryTrials trials, RunDirectory directory) {
    this.tally = new RecoveryTally(trials);
    this.directory = directory;
  }

  /** Counts a trial, and returns its cell if that has another state now. */
  synchronized Optional<RecoveryCell> add(SeedPath path, RunOutcome outcome) {
    hasEnded = true;
    haveTestsPassed |= outcome.run().filter(run -> !run.course().steps().isEmpty()).isPresent();
    if (path.kind() != SeedPath.Kind.CELL || outcome.run().isEmpty()) {
      return Optional.empty();
    }
    int number = RecoveryStrategy.number(path);
    SimulatedTrial run = outcome.run().get();
    Optional<RecoveryResult> result = RecoveryResult.in(run.history());
    if (result.isEmpty()) {
      return tally.addUndecided(number, run.verdict().reason());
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
    notes.add(
        "This repeats the unclear trial of %s, %s: %s"
            .formatted(cell.service(), cell.fault(), Shell.ordeal("replay", file)));
  }

  RecoveryTable table() {
    return tally.table();
  }

  Optional<String> unfit() {
    return tally.unfit();
  }

  /** Returns whether further trials would only repeat that the tests cannot judge. */
  synchronized boolean isStuck() {
    return (hasEnded && !haveTestsPassed) || unfit().isPresent();
  }

  /** Returns the notes of a search that has ended, and whose trials took this long. */
  synchronized List<String> notes(ComposeTarget target, Duration took) {
    List<String> all = new ArrayList<>(notes);
    all.add(target.suite().orElseThrow().note());
    if (!isStuck()) {
      table().shortfall(took).ifPresent(all::add);
    } else if (!haveTestsPassed) {
      all.add(
          "The simulator may be the cause. This runs the stack on Docker, where it can reach the network: "
              + Secrets.masked(
                  Shell.ordeal(
                      "explore",
                      "--on",
                      "docker",
                      "--compose",
                      target.files(),
                      "--set",
                      "tests=" + target.settings().changes().get(ComposeTarget.TESTS))));
    }
    return all;
  }
}
