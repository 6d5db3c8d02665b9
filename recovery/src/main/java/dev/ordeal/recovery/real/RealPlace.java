package dev.ordeal.recovery.real;

import dev.ordeal.environments.RealStack;
import dev.ordeal.environments.RealTimeLoop;
import dev.ordeal.environments.Threads;
import dev.ordeal.environments.TrialLoop;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.recovery.table.Command;
import dev.ordeal.recovery.table.CopyWork;
import dev.ordeal.recovery.table.Place;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.runner.scenario.ScenarioText;
import dev.ordeal.runner.scenario.ScenarioTrial;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Runs each copy of a stack as one stored {@link RealTrial}. */
public final class RealPlace implements Place {
  private final CopyScenarios scenarios;
  private final RealStack.Copies copies;
  private final TrialLoop loop = new RealTimeLoop();

  public RealPlace(CopyScenarios scenarios, RealStack.Copies copies) {
    this.scenarios = scenarios;
    this.copies = copies;
  }

  @Override
  public TrialLoop loop() {
    return loop;
  }

  @Override
  public Duration glance() {
    return Duration.ofMillis(200);
  }

  @Override
  public RealStack.Copies copies() {
    return copies;
  }

  @Override
  public void inThread(Runnable work) {
    Threads.startDaemon("ordeal-copy", work);
  }

  @Override
  public Optional<TrialResult> run(CopyWork work) throws TrialException, IOException {
    Command.Launch launch = work.launch();
    Optional<TrialResult> result =
        RealTrial.run(scenarios.of(launch), work::nextStep, work, work::lastResult, copies);
    if (result.isPresent() && !work.taken().isEmpty()) {
      RunDirectory run = result.get().run();
      run.write(
          run.path().resolve(ScenarioTrial.STEPS),
          ScenarioText.of(scenarios.of(launch.setup(), work.taken()), List.of()));
    }
    return result;
  }
}
