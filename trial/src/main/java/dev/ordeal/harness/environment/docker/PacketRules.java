package dev.ordeal.harness.environment.docker;

import dev.ordeal.nemesis.Grudge;
import dev.ordeal.nemesis.Impairment;
import dev.ordeal.nemesis.Impairment.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/**
 * Keeps track of cut and impaired links, and applies both as packet rules on each node.
 *
 * <p>The receiver drops or delays incoming packets by the sender's address. The opposite direction
 * is not affected.
 */
final class PacketRules {
  private static final int ALL = 1_000_000;
  private static final long NANOS_PER_MICRO = 1_000;

  private final Map<String, NodeNetwork> networks;
  private final Executor workers;
  private final Map<Kind, Impairment> impairments = new EnumMap<>(Kind.class);
  private Grudge grudge = new Grudge(Map.of());

  /** Creates rules for these networks, by node. */
  PacketRules(Map<String, NodeNetwork> networks, Executor workers) {
    this.networks = networks;
    this.workers = workers;
  }

  /** Cuts exactly the links that the grudge names; returns errors by node. */
  Map<String, String> cut(Grudge wanted) {
    grudge = wanted;
    return apply();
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

  /** Returns whether the link from a sender to a receiver is not cut. */
  boolean reaches(String sender, String receiver) {
    return grudge.reaches(sender, receiver);
  }

  /** Returns whether packet loss is in force. */
  boolean anyLoss() {
    return impairments.containsKey(Kind.LOSS);
  }

  private Map<String, String> apply() {
    Map<String, String> outcomes =
        Parallel.each(
            workers,
            networks.keySet(),
            node -> {
              try {
                networks.get(node).apply(rules(node));
                return "";
              } catch (RuntimeException e) {
                return EngineError.of(e);
              }
            });
    Map<String, String> errors = new TreeMap<>(outcomes);
    errors.values().removeIf(String::isEmpty);
    return errors;
  }

  private List<String> rules(String receiver) {
    List<String> rules = new ArrayList<>();
    networks.forEach(
        (sender, network) -> {
          if (!sender.equals(receiver)) {
            rulesFor(sender, receiver).forEach(rule -> rules.add(network.address() + "=" + rule));
          }
        });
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
