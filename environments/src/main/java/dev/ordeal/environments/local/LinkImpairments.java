package dev.ordeal.environments.local;

import dev.ordeal.environments.local.link.Direction;
import dev.ordeal.environments.local.link.LinkNetwork;
import dev.ordeal.environments.local.link.LinkQuality;
import dev.ordeal.environments.real.RealLinks;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Impairment;
import dev.ordeal.nemesis.Impairment.Kind;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Impairs links between nodes, and observes the effect. */
final class LinkImpairments implements RealLinks.Impairments {
  private final LinkNetwork links;
  private final Set<String> nodes;
  private final ImpairmentObserver observer;
  private final Map<Kind, Impairment> inForce = new ConcurrentHashMap<>();

  LinkImpairments(LinkNetwork links, Map<String, NodeProcess> processes) {
    this.links = links;
    this.nodes = processes.keySet();
    this.observer = new ImpairmentObserver(links, processes::get);
  }

  /** Returns whether no link is impaired. */
  boolean isNone() {
    return inForce.isEmpty();
  }

  @Override
  public Evidence begin(Impairment impairment) throws IOException, InterruptedException {
    inForce.put(impairment.kind(), impairment);
    links.setQuality(qualities());
    return new Evidence(observed(impairment, true));
  }

  @Override
  public Evidence end(Impairment impairment) throws IOException, InterruptedException {
    inForce.remove(impairment.kind());
    links.setQuality(qualities());
    return new Evidence(observed(impairment, false));
  }

  private Map<Direction, LinkQuality> qualities() {
    Map<Direction, LinkQuality> qualities = new LinkedHashMap<>();
    Impairment delay = inForce.get(Kind.DELAY);
    Impairment corrupt = inForce.get(Kind.CORRUPT);
    for (Direction direction : Partition.between(nodes)) {
      boolean late = delay != null && delay.concerns(direction.from(), direction.to());
      boolean wrong = corrupt != null && corrupt.concerns(direction.from(), direction.to());
      if (late || wrong) {
        qualities.put(
            direction,
            new LinkQuality(
                late ? delay.nanos() : 0,
                late ? delay.jitterNanos() : 0,
                wrong ? corrupt.perMillion() : 0));
      }
    }
    return qualities;
  }

  private Map<String, Effect> observed(Impairment impairment, boolean begun)
      throws IOException, InterruptedException {
    Map<String, Set<Direction>> byNode = new LinkedHashMap<>();
    for (String node : impairment.nodes()) {
      Set<Direction> own = Partition.between(nodes);
      own.removeIf(direction ->
          !impairment.concerns(direction.from(), direction.to())
              || !(direction.from().equals(node) || direction.to().equals(node)));
      byNode.put(node, own);
    }
    return impairment.kind() == Kind.DELAY
        ? observer.observeDelay(impairment, begun, byNode)
        : observer.observeCorruption(begun, byNode);
  }
}
