package dev.ordeal.runner.walk;

import dev.ordeal.runner.walk.WalkStep.Way;
import java.util.List;

/**
 * Divides a long walk in two halves of equal {@link Walk.Position#cost}. One has the first start
 * and the faults that end a process, and the other has the remaining faults.
 */
final class Halves {
  /** Ends a half whose rounds cost little, or are not counted, as on real nodes. */
  private static final int ROUNDS_MAX = 60;

  private final List<Way> all;
  private boolean restarts;
  private long startCost;
  private int begun;
  private long lastCost;
  private int lastRound;

  /** Either half may come first, since a failure in it ends the walk. */
  Halves(List<Way> all, boolean restartsFirst) {
    this.all = all;
    this.restarts = !restartsFirst;
  }

  /** Takes the cost and the rounds so far, and begins the next half if that is due. */
  void advance(long cost, int rounds) {
    if (cost >= lastCost || rounds >= lastRound) {
      startCost = begun++ == 0 ? cost : startCost;
      restarts = !restarts;
      lastCost = cost + WalkText.COST_OF_LONG / 2 + (restarts ? 0 : startCost);
      lastRound = rounds + ROUNDS_MAX;
    }
  }

  boolean areOver() {
    return begun > 2;
  }

  /** Returns the ways of the present half, or all if the walk has none for it. */
  List<Way> ways() {
    List<Way> own =
        all.stream().filter(way -> (way != Way.CUT && way != Way.PAUSE) == restarts).toList();
    return own.stream().allMatch(Way::isOfDisk) ? all : own;
  }
}
