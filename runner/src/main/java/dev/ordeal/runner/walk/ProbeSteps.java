package dev.ordeal.runner.walk;

import dev.ordeal.runner.walk.Walk.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * The steps that show which losses a system survives: each node is out in turn while the others
 * write.
 */
public record ProbeSteps(List<WalkStep> steps) implements Walk {
  /** How long a node gets to catch up after it has served; a backup cannot show that it has. */
  public static final long CATCH_UP_NANOS = 5_000_000_000L;

  /** Beyond this {@link Position#cost}, no further node is taken out. */
  private static final long COST_MAX = 400_000;

  @Override
  public Steps begin(Position position) {
    Steps all = new Listed(steps, true).begin(position);
    int nodes = position.in().size();
    AtomicInteger losses = new AtomicInteger();
    return () ->
        all.next()
            .filter(step ->
                !(step instanceof WalkStep.Out)
                    || position.in().size() < nodes
                    || losses.getAndIncrement() == 0
                    || position.cost() < COST_MAX);
  }

  /**
   * Returns the steps.
   *
   * @param isUnknown whether the system may be of any shape; then each group also shrinks to one
   *     node
   */
  public static ProbeSteps of(
      List<String> nodes, List<List<String>> groups, WalkText text, boolean isUnknown) {
    List<WalkStep.Way> ways =
        Stream.of(WalkStep.Way.values())
            .filter(way -> !way.isOfDisk() && text.faults().contains(way.fault))
            .toList();
    List<WalkStep> steps = new ArrayList<>();
    for (WalkStep.Way way : ways) {
      for (String node : nodes) {
        steps.addAll(loss(way, List.of(node), nodes));
        if (isUnknown) {
          steps.add(new WalkStep.Wait(CATCH_UP_NANOS));
        }
      }
    }
    for (List<String> group : groups) {
      if (isUnknown && group.size() > 2) {
        steps.addAll(loss(ways.get(0), group.subList(1, group.size()), nodes));
      }
    }
    return new ProbeSteps(steps);
  }

  private static List<WalkStep> loss(WalkStep.Way way, List<String> lost, List<String> nodes) {
    List<WalkStep> steps = new ArrayList<>();
    List<String> left = new ArrayList<>(nodes);
    for (String node : lost) {
      left.remove(node);
      steps.add(new WalkStep.Out(way, List.of(node)));
      if (!left.isEmpty()) {
        steps.add(new WalkStep.Write(List.copyOf(left)));
      }
    }
    steps.addAll(List.of(new WalkStep.Back(lost), new WalkStep.Write(lost)));
    return steps;
  }
}
