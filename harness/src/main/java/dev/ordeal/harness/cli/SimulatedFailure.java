package dev.ordeal.harness.cli;

import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.history.JsonlHistory;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.runner.TraceJson;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.plan.NemesisText;
import dev.ordeal.runner.plan.TrialJson;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.RunOutcome;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioException;
import dev.ordeal.runner.scenario.ScenarioReader;
import dev.ordeal.runner.scenario.ScenarioSource;
import dev.ordeal.runner.scenario.ScenarioTrial;
import dev.ordeal.search.explorer.FailureStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A simulated trial that {@code replay} is to follow up, as a scenario.
 *
 * @param stored its run, if it has one already
 */
record SimulatedFailure(Scenario scenario, Optional<RunDirectory> stored) {
  /** The scenario files that a run can have, the shorter one first. */
  private static final List<String> SCENARIOS = List.of(FailureStore.SCENARIO, ScenarioTrial.STEPS);

  /** Returns the trial that a plan draws from its seed. */
  static SimulatedFailure of(TrialPlan plan, TrialSimulator simulator) throws TrialException {
    return new SimulatedFailure(
        RunOutcome.of(plan, simulator.run(plan)).scenario(), Optional.empty());
  }

  /** Reads a scenario, a run or its {@code trial.json}; empty if that was not simulated. */
  static Optional<SimulatedFailure> read(
      Path path, Optional<String> compose, Registry registry, Path store, TrialSimulator simulator)
      throws IOException, ScenarioException, TrialException {
    boolean isFolder = Files.isDirectory(path);
    Path folder = isFolder ? path : path.toAbsolutePath().getParent();
    boolean isPlan = isFolder || path.toString().endsWith(".json");
    boolean isOfRun =
        isFolder || path.endsWith("trial.json") || SCENARIOS.stream().anyMatch(path::endsWith);
    Optional<RunDirectory> run = isOfRun ? simulatedRun(folder) : Optional.empty();
    Optional<Path> file =
        isPlan
            ? SCENARIOS.stream()
                .map(folder::resolve)
                .filter(each -> isOfRun && Files.isRegularFile(each))
                .findFirst()
            : Optional.of(path);
    if (file.isPresent()) {
      String text = ScenarioSource.read(file.get(), compose);
      Scenario scenario = ScenarioReader.read(text, registry, new SimEnvironment());
      TrialPlan plan = scenario.plan().change().store(store).plan();
      return Optional.of(new SimulatedFailure(scenario.with(plan), run));
    }
    Path json = isFolder ? path.resolve("trial.json") : path;
    if (!Files.exists(json)) {
      throw new IOException("the directory contains no trial.json");
    }
    TrialPlan plan = TrialJson.read(Files.readString(json), registry).change().store(store).plan();
    if (!(plan.environment() instanceof SimEnvironment)) {
      return Optional.empty();
    }
    Scenario scenario =
        run.isPresent() && !NemesisText.walks(plan)
            ? Scenario.of(plan, JsonlHistory.read(run.get().history()), Optional.empty())
            : of(plan, simulator).scenario();
    return Optional.of(new SimulatedFailure(scenario, run));
  }

  private static Optional<RunDirectory> simulatedRun(Path folder) {
    try {
      return TraceJson.read(folder).isPresent()
          ? Optional.of(RunDirectory.open(folder))
          : Optional.empty();
    } catch (IOException copiedElsewhere) {
      return Optional.empty();
    }
  }

  /** Returns the stored run, first running and storing the scenario if there is none. */
  RunDirectory run(TrialSimulator simulator) throws TrialException {
    return stored.isPresent()
        ? stored.get()
        : ScenarioTrial.store(scenario, simulator, TrialListener.NONE).run();
  }
}
