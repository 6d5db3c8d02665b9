package dev.ordeal.nemesis;

import dev.ordeal.nemesis.Impairment.Kind;
import dev.ordeal.nemesis.Impairment.Way;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * Degrades the links of some nodes, in one direction or both. Clients still reach every node.
 *
 * @param kind what happens on the links
 * @param selectors the choices of nodes, each equally likely
 * @param isOfOneLink whether it delays only what one node sends to one other
 */
public record LinkFault(Kind kind, List<NodeSelector> selectors, boolean isOfOneLink)
    implements Fault {
  private static final String LINK = "link";

  /** Up to about ten seconds, which is beyond the election time-outs of most systems. */
  private static final int LINK_DOUBLINGS = 9;

  private static final long MILLIS = 1_000_000L;
  private static final int PERCENT = 10_000;

  /** What a distant site adds. */
  private static final int DELAY_MILLIS_MIN = 20;

  /** Up to less than any patience, to a leader's, to more than an election takes. */
  private static final List<Integer> DELAY_MILLIS_MAX = List.of(100, 400, 1_200);

  /** Enough to be observed, too little to be a partition. */
  private static final int PERCENT_MIN = 20;

  private static final int PERCENT_MAX = 60;

  private static final List<Way> WAYS = List.of(Way.values());

  private static final int OVERTAKEN_MILLIS = 300;

  /** Degrades all links of the chosen nodes. */
  public LinkFault(Kind kind, List<NodeSelector> selectors) {
    this(kind, selectors, false);
  }

  /** Copies the list, which must not be empty. */
  public LinkFault {
    selectors = List.copyOf(selectors);
    if (isOfOneLink && kind != Kind.DELAY) {
      throw new IllegalArgumentException("only a delay can be of one link");
    }
    if (selectors.isEmpty()) {
      throw new IllegalArgumentException(kind.word() + " needs at least one choice of nodes");
    }
  }

  @Override
  public String family() {
    return kind.word();
  }

  @Override
  public String description() {
    if (isOfOneLink) {
      return "delay what one node sends to one other";
    }
    String what =
        switch (kind) {
          case DELAY -> "delay what nodes send each other, with jitter";
          case LOSS -> "lose some of what nodes send each other";
          case DUPLICATE -> "deliver some of what nodes send each other twice";
          case REORDER -> "let some of what nodes send each other be overtaken";
          case CORRUPT -> "change bytes of some of what nodes send each other";
        };
    return what
        + ": "
        + Variants.words(selectors, NodeSelector::word)
        + (kind == Kind.DELAY && selectors.size() > 1 ? "; only by name: " + LINK : "");
  }

  @Override
  public Set<Capability> needs() {
    return NodeSelector.needs(kind.capability(), selectors);
  }

  @Override
  public Fault only(String variant) {
    if (kind == Kind.DELAY) {
      return variant.equals(LINK)
          ? new LinkFault(kind, ProcessFault.SINGLE, true)
          : new LinkFault(kind, List.of(NodeSelector.find(family(), variant, LINK)));
    }
    return new LinkFault(kind, List.of(NodeSelector.find(family(), variant)));
  }

  @Override
  public FaultInjection choose(FaultContext context, RandomGenerator random) {
    NodeSelector selector = selectors.get(random.nextInt(selectors.size()));
    List<String> nodes = selector.select(context, random);
    if (isOfOneLink && context.nodes().size() > 1) {
      return oneLink(nodes.get(0), context, random);
    }
    Way way = WAYS.get(random.nextInt(WAYS.size()));
    int percent = random.nextInt(PERCENT_MIN, PERCENT_MAX + 1);
    Impairment impairment =
        switch (kind) {
          case DELAY -> delay(nodes, way, random);
          case REORDER ->
              new Impairment(kind, nodes, way, percent * PERCENT, OVERTAKEN_MILLIS * MILLIS, 0);
          case LOSS, DUPLICATE, CORRUPT ->
              new Impairment(kind, nodes, way, percent * PERCENT, 0, 0);
        };
    return new Impaired(selector.word(context) + ": " + words(impairment), impairment);
  }

  private static FaultInjection oneLink(String node, FaultContext context, RandomGenerator random) {
    List<String> others = context.nodes().stream().filter(each -> !each.equals(node)).toList();
    List<String> ends =
        Shuffle.of(List.of(node, others.get(random.nextInt(others.size()))), random);
    int least = DELAY_MILLIS_MIN << random.nextInt(LINK_DOUBLINGS);
    return new LateLink(
        List.of(ends.get(0)), List.of(ends.get(1)), random.nextInt(least, 2 * least));
  }

  private static Impairment delay(List<String> nodes, Way way, RandomGenerator random) {
    int most = DELAY_MILLIS_MAX.get(random.nextInt(DELAY_MILLIS_MAX.size()));
    int millis = random.nextInt(DELAY_MILLIS_MIN, most + 1);
    int jitter = random.nextInt(millis + 1);
    return new Impairment(Kind.DELAY, nodes, way, 1_000_000, millis * MILLIS, jitter * MILLIS);
  }

  private static String words(Impairment impairment) {
    String links =
        (impairment.way() == Way.BOTH ? "from and to" : impairment.way().word())
            + " "
            + String.join(" ", impairment.nodes());
    return impairment.kind() == Kind.DELAY
        ? impairment.nanos() / MILLIS
            + " to "
            + (impairment.nanos() + impairment.jitterNanos()) / MILLIS
            + " ms "
            + links
        : impairment.perMillion() / PERCENT + " % " + links;
  }

  @Override
  public FaultInjection repeat(String what, Map<String, Object> json) {
    InjectionDetails details = new InjectionDetails(family(), json);
    if (kind == Kind.DELAY && details.isOfKind(LINK)) {
      return new LateLink(details.nodes(), details.nodes("to"), details.positive("millis"));
    }
    return new Impaired(
        what,
        new Impairment(
            kind,
            details.nodes(),
            Variants.find(kind.word(), details.word("way"), WAYS, Way::word),
            details.between("perMillion", 1, 1_000_000),
            details.time("nanos", TimeUnit.NANOSECONDS),
            details.time("jitterNanos", TimeUnit.NANOSECONDS)));
  }

  private record Impaired(String what, Impairment impairment) implements FaultInjection {
    @Override
    public String family() {
      return impairment.kind().word();
    }

    @Override
    public Map<String, Object> details() {
      return impairment.toJson();
    }

    @Override
    public CompletionStage<Evidence> inject(Cluster cluster) {
      return cluster.impair(impairment);
    }

    @Override
    public CompletionStage<Evidence> heal(Cluster cluster) {
      return cluster.unimpair(impairment);
    }
  }

  private record LateLink(List<String> from, List<String> to, long millis)
      implements FaultInjection {
    LateLink {
      if (!Collections.disjoint(from, to)) {
        throw new IllegalArgumentException(
            "a link leads to another node, not from %s to %s".formatted(from, to));
      }
    }

    @Override
    public String family() {
      return Kind.DELAY.word();
    }

    @Override
    public String what() {
      return "%s: %s ms from %s to %s"
          .formatted(LINK, millis, String.join(" ", from), String.join(" ", to));
    }

    @Override
    public Map<String, Object> details() {
      Map<String, Object> details = new LinkedHashMap<>();
      details.put("kind", LINK);
      details.put("nodes", from);
      details.put("to", to);
      details.put("millis", millis);
      return details;
    }

    private Impairment impairment() {
      return new Impairment(Kind.DELAY, from, Way.FROM, 1_000_000, millis * MILLIS, 0, to);
    }

    @Override
    public CompletionStage<Evidence> inject(Cluster cluster) {
      return cluster.impair(impairment());
    }

    @Override
    public CompletionStage<Evidence> heal(Cluster cluster) {
      return cluster.unimpair(impairment());
    }
  }
}
