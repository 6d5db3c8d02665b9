import dev.ordeal.environments.simulated.jvm.ProgramWorld;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioReader;
import dev.ordeal.runner.scenario.ScenarioTrial;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs a scenario twice for {@code compare}, with the shortcuts that a search of this build takes. */
public final class Later {
  private Later() {}

  /** Takes a scenario file, whose own settings of the world come first. */
  public static void main(String[] args) throws Exception {
    Map<String, Object> world =
        new HashMap<>(Map.of("shortcuts", true, "keptDisks", true, "imageJava", "hosted"));
    world.keySet().retainAll(ProgramWorld.SETTINGS);
    Scenario given =
        ScenarioReader.read(
            Files.readString(Path.of(args[0])), Registry.load(), new SimEnvironment());
    world.putAll(given.plan().environment().settings());
    Scenario scenario = given.with(given.plan().with(given.plan().environment().with(world)));
    try (TrialSimulator simulator = new TrialSimulator().keepingClasses()) {
      for (String which : List.of("the first", "a later")) {
        double begun = Breadth.seconds();
        SimulatedTrial run = ScenarioTrial.run(scenario, simulator);
        System.out.println("seconds for " + which + " trial=" + (Breadth.seconds() - begun));
        System.err.println(run.verdict().reason() + " Trace " + run.trace().hash());
      }
    }
  }
}
