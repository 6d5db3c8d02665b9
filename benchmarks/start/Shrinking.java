import dev.ordeal.harness.environment.sim.SimEnvironment;
import dev.ordeal.harness.explore.ExplorationSpace;
import dev.ordeal.harness.explore.FailureStore;
import dev.ordeal.harness.explore.SeedPath;
import dev.ordeal.harness.registry.Registry;
import dev.ordeal.harness.runner.TrialSimulator;
import dev.ordeal.harness.scenario.RunOutcome;
import dev.ordeal.harness.scenario.Scenario;
import dev.ordeal.harness.scenario.ScenarioReader;
import dev.ordeal.harness.scenario.ScenarioText;
import dev.ordeal.harness.scenario.Shrinker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Shrinks walks in which ZooKeeper 3.9.3 loses a write, and prints what that costs. */
public final class Shrinking {
  private Shrinking() {}

  /**
   * Takes a folder and seeds. The first checkout that runs writes the steps of those seeds there,
   * so that both shrink the same.
   */
  public static void main(String[] args) throws Exception {
    Registry registry = Registry.load();
    ExplorationSpace space =
        ExplorationSpace.of(
                registry.target("zookeeper"),
                registry.workload("register"),
                registry.faults(),
                "all")
            .set("version", "3.9.3");
    try (TrialSimulator sure = new TrialSimulator()) {
      TrialSimulator quick = sure.keepingClasses();
      for (String seed : List.of(args).subList(1, args.length)) {
        Path file = Path.of(args[0], seed + ".scenario");
        if (Files.notExists(file)) {
          FailureStore plans = new FailureStore(space, Path.of(args[0]), 0);
          RunOutcome walk = RunOutcome.unconfirmed(plans.plan(SeedPath.parse(seed)), quick::run);
          Files.writeString(file, ScenarioText.of(walk.scenario(), List.of()));
        }
        Scenario whole =
            ScenarioReader.read(Files.readString(file), registry, new SimEnvironment());
        RunOutcome failed = RunOutcome.unconfirmed(whole.plan(), RunOutcome.Runner.of(whole, quick));
        if (failed.failure().isEmpty()) {
          throw new IllegalStateException(file + " does not fail in this checkout");
        }
        double begun = seconds();
        Shrinker.Shrunk shrunk =
            Shrinker.shrink(
                    failed, Shrinker.Limits.of(Duration.ofHours(1), 1), quick, sure, any -> {})
                .orElseThrow();
        System.out.println(shrunk.scenario().length() + " " + (seconds() - begun));
      }
    }
  }

  private static double seconds() {
    ProcessHandle own = ProcessHandle.current();
    return Stream.concat(Stream.of(own), own.descendants())
            .mapToLong(each -> each.info().totalCpuDuration().orElseThrow().toMillis())
            .sum()
        / 1e3;
  }
}
