package dev.ordeal.nemesis;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Cuts links between nodes. Clients still reach every node, except under {@link
 * Shape#LEADER_CLIENTS}.
 *
 * @param shapes the shapes to draw from, each equally likely
 */
public record PartitionFault(List<Shape> shapes) implements Fault {

  /** The ways in which a network is cut. */
  public enum Shape {
    /** One node against all others. */
    ONE,
    /** A bare majority against the rest. */
    HALVES,
    /**
     * Every node hears a majority, each a different one. Needs four nodes; with fewer it cuts
     * halves.
     */
    RING,
    /** The leader against all others. */
    LEADER,
    /** One node still hears all others but is heard by none. */
    MUTE,
    /**
     * Two sides that do not hear each other, and one node that still hears both. With two nodes it
     * cuts halves.
     */
    BRIDGE,
    /** A bare majority against the rest, which has the leader. */
    LEADER_MINORITY,
    /**
     * The leader and the clients beside it against all others: no client is left that reaches both
     * sides.
     */
    LEADER_CLIENTS,
    /** All nodes of one machine against all others. */
    MACHINE,
    /** The nodes of two machines against each other; those of other machines hear both. */
    MACHINE_LINK;

    /** Returns the word used on the command line and in histories. */
    public String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** The shapes that {@code partition} draws from if the user names none. */
  static final List<Shape> DRAWN =
      List.of(Shape.ONE, Shape.HALVES, Shape.RING, Shape.LEADER, Shape.MUTE);

  private static final List<Shape> OF_MACHINES = List.of(Shape.MACHINE, Shape.MACHINE_LINK);

  private static final List<Shape> NAMED =
      Stream.of(Shape.values()).filter(shape -> !DRAWN.contains(shape)).toList();

  /** The family's name. */
  public static final String FAMILY = "partition";

  /** Copies the list, which must not be empty. */
  public PartitionFault {
    shapes = List.copyOf(shapes);
    if (shapes.isEmpty()) {
      throw new IllegalArgumentException("a partition needs at least one shape to draw from");
    }
  }

  @Override
  public String family() {
    return FAMILY;
  }

  @Override
  public String description() {
    return "cut links between nodes: "
        + shapes.stream().map(Shape::word).collect(Collectors.joining(", "))
        + (shapes.equals(DRAWN) ? "; only by name: " + Variants.words(NAMED, Shape::word) : "");
  }

  @Override
  public Set<Capability> needs() {
    Set<Capability> needs = EnumSet.of(Capability.PARTITION);
    if (!Collections.disjoint(shapes, OF_MACHINES)) {
      needs.add(Capability.MACHINES);
    }
    if (shapes.contains(Shape.LEADER_CLIENTS)) {
      needs.add(Capability.PARTITION_CLIENTS);
    }
    return needs;
  }

  @Override
  public Fault only(String variant) {
    return new PartitionFault(
        List.of(Variants.find(FAMILY, variant, List.of(Shape.values()), Shape::word)));
  }

  @Override
  public FaultInjection choose(FaultContext context, RandomGenerator random) {
    Shape shape = shapes.get(random.nextInt(shapes.size()));
    if (context.nodes().size() < 2) {
      return new Cut(shape.word() + ": a single node, nothing to cut", new Grudge(Map.of()));
    }
    return switch (shape) {
      case ONE -> split(shape, NodeSelector.ONE.select(context, random), context);
      case LEADER -> split(shape, NodeSelector.LEADER.select(context, random), context);
      case HALVES -> halves(context, random);
      case LEADER_MINORITY -> leaderMinority(context, random);
      case LEADER_CLIENTS ->
          withClients(NodeSelector.LEADER.select(context, random).get(0), context);
      case RING ->
          context.nodes().size() < 4
              ? halves(context, random)
              : ring(Shuffle.of(context.nodes(), random));
      case BRIDGE ->
          context.nodes().size() < 3
              ? halves(context, random)
              : bridge(Shuffle.of(context.nodes(), random));
      case MUTE -> mute(NodeSelector.ONE.select(context, random).get(0), context);
      case MACHINE -> split(shape, NodeSelector.MACHINE.select(context, random), context);
      case MACHINE_LINK ->
          between(shape, Shuffle.of(context.machines(), random).stream().limit(2).toList());
    };
  }

  /** The majority of two nodes is both, so one of them goes to the other side. */
  private static FaultInjection halves(FaultContext context, RandomGenerator random) {
    List<String> majority = NodeSelector.MAJORITY.select(context, random);
    int side = Math.min(majority.size(), context.nodes().size() - 1);
    return split(Shape.HALVES, majority.subList(0, side), context);
  }

  /** Of two equal sides, the one that is cut off comes first. */
  private static FaultInjection leaderMinority(FaultContext context, RandomGenerator random) {
    List<String> followers = majorityWithoutLeader(context, random);
    List<String> first =
        context.nodes().size() == 2
            ? context.nodes().stream().filter(node -> !followers.contains(node)).toList()
            : followers;
    return split(Shape.LEADER_MINORITY, first, context);
  }

  private static List<String> majorityWithoutLeader(FaultContext context, RandomGenerator random) {
    List<String> followers = NodeSelector.FOLLOWERS.select(context, random);
    int majority = context.nodes().size() / 2 + 1;
    List<String> chosen = Shuffle.of(followers, random).stream().limit(majority).toList();
    return followers.stream().filter(chosen::contains).toList();
  }

  private static FaultInjection split(Shape shape, List<String> side, FaultContext context) {
    List<String> rest = new ArrayList<>(context.nodes());
    rest.removeAll(side);
    return between(shape, List.of(side, rest));
  }

  private static FaultInjection withClients(String node, FaultContext context) {
    List<String> others = new ArrayList<>(context.nodes());
    others.remove(node);
    Map<String, Set<String>> deaf = new LinkedHashMap<>();
    others.forEach(other -> deaf.put(other, withClients(List.of(node))));
    deaf.put(node, withClients(others));
    return new Cut(
        "%s: %s and its clients | %s and theirs"
            .formatted(Shape.LEADER_CLIENTS.word(), node, String.join(" ", others)),
        new Grudge(deaf));
  }

  private static Set<String> withClients(List<String> nodes) {
    Set<String> senders = new LinkedHashSet<>(nodes);
    nodes.forEach(node -> senders.add(Grudge.clientsOf(node)));
    return senders;
  }

  private static FaultInjection between(Shape shape, List<List<String>> sides) {
    return new Cut(
        shape.word()
            + ": "
            + sides.stream().map(side -> String.join(" ", side)).collect(Collectors.joining(" | ")),
        Grudge.between(sides));
  }

  private static FaultInjection ring(List<String> order) {
    return new Cut("ring: " + String.join(" - ", order), Grudge.majoritiesRing(order));
  }

  /** The node in the middle hears all others. */
  private static FaultInjection bridge(List<String> order) {
    int middle = order.size() / 2;
    List<String> left = order.subList(0, middle);
    List<String> right = order.subList(middle + 1, order.size());
    return new Cut(
        "%s: %s | %s, and %s hears both"
            .formatted(
                Shape.BRIDGE.word(),
                String.join(" ", left),
                String.join(" ", right),
                order.get(middle)),
        Grudge.between(List.of(left, right)));
  }

  private static FaultInjection mute(String node, FaultContext context) {
    Map<String, Set<String>> deaf = new LinkedHashMap<>();
    context.nodes().stream()
        .filter(other -> !other.equals(node))
        .forEach(other -> deaf.put(other, Set.of(node)));
    return new Cut("mute: no node hears " + node, new Grudge(deaf));
  }

  @Override
  public FaultInjection repeat(String what, Map<String, Object> details) {
    if (!(details.get("deaf") instanceof Map<?, ?> json)) {
      throw new IllegalArgumentException(
          "a partition names who is deaf to whom in 'deaf', found " + details);
    }
    Map<String, Set<String>> deaf = new LinkedHashMap<>();
    json.forEach((node, senders) -> deaf.put(node.toString(), new LinkedHashSet<>(words(senders))));
    return new Cut(what, new Grudge(deaf));
  }

  private static List<String> words(Object list) {
    if (!(list instanceof List<?> names)) {
      throw new IllegalArgumentException("expected a list of nodes, found " + list);
    }
    return names.stream().map(Object::toString).toList();
  }

  private record Cut(String what, Grudge grudge) implements FaultInjection {
    @Override
    public String family() {
      return FAMILY;
    }

    @Override
    public Map<String, Object> details() {
      Map<String, Object> details = new LinkedHashMap<>();
      details.put("nodes", List.copyOf(grudge.deaf().keySet()));
      details.put("deaf", grudge.toJson());
      return details;
    }

    @Override
    public CompletionStage<Evidence> inject(Cluster cluster) {
      return cluster.cut(grudge).thenApply(seen -> isNothing() ? nothing(cluster) : seen);
    }

    private boolean isNothing() {
      return grudge.deaf().values().stream().allMatch(Set::isEmpty);
    }

    /** A cut without links has no effect that could be observed. */
    private static Evidence nothing(Cluster cluster) {
      return Evidence.same(cluster.nodes(), Evidence.Status.REFUSED, "there is no link to cut");
    }

    @Override
    public CompletionStage<Evidence> heal(Cluster cluster) {
      return cluster.mend();
    }
  }
}
