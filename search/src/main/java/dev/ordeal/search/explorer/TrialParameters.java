package dev.ordeal.search.explorer;

import dev.ordeal.environments.Environment;
import dev.ordeal.environments.simulated.Conditions;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.environments.simulated.jvm.ProgramWorld;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.nemesis.Heal;
import dev.ordeal.runner.walk.WalkText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * The parameters that an exploration varies from trial to trial.
 *
 * @param cluster the size and layout of the cluster
 * @param load the load of the clients
 * @param nemesis the faults and their frequency
 * @param heal the nodes to heal at the end
 * @param world the quality of the simulated network and disks
 * @param seconds the time limit
 * @param seed the seed of the trial
 */
record TrialParameters(
    Cluster cluster,
    Load load,
    Nemesis nemesis,
    Heal heal,
    Environment world,
    int seconds,
    long seed) {

  /** The number of nodes, of groups, and of members of a group. */
  record Cluster(int nodes, int partitions, int replicas) {
    static Cluster draw(SplittableRandom random, ExplorationSpace space) {
      int nodes = space.size(oneOf(random, space.pace().nodes()));
      return new Cluster(
          nodes, oneOf(random, 1, 1, 2, 4, 8), Math.min(nodes, oneOf(random, 3, 3, 3, 5)));
    }
  }

  /** The load of the clients; {@code small} reuses a few values instead of unique ones. */
  record Load(int clients, int rate, int keys, boolean small, int timeoutMillis) {
    static Load draw(SplittableRandom random, Pace pace) {
      return new Load(
          oneOf(random, 3, 5, 10, 15),
          oneOf(random, pace.rates()),
          oneOf(random, 1, 2, 3, 5),
          random.nextInt(4) == 0,
          oneOf(random, pace.timeoutMillis()));
    }
  }

  static final String LEAVE = "leave";

  /** Faults that move data between nodes, so all of them must recover at the end. */
  private static final List<String> MOVING_DATA = List.of(LEAVE, "wipe");

  private static final int FAULTS_MAX = 4;

  /** The faults, and the mean duration of a fault and of the pause between faults. */
  record Nemesis(List<String> faults, int intervalMillis) {
    Nemesis {
      faults = List.copyOf(faults);
    }

    static Nemesis draw(SplittableRandom random, List<String> from, Pace pace) {
      int interval = oneOf(random, pace.intervalMillis());
      if (from.isEmpty() || random.nextInt(12) == 0) {
        return new Nemesis(List.of(), interval);
      }
      List<String> faults = new ArrayList<>(from);
      // With few kinds of fault, each is in force long enough to have an effect.
      int most = 1 + random.nextInt(Math.min(FAULTS_MAX, from.size()));
      while (faults.size() > most) {
        faults.remove(random.nextInt(faults.size()));
      }
      return new Nemesis(faults, interval);
    }
  }

  static TrialParameters draw(SplittableRandom random, ExplorationSpace space) {
    return new TrialParameters(
        Cluster.draw(random, space),
        Load.draw(random, space.pace()),
        Nemesis.draw(random, space.timedFaults(), space.pace()),
        heal(random, space),
        world(random, space),
        seconds(random, space),
        seed(random));
  }

  /** Returns the parameters with one of them drawn again, and usually with another seed. */
  TrialParameters changed(SplittableRandom random, ExplorationSpace space) {
    int which = random.nextInt(7);
    return new TrialParameters(
        which == 0 ? Cluster.draw(random, space) : cluster,
        which == 1 ? Load.draw(random, space.pace()) : load,
        which == 2 ? Nemesis.draw(random, space.timedFaults(), space.pace()) : nemesis,
        which == 3 ? heal(random, space) : heal,
        which == 4 ? world(random, space) : world,
        which == 5 ? seconds(random, space) : seconds,
        which < 6 && random.nextInt(3) == 0 ? seed : seed(random));
  }

  /**
   * Draws which nodes recover at the end. Programs that exchange messages may keep their data in
   * memory only, and any node may have the last copy. So all of them recover.
   */
  private static Heal heal(SplittableRandom random, ExplorationSpace space) {
    boolean core = random.nextInt(3) == 0;
    return core && !space.isOfMessagePrograms() && !space.hasTestCommands() ? Heal.CORE : Heal.ALL;
  }

  private static Environment world(SplittableRandom random, ExplorationSpace space) {
    int which = random.nextInt(4);
    if (space.isOfMessagePrograms()) {
      return new SimEnvironment();
    }
    if (space.isOfPrograms()) {
      return SimEnvironment.drawnForPrograms(random)
          .with(Map.of(WorldSettings.STEPS, ProgramWorld.DEFAULT.steps()));
    }
    return new SimEnvironment(
        switch (which) {
          case 0 -> Conditions.CALM;
          case 1 -> Conditions.DEFAULT;
          case 2 -> Conditions.ROUGH;
          default -> Conditions.STORMY;
        });
  }

  private static int seconds(SplittableRandom random, ExplorationSpace space) {
    return oneOf(random, space.pace().seconds());
  }

  private static long seed(SplittableRandom random) {
    return random.nextLong(1, Integer.MAX_VALUE);
  }

  private static int oneOf(SplittableRandom random, Integer... options) {
    return oneOf(random, List.of(options));
  }

  private static int oneOf(SplittableRandom random, List<Integer> options) {
    return options.get(random.nextInt(options.size()));
  }

  /** Returns the plan of the trial. */
  TrialPlan plan(ExplorationSpace space) {
    String faults = nemesis.faults().isEmpty() ? "none" : String.join(",", nemesis.faults());
    List<String> atEvents = nemesis.faults().stream().filter(space.walkFaults()::contains).toList();
    boolean setsTraps =
        space.isOfJavaPrograms()
            && heal.isOfAll()
            && seed % 2 == 0
            && atEvents.stream().anyMatch(WalkText.WAYS::contains);
    Map<String, Object> fixed = new TreeMap<>(space.world());
    fixed.remove(WorldSettings.STEPS); // The budget of a walk, which has far fewer operations.
    return Trial.named("explore")
        .target(
            space.drawn(
                space.target(cluster.partitions(), cluster.replicas()), new SplittableRandom(seed)))
        .on(world.with(fixed))
        .nodes(cluster.nodes())
        .workload(space.workload(load.keys(), load.small() ? "small" : "unique"))
        .nemesis(
            setsTraps ? WalkText.endless(WalkText.Kind.TIMED, atEvents).words() : faults,
            space.known())
        .heal(nemesis.faults().stream().anyMatch(MOVING_DATA::contains) ? Heal.ALL : heal)
        .interval(Duration.ofMillis(nemesis.intervalMillis()))
        .timeLimit(Duration.ofSeconds(seconds))
        .clients(load.clients())
        .rate(load.rate())
        .clientTimeout(Duration.ofMillis(load.timeoutMillis()))
        .checkTimeout(Duration.ofSeconds(10))
        .seed(seed)
        .plan();
  }
}
