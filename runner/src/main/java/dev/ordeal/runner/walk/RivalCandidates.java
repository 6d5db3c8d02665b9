package dev.ordeal.runner.walk;

import static dev.ordeal.runner.walk.Rounds.without;

import dev.ordeal.nemesis.Faults;
import dev.ordeal.nemesis.Grudge;
import dev.ordeal.nemesis.PartitionFault;
import dev.ordeal.runner.walk.WalkStep.Part;
import dev.ordeal.runner.walk.WalkStep.Way;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * A round in which two sides that cannot hear each other ask the same voter at the same time. The
 * voter has missed a write, so it cannot win itself. It is paused while both sides stand, and so
 * finds their requests together, whatever the system's time-outs are.
 */
final class RivalCandidates extends LeaderRound {
  /** Keeps the first side from winning before the second has asked. */
  private static final long HOP_NANOS = 20 * MILLI;

  /** Long enough for most nodes to listen, to stand for election, or to end one. */
  private static final WalkStep WHILE = new WalkStep.Wait(2_000 * MILLI);

  RivalCandidates(List<String> nodes, Walk.Position position, StepDraw draw) {
    super(nodes, position, draw);
    phase = () -> watch(this::split);
  }

  static boolean isPossible(StepDraw draw) {
    return draw.allows(Way.CUT) && draw.allows(Way.PAUSE) && draw.mayRestart();
  }

  private List<WalkStep> split(List<String> leader) {
    List<String> voter = List.of(draw.any(without(nodes, leader)));
    List<String> rivals = draw.shuffled(without(nodes, voter));
    List<String> left = rivals.subList(0, rivals.size() / 2);
    List<String> right = without(rivals, left);
    List<WalkStep> steps =
        new ArrayList<>(
            List.of(
                new WalkStep.Out(draw.restartIfAny(), voter),
                new WalkStep.Write(leader),
                new WalkStep.Out(draw.restartIfAny(), rivals),
                new WalkStep.Back(voter),
                WHILE,
                new WalkStep.Out(Way.PAUSE, voter),
                cutBetween(left, right),
                new WalkStep.Back(rivals)));
    steps.addAll(Collections.nCopies(2 + draw.below(3), WHILE));
    if (draw.has(Part.LINKS)) {
      steps.add(new WalkStep.Slow(Part.LINKS, voter, HOP_NANOS));
    }
    steps.addAll(List.of(new WalkStep.Back(voter), WHILE));
    phase = () -> write(voter, left, right);
    return steps;
  }

  /** No step waits for an answer here, since a system need not serve across such a cut. */
  private List<WalkStep> write(List<String> voter, List<String> left, List<String> right) {
    List<String> rivals = without(nodes, voter);
    Function<String, Long> stores = fromNow(position.signOfElection(rivals));
    phase =
        () ->
            left.containsAll(busiest(rivals, stores))
                ? changeSides(voter, left, right)
                : changeSides(voter, right, left);
    List<WalkStep> steps = new ArrayList<>(writes(Term.MANY, rivals));
    steps.add(new WalkStep.Wait(20 * HOP_NANOS));
    return steps;
  }

  /** A voter that has elected both sides may follow only the first, until it restarts. */
  private List<WalkStep> changeSides(
      List<String> voter, List<String> winners, List<String> losers) {
    phase = List::of;
    return List.of(
        new WalkStep.Out(Way.CUT, winners),
        new WalkStep.Fast(),
        new WalkStep.Out(draw.restartIfAny(), voter),
        new WalkStep.Back(voter),
        new WalkStep.Read(losers),
        new WalkStep.Write(losers));
  }

  /** The cut lasts until the next {@link WalkStep.Fast}. */
  private static WalkStep cutBetween(List<String> left, List<String> right) {
    Grudge grudge = Grudge.between(List.of(left, right));
    String what = String.join(" ", left) + " | " + String.join(" ", right);
    return new WalkStep.Inject(
        Faults.BUILT_IN.family(PartitionFault.FAMILY),
        Faults.BUILT_IN.repeat(PartitionFault.FAMILY, what, Map.of("deaf", grudge.toJson())));
  }
}
