import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.scenario.ScenarioReader;
import dev.ordeal.runner.scenario.ScenarioTrial;
import java.nio.file.Files;
import java.nio.file.Path;

/** Runs a scenario as a search would, and prints each trace. Arguments: its file, and how often. */
public class Repeat {
  public static void main(String[] arguments) throws Exception {
    var scenario = ScenarioReader.read(Files.readString(Path.of(arguments[0])), Registry.load(), new SimEnvironment());
    try (var simulator = new TrialSimulator()) {
      for (int i = 0; i < Integer.parseInt(arguments[1]); i++) {
        System.out.println(ScenarioTrial.run(scenario, simulator.keepingClasses()).trace());
      }
    }
  }
}
