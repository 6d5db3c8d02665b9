import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.environment.sim.SimEnvironment;
import dev.ordeal.harness.registry.Registry;
import dev.ordeal.harness.runner.TrialSimulator;
import dev.ordeal.harness.scenario.Failure;
import dev.ordeal.harness.scenario.RunOutcome;
import dev.ordeal.harness.scenario.Scenario;
import dev.ordeal.harness.scenario.ScenarioReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Prints for {@code held-back} how runs of scenarios end, up to the first that fails as expected. */
public final class Shown {
  private Shown() {}

  /** Takes the number of runs and the files. If they are too few, they also get other seeds. */
  public static void main(String[] args) throws Exception {
    List<String> files = List.of(args).subList(1, args.length);
    try (TrialSimulator simulator = new TrialSimulator().keepingClasses()) {
      for (int run = 0; run < Integer.parseInt(args[0]); run++) {
        String text = Files.readString(Path.of(files.get(run % files.size())));
        Scenario scenario = ScenarioReader.read(text, Registry.load(), new SimEnvironment());
        TrialPlan plan =
            scenario.plan().change().seed(scenario.plan().seed() + run / files.size()).plan();
        if (System.getProperty("version") != null) {
          plan = plan.with(plan.target().with(Map.of("version", System.getProperty("version"))));
        }
        plan.environment().check(plan.target());
        RunOutcome.Runner runner = RunOutcome.Runner.of(scenario, simulator);
        RunOutcome seen =
            Boolean.getBoolean("waits")
                ? RunOutcome.of(plan, runner)
                : RunOutcome.unconfirmed(plan, runner);
        if (seen.shows(scenario.expectedFailure().orElseThrow())) {
          System.out.println("SAME");
          break;
        }
        System.out.println(
            seen.failure()
                .map(Failure::kind)
                .orElseGet(() -> seen.run().orElseThrow().verdict().status().name()));
      }
    }
    System.exit(0);
  }
}
