package dev.ordeal.harness.drive;

import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.FaultContext;
import dev.ordeal.nemesis.LinkFault;
import dev.ordeal.nemesis.NodeSelector;
import dev.ordeal.nemesis.PartitionFault;
import dev.ordeal.nemesis.ProcessFault;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Counts the faults that missed their aim, such as {@code kill:leader} without a leader. */
final class MissedAims {
  private final Map<String, Integer> counts = new LinkedHashMap<>();

  /** Looks at a fault that is about to choose its victims. */
  void accept(Fault fault, FaultContext context) {
    variant(fault)
        .ifPresent(variant ->
            reason(variant, context)
                .ifPresent(why ->
                    counts.merge(
                        fault.family() + ":" + variant + " missed its aim: " + why,
                        1,
                        Integer::sum)));
  }

  /** Empty if the seed chooses among several, since any victim is then right. */
  private static Optional<String> variant(Fault fault) {
    List<String> words = List.of();
    if (fault instanceof ProcessFault process) {
      words = process.selectors().stream().map(NodeSelector::word).toList();
    } else if (fault instanceof LinkFault link) {
      words = link.selectors().stream().map(NodeSelector::word).toList();
    } else if (fault instanceof PartitionFault partition) {
      words = partition.shapes().stream().map(PartitionFault.Shape::word).toList();
    }
    return words.size() == 1 ? Optional.of(words.get(0)) : Optional.empty();
  }

  private static Optional<String> reason(String variant, FaultContext context) {
    int nodes = context.nodes().size();
    int needed =
        switch (variant) {
          case "followers" -> 2;
          case "minority", "leader-minority", "bridge" -> 3;
          case "ring" -> 4;
          default -> 1;
        };
    if (nodes < needed) {
      return Optional.of("it needs %s nodes, and the cluster has %s".formatted(needed, nodes));
    }
    boolean needsLeader = variant.startsWith("leader") || variant.equals("followers");
    return needsLeader && nodes > 1 && context.leader().isEmpty()
        ? Optional.of("no leader was known, so a random node was taken for it")
        : Optional.empty();
  }

  List<String> remarks() {
    return counts.entrySet().stream()
        .map(each ->
            each.getKey() + (each.getValue() == 1 ? "" : " (" + each.getValue() + " times)"))
        .toList();
  }
}
