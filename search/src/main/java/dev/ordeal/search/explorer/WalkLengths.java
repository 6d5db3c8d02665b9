package dev.ordeal.search.explorer;

import dev.ordeal.runner.Course;
import dev.ordeal.runner.scenario.RunOutcome;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.runner.walk.WalkText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/**
 * Chooses how long the walks of a search are: long where the probe has counted costly restarts, and
 * short where time is scarce. With a number of trials, the machine's speed changes no choice.
 */
final class WalkLengths {
  /** In steps of the simulator and system calls. */
  private static final long COSTLY_RESTART = 20_000;

  /**
   * Walks are short if one takes longer than this, and the search would afford fewer than a dozen.
   */
  private static final Duration SLOW_WALK = Duration.ofSeconds(40);

  /** Empty where restarts are cheap. */
  private OptionalDouble probesPerLongWalk = OptionalDouble.empty();

  private Duration probeTime = Duration.ZERO;
  private Duration walkTime = Duration.ZERO;
  private Optional<Duration> longestWalk = Optional.empty();

  /** When the first walk was chosen. */
  private OptionalLong begunNanos = OptionalLong.empty();

  /** The probe boots afresh, so it cannot check this shortcut in place of a long walk. */
  private boolean mayKeepDisks;

  void learn(RunOutcome probe) {
    mayKeepDisks = FreshBoots.canKeepDisks(probe.plan());
    List<Course.Taken> steps = probe.run().map(run -> run.course().steps()).orElse(List.of());
    if (!steps.isEmpty() && restartCost(probe, steps) >= COSTLY_RESTART) {
      double cost = 2 * steps.get(0).cost() + WalkText.COST_OF_LONG;
      probesPerLongWalk = OptionalDouble.of(cost / steps.get(steps.size() - 1).cost());
    }
  }

  /**
   * Returns the mean cost from the return of a killed node to the next fault. If the probe has
   * ended before that, a node's share of the first start stands in.
   */
  private static double restartCost(RunOutcome probe, List<Course.Taken> taken) {
    List<WalkStep> steps = probe.scenario().steps();
    LongStream.Builder costs = LongStream.builder();
    boolean isKilled = false;
    int back = 0;
    for (int i = 0, out = 0; i < steps.size(); i++) {
      if (steps.get(i) instanceof WalkStep.Back) {
        back = i;
      } else if (steps.get(i) instanceof WalkStep.Out fault) {
        if (isKilled && back > out) {
          costs.add(taken.get(i).cost() - taken.get(back).cost());
        }
        isKilled = fault.way() == WalkStep.Way.KILL;
        out = i;
      }
    }
    return costs.build().average().orElse((double) taken.get(0).cost() / probe.plan().nodes());
  }

  /** The probe and a short walk take about a third of a walk. */
  void took(SeedPath path, boolean hasFewNodes, Duration time) {
    if (path.kind() == SeedPath.Kind.PROBE) {
      probeTime = time;
    } else if (path.kind() == SeedPath.Kind.LONG) {
      longestWalk = Optional.of(longestWalk.filter(most -> most.compareTo(time) > 0).orElse(time));
    }
    if (path.walks() && !hasFewNodes) {
      boolean isPart = path.kind() == SeedPath.Kind.SHORT || path.kind() == SeedPath.Kind.PROBE;
      walkTime = walkTime.plus(time.multipliedBy(isPart ? 3 : 1)).dividedBy(2);
    }
  }

  static boolean isCounted(Explorer.Bounds bounds) {
    return bounds.seeds() < Integer.MAX_VALUE;
  }

  /** Returns how many walks fit into the whole search. */
  long affordable(Explorer.Bounds bounds) {
    return isCounted(bounds)
        ? bounds.seeds()
        : bounds.time().toMillis() / Math.max(1, walkTime.toMillis());
  }

  boolean areTooSlow(Explorer.Bounds bounds) {
    return !isCounted(bounds) && walkTime.compareTo(SLOW_WALK) > 0 && affordable(bounds) < 12;
  }

  private boolean fitsLongWalk(Explorer.Bounds bounds) {
    begunNanos = OptionalLong.of(begunNanos.orElseGet(System::nanoTime));
    long left = bounds.time().toNanos() - (System.nanoTime() - begunNanos.getAsLong());
    if (longestWalk.isPresent()) {
      return longestWalk.get().toNanos() < left;
    }
    // A pass needs a repeat without shortcuts, and the first walk may stay the only one.
    double walk = probesPerLongWalk.orElseThrow();
    return (walk + (mayKeepDisks ? walk : 1)) * probeTime.toNanos() < left;
  }

  /** A single node gets no long walk, because cuts and pauses test little there. */
  SeedPath.Kind next(Explorer.Bounds bounds, int nodes) {
    if (nodes > 1 && probesPerLongWalk.isPresent() && (isCounted(bounds) || fitsLongWalk(bounds))) {
      return SeedPath.Kind.LONG;
    }
    return areTooSlow(bounds) ? SeedPath.Kind.SHORT : SeedPath.Kind.WALK;
  }
}
