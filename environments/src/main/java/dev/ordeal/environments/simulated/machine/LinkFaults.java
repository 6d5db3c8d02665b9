package dev.ordeal.environments.simulated.machine;

import dev.ordeal.environments.ImpairmentEvidence;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import dev.ordeal.nemesis.Grudge;
import dev.ordeal.nemesis.Impairment;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Cuts and impairs links, and measures the effect with probes. */
final class LinkFaults {

  /** Enough that some arrive even on an impaired link. */
  private static final int CUT_PROBES = 30;

  /** Enough to estimate a share. */
  private static final int SHARE_PROBES = 100;

  private final MachineNetwork network;
  private final LinkProbe probe;
  private final Collection<String> nodes;

  public LinkFaults(MachineWorld world, MachineNetwork network, List<String> nodes) {
    this(world, network, (Collection<String>) nodes);
  }

  /** Creates link faults for a collection of nodes that may grow later. */
  LinkFaults(MachineWorld world, MachineNetwork network, Collection<String> nodes) {
    this.network = network;
    this.nodes = nodes;
    this.probe = new LinkProbe(world, network, nodes);
  }

  public CompletionStage<Evidence> cut(Grudge grudge, Collection<String> named) {
    network.cut(grudge);
    return observeCuts(grudge, named);
  }

  public CompletionStage<Evidence> mend() {
    network.mend();
    return observeCuts(new Grudge(Collections.emptyMap()), nodes);
  }

  public CompletionStage<Evidence> impair(Impairment impairment) {
    network.impair(impairment);
    return observeShares(impairment, true);
  }

  public CompletionStage<Evidence> unimpair(Impairment impairment) {
    network.end(impairment);
    return observeShares(impairment, false);
  }

  private CompletionStage<Evidence> observeCuts(Grudge intended, Collection<String> about) {
    return observe(
        CUT_PROBES, (from, to) -> true, about, (node, links) -> cuts(node, intended, links));
  }

  private CompletionStage<Evidence> observeShares(Impairment asked, boolean begun) {
    return observe(
        SHARE_PROBES,
        (from, to) -> asked.concerns(from, to) && network.reaches(from, to),
        asked.nodes(),
        (node, links) -> ImpairmentEvidence.of(asked, begun, ofNode(node, links)));
  }

  private interface Judge {
    Effect effect(String node, Map<LinkProbe.Link, LinkProbe.Arrivals> links);
  }

  private CompletionStage<Evidence> observe(
      int probes, LinkProbe.LinkFilter filter, Collection<String> about, Judge judge) {
    CompletableFuture<Evidence> seen = new CompletableFuture<>();
    probe.send(
        probes,
        filter,
        links -> {
          Map<String, Effect> effects = new LinkedHashMap<>();
          about.forEach(node -> effects.put(node, judge.effect(node, links)));
          seen.complete(new Evidence(effects));
        });
    return seen;
  }

  private static List<ImpairmentEvidence.Probes> ofNode(
      String node, Map<LinkProbe.Link, LinkProbe.Arrivals> links) {
    List<ImpairmentEvidence.Probes> own = new ArrayList<>();
    links.forEach((link, arrivals) -> {
      if (link.touches(node)) {
        own.add(arrivals.counts());
      }
    });
    return own;
  }

  private static Effect cuts(
      String node, Grudge intended, Map<LinkProbe.Link, LinkProbe.Arrivals> links) {
    List<String> cut = new ArrayList<>();
    List<String> working = new ArrayList<>();
    List<String> unexpected = new ArrayList<>();
    links.forEach((link, arrivals) -> {
      if (link.touches(node)) {
        boolean carries = arrivals.counts().arrived() > 0;
        (carries ? working : cut).add(link.toString());
        if (carries != intended.reaches(link.from(), link.to())) {
          unexpected.add(link.toString());
        }
      }
    });
    String seen =
        (cut.isEmpty() ? "" : "no probe arrived on " + String.join(", ", cut))
            + (cut.isEmpty() || working.isEmpty() ? "" : "; ")
            + (working.isEmpty() ? "" : "probes arrived on " + String.join(", ", working))
            + (unexpected.isEmpty() ? "" : "; not as intended: " + String.join(", ", unexpected));
    if (unexpected.isEmpty()) {
      return new Effect(Status.INSTALLED, seen);
    }
    boolean none = unexpected.size() == cut.size() + working.size();
    return new Effect(none ? Status.REFUSED : Status.PARTLY, seen);
  }
}
