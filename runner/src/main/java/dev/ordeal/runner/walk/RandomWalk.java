package dev.ordeal.runner.walk;

import dev.ordeal.nemesis.Fault;
import java.util.List;

/**
 * Draws a walk in {@link Rounds}. The usual one chooses who is in, takes the others out, waits
 * until the cluster serves, reads the last writes at every node that is in, and writes a little. It
 * knows nothing of the system.
 *
 * @param groups the sets of nodes that each need a majority
 * @param untilNanos no round begins after this time
 * @param injected the faults for which a walk has no steps of its own
 * @param actions the kinds of action that it takes
 */
public record RandomWalk(
    List<String> nodes,
    List<List<String>> groups,
    WalkText text,
    long untilNanos,
    long seed,
    List<Fault> injected,
    List<String> actions)
    implements Walk {
  /** Creates a walk with only its own faults. */
  public RandomWalk(
      List<String> nodes, List<List<String>> groups, WalkText text, long untilNanos, long seed) {
    this(nodes, groups, text, untilNanos, seed, List.of(), List.of());
  }

  @Override
  public Steps begin(Position position) {
    return new Rounds(this, position);
  }

  @Override
  public boolean guesses() {
    return true;
  }
}
