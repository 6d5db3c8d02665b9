package dev.ordeal.runner.walk;

import dev.ordeal.runner.walk.WalkStep.Way;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * The events at which a walk injects a fault. They follow from its seed alone, so a search can aim
 * a walk by choosing the seed, and that seed replays it.
 *
 * @param ways the walk's faults
 */
public record Aims(long seed, List<Way> ways) {
  /** The maximum number of faults in a sweep. */
  public static final int STRIKES_OF_SWEEP = 24;

  /** A seed aims at all events, or at as few as one in 2 to the power of this. */
  private static final int HALVINGS_MAX = 5;

  /** Returns whether the walk aims in every round, and interrupts each restart that follows. */
  public boolean sweeps() {
    return (hash(0) & 1) == 1;
  }

  /** A walk of few rounds is meant to be cheap, and a sweep would end each election early. */
  static int strikesOfSweep(WalkText walk) {
    if (walk.kind() == WalkText.Kind.ELECTIONS) {
      return 0;
    }
    return walk.roundsMax() < 6 ? walk.roundsMax() : STRIKES_OF_SWEEP;
  }

  /** Returns the fault for the first such event, if the walk aims at it. */
  public Optional<Way> at(RoleEvent event) {
    int halvings = (int) (hash(event.kind().concernsFile() ? 1 : 2) % (HALVINGS_MAX + 1));
    long lot = hash(event.hashCode());
    if (Long.numberOfTrailingZeros(lot) < halvings) {
      return Optional.empty();
    }
    Way way = ways.get((int) ((lot >> HALVINGS_MAX) % ways.size()));
    return fits(way, event) ? Optional.of(way) : Optional.empty();
  }

  /** A failing disk changes nothing until the next use of a file. */
  public static boolean fits(Way way, RoleEvent event) {
    return !way.isOfDisk() || event.kind().concernsFile();
  }

  private long hash(int value) {
    return new SplittableRandom(seed + value).nextLong() >>> 1;
  }
}
