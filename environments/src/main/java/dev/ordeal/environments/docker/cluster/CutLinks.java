package dev.ordeal.environments.docker.cluster;

import dev.ordeal.environments.real.RealLinks;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import dev.ordeal.nemesis.Grudge;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;

/**
 * Cuts links between nodes, and tests every link in each direction: all nodes send probes to each
 * other, and then each reports the probes that it received.
 */
public final class CutLinks implements RealLinks.Cuts {
  private static final int PROBES = 3;

  /** Enough that some arrive although links lose packets. */
  private static final int PROBES_DESPITE_LOSS = 30;

  /** How often to look for probes on a working link: the first packet may wait for an ARP reply. */
  private static final int ATTEMPTS = 10;

  private static final int RETRY_MILLIS = 100;

  private final Set<String> nodes;
  private final PacketRules rules;
  private final ProbeSender probes;
  private final Executor workers;
  private final Optional<ClientRelays> clients;

  /**
   * Creates the links between these nodes, in this order.
   *
   * @param clients the links of clients, if they can be cut too
   */
  public CutLinks(
      Set<String> nodes,
      PacketRules rules,
      ProbeSender probes,
      Executor workers,
      Optional<ClientRelays> clients) {
    this.clients = clients;
    this.nodes = nodes;
    this.rules = rules;
    this.probes = probes;
    this.workers = workers;
  }

  @Override
  public Evidence cut(Grudge grudge) {
    Map<String, String> errors = rules.cut(grudge);
    ProbeSender.Round round =
        probes.send(rules.anyLoss() ? PROBES_DESPITE_LOSS : PROBES, (from, to) -> true);
    Map<String, Effect> effects =
        new LinkedHashMap<>(
            Parallel.each(workers, nodes, node -> observe(node, grudge, round, errors.get(node))));
    clients.ifPresent(relays ->
        relays.cut(grudge).forEach((node, effect) -> effects.merge(node, effect, Effect::and)));
    return new Evidence(effects);
  }

  private Effect observe(String node, Grudge grudge, ProbeSender.Round round, String error) {
    try {
      ProbeSender.Arrived arrived = round.arrivedAt(node);
      for (int attempt = 1;
          attempt < ATTEMPTS && missing(node, grudge, round, arrived);
          attempt++) {
        ProbeSender.await(RETRY_MILLIS);
        arrived = round.arrivedAt(node);
      }
      return judge(node, grudge, round, arrived, error);
    } catch (RuntimeException e) {
      return new Effect(Status.REFUSED, "cannot be observed: " + EngineError.of(e));
    }
  }

  private boolean missing(
      String node, Grudge grudge, ProbeSender.Round round, ProbeSender.Arrived arrived) {
    return nodes.stream()
        .filter(sender -> !sender.equals(node) && grudge.reaches(sender, node))
        .anyMatch(sender -> round.sent(sender, node) > 0 && arrived.from(sender) == 0);
  }

  private Effect judge(
      String node,
      Grudge grudge,
      ProbeSender.Round round,
      ProbeSender.Arrived received,
      String error) {
    Map<String, List<String>> words = new LinkedHashMap<>();
    int confirmed = 0;
    int links = 0;
    for (String sender : nodes) {
      if (!probes.areLinked(sender, node)) {
        continue;
      }
      links++;
      int offered = round.sent(sender, node);
      int arrived = received.from(sender);
      boolean reaches = grudge.reaches(sender, node);
      // If the rules were not applied, missing probes are late or lost by chance.
      boolean asIntended = offered > 0 && (reaches ? arrived > 0 : arrived == 0 && error == null);
      confirmed += asIntended ? 1 : 0;
      String link = "%s %s of %s".formatted(sender, arrived, offered);
      if (!reaches) {
        Long dropped = received.dropped(sender);
        link += dropped == null ? " (no rule)" : " (%s packets dropped)".formatted(dropped);
      }
      String kind = (reaches ? "hears " : "deaf to ") + (asIntended ? "" : "(not confirmed) ");
      words.computeIfAbsent(kind, _ -> new ArrayList<>()).add(link);
    }
    List<String> phrases = new ArrayList<>();
    words.forEach((kind, some) -> phrases.add(kind + String.join(", ", some)));
    String seen = "probes received: " + String.join("; ", phrases);
    if (links == 0) {
      seen = "has no links";
    }
    if (error != null) {
      seen += "; applying the rules failed: " + error;
    }
    return new Effect(status(confirmed, links), seen);
  }

  private static Status status(int confirmed, int links) {
    if (confirmed == links) {
      return Status.INSTALLED;
    }
    return confirmed == 0 ? Status.REFUSED : Status.PARTLY;
  }
}
