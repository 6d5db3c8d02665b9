package dev.ordeal.runner.scenario;

import dev.ordeal.environments.Trace;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.runner.SelfDriven;
import dev.ordeal.runner.SimulatedState;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.plan.TrialJson;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.targetapi.shell.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Runs a scenario in the simulation; another JVM gets its text. */
public final class ScenarioTrial {
  /** The file of a run with the scenario whose steps it took; its plan would draw others. */
  public static final String STEPS = "steps.scenario";

  /**
   * How much earlier {@link #lookBefore} looks. It exceeds one step of a simulated thread, because
   * a step could otherwise pass the requested time and let the next fault happen first.
   */
  private static final long MARGIN_NANOS = 100_000;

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

  /** Returns the state of the nodes just before what happened at a time of the simulation. */
  public static SimulatedState lookBefore(Scenario scenario, long atNanos, TrialSimulator simulator)
      throws TrialException {
    return look(scenario, atNanos - MARGIN_NANOS, simulator);
  }

  /**
   * Runs a scenario with a run directory and a report, in the environment of its plan.
   *
   * @throws TrialException if there is no verdict
   */
  public static TrialResult store(
      Scenario scenario, TrialSimulator simulator, TrialListener listener) throws TrialException {
    return store(scenario, simulator, listener, Optional.empty());
  }

  /** The same; if it has the trace of an earlier run, it needs no second run. */
  public static TrialResult store(
      Scenario scenario, TrialSimulator simulator, TrialListener listener, Optional<Trace> earlier)
      throws TrialException {
    String text = ScenarioText.of(scenario, List.of());
    boolean keepsText =
        !scenario.isTimed() || scenario.plan().environment() instanceof SimEnvironment;
    TrialListener keeper = keeper(Optional.of(text).filter(any -> keepsText));
    try {
      return earlier.isPresent()
          ? simulator.storeAgain(
              trial(scenario), TextReader.class, () -> text, keeper.and(listener), earlier.get())
          : simulator.store(trial(scenario), TextReader.class, () -> text, keeper.and(listener));
    } catch (UncheckedIOException e) {
      throw new TrialException(TrialException.Kind.FAILED, e.getCause().getMessage(), e);
    }
  }

  /**
   * Returns a listener that makes {@code replay} the command that repeats a scenario's run. The
   * plan's own command would draw other faults.
   *
   * @param text the scenario, unless the run's history is enough to repeat it
   */
  public static TrialListener keeper(Optional<String> text) {
    return new TrialListener() {
      @Override
      public void planned(TrialPlan plan, Path directory) {
        String command =
            plan.environment() instanceof SimEnvironment
                ? Shell.ordeal("replay", directory)
                : Shell.ordeal("replay", directory, "--on", plan.environment().name());
        try {
          RunDirectory run = RunDirectory.open(directory);
          if (SelfDriven.of(plan).isEmpty() || plan.origin() == null) {
            run.write(
                run.trial(), TrialJson.of(plan.change().origin(command).plan(), run.started()));
          }
          if (text.isPresent()) {
            run.write(run.path().resolve(STEPS), text.get());
          }
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }
    };
  }
}
