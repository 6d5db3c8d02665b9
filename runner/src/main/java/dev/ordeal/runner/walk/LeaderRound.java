package dev.ordeal.runner.walk;

import dev.ordeal.simulator.event.ProgramEvent.Kind;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A round whose steps depend on which node leads. It draws each phase when the previous one has
 * ended. All nodes are in at first.
 */
abstract class LeaderRound {
  static final long MILLI = 1_000_000;

  final List<String> nodes;
  final Walk.Position position;
  final StepDraw draw;
  Supplier<List<WalkStep>> phase = List::of;

  LeaderRound(List<String> nodes, Walk.Position position, StepDraw draw) {
    this.nodes = nodes;
    this.position = position;
    this.draw = draw;
  }

  /** Returns the steps of the next phase; none after the last. */
  List<WalkStep> more() {
    return phase.get();
  }

  /** Finds the leader without asking: it is the node that sends the most messages for a write. */
  List<WalkStep> watch(Function<List<String>, List<WalkStep>> depose) {
    Function<String, Long> sends = fromNow(Kind.SEND);
    phase = () -> depose.apply(busiest(nodes, sends));
    List<String> order = draw.shuffled(nodes);
    return List.of(
        new WalkStep.Write(order.subList(0, 1)),
        new WalkStep.Write(order.subList(1, 2)),
        new WalkStep.Wait(20 * MILLI));
  }

  /** Sends them twice, because a client's first request after a restart finds a dead connection. */
  static List<WalkStep> writes(int count, List<String> to) {
    List<WalkStep> once = Collections.nCopies(count, new WalkStep.Send(true, to));
    return Stream.of(once, List.<WalkStep>of(new WalkStep.Wait(5 * MILLI)), once)
        .flatMap(List::stream)
        .toList();
  }

  /** Starts to count each node's events of a kind. */
  Function<String, Long> fromNow(Kind kind) {
    Map<String, Long> before = new HashMap<>();
    nodes.forEach(node -> before.put(node, position.events(List.of(node), kind)));
    return node -> position.events(List.of(node), kind) - before.get(node);
  }

  List<String> busiest(List<String> some, Function<String, Long> events) {
    return List.of(Collections.max(draw.shuffled(some), Comparator.comparing(events)));
  }
}
