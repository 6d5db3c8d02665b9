package dev.ordeal.runner.walk;

import dev.ordeal.runner.walk.WalkStep.Part;
import dev.ordeal.runner.walk.WalkStep.Procedure;
import dev.ordeal.runner.walk.WalkStep.Way;
import dev.ordeal.simulator.event.ProgramEvent.Kind;
import java.util.ArrayList;
import java.util.List;

/** A round that finds the leader and takes it out, so that the others elect a new one. */
final class Deposition extends LeaderRound {

  /** Far longer than a node needs to handle a message, and far shorter than its time-outs. */
  private static final long HOP_NANOS = 20 * MILLI;

  private static final WalkStep HOP = new WalkStep.Wait(HOP_NANOS);
  private static final EventKind ANSWER = new EventKind(true, Kind.SEND, "*");

  private Deposition(List<String> nodes, Walk.Position position, StepDraw draw) {
    super(nodes, position, draw);
  }

  /**
   * Takes the leader out while answers to it are in flight. As soon as the others have written, the
   * old leader gets a request and then those old answers, before it has had time to step down.
   */
  static Deposition ofLeader(List<String> nodes, Walk.Position position, StepDraw draw) {
    Deposition round = new Deposition(nodes, position, draw);
    round.phase = () -> round.watch(round::interrupt);
    return round;
  }

  /**
   * Lets the leader and one follower store writes that the others then replace. This needs five
   * nodes, because in a cluster of three those two are a majority and would commit the writes.
   */
  static Deposition ofMinority(List<String> nodes, Walk.Position position, StepDraw draw) {
    Deposition round = new Deposition(nodes, position, draw);
    round.phase = () -> round.watch(round::outvote);
    return round;
  }

  /** Takes the leader out during two overlapping changes of members. */
  static Deposition ofRemovals(List<String> nodes, Walk.Position position, StepDraw draw) {
    Deposition round = new Deposition(nodes, position, draw);
    round.phase = () -> round.watch(round::shrink);
    return round;
  }

  /**
   * Partitions the nodes instead of killing them, because a restart would clear the follower's
   * in-memory state for the replaced writes.
   */
  private List<WalkStep> outvote(List<String> leader) {
    phase = List::of;
    List<String> others = draw.shuffled(nodes);
    others.removeAll(leader);
    List<String> minority = List.of(leader.get(0), others.remove(0));
    WalkStep unconfirmed = new WalkStep.Send(true, leader);
    return List.of(
        new WalkStep.Out(Way.CUT, others),
        unconfirmed,
        HOP,
        unconfirmed,
        HOP,
        new WalkStep.Out(Way.CUT, minority),
        new WalkStep.Back(others),
        new WalkStep.Write(others),
        new WalkStep.Back(minority),
        new WalkStep.Read(minority));
  }

  /**
   * Asks for two removals at once, and cuts the leader off a few messages later, often after two
   * round trips. A leader that has begun both counts too small a majority.
   */
  private List<WalkStep> shrink(List<String> leader) {
    phase = List::of;
    List<String> others = Rounds.without(draw.shuffled(nodes), leader);
    List<String> leaving = others.subList(0, 2);
    WalkStep unconfirmed = new WalkStep.Send(true, nodes);
    return List.of(
        new WalkStep.Slow(Part.LINKS, leader, HOP_NANOS),
        // A busy leader puts the requests that follow into one batch.
        new WalkStep.Send(true, leader),
        new WalkStep.Wait(HOP_NANOS / 4),
        new WalkStep.Operate(Procedure.SEND_REMOVE, leaving),
        new WalkStep.Wait((draw.oneIn(2) ? 4 : draw.below(6)) * HOP_NANOS + HOP_NANOS * 3 / 4),
        new WalkStep.Out(Way.CUT, leader),
        new WalkStep.Fast(),
        unconfirmed,
        new WalkStep.AwaitElection(others),
        unconfirmed,
        HOP,
        new WalkStep.Back(leader),
        new WalkStep.Operate(Procedure.ADD, leaving),
        new WalkStep.Read(nodes));
  }

  /** Injects the fault between two messages of a request. */
  private List<WalkStep> interrupt(List<String> leader) {
    boolean cuts = draw.has(Way.CUT) && !(draw.has(Way.PAUSE) && draw.oneIn(3));
    WalkStep.Out fault = new WalkStep.Out(cuts ? Way.CUT : Way.PAUSE, leader);
    List<String> others = nodes.stream().filter(node -> !leader.contains(node)).toList();
    boolean writes = draw.oneIn(4);
    int hops = draw.oneIn(4) ? draw.below(4) : 1;
    phase = () -> isolate(fault, others);
    if (draw.has(Part.LINKS)) {
      return List.of(
          new WalkStep.Slow(Part.LINKS, leader, HOP_NANOS),
          new WalkStep.Send(writes, leader),
          new WalkStep.Wait(hops * HOP_NANOS + HOP_NANOS / 2),
          fault,
          new WalkStep.Fast());
    }
    if (position.eventKinds().isEmpty() || hops == 0) {
      return draw.underWay(writes, leader);
    }
    List<WalkStep> steps = new ArrayList<>();
    others.forEach(node -> steps.add(new WalkStep.AtEvent(node, ANSWER, 1, fault)));
    steps.addAll(List.of(new WalkStep.Send(writes, leader), HOP));
    return steps;
  }

  /** A write before the election would be forwarded to the old leader, and wait there too long. */
  private List<WalkStep> isolate(WalkStep.Out fault, List<String> others) {
    position.removeTraps();
    phase = () -> overtake(fault.nodes(), others);
    WalkStep await = new WalkStep.AwaitElection(others);
    return position.in().containsAll(fault.nodes()) ? List.of(fault, await) : List.of(await);
  }

  private List<WalkStep> overtake(List<String> leader, List<String> others) {
    phase = List::of;
    return List.of(
        new WalkStep.Write(draw.shuffled(others)),
        draw.oneIn(4) ? new WalkStep.Write(leader) : new WalkStep.Read(leader),
        new WalkStep.Back(leader),
        new WalkStep.Read(leader));
  }
}
