package dev.ordeal.environments.local;

import dev.ordeal.environments.local.CutObserver.Observation;
import dev.ordeal.environments.local.link.Direction;
import dev.ordeal.environments.local.link.LinkNetwork;
import dev.ordeal.environments.local.link.Traffic;
import dev.ordeal.environments.real.RealLinks;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Grudge;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Cuts and heals links between nodes, and observes the effect. */
final class Partition implements RealLinks.Cuts {
  private final LinkNetwork links;
  private final Set<String> nodes;
  private final CutObserver observer;
  private volatile Set<Direction> cut = Set.of();

  Partition(LinkNetwork links, Map<String, NodeProcess> processes) {
    this.links = links;
    this.nodes = processes.keySet();
    this.observer = new CutObserver(links, processes::get);
  }

  /** Returns whether no link is cut. */
  boolean isWhole() {
    return cut.isEmpty();
  }

  @Override
  public Evidence cut(Grudge grudge) throws IOException, InterruptedException {
    Set<Direction> directions = new LinkedHashSet<>();
    grudge
        .deaf()
        .forEach((to, senders) -> senders.forEach(from -> directions.add(new Direction(from, to))));
    // Clients that cannot send to a node do not receive from it either.
    directions.addAll(
        directions.stream()
            .filter(direction -> Grudge.isClients(direction.from()))
            .map(Direction::opposite)
            .toList());
    return change(directions, List.of());
  }

  @Override
  public Evidence mend() throws IOException, InterruptedException {
    return change(Set.of(), between(nodes));
  }

  /** Returns both directions of all links between these nodes. */
  static Set<Direction> between(Set<String> nodes) {
    Set<Direction> directions = new LinkedHashSet<>();
    for (String from : nodes) {
      for (String to : nodes) {
        if (!from.equals(to)) {
          directions.add(new Direction(from, to));
        }
      }
    }
    return directions;
  }

  /**
   * Cuts exactly these directions, and observes both them and those that are healed by this. What
   * clients receive is not observed, as nodes do not connect to them.
   *
   * @param alsoObserve further directions to observe, if they are not cut
   * @return the observations by receiving node
   */
  private Evidence change(Set<Direction> directions, Collection<Direction> alsoObserve)
      throws IOException, InterruptedException {
    Set<Direction> healed = new LinkedHashSet<>(cut);
    healed.addAll(alsoObserve);
    healed.removeAll(directions);
    healed.removeIf(direction -> Grudge.isClients(direction.to()));
    Map<Direction, Traffic> before = links.traffic();
    // Set first: if some links cannot be changed now, the next call tries them again.
    cut = Set.copyOf(directions);
    links.cut(directions);
    List<Observation> observations =
        new ArrayList<>(
            observer.observeCut(
                directions.stream()
                    .filter(direction -> !Grudge.isClients(direction.to()))
                    .toList()));
    observations.addAll(observer.observeHealed(healed, before));
    return new Evidence(byReceiver(observations));
  }

  private Map<String, Effect> byReceiver(List<Observation> observations) {
    Map<String, Effect> effects = new LinkedHashMap<>();
    for (String node : nodes) {
      Map<String, Effect> bySender = new LinkedHashMap<>();
      List<String> words = new ArrayList<>();
      for (Observation observation : observations) {
        if (observation.direction().to().equals(node)) {
          bySender.put(
              observation.direction().from(),
              new Effect(observation.status(), observation.words()));
          words.add("from " + observation.direction().from() + ": " + observation.words());
        }
      }
      if (!bySender.isEmpty()) {
        effects.put(node, new Effect(new Evidence(bySender).status(), String.join("; ", words)));
      }
    }
    return effects;
  }
}
