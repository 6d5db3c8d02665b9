package dev.ordeal.harness.walk;

import dev.ordeal.harness.walk.WalkStep.Part;
import dev.ordeal.harness.walk.WalkStep.Way;
import dev.ordeal.simulator.event.ProgramEvent.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A round that finds the leader and takes it out, so that the others elect a new one. Each phase
 * depends on the outcome of the previous one; all nodes are in at first.
 */
final class Deposition {
  private static final long MILLI = 1_000_000;

  /** Far longer than a node needs to handle a message, and far shorter than its time-outs. */
  private static final long HOP_NANOS = 20 * MILLI;

  private static final WalkStep HOP = new WalkStep.Wait(HOP_NANOS);
  private static final EventKind ANSWER = new EventKind(true, Kind.SEND, "*");

  private final List<String> nodes;
  private final Walk.Position position;
  private final StepDraw draw;
  private Supplier<List<WalkStep>> phase = List::of;

  private Deposition(List<String> nodes, Walk.Position position, StepDraw draw) {
    this.nodes = nodes;
    this.position = position;
    this.draw = draw;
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

  /** Returns the steps of the next phase; none after the last. */
  List<WalkStep> more() {
    return phase.get();
  }

  /** Finds the leader without asking: it is the node that sends the most messages for a write. */
  private List<WalkStep> watch(Function<List<String>, List<WalkStep>> depose) {
    Map<String, Long> before = new HashMap<>();
    nodes.forEach(node -> before.put(node, sends(node)));
    Comparator<String> busy = Comparator.comparing(node -> sends(node) - before.get(node));
    phase = () -> depose.apply(List.of(Collections.max(draw.shuffled(nodes), busy)));
    List<String> order = draw.shuffled(nodes);
    return List.of(
        new WalkStep.Write(order.subList(0, 1)), new WalkStep.Write(order.subList(1, 2)), HOP);
  }

  private long sends(String node) {
    return position.events(List.of(node), Kind.SEND);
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
