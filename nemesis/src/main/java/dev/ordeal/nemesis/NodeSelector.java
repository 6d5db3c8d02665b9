package dev.ordeal.nemesis;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Chooses the victims of a fault. */
public enum NodeSelector {
  /** Any one node; if the fault follows another one, one of its victims. */
  ONE,
  /** As many nodes as can fail while a majority remains; at least one. */
  MINORITY,
  /** The fewest nodes that make a majority of all. */
  MAJORITY,
  /** The node that leads most groups; any one node while no leader is known. */
  LEADER,
  /** Every node but the leader. */
  FOLLOWERS,
  /** Every node. */
  ALL,
  /** All nodes of one machine, if the cluster has several. */
  MACHINE;

  /** Returns the word used on the command line and in histories. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the word for its choice in a cluster, whose leader may not be known. */
  String word(FaultContext context) {
    return this == LEADER && context.leader().isEmpty() ? "one, as no leader is known" : word();
  }

  /** Returns what a fault needs that can do something to nodes, and chooses them so. */
  static Set<Capability> needs(Capability fault, List<NodeSelector> selectors) {
    return selectors.contains(MACHINE) ? EnumSet.of(fault, Capability.MACHINES) : EnumSet.of(fault);
  }

  /**
   * Finds a selector by its word.
   *
   * @throws IllegalArgumentException with one line that names the selectors there are
   */
  static NodeSelector find(String family, String word) {
    return Variants.find(family, word, List.of(values()), NodeSelector::word);
  }

  /** The same for a family with one more variant, which an error names too. */
  static NodeSelector find(String family, String word, String other) {
    try {
      return find(family, word);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(e.getMessage() + ", " + other, e);
    }
  }

  /** Returns the chosen nodes, in the cluster's order; at least one. */
  public List<String> select(FaultContext context, RandomGenerator random) {
    List<String> nodes = context.nodes();
    return switch (this) {
      case ONE -> anyOf(context.previous().isEmpty() ? nodes : context.previous(), 1, random);
      case MINORITY -> anyOf(nodes, Math.max(1, (nodes.size() - 1) / 2), random);
      case MAJORITY -> anyOf(nodes, nodes.size() / 2 + 1, random);
      case LEADER -> List.of(leaderOrAny(context, random));
      case FOLLOWERS -> {
        String leader = leaderOrAny(context, random);
        List<String> followers = nodes.stream().filter(node -> !node.equals(leader)).toList();
        yield followers.isEmpty() ? nodes : followers;
      }
      case ALL -> nodes;
      case MACHINE -> {
        String node = ONE.select(context, random).get(0);
        yield context.machines().stream()
            .filter(machine -> machine.contains(node))
            .findFirst()
            .orElseThrow();
      }
    };
  }

  private static String leaderOrAny(FaultContext context, RandomGenerator random) {
    return context.leader().orElseGet(() -> anyOf(context.nodes(), 1, random).get(0));
  }

  private static List<String> anyOf(List<String> nodes, int count, RandomGenerator random) {
    List<String> shuffled = Shuffle.of(nodes, random);
    List<String> chosen = new ArrayList<>(shuffled.subList(0, count));
    return nodes.stream().filter(chosen::contains).toList();
  }
}
