package dev.ordeal.harness.recovery.real;

import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.harness.environment.RealStack;
import dev.ordeal.harness.environment.RealTimeLoop;
import dev.ordeal.harness.environment.Threads;
import dev.ordeal.harness.environment.TrialLoop;
import dev.ordeal.harness.recovery.table.Command;
import dev.ordeal.harness.recovery.table.CopyWork;
import dev.ordeal.harness.recovery.table.Place;
import dev.ordeal.harness.scenario.ScenarioText;
import dev.ordeal.harness.scenario.ScenarioTrial;
import dev.ordeal.report.RunDirectory;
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
