package dev.ordeal.runner.walk;

import static dev.ordeal.runner.walk.Rounds.without;

import dev.ordeal.runner.walk.Term.Restart;
import dev.ordeal.runner.walk.Term.Stage;
import dev.ordeal.runner.walk.WalkStep.Part;
import dev.ordeal.runner.walk.WalkStep.Way;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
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
  /** Longer than {@link WalkStep.AwaitElection} takes to react. */
  private static final long HOP_NANOS = 50 * MILLI;

  /** A leader with time-outs of 150 ms loses its majority on the longer hop, before it commits. */
  private static final long SHORT_HOP_NANOS = 20 * MILLI;

  private static final WalkStep HOP = new WalkStep.Wait(HOP_NANOS);

  /** TCP needs this long after a heal to deliver the messages that the cut held back. */
  private static final WalkStep RETRANSMISSION = new WalkStep.Wait(250 * MILLI);

  /** A node also syncs when it starts or steps down, and votes may be split. */
  private static final int WAITS_MAX = 5;

  private final UnaryOperator<List<String>> firstQuorum;
  private final Iterator<Term> terms;
  private final boolean delaysVotes;

  /** Begins a round; {@code firstQuorum} picks a bare majority from nodes in a preferred order. */
  Succession(
      List<String> nodes,
      Walk.Position position,
      StepDraw draw,
      UnaryOperator<List<String>> firstQuorum,
      List<Term> terms) {
    super(nodes, position, draw);
    this.firstQuorum = firstQuorum;
    this.terms = terms.iterator();
    this.delaysVotes = terms.stream().anyMatch(term -> term.end() == Stage.VOTED);
    phase = () -> watch(terms.get(0).end() == Stage.SERVING ? this::depose : this::leaveBehind);
  }

  /**
   * Lets a minority miss a write, so that only one node of the next majority can win. A split vote
   * would leave no winner to interrupt.
   */
  private List<WalkStep> leaveBehind(List<String> leader) {
    List<String> order = draw.shuffled(nodes);
    order.sort(Comparator.comparing(node -> !leader.contains(node)));
    List<String> behind = without(nodes, firstQuorum.apply(order));
    phase = () -> depose(leader);
    return behind.isEmpty()
        ? more()
        : List.of(new WalkStep.Out(draw.restartIfAny(), behind), new WalkStep.Write(leader), HOP);
  }

  private List<WalkStep> depose(List<String> leader) {
    if (!terms.hasNext()) {
      return deliverVotes();
    }
    Term term = terms.next();
    Restart restart = draw.mayRestart() ? term.restart() : Restart.NONE;
    boolean stays = restart == Restart.LEADER;
    List<String> in = position.in();
    List<String> order = draw.shuffled(nodes);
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
      boolean cuts = draw.allows(Way.CUT) && !draw.oneIn(5);
      steps.add(new WalkStep.Out(cuts ? Way.CUT : draw.way(), leaving));
    }
    if (!stays && term.uncommitted() > 0) {
      if (leaving.containsAll(leader)) {
        draw.overwrite(leader).ifPresent(steps::add);
      }
      steps.addAll(writes(term.uncommitted(), leader));
      if (term.end() == Stage.ELECTED && draw.allows(Way.PAUSE) && leaving.containsAll(leader)) {
        // The old leader cannot step down then, and so meets a voter that has a later term.
        steps.add(new WalkStep.Out(Way.PAUSE, leader));
      }
    }
    if (draw.has(Part.LINKS)) {
      steps.add(new WalkStep.Slow(Part.LINKS, nodes, HOP_NANOS));
    }
    List<String> restarting =
        switch (restart) {
          case NONE -> List.of();
          case VOTERS, LEADER -> voters;
          case ALL -> next;
        };
    if (!restarting.isEmpty()) {
      steps.add(new WalkStep.Out(draw.restartIfAny(), restarting));
    }
    steps.addAll(back(Stream.concat(restarting.stream(), coming.stream()).distinct().toList()));
    phase = () -> awaitCandidate(term.end(), WAITS_MAX);
    return steps;
  }

  /**
   * Ends the round. A candidate that wrongly wins with old votes does harm only if it gets writes.
   */
  private List<WalkStep> deliverVotes() {
    phase = List::of;
    List<String> out = without(nodes, position.in());
    List<WalkStep> steps = new ArrayList<>();
    if (delaysVotes && !out.isEmpty()) {
      steps.addAll(List.of(new WalkStep.Back(out), RETRANSMISSION));
      steps.addAll(writes(Term.MANY, out));
      steps.add(new WalkStep.Read(out));
    }
    return steps;
  }

  /** Usually delays the last node, because nodes that start together often split the vote. */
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

  /** The candidate is the first node to store a new term, and its voters do so one hop later. */
  private List<WalkStep> awaitCandidate(Stage goal, int waitsLeft) {
    List<String> in = position.in();
    Function<String, Long> signs = fromNow(position.signOfElection(in));
    LongSupplier active = () -> in.stream().filter(node -> signs.apply(node) > 0).count();
    phase =
        () -> {
          List<String> candidate = busiest(in, signs);
          if (active.getAsLong() == 0) {
            return withoutElection();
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

  /**
   * Ends the round. It seldom waits for an answer: if a system often stalls here, that failure
   * would end every walk and hide all others.
   */
  private List<WalkStep> withoutElection() {
    phase = List::of;
    if (draw.oneIn(8)) {
      return List.of(new WalkStep.Fast(), new WalkStep.Write(position.in()));
    }
    return List.of(
        new WalkStep.Fast(), new WalkStep.Send(true, position.in()), HOP, new WalkStep.Back(nodes));
  }

  private List<WalkStep> takeOver(List<String> candidate, Stage goal) {
    List<String> in = position.in();
    phase = () -> depose(candidate);
    return switch (goal) {
      case VOTED -> more();
      case ELECTED -> List.of(HOP);
      case COPYING ->
          List.of(
              HOP,
              new WalkStep.Send(false, candidate),
              new WalkStep.AwaitElection(in.size() > 1 ? without(in, candidate) : in),
              HOP);
      case CONFIRMED -> {
        List<WalkStep> steps = shortHops();
        steps.add(new WalkStep.Write(candidate));
        yield steps;
      }
      case SERVING -> {
        List<WalkStep> steps = shortHops();
        if (draw.has(Part.DISK) && !draw.oneIn(4)) {
          // The new leader can then answer a read before it has committed anything.
          steps.add(new WalkStep.Slow(Part.DISK, in, 2 * SHORT_HOP_NANOS));
        }
        steps.addAll(
            List.of(
                new WalkStep.AwaitRead(in),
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

  private List<WalkStep> shortHops() {
    return new ArrayList<>(
        draw.has(Part.LINKS)
            ? List.of(new WalkStep.Slow(Part.LINKS, nodes, SHORT_HOP_NANOS))
            : List.of());
  }
}
