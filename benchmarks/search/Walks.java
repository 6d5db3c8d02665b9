import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.scenario.RunOutcome;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioReader;
import dev.ordeal.runner.scenario.ScenarioText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Measures a three-node walk in a warm JVM for {@code compare}. The same seed gives different steps
 * in different builds, so the first checkout saves its walks as scenarios, and both replay them.
 */
public final class Walks {
  private static final int TO_WARM_UP = 2;
  private static final int MEASURED = 6;

  private Walks() {}

  /** Takes the measure, a target, the first seed and a folder. */
  public static void main(String[] args) throws Exception {
    Registry registry = Registry.load();
    Path folder = Files.createDirectories(Path.of(args[3]));
    double seconds = 0;
    try (TrialSimulator drawing = new TrialSimulator().keepingClasses();
        TrialSimulator measured = new TrialSimulator().keepingClasses()) {
      for (int walk = 0; walk < TO_WARM_UP + MEASURED; walk++) {
        long seed = Long.parseLong(args[2]) + walk;
        Path file = folder.resolve(seed + ".scenario");
        if (Files.notExists(file)) {
          TrialPlan plan =
              Trial.named("walk")
                  .target(registry.target(args[1]))
                  .on(new SimEnvironment())
                  .nodes(3)
                  .nemesis("walk:12,kill,partition,pause")
                  .timeLimit(Duration.ofHours(1))
                  .seed(seed)
                  .plan();
          Scenario drawn = RunOutcome.unconfirmed(plan, drawing::run).scenario();
          Files.writeString(file, ScenarioText.of(drawn, List.of()));
        }
        Scenario steps =
            ScenarioReader.read(Files.readString(file), registry, new SimEnvironment());
        double begun = Breadth.seconds();
        RunOutcome outcome =
            RunOutcome.unconfirmed(steps.plan(), RunOutcome.Runner.of(steps, measured));
        seconds += walk < TO_WARM_UP ? 0 : Breadth.seconds() - begun;
        System.err.println(seed + ": " + outcome.run().orElseThrow().verdict().reason());
      }
    }
    System.out.println("seconds for a walk=" + seconds / MEASURED);
  }
}
