import dev.ordeal.environments.simulated.jvm.ProgramWorld;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.scenario.RunOutcome;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioReader;

/**
 * Measures a restart for {@code compare}: the difference between a trial with many restarts and one
 * that waits instead. Each gets a new worker.
 */
public final class Restart {
  private static final int RESTARTS = 8;
  private static final String WAIT = "wait 3s\n";
  private static final String RESTART = "kill n2\nback n2\n" + WAIT;

  private Restart() {}

  /** Takes a target and a seed. */
  public static void main(String[] args) throws Exception {
    String java = ProgramWorld.SETTINGS.contains("imageJava") ? "imageJava=\"tuned\"" : "";
    String head =
        "target %s\nseed %s\nworld %s shortcuts=true failover=\"60s\"\nnodes 3\nclients 6\n"
            .formatted(args[0], args[1], java);
    // The first restart of a JVM also warms caches, so both trials have it.
    head += RESTART;
    double waiting = seconds(head + WAIT.repeat(RESTARTS));
    double restarting = seconds(head + RESTART.repeat(RESTARTS));
    System.out.println("seconds for a trial with one restart=" + waiting);
    System.out.println("seconds for a later restart=" + (restarting - waiting) / RESTARTS);
  }

  private static double seconds(String text) throws Exception {
    Scenario steps = ScenarioReader.read(text, Registry.load(), new SimEnvironment());
    try (TrialSimulator simulator = new TrialSimulator()) {
      double begun = Breadth.seconds();
      RunOutcome outcome =
          RunOutcome.unconfirmed(steps.plan(), RunOutcome.Runner.of(steps, simulator));
      System.err.println(outcome.run().orElseThrow().verdict().reason());
      return Breadth.seconds() - begun;
    }
  }
}
