import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.environments.local.LocalEnvironment;
import dev.ordeal.search.explorer.ExplorationSpace;
import dev.ordeal.search.explorer.FailureStore;
import dev.ordeal.search.explorer.SeedPath;
import dev.ordeal.search.explorer.SystemProbe;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.scenario.RunOutcome;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prints for {@code compare} how many rounds a system finishes in a minute of processor time, once
 * the probe has warmed the worker. Walks have the system's default settings, and kills and
 * partitions as far as it promises to survive them.
 */
public final class Rounds {
  /** The walk that passes this time is the last. */
  private static final int SECONDS = 30;

  private Rounds() {}

  /**
   * Takes a target, the first seed, the number of nodes, a run store, whether to run the first walk
   * on real processes too, and settings as {@code name=value}.
   */
  public static void main(String[] args) throws Exception {
    int nodes = Integer.parseInt(args[2]);
    ExplorationSpace given =
        Repeat.space(args[0], Optional.empty(), nodes, List.of(args).subList(5, args.length))
            .set("actions", "false")
            .set("onStall", "doubt");
    long seed = Long.parseLong(args[1]);
    Path store = Path.of(args[3]);
    try (TrialSimulator simulator = new TrialSimulator()) {
      ExplorationSpace space =
          SystemProbe.run(given, simulator).profile().orElseThrow().applyTo(given);
      double warm = Breadth.seconds();
      Heavy counts = new Heavy();
      int walks = 0;
      while (Breadth.seconds() < warm + SECONDS) {
        SeedPath walk = SeedPath.ofWalk(seed + walks++);
        counts.ended(
            walk,
            RunOutcome.unconfirmed(plan(space, walk, store), simulator.keepingClasses()::run));
      }
      double seconds = Breadth.seconds() - warm;
      System.out.println("seconds until the probe ends=" + warm);
      System.out.println("rounds a minute=" + 60 * counts.rounds() / seconds);
      System.out.println("seconds for a walk=" + seconds / walks);
      if (Boolean.parseBoolean(args[4])) {
        onRealProcesses(plan(space, SeedPath.ofWalk(seed), store));
      }
    }
    System.exit(0);
  }

  private static TrialPlan plan(ExplorationSpace space, SeedPath walk, Path store) {
    String nemesis =
        Stream.of("kill", "partition")
            .filter(space.walkFaults()::contains)
            .collect(Collectors.joining(",", "walk:12,", ""));
    TrialPlan drawn = new FailureStore(space, store, 0).plan(walk);
    return drawn.with(space.target()).change().nemesis(nemesis).store(store).plan();
  }

  private static void onRealProcesses(TrialPlan plan) throws Exception {
    long begun = System.nanoTime();
    TrialResult result = plan.with(new LocalEnvironment()).change().run();
    System.err.println("on real processes: " + result.verdict().reason());
    System.out.println("elapsed seconds for a real walk=" + (System.nanoTime() - begun) / 1e9);
  }
}
