package dev.ordeal.nemesis;

import dev.ordeal.nemesis.Skew.Kind;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Skews monotonic clocks: they jump ahead, drift or stall, but never go back. If named, it also
 * sets the time of day wrong.
 *
 * @param kinds what to draw from, each equally likely
 */
public record ClockFault(List<Kind> kinds) implements Fault {
  /** The kinds to draw from if none is named. Every system should survive them. */
  static final List<Kind> DRAWN = List.of(Kind.JUMP, Kind.DRIFT, Kind.STROBE);

  private static final long MILLIS = 1_000_000L;
  private static final int PERCENT = 10_000;

  /** From an election timeout to longer than any time-out that the node has. */
  private static final int JUMP_MILLIS_MIN = 300;

  private static final int JUMP_MILLIS_MAX = 10_000;

  private static final int DRIFT_PERCENT_MIN = 5;

  /** The highest drift that it causes, fast or slow. */
  public static final int DRIFT_PERCENT_MAX = 50;

  private static final int STROBE_MILLIS_MIN = 20;
  private static final int STROBE_MILLIS_MAX = 200;

  /** Bugs appear when the leader's clock differs from those of its followers. */
  private static final List<NodeSelector> VICTIMS =
      List.of(
          NodeSelector.ONE,
          NodeSelector.MINORITY,
          NodeSelector.LEADER,
          NodeSelector.FOLLOWERS,
          NodeSelector.ALL);

  /** The family's name. */
  public static final String FAMILY = "clock";

  /** Copies the list, which must not be empty. */
  public ClockFault {
    kinds = List.copyOf(kinds);
    if (kinds.isEmpty()) {
      throw new IllegalArgumentException("a clock needs at least one kind of skew");
    }
  }

  @Override
  public String family() {
    return FAMILY;
  }

  @Override
  public String description() {
    return "skew monotonic clocks: "
        + Variants.words(kinds, Kind::word)
        + (kinds.equals(DRAWN) ? "; only by name: " + Kind.WALL.word() + ", the time of day" : "");
  }

  @Override
  public Set<Capability> needs() {
    return kinds.stream()
        .map(kind -> kind == Kind.WALL ? Capability.WALL_CLOCK : Capability.CLOCK)
        .collect(Collectors.toSet());
  }

  @Override
  public Fault only(String variant) {
    return new ClockFault(
        List.of(Variants.find(FAMILY, variant, List.of(Kind.values()), Kind::word)));
  }

  @Override
  public FaultInjection choose(FaultContext context, RandomGenerator random) {
    Kind kind = kinds.get(random.nextInt(kinds.size()));
    NodeSelector selector = VICTIMS.get(random.nextInt(VICTIMS.size()));
    List<String> nodes = selector.select(context, random);
    Skew skew =
        switch (kind) {
          case JUMP ->
              Skew.jump(nodes, MILLIS * random.nextInt(JUMP_MILLIS_MIN, JUMP_MILLIS_MAX + 1));
          case DRIFT -> {
            int percent = random.nextInt(DRIFT_PERCENT_MIN, DRIFT_PERCENT_MAX + 1);
            yield Skew.drift(nodes, (random.nextBoolean() ? percent : -percent) * PERCENT);
          }
          case STROBE ->
              Skew.strobe(nodes, MILLIS * random.nextInt(STROBE_MILLIS_MIN, STROBE_MILLIS_MAX + 1));
          case WALL -> {
            long nanos = MILLIS * random.nextInt(JUMP_MILLIS_MIN, JUMP_MILLIS_MAX + 1);
            yield Skew.wall(nodes, random.nextBoolean() ? nanos : -nanos);
          }
        };
    return new Skewed(selector.word(context) + ": " + words(skew), skew);
  }

  private static String words(Skew skew) {
    String nodes = String.join(" ", skew.nodes());
    return switch (skew.kind()) {
      case JUMP -> "jump by " + skew.nanos() / MILLIS + " ms: " + nodes;
      case DRIFT -> "drift by " + skew.ratePerMillion() / PERCENT + " %: " + nodes;
      case STROBE -> "strobe every " + skew.nanos() / MILLIS + " ms: " + nodes;
      case WALL ->
          "time of day "
              + Math.abs(skew.nanos()) / MILLIS
              + (skew.nanos() < 0 ? " ms behind: " : " ms ahead: ")
              + nodes;
    };
  }

  @Override
  public FaultInjection repeat(String what, Map<String, Object> json) {
    InjectionDetails details = new InjectionDetails(FAMILY, json);
    return new Skewed(
        what,
        new Skew(
            Variants.find(FAMILY, details.word("kind"), List.of(Kind.values()), Kind::word),
            details.nodes(),
            details.time("nanos", TimeUnit.NANOSECONDS),
            details.between("ratePerMillion", -1_000_000, Integer.MAX_VALUE)));
  }

  private record Skewed(String what, Skew skew) implements NodeInjection {
    @Override
    public String family() {
      return FAMILY;
    }

    @Override
    public List<String> nodes() {
      return skew.nodes();
    }

    @Override
    public Map<String, Object> details() {
      return skew.toJson();
    }

    @Override
    public CompletionStage<Evidence> inject(Cluster cluster) {
      return cluster.skew(skew);
    }

    @Override
    public CompletionStage<Evidence> heal(Cluster cluster) {
      return cluster.steady(skew);
    }
  }
}
