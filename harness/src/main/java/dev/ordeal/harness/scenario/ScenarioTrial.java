package dev.ordeal.harness.scenario;

import dev.ordeal.check.Verdict;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.harness.environment.sim.SimEnvironment;
import dev.ordeal.harness.registry.Registry;
import dev.ordeal.harness.runner.SimulatedState;
import dev.ordeal.harness.runner.SimulatedTrial;
import dev.ordeal.harness.runner.TrialSimulator;
import dev.ordeal.report.page.HtmlReport;
import java.io.IOException;
import java.util.List;

/** Runs a scenario in the simulation; another JVM gets its text. */
public final class ScenarioTrial {
  /** The file of a run with the scenario whose steps it took; its plan would draw others. */
  public static final String STEPS = "steps.scenario";

  /** Reads the text there. */
  static final class TextReader implements TrialSimulator.Reader {
    @Override
    public TrialSimulator.Scripted read(String text, Registry registry) {
      try {
        return trial(ScenarioReader.read(text, registry, new SimEnvironment()));
      } catch (ScenarioException e) {
        throw new IllegalArgumentException(e.getMessage(), e);
      }
    }
  }

  private ScenarioTrial() {}

  private static TrialSimulator.Scripted trial(Scenario scenario) {
    return new TrialSimulator.Scripted(scenario.plan(), scenario.script());
  }

  /**
   * Runs a scenario.
   *
   * @throws TrialException if the trial cannot run or gives up
   */
  public static SimulatedTrial run(Scenario scenario, TrialSimulator simulator)
      throws TrialException {
    return simulator.run(
        trial(scenario), TextReader.class, () -> ScenarioText.of(scenario, List.of()));
  }

  /** Runs a scenario until a time of the simulation, and returns the state of its nodes. */
  public static SimulatedState look(Scenario scenario, long atNanos, TrialSimulator simulator)
      throws TrialException {
    return simulator.look(
        trial(scenario), TextReader.class, () -> ScenarioText.of(scenario, List.of()), atNanos);
  }

  /**
   * Runs a scenario with a run directory and a report, in the environment of its plan.
   *
   * @throws TrialException if there is no verdict
   */
  public static TrialResult store(
      Scenario scenario, TrialSimulator simulator, TrialListener listener) throws TrialException {
    String text = ScenarioText.of(scenario, List.of());
    TrialResult result = simulator.store(trial(scenario), TextReader.class, () -> text, listener);
    if (!scenario.steps().isEmpty() || scenario.plan().environment() instanceof SimEnvironment) {
      try {
        result.run().write(result.run().path().resolve(STEPS), text);
        if (result.verdict().status() == Verdict.Status.INVALID) {
          HtmlReport.write(result.run()); // The report to send quotes the scenario.
        }
      } catch (IOException e) {
        throw new TrialException(TrialException.Kind.FAILED, e.getMessage(), e);
      }
    }
    return result;
  }
}
