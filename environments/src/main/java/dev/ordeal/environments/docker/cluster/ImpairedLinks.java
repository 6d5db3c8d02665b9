package dev.ordeal.environments.docker.cluster;

import dev.ordeal.environments.ImpairmentEvidence;
import dev.ordeal.environments.ImpairmentEvidence.Probes;
import dev.ordeal.environments.real.RealLinks;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import dev.ordeal.nemesis.Impairment;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;

/** Adds packet loss or delay to links between nodes, and measures the effect with probes. */
public final class ImpairedLinks implements RealLinks.Impairments {
  /** Enough to estimate the share of lost packets. */
  private static final int PROBES = 100;

  /** How long probes travel without a delay. The receiver itself waits for those that it delays. */
  private static final long TRAVEL_MILLIS = 100;

  private final Set<String> nodes;
  private final PacketRules rules;
  private final ProbeSender probes;
  private final MachineClocks clocks;
  private final Executor workers;

  /** Creates the links between these nodes, in this order. */
  public ImpairedLinks(
      Set<String> nodes,
      PacketRules rules,
      ProbeSender probes,
      MachineClocks clocks,
      Executor workers) {
    this.nodes = nodes;
    this.rules = rules;
    this.probes = probes;
    this.clocks = clocks;
    this.workers = workers;
  }

  @Override
  public Evidence begin(Impairment impairment) {
    return observe(impairment, true, rules.begin(impairment));
  }

  @Override
  public Evidence end(Impairment impairment) {
    return observe(impairment, false, rules.end(impairment.kind()));
  }

  private Evidence observe(Impairment asked, boolean begun, Map<String, String> errors) {
    ProbeSender.Round round = probes.send(PROBES, (from, to) -> isProbed(from, to, asked));
    ProbeSender.await(TRAVEL_MILLIS);
    Map<String, List<Link>> arrived =
        Parallel.each(workers, nodes, receiver -> linksTo(receiver, asked, round));
    Map<String, Effect> effects = new LinkedHashMap<>();
    for (String node : asked.nodes()) {
      List<Link> own = new ArrayList<>();
      arrived.values().forEach(own::addAll);
      own.removeIf(link -> !link.sender.equals(node) && !link.receiver.equals(node));
      Effect seen = effect(own, asked, begun);
      effects.put(
          node,
          errors.isEmpty()
              ? seen
              : new Effect(seen.status(), seen.seen() + "; applying the rules failed: " + errors));
    }
    return new Evidence(effects);
  }

  private boolean isProbed(String sender, String receiver, Impairment asked) {
    return asked.concerns(sender, receiver)
        && probes.areLinked(sender, receiver)
        && rules.reaches(sender, receiver);
  }

  /** The probes of one link; none were sent if one of its ends did not answer. */
  private record Link(String sender, String receiver, Probes probes) {}

  private List<Link> linksTo(String receiver, Impairment asked, ProbeSender.Round round) {
    ProbeSender.Arrived arrived;
    try {
      arrived = round.arrivedAt(receiver);
    } catch (RuntimeException doesNotAnswer) {
      arrived = null;
    }
    List<Link> links = new ArrayList<>();
    for (String sender : nodes) {
      if (!sender.equals(receiver) && isProbed(sender, receiver, asked)) {
        Probes probes =
            arrived == null
                ? new Probes(0, 0, 0, 0, 0, ImpairmentEvidence.NEVER)
                : new Probes(
                    round.sent(sender, receiver),
                    arrived.from(sender),
                    0,
                    0,
                    0,
                    clocks.travelled(sender, receiver, arrived.fastestNanos(sender)));
        links.add(new Link(sender, receiver, probes));
      }
    }
    return links;
  }

  private static Effect effect(List<Link> links, Impairment asked, boolean begun) {
    for (Link link : links) {
      if (link.probes.sent() == 0) {
        return new Effect(
            Status.REFUSED,
            "the link from %s to %s cannot be observed".formatted(link.sender, link.receiver));
      }
    }
    return ImpairmentEvidence.of(asked, begun, links.stream().map(Link::probes).toList());
  }
}
