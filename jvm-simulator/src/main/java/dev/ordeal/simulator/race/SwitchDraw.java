package dev.ordeal.simulator.race;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;

/**
 * Draws switches while a long simulation runs, at a few of the places that have had a conflict.
 * Each stops the next passes. A frequent place has used them up at once, so rare places get the
 * time.
 */
final class SwitchDraw {
  private static final int ONE_PLACE_IN = 16;
  private static final int MOST = 40;
  private static final int MOST_STEPS = 6;
  private static final long[] LENGTHS = {2_000_000, 20_000_000, 200_000_000};

  /** All stops of a switch together take no longer, so that they cannot look like a stall. */
  private static final long TOTAL_NANOS = 1_000_000_000;

  private final long seed;
  private int drawn;

  SwitchDraw(long seed) {
    this.seed = seed;
  }

  boolean isDone() {
    return drawn == MOST;
  }

  Optional<Switch> at(PlaceState at, Conflict conflict) {
    if (isDone() || !at.switches.isEmpty()) {
      return Optional.empty();
    }
    SplittableRandom random =
        new SplittableRandom(
            seed * 1_000_003 + at.place.location().hashCode() + 31L * at.place.member().hashCode());
    long nanos = LENGTHS[random.nextInt(LENGTHS.length)];
    if (random.nextInt(ONE_PLACE_IN) != 0 || conflict.gapNanos() > nanos) {
      return Optional.empty();
    }
    drawn++;
    return Optional.of(
        new Switch(
            at.place,
            conflict.hasSteps() && random.nextBoolean()
                ? OptionalInt.of(1 + random.nextInt(MOST_STEPS))
                : OptionalInt.empty(),
            at.passes + 1,
            at.passes + TOTAL_NANOS / nanos,
            nanos,
            random.nextBoolean() ? Optional.of(conflict.later()) : Optional.empty()));
  }
}
