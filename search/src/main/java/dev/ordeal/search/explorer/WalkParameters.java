package dev.ordeal.search.explorer;

import dev.ordeal.environments.Environment;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.environments.simulated.jvm.DiskModel;
import dev.ordeal.environments.simulated.jvm.ProgramWorld;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.ActionVariation;
import dev.ordeal.harness.target.RoleTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.nemesis.ActionFault;
import dev.ordeal.runner.plan.NemesisText;
import dev.ordeal.runner.walk.WalkText;
import dev.ordeal.workload.RegisterWorkload;
import dev.ordeal.workload.SetWorkload;
import dev.ordeal.workload.TransactionWorkloads;
import dev.ordeal.workload.WatchWorkload;
import dev.ordeal.workload.WorkloadPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * The parameters that an exploration varies from walk to walk.
 *
 * @param perKey how many operations each key gets
 * @param load how many writes a minority misses at once
 */
record WalkParameters(
    int nodes,
    List<String> faults,
    int perKey,
    Target target,
    Environment world,
    long seed,
    int load) {
  private static final int ROUNDS = 12;
  private static final int ROUNDS_OF_SHORT = 3;
  private static final String RESET = "reset";
  private static final List<String> SLOWING = List.of("delay", "disk:slow");

  /** Raft libraries keep up to some thousand entries for followers that are behind. */
  static final int LARGE_LOAD = 6_000;

  /** One read shows a whole set, and no later write hides a loss, so a walk needs few sets. */
  private static final int ELEMENTS_OF_SET = 500;

  static WalkParameters draw(SplittableRandom random, ExplorationSpace space) {
    int nodes = space.size(random.nextInt(4) == 0 ? 5 : 3);
    List<String> faults = faults(space.walkFaults(), random);
    // On a new key, no later write can hide that this one was lost.
    Set<String> functions = space.workload().draw(0).functions();
    int perKey = random.nextInt(4) == 0 || !functions.contains("read") ? 8 : 1;
    if (space.workload() instanceof SetWorkload) {
      perKey = ELEMENTS_OF_SET;
    }
    WalkParameters usual =
        new WalkParameters(
            nodes,
            faults,
            perKey,
            space.drawn(space.target(1, nodes), random.split()),
            world(space, random.split()).with(space.world()),
            random.nextLong(1, Integer.MAX_VALUE),
            space.namedWalk().map(WalkText::load).orElse(0));
    return space.isOfJavaPrograms() && space.isGeneral() ? usual.widened(space, random) : usual;
  }

  /** Gives some walks a single node, many writes, or faults that take no node out. */
  private WalkParameters widened(ExplorationSpace space, SplittableRandom random) {
    boolean isAlone = random.nextInt(10) == 0 && space.mayRunAlone();
    int writes =
        random.nextInt(8) > 0 || isAlone || space.hasTestCommands()
            ? 0
            : random.nextInt(8) > 0 ? WalkText.SMALL_LOAD : LARGE_LOAD;
    List<String> all =
        isAlone ? faults(space.withNodes(1).walkFaults(), random) : new ArrayList<>(faults);
    if (random.nextInt(5) == 0) {
      space.otherWalkFaults(isAlone ? 1 : nodes).stream()
          .filter(any -> random.nextBoolean())
          .forEach(all::add);
    }
    Target tuned = isAlone ? space.drawn(space.target(1, 1), random) : target;
    // By default, few systems take a snapshot after so few writes.
    for (int tries = writes > 0 ? 4 : 0; tries > 0; tries--) {
      Target other = space.drawn(space.target(1, nodes), random);
      tuned = other.settings().changes().size() > tuned.settings().changes().size() ? other : tuned;
    }
    return new WalkParameters(isAlone ? 1 : nodes, all, perKey, tuned, world, seed, writes);
  }

  TrialPlan plan(ExplorationSpace space, SeedPath.Kind kind) {
    if (kind == SeedPath.Kind.ELECTIONS) {
      return ofElections(space);
    }
    boolean isLong = kind == SeedPath.Kind.LONG;
    WalkActionDraw actions = WalkActionDraw.of(space, target, nodes, seed);
    Optional<WorkloadPlan> drawn =
        WorkloadDraw.draw(space, target, nodes, new SplittableRandom(~seed));
    // Only in a burst do the transactions of a walk overlap.
    boolean needsBurst =
        space.isOfJavaPrograms()
            && TransactionWorkloads.contains(drawn.orElse(space.workload()).name());
    WalkText walk =
        new WalkText(
            isLong ? Integer.MAX_VALUE : kind == SeedPath.Kind.SHORT ? ROUNDS_OF_SHORT : ROUNDS,
            Stream.concat(actions.faults().stream(), isLong ? faultsOfLong(space) : faults.stream())
                .toList(),
            isLong ? WalkText.Kind.LONG : WalkText.Kind.ROUNDS,
            needsBurst ? WalkText.SMALL_LOAD : load);
    TrialPlan usual = plan(space, walk).with(actions.target()).with(worldOf(walk, space));
    TrialPlan plan = drawn.map(other -> usual.change().workload(other).plan()).orElse(usual);
    return space.hasActions() && plan.workload() instanceof WatchWorkload
        ? plan.with(WalkActionDraw.varied(plan.target(), ActionVariation.Use.WATCH, seed))
        : plan;
  }

  /**
   * A walk of elections combines cuts, restarts and delays, so it gets every one that is allowed.
   */
  private TrialPlan ofElections(ExplorationSpace space) {
    WalkActionDraw actions = WalkActionDraw.of(space, target, nodes, seed);
    List<String> all =
        Stream.concat(
                actions.faults().stream().filter(ActionFault.word(ActionFault.MEMBERS)::equals),
                space.walkFaults().stream()
                    .filter(fault -> WalkText.WAYS.contains(fault) || SLOWING.contains(fault)))
            .toList();
    return plan(space, new WalkText(WalkText.ROUNDS_OF_ELECTIONS, all, WalkText.Kind.ELECTIONS, 0))
        .with(actions.target());
  }

  TrialPlan plan(ExplorationSpace space, WalkText walk) {
    boolean elects = walk.kind() == WalkText.Kind.ELECTIONS;
    int clients = elects ? WalkText.CLIENTS_OF_ELECTIONS : 2;
    // Elections leave many writes without an answer, which could explain any value of a shared key.
    int operations = elects && space.workload() instanceof RegisterWorkload ? 1 : perKey;
    return Trial.named("explore")
        .target(target)
        .on(world)
        .nodes(nodes)
        .workload(space.workload(Map.of("keys", 1, "ops-per-key", operations)))
        .nemesis(NemesisText.of(walk, space.known(), RoleTarget.aims(target)))
        .timeLimit(Duration.ofHours(1))
        .clients(clients * RoleTarget.servingClients(target, target.nodeNames(nodes)).size())
        .clientTimeout(
            Duration.ofSeconds(faults.stream().allMatch(WalkText.WAYS::contains) ? 2 : 6))
        .checkTimeout(Duration.ofSeconds(10))
        .seed(seed)
        .plan();
  }

  /** A quarter of the walks with power failures get a disk that undoes unsynced renames. */
  private Environment worldOf(WalkText walk, ExplorationSpace space) {
    return space.isOfJavaPrograms() && walk.faults().contains("power") && seed % 4 == 0
        ? world.with(Map.of(DiskModel.SETTING, DiskModel.POSIX.toString())).with(space.world())
        : world;
  }

  /**
   * A search has few long walks, so each gets connection resets and every fault that takes a node
   * out.
   */
  private Stream<String> faultsOfLong(ExplorationSpace space) {
    List<String> all = new ArrayList<>(faults);
    space.walkFaults().stream().filter(WalkText.WAYS::contains).forEach(all::add);
    if (space.isGeneral()
        && space.isOfJavaPrograms()
        && ExplorationSpace.promises(target, space.known(), RESET)) {
      all.add(RESET);
    }
    return all.stream().distinct();
  }

  /** Draws only a few kinds of fault, so that a trial injects each of them often. */
  private static List<String> faults(List<String> from, SplittableRandom random) {
    List<String> faults = new ArrayList<>();
    while (faults.stream().noneMatch(WalkText.WAYS::contains)) {
      faults.clear();
      for (String fault : from) {
        int oneIn =
            switch (fault) {
              case "disk:full", "disk:eio" -> 10;
              case "pause", "delay" -> 4;
              default -> 2;
            };
        if (random.nextInt(oneIn) == 0) {
          faults.add(fault);
        }
      }
    }
    return faults;
  }

  private static Environment world(ExplorationSpace space, SplittableRandom random) {
    if (SystemProbe.isSkipped(space)) {
      // No probe has measured what they cost.
      return SimEnvironment.drawnForPrograms(random)
          .with(Map.of(WorldSettings.STEPS, ProgramWorld.DEFAULT.steps()));
    }
    return space.isOfJavaPrograms()
        ? SimEnvironment.drawnForPrograms(random)
        : new SimEnvironment();
  }
}
