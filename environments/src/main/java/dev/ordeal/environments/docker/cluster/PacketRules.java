package dev.ordeal.environments.docker.cluster;

import dev.ordeal.nemesis.Grudge;
import dev.ordeal.nemesis.Impairment;
import dev.ordeal.nemesis.Impairment.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Keeps track of cut and impaired links, and applies both as packet rules on each node.
 *
 * <p>The receiver drops or delays incoming packets by the sender's address. The opposite direction
 * is not affected. While a receiver has no network to hold its rules, its senders drop the packets
 * that those rules would apply to.
 */
public final class PacketRules {
  private static final int ALL = 1_000_000;
  private static final long NANOS_PER_MICRO = 1_000;

  /**
   * A cut link between a node and one address of a service that is no node.
   *
   * @param isDeaf whether the node does not hear the service
   * @param isMute whether the service does not hear the node
   */
  public record Cut(String node, String service, String address, boolean isDeaf, boolean isMute) {}

  private final Map<String, NodeNetwork> networks;
  private final Executor workers;
  private final Map<Kind, Impairment> impairments = new EnumMap<>(Kind.class);
  private final Set<String> absent = new HashSet<>();
  private Grudge grudge = new Grudge(Map.of());
  private List<Cut> others = List.of();

  /** Creates rules for these networks, by node. */
  public PacketRules(Map<String, NodeNetwork> networks, Executor workers) {
    this.networks = networks;
    this.workers = workers;
  }

  /** Cuts exactly the links that the grudge names; returns errors by node. */
  Map<String, String> cut(Grudge wanted) {
    grudge = wanted;
    return apply();
  }

  /** Sets the cut links to containers that are not nodes; the next change applies them. */
  public void alsoCut(List<Cut> wanted) {
    others = wanted;
  }

  /** Replaces the current impairment of this kind; returns errors by node. */
  Map<String, String> begin(Impairment impairment) {
    impairments.put(impairment.kind(), impairment);
    return apply();
  }

  /** Ends the current impairment of this kind; returns errors by node. */
  Map<String, String> end(Kind kind) {
    impairments.remove(kind);
    return apply();
  }

  /**
   * Sets which nodes have a network now, and updates the rules. Errors are ignored here; the next
   * change reports them if they persist.
   */
  public void only(Set<String> present) {
    Map<String, List<String>> before = new HashMap<>();
    present.forEach(node -> before.put(node, rules(node)));
    absent.addAll(networks.keySet());
    absent.removeAll(present);
    apply(node -> !rules(node).equals(before.get(node)));
  }

  /** Gives a node's new network its rules. */
  public void applyTo(NodeNetwork network) {
    network.apply(rules(network.node()));
  }

  public Grudge grudge() {
    return grudge;
  }

  public List<Impairment> impairments() {
    return List.copyOf(impairments.values());
  }

  /** Returns whether the link from a sender to a receiver is not cut. */
  boolean reaches(String sender, String receiver) {
    return grudge.reaches(sender, receiver);
  }

  /** Returns whether packet loss is in force. */
  boolean anyLoss() {
    return impairments.containsKey(Kind.LOSS);
  }

  private Map<String, String> apply() {
    return apply(node -> true);
  }

  private Map<String, String> apply(Predicate<String> to) {
    Map<String, String> outcomes =
        Parallel.each(
            workers,
            networks.keySet().stream()
                .filter(node -> !absent.contains(node) && to.test(node))
                .toList(),
            node -> {
              try {
                applyTo(networks.get(node));
                return "";
              } catch (RuntimeException e) {
                return EngineError.of(e);
              }
            });
    Map<String, String> errors = new TreeMap<>(outcomes);
    errors.values().removeIf(String::isEmpty);
    return errors;
  }

  private List<String> rules(String node) {
    List<String> rules = new ArrayList<>();
    networks.forEach((other, network) -> {
      if (!other.equals(node)) {
        for (String address : network.addresses()) {
          rulesFor(other, node).forEach(rule -> rules.add(address + "=" + rule));
          if (absent.contains(other) && rulesFor(node, other).findAny().isPresent()) {
            rules.add(address + "=mute");
          }
        }
      }
    });
    for (Cut cut : others) {
      if (cut.node().equals(node) && cut.isDeaf()) {
        rules.add(cut.address() + "=drop:" + ALL);
      }
      if (cut.node().equals(node) && cut.isMute()) {
        rules.add(cut.address() + "=mute");
      }
    }
    return rules;
  }

  /**
   * A cut link has a single rule, so that its counter covers every dropped packet. Loss comes
   * before delay.
   */
  private Stream<String> rulesFor(String sender, String receiver) {
    if (!reaches(sender, receiver)) {
      return Stream.of("drop:" + ALL);
    }
    return impairments.values().stream()
        .filter(impairment -> impairment.concerns(sender, receiver))
        .sorted(Comparator.comparing(impairment -> impairment.kind() != Kind.LOSS))
        .map(PacketRules::rule);
  }

  private static String rule(Impairment impairment) {
    return switch (impairment.kind()) {
      case LOSS -> "drop:" + impairment.perMillion();
      case DELAY ->
          "delay:"
              + impairment.nanos() / NANOS_PER_MICRO
              + ":"
              + impairment.jitterNanos() / NANOS_PER_MICRO;
      case DUPLICATE, REORDER, CORRUPT ->
          throw new IllegalArgumentException("no packet rule for " + impairment.kind().word());
    };
  }
}
