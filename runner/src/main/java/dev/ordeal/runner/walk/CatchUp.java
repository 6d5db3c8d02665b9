package dev.ordeal.runner.walk;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The nodes of a round in which stale nodes catch up while a trap waits for them. If the trap
 * springs, the walk goes on without the sources, so a node that has only half caught up cannot hide
 * behind them.
 *
 * @param learners the nodes that were out
 * @param sources the other nodes of the majority, which have the writes that the learners missed
 */
record CatchUp(List<String> learners, List<String> sources) {

  /** Splits a majority into the nodes that are out now, and those that are in. */
  static CatchUp of(List<String> majority, List<String> in) {
    return new CatchUp(
        majority.stream().filter(node -> !in.contains(node)).toList(),
        majority.stream().filter(in::contains).toList());
  }

  /** Returns the nodes in this order, but with the learners first and the sources last. */
  List<String> sourcesLast(List<String> order) {
    Stream<String> others =
        order.stream()
            .filter(node -> !learners.contains(node))
            .sorted(Comparator.comparing(sources::contains));
    return Stream.concat(learners.stream(), others).toList();
  }
}
