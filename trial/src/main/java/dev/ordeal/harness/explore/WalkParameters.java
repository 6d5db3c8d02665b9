package dev.ordeal.harness.explore;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.environment.sim.SimEnvironment;
import dev.ordeal.harness.plan.NemesisText;
import dev.ordeal.harness.walk.WalkText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** Draws the plan of a walk of an exploration. */
final class WalkParameters {
  private static final int ROUNDS = 12;

  private WalkParameters() {}

  static TrialPlan plan(ExplorationSpace space, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    int nodes = nodes(space, random);
    List<String> faults = faults(space.walkFaults(), random);
    String nemesis = WalkText.WALK + ":" + ROUNDS + "," + String.join(",", faults);
    // On a new key, no later write can hide that this one was lost.
    boolean reads = space.workload().draw(0).functions().contains("read");
    int perKey = random.nextInt(4) == 0 || !reads ? 8 : 1;
    return Trial.named("explore")
        .target(space.drawn(space.target(1, nodes), random.split()))
        .on(world(space, random.split()))
        .nodes(nodes)
        .workload(space.workload(Map.of("keys", 1, "ops-per-key", perKey)))
        .nemesis(NemesisText.parse(nemesis, space.known()))
        .timeLimit(Duration.ofHours(1))
        .clients(2 * nodes)
        .clientTimeout(
            Duration.ofSeconds(faults.stream().allMatch(WalkText.WAYS::contains) ? 2 : 6))
        .checkTimeout(Duration.ofSeconds(10))
        .seed(random.nextLong(1, Integer.MAX_VALUE))
        .plan();
  }

  /** Orders walks by their number of nodes. */
  static Comparator<SeedPath> smallFirst(ExplorationSpace space) {
    return Comparator.comparingInt(walk -> nodes(space, new SplittableRandom(walk.seed())));
  }

  /** Must be the first draw of a walk, because {@link #smallFirst} repeats it. */
  private static int nodes(ExplorationSpace space, SplittableRandom random) {
    return !space.target().replicates() ? 1 : random.nextInt(4) == 0 ? 5 : 3;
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

  private static SimEnvironment world(ExplorationSpace space, SplittableRandom random) {
    return space.isOfJavaPrograms()
        ? SimEnvironment.drawnForPrograms(random)
        : new SimEnvironment();
  }
}
