package dev.ordeal.harness.walk;

import static dev.ordeal.harness.walk.Rounds.without;

import dev.ordeal.harness.walk.WalkStep.Part;
import dev.ordeal.harness.walk.WalkStep.Way;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A round of several terms with no repair between them. In each, a bare majority with the nodes
 * that missed the last term holds an election. Slow links make each message take one hop of known
 * length, so that the term can end between any two of them.
 */
final class Succession extends LeaderRound {
  /** {@link WalkStep.AwaitElection} ends within the first hop, and two fit into usual time-outs. */
  private static final long HOP_NANOS = 50 * MILLI;

  private static final WalkStep HOP = new WalkStep.Wait(HOP_NANOS);

  /** A node also syncs when it starts or steps down, and votes may be split. */
  private static final int WAITS_MAX = 5;

  /** How far a candidate gets. */
  private enum Stage {
    /** The votes are in flight. A cut holds them back until a later term. */
    VOTED,
    /** It has won, and no other node knows. */
    ELECTED,
    /** The voters have acknowledged its first entries. */
    COPYING,
    /** It has answered clients. */
    SERVING
  }

  private final UnaryOperator<List<String>> firstQuorum;
  private final boolean interrupts;
  private int termsLeft;

  /** Begins a round; {@code firstQuorum} picks a bare majority from nodes in a preferred order. */
  Succession(
      List<String> nodes,
      Walk.Position position,
      StepDraw draw,
      UnaryOperator<List<String>> firstQuorum) {
    super(nodes, position, draw);
    this.firstQuorum = firstQuorum;
    this.interrupts = draw.oneIn(2);
    this.termsLeft = 3 + draw.below(3);
    phase = () -> watch(leader -> depose(leader, Stage.SERVING));
  }

  private List<WalkStep> depose(List<String> leader, Stage reached) {
    List<String> in = position.in();
    List<String> order = draw.shuffled(nodes);
    // A leader that restarts and stays is the only source of its last writes.
    boolean stays = reached == Stage.SERVING && draw.mayRestart() && draw.oneIn(5);
    order.sort(
        Comparator.<String, Boolean>comparing(in::contains)
            .thenComparing(node -> leader.contains(node) != stays));
    List<String> next = firstQuorum.apply(order);
    List<String> leaving = without(in, next);
    List<String> coming = without(next, in);
    List<String> voters = without(next, coming);

    List<WalkStep> steps = new ArrayList<>();
    if (!leaving.isEmpty()) {
      // Only a cut lets the leader go on, and keeps its messages for later.
      boolean cuts = draw.allows(Way.CUT) && !draw.oneIn(reached == Stage.SERVING ? 4 : 8);
      steps.add(new WalkStep.Out(cuts ? Way.CUT : draw.way(), leaving));
    }
    if (!stays && reached != Stage.VOTED) {
      // Only the leader stores these. One of its clients stays free for a read.
      steps.addAll(
          Collections.nCopies(
              draw.oneIn(3) ? draw.below(3) : WalkText.CLIENTS_OF_ELECTIONS - 1,
              new WalkStep.Send(true, leader)));
    }
    if (draw.has(Part.LINKS)) {
      steps.add(new WalkStep.Slow(Part.LINKS, nodes, HOP_NANOS));
    }
    List<String> restarting = new ArrayList<>();
    if (draw.mayRestart()) {
      restarting.addAll(stays || draw.below(5) < 3 ? voters : List.of());
      restarting.addAll(draw.oneIn(3) ? coming : List.of());
    }
    if (!restarting.isEmpty()) {
      steps.add(new WalkStep.Out(draw.restartIfAny(), restarting));
    }
    steps.addAll(back(Stream.concat(restarting.stream(), coming.stream()).distinct().toList()));
    Stage goal = nextGoal(reached);
    phase = () -> awaitCandidate(goal, WAITS_MAX);
    return steps;
  }

  /**
   * Nodes that start together often stand for election together. Mostly the last one comes late.
   */
  private List<WalkStep> back(List<String> some) {
    int last = some.size() - 1;
    if (last < 0) {
      return List.of(HOP);
    }
    return last == 0 || draw.oneIn(5)
        ? List.of(new WalkStep.Back(some), HOP)
        : List.of(
            new WalkStep.Back(some.subList(0, last)),
            new WalkStep.Wait((4 + draw.below(8)) * HOP_NANOS),
            new WalkStep.Back(List.of(some.get(last))),
            HOP);
  }

  /** The damage of an interrupted term shows only if another one commits writes. */
  private Stage nextGoal(Stage reached) {
    if (--termsLeft == 0 || !interrupts || (reached != Stage.SERVING && !draw.oneIn(3))) {
      return Stage.SERVING;
    }
    return reached == Stage.ELECTED || draw.oneIn(5)
        ? Stage.COPYING
        : draw.any(List.of(Stage.VOTED, Stage.ELECTED));
  }

  /** The candidate is the first node to store a new term, and its voters do so one hop later. */
  private List<WalkStep> awaitCandidate(Stage goal, int waitsLeft) {
    List<String> in = position.in();
    Function<String, Long> signs = fromNow(position.signOfElection(in));
    LongSupplier active = () -> in.stream().filter(node -> signs.apply(node) > 0).count();
    phase =
        () -> {
          List<String> candidate = busiest(in, signs);
          if (active.getAsLong() == 0) {
            return withoutElection(candidate);
          }
          boolean awaitsWinner = active.getAsLong() > 1 && draw.has(Part.LINKS) && !draw.oneIn(4);
          phase =
              () ->
                  waitsLeft > 1 && (awaitsWinner || active.getAsLong() < Math.min(2, in.size()))
                      ? awaitCandidate(goal, waitsLeft - 1)
                      : takeOver(candidate, goal);
          return List.of(HOP);
        };
    return List.of(new WalkStep.AwaitElection(in));
  }

  /** Seldom demands an answer: where this majority is stuck, every walk would report only that. */
  private List<WalkStep> withoutElection(List<String> any) {
    termsLeft = 0;
    if (draw.oneIn(8)) {
      return takeOver(any, Stage.SERVING);
    }
    phase = List::of;
    return List.of(
        new WalkStep.Fast(), new WalkStep.Send(true, position.in()), HOP, new WalkStep.Back(nodes));
  }

  private List<WalkStep> takeOver(List<String> candidate, Stage goal) {
    List<String> in = position.in();
    phase = termsLeft == 0 ? List::of : () -> depose(candidate, goal);
    WalkStep read = new WalkStep.Send(false, candidate);
    return switch (goal) {
      case VOTED -> more();
      case ELECTED -> List.of(HOP);
      case COPYING ->
          List.of(
              HOP,
              read,
              new WalkStep.AwaitElection(in.size() > 1 ? without(in, candidate) : in),
              HOP);
      case SERVING -> {
        List<WalkStep> steps =
            new ArrayList<>(
                List.of(
                    HOP,
                    read,
                    HOP,
                    HOP,
                    read,
                    new WalkStep.Fast(),
                    new WalkStep.Read(candidate),
                    new WalkStep.Write(candidate)));
        List<String> out = without(nodes, in);
        if (!out.isEmpty()) {
          // An earlier leader may answer now, or when its pause ends.
          steps.add(new WalkStep.Read(out));
        }
        // An isolated candidate raises its term meanwhile.
        steps.add(draw.oneIn(2) ? HOP : new WalkStep.Wait(3_000 * MILLI));
        yield steps;
      }
    };
  }
}
