package dev.ordeal.runner.phases;

import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.HistoryReader;
import dev.ordeal.history.JsonlHistory;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.FaultContext;
import dev.ordeal.nemesis.LinkFault;
import dev.ordeal.nemesis.NodeSelector;
import dev.ordeal.nemesis.PartitionFault;
import dev.ordeal.nemesis.ProcessFault;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Counts the faults that missed their aim, such as {@code kill:leader} without a leader. */
public final class MissedAims {
  /** The field of a fault's event that says how it missed its aim. */
  static final String FIELD = "missed";

  private final Map<String, Integer> counts = new LinkedHashMap<>();
  private boolean hasHit;

  MissedAims() {}

  /** Returns how each fault of a stored history missed its aim. */
  public static List<String> in(Path history) throws IOException {
    List<String> misses = new ArrayList<>();
    try (HistoryReader reader = JsonlHistory.open(history)) {
      for (Event event = reader.next(); event != null; event = reader.next()) {
        if (event.isNemesis()
            && event.type() == EventType.INVOKE
            && event.operation().value() instanceof Map<?, ?> fault
            && fault.get(FIELD) instanceof String miss) {
          misses.add(miss);
        }
      }
    }
    return misses;
  }

  /** Looks at a fault that is about to choose its victims, and says how it misses its aim. */
  Optional<String> accept(Fault fault, FaultContext context) {
    Optional<String> aim = variant(fault).filter(each -> needsLeader(each) || nodesFor(each) > 1);
    Optional<String> miss =
        aim.flatMap(variant ->
            reason(variant, context)
                .map(why -> fault.family() + ":" + variant + " missed its aim: " + why));
    miss.ifPresent(words -> counts.merge(words, 1, Integer::sum));
    hasHit |= aim.isPresent() && miss.isEmpty();
    return miss;
  }

  /** Returns why the trial has not tested what it was to, if no aimed fault hit. */
  Optional<Doubt> doubt() {
    return hasHit || counts.isEmpty()
        ? Optional.empty()
        : Optional.of(Doubt.of("No aimed fault hit: " + remarks().getFirst() + "."));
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

  private static int nodesFor(String variant) {
    return switch (variant) {
      case "followers" -> 2;
      case "minority", "leader-minority", "bridge" -> 3;
      case "ring" -> 4;
      default -> 1;
    };
  }

  private static boolean needsLeader(String variant) {
    return variant.startsWith("leader") || variant.equals("followers");
  }

  private static Optional<String> reason(String variant, FaultContext context) {
    int nodes = context.nodes().size();
    int needed = nodesFor(variant);
    if (nodes < needed) {
      return Optional.of("it needs %s nodes, and the cluster has %s".formatted(needed, nodes));
    }
    return needsLeader(variant) && nodes > 1 && context.leader().isEmpty()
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
