package dev.ordeal.environments.observed;

import dev.ordeal.environments.observed.Nodes.Beats;
import dev.ordeal.environments.observed.Nodes.Link;
import java.util.Map;
import java.util.Set;

/** Observes the links between nodes, except those that an earlier fault has silenced. */
abstract class LinkObserver implements Observer {
  final Nodes nodes;
  private Set<Link> silent = Set.of();

  LinkObserver(Nodes nodes) {
    this.nodes = nodes;
  }

  @Override
  public final void before() {
    silent = nodes.silentLinks();
  }

  @Override
  public final boolean reachesOthers() {
    return true;
  }

  /** Returns the beats of each observed link that were sent since then. */
  final Map<Link, Beats> beatsSince(long micros) {
    Map<Link, Beats> beats = nodes.beatsSince(micros);
    beats.keySet().removeAll(silent);
    return beats;
  }
}
