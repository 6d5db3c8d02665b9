package dev.ordeal.harness.example;

import dev.ordeal.harness.Environments;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.harness.target.paxos.PaxosTarget;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** The trial of the tour: a planted bug lets a new leader forget a write. */
public final class DemoTrial {
  private DemoTrial() {}

  /** Runs the trial; its result is invalid. */
  public static TrialResult run(Path store) throws TrialException {
    return Trial.named("demo")
        .target(new PaxosTarget().with(Map.of("plant", "M09")))
        .on(Environments.sim())
        .nemesis("kill:leader")
        .timeLimit(Duration.ofSeconds(10))
        .seed(1)
        .store(store)
        .run();
  }
}
