package dev.ordeal.harness.explore;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.environment.Environment;
import dev.ordeal.harness.environment.jvm.ProgramWorld;
import dev.ordeal.harness.environment.sim.SimEnvironment;
import dev.ordeal.harness.plan.NemesisText;
import dev.ordeal.harness.target.ActionVariation;
import dev.ordeal.harness.target.RoleTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.walk.WalkText;
import dev.ordeal.workload.SetWorkload;
import dev.ordeal.workload.WatchWorkload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * The parameters that an exploration varies from walk to walk.
 *
 * @param perKey how many operations each key gets
 */
record WalkParameters(
    int nodes, List<String> faults, int perKey, Target target, Environment world, long seed) {
  private static final int ROUNDS = 12;

  /** One read shows a whole set, and no later write hides a loss, so a walk needs few sets. */
  private static final int ELEMENTS_OF_SET = 500;

  static WalkParameters draw(SplittableRandom random, ExplorationSpace space) {
    int nodes = nodes(space, random);
    List<String> faults = faults(space.walkFaults(), random);
    // On a new key, no later write can hide that this one was lost.
    Set<String> functions = space.workload().draw(0).functions();
    int perKey = random.nextInt(4) == 0 || !functions.contains("read") ? 8 : 1;
    if (space.workload() instanceof SetWorkload) {
      perKey = ELEMENTS_OF_SET;
    }
    return new WalkParameters(
        nodes,
        faults,
        perKey,
        space.drawn(space.target(1, nodes), random.split()),
        world(space, random.split()).with(space.world()),
        random.nextLong(1, Integer.MAX_VALUE));
  }

  /** Returns the same cluster with other steps, and perhaps other faults or another world. */
  WalkParameters changed(SplittableRandom random, ExplorationSpace space) {
    WalkParameters other = draw(random, space);
    int which = random.nextInt(3);
    return new WalkParameters(
        nodes,
        which == 0 ? other.faults : faults,
        perKey,
        target,
        which == 1 ? other.world : world,
        other.seed);
  }

  TrialPlan plan(ExplorationSpace space) {
    WalkActionDraw actions = WalkActionDraw.of(space, target, nodes, seed);
    WalkText walk =
        new WalkText(ROUNDS, Stream.concat(actions.faults().stream(), faults.stream()).toList());
    TrialPlan usual = plan(space, walk).with(actions.target());
    TrialPlan plan =
        WorkloadDraw.draw(space, target, nodes, new SplittableRandom(~seed))
            .map(other -> usual.change().workload(other).plan())
            .orElse(usual);
    return space.hasActions() && plan.workload() instanceof WatchWorkload
        ? plan.with(WalkActionDraw.varied(plan.target(), ActionVariation.Use.WATCH, seed))
        : plan;
  }

  TrialPlan plan(ExplorationSpace space, WalkText walk) {
    return Trial.named("explore")
        .target(target)
        .on(world)
        .nodes(nodes)
        .workload(space.workload(Map.of("keys", 1, "ops-per-key", perKey)))
        .nemesis(NemesisText.of(walk, space.known(), RoleTarget.aims(target)))
        .timeLimit(Duration.ofHours(1))
        .clients(2 * RoleTarget.servingClients(target, target.nodeNames(nodes)).size())
        .clientTimeout(
            Duration.ofSeconds(faults.stream().allMatch(WalkText.WAYS::contains) ? 2 : 6))
        .checkTimeout(Duration.ofSeconds(10))
        .seed(seed)
        .plan();
  }

  /** Orders walks by their number of nodes. */
  static Comparator<SeedPath> smallFirst(ExplorationSpace space) {
    return Comparator.comparingInt(walk -> nodes(space, new SplittableRandom(walk.seed())));
  }

  /** Must be the first draw of a walk, because {@link #smallFirst} repeats it. */
  private static int nodes(ExplorationSpace space, SplittableRandom random) {
    return space.size(random.nextInt(4) == 0 ? 5 : 3);
  }

  /** With few kinds of fault, a trial gets far with each. */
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
    if (space.hasTestCommands()) { // No probe has measured what they cost.
      return SimEnvironment.drawnForPrograms(random)
          .with(Map.of(WorldSettings.STEPS, ProgramWorld.DEFAULT.steps()));
    }
    return space.isOfJavaPrograms()
        ? SimEnvironment.drawnForPrograms(random)
        : new SimEnvironment();
  }
}
