import dev.ordeal.harness.TrialPlan;
import dev.ordeal.search.explorer.ExplorationSpace;
import dev.ordeal.search.explorer.FailureStore;
import dev.ordeal.search.explorer.SeedPath;
import dev.ordeal.search.explorer.SystemProbe;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.search.SpaceOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs walks in one worker and prints its memory. A second worker repeats the first fifty.
 *
 * <pre>
 * java -cp 'harness/target/ordeal.jar:harness/target/lib/*:bundles/targets/target/lib/*' \
 *     benchmarks/search/Repeat.java TARGET WORKLOAD NODES FIRST-SEED WALKS [NAME=VALUE…]
 * </pre>
 *
 * <p>The setting {@code compose=FILE} simulates a Compose file. For costly systems, {@code
 * -Drounds=2} shortens each walk and leaves out the probe.
 */
public final class Repeat {
  private static final int REPEATED = 50;

  private Repeat() {}

  /** Exits with 1 if two traces differ. */
  public static void main(String[] args) throws Exception {
    int nodes = Integer.parseInt(args[2]);
    ExplorationSpace space =
        space(args[0], Optional.of(args[1]), nodes, List.of(args).subList(5, args.length));
    Optional<String> rounds = Optional.ofNullable(System.getProperty("rounds"));
    int walks = Integer.parseInt(args[4]);
    int different = 0;
    try (TrialSimulator first = new TrialSimulator().keepingClasses();
        TrialSimulator second = new TrialSimulator().keepingClasses()) {
      ExplorationSpace doubting = space.set("onStall", "doubt");
      space =
          rounds.isPresent()
              ? doubting
              : SystemProbe.run(space, first).profile().orElseThrow().applyTo(doubting);
      FailureStore plans = new FailureStore(space, Path.of("results/runs"), 0);
      for (int done = 0; done < walks; done++) {
        SeedPath walk = SeedPath.ofWalk(Long.parseLong(args[3]) + done);
        TrialPlan plan = plans.plan(walk);
        if (rounds.isPresent()) {
          plan =
              plan.change()
                  .nemesis(plan.nemesis().text().replaceFirst("\\d+", rounds.get()))
                  .plan();
        }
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

  static ExplorationSpace space(
      String target, Optional<String> workload, int nodes, List<String> given) {
    Registry registry = Registry.load();
    Map<String, String> settings = new LinkedHashMap<>();
    for (String setting : given) {
      String[] parts = setting.split("=", 2);
      settings.put(parts[0], parts[1]);
    }
    ExplorationSpace space =
        new SpaceOptions(
                target,
                Optional.empty(),
                workload.or(() -> Optional.ofNullable(settings.remove("workload"))),
                "all",
                Optional.empty(),
                Optional.ofNullable(settings.remove("compose")),
                Optional.empty())
            .space(registry, same -> same)
            .withNodes(nodes);
    for (Map.Entry<String, String> setting : settings.entrySet()) {
      space = space.set(setting.getKey(), setting.getValue());
    }
    return space;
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
