import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.explore.ExplorationSpace;
import dev.ordeal.harness.explore.FailureStore;
import dev.ordeal.harness.explore.SeedPath;
import dev.ordeal.harness.explore.SystemProbe;
import dev.ordeal.harness.registry.Registry;
import dev.ordeal.harness.runner.SimulatedTrial;
import dev.ordeal.harness.runner.TrialSimulator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Runs walks in one worker and prints its memory. A second worker repeats the first fifty.
 *
 * <pre>
 * java -cp 'harness/target/ordeal.jar:harness/target/lib/*:targets/target/lib/*' \
 *     benchmarks/search/Repeat.java TARGET WORKLOAD NODES FIRST-SEED WALKS [NAME=VALUE…]
 * </pre>
 */
public final class Repeat {
  private static final int REPEATED = 50;

  private Repeat() {}

  /** Exits with 1 if two traces differ. */
  public static void main(String[] args) throws Exception {
    Registry registry = Registry.load();
    ExplorationSpace space =
        ExplorationSpace.of(
                registry.target(args[0]), registry.workload(args[1]), registry.faults(), "all")
            .withNodes(Integer.parseInt(args[2]));
    for (String setting : List.of(args).subList(5, args.length)) {
      String[] parts = setting.split("=", 2);
      space = space.set(parts[0], parts[1]);
    }
    int walks = Integer.parseInt(args[4]);
    int different = 0;
    try (TrialSimulator first = new TrialSimulator().keepingClasses();
        TrialSimulator second = new TrialSimulator().keepingClasses()) {
      space =
          SystemProbe.run(space, first)
              .profile()
              .orElseThrow()
              .applyTo(space.set("onStall", "doubt"));
      FailureStore plans = new FailureStore(space, Path.of("results/runs"), 0);
      for (int done = 0; done < walks; done++) {
        SeedPath walk = SeedPath.ofWalk(Long.parseLong(args[3]) + done);
        TrialPlan plan = plans.plan(walk);
        SimulatedTrial run = first.run(plan);
        System.out.println(walk + " " + run.verdict().status() + " " + run.verdict().reason());
        if (done < REPEATED && !second.run(plan).trace().equals(run.trace())) {
          different++;
          System.out.println(walk + " has another trace the second time");
        }
        if ((done + 1) % REPEATED == 0) {
          printMemory(done + 1);
        }
      }
    }
    System.out.println(different + " of " + Math.min(walks, REPEATED) + " traces differ");
    System.exit(different == 0 ? 0 : 1);
  }

  private static void printMemory(int walks) throws IOException {
    for (ProcessHandle worker : ProcessHandle.current().children().toList()) {
      for (String line : Files.readAllLines(Path.of("/proc/" + worker.pid() + "/status"))) {
        if (line.startsWith("VmRSS")) {
          System.out.println("after " + walks + " walks, worker " + worker.pid() + " " + line);
        }
      }
    }
  }
}
