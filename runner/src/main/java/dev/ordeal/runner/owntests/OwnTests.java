package dev.ordeal.runner.owntests;

import dev.ordeal.environments.Containers;
import dev.ordeal.environments.Deployment;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.Judge;
import dev.ordeal.harness.target.TestSuite;
import dev.ordeal.nemesis.Scheduler;
import dev.ordeal.runner.phases.RunningTrial;
import dev.ordeal.runner.walk.Walk;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.workload.settings.Settings;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Consumer;

/**
 * A system's own tests, which take the place of clients in one trial: ordinary tests or test
 * commands.
 */
public interface OwnTests extends StepRunner {
  /** What the tests may ask of the trial's driver. */
  interface Driving {
    /** Begins the faults: the steps of this walk, or else the schedule. */
    void beginFaults(Optional<Walk> walk);

    /** Returns the steps that the walk has taken. */
    List<WalkStep> taken();

    /** Takes steps that are not part of the trial's scenario. */
    void take(List<WalkStep> steps, Runnable then);

    void endTrial();
  }

  /** Judges a recovery by ordinary tests. The module {@code recovery} provides this service. */
  interface Check {
    OwnTests of(TestSuite suite, Settings settings);
  }

  /** Returns the tests of a plan whose target has no clients. */
  static Optional<OwnTests> of(TrialPlan plan, Deployment deployment) {
    Settings settings = plan.workload().settings();
    return switch (Judge.of(plan.target())) {
      case CLIENTS -> Optional.empty();
      case TEST_COMMANDS ->
          Optional.of(new TestCommands((Containers) deployment, settings, plan.seed()));
      case TESTS ->
          TestSuite.of(plan.target())
              .map(suite ->
                  ServiceLoader.load(Check.class, OwnTests.class.getClassLoader())
                      .findFirst()
                      .orElseThrow()
                      .of(suite, settings));
    };
  }

  default void awaitSetup(Scheduler scheduler, Consumer<String> notice, Runnable then) {
    then.run();
  }

  void begin(RunningTrial trial, Optional<Walk> walk, Driving driver);

  /**
   * Hears that the walk has ended. {@code heal} begins the final phase, which leads to {@link
   * #conclude}.
   */
  default void afterWalk(Runnable heal) {
    heal.run();
  }

  /** Stops starting tests beside the faults. */
  default void stop() {}

  /** Decides the trial, and ends it. No fault may be in force. */
  void conclude();

  default List<String> remarks() {
    return List.of();
  }
}
