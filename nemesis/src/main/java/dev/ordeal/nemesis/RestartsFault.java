package dev.ordeal.nemesis;

import dev.ordeal.nemesis.StepSchedule.Begin;
import dev.ordeal.nemesis.StepSchedule.End;
import dev.ordeal.nemesis.StepSchedule.Step;
import dev.ordeal.nemesis.StepSchedule.Wait;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;

/**
 * Kills single nodes and starts them again, in a series with at most two down at a time. So a node
 * may return to a cluster whose leader and data have changed several times. Many published data
 * losses need just that. As a rolling restart or upgrade, it ends one node after the other instead.
 *
 * @param kind what the series does to each node
 * @param series which series it belongs to; decides the order of the nodes
 * @param position its place in the series
 */
public record RestartsFault(Kind kind, long series, int position) implements Fault {
  private static final String FAMILY = "restarts";
  private static final int MOST_DOWN = 2;
  private static final int FEWEST = 3;
  private static final int MOST = 6;
  private static final String KIND = "kind";

  /** Enough for every node of a usual cluster. */
  private static final int ROLLING_NODES = 5;

  /** What a series does to each node. */
  public enum Kind {
    /** Kills it and starts it again later; two can be down at a time. */
    KILLS(Capability.KILL),
    /** Lets it end in order and starts it again at once. */
    ROLLING(Capability.SHUTDOWN),
    /** Ends it and starts it again at once, in the next version of the system. */
    UPGRADE(Capability.UPGRADE);

    private static final List<Kind> VARIANTS = List.of(ROLLING, UPGRADE);

    private final Capability capability;

    Kind(Capability capability) {
      this.capability = capability;
    }

    private String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The fault as it is named on the command line. */
  public RestartsFault() {
    this(Kind.KILLS, 0, 0);
  }

  @Override
  public String family() {
    return FAMILY;
  }

  @Override
  public String description() {
    return "a series of kills and restarts of single nodes, at most two down at a time; "
        + "rolling: let one after the other end (SIGTERM) and start again; "
        + "upgrade: the same, but start each in the next version";
  }

  @Override
  public Set<Capability> needs() {
    return Set.of(kind.capability);
  }

  @Override
  public Fault only(String variant) {
    return new RestartsFault(
        Variants.find(FAMILY, variant, Kind.VARIANTS, Kind::word), series, position);
  }

  /** Returns false: it must be asked for by name, since it is made of kills. */
  @Override
  public boolean isTolerable() {
    return false;
  }

  /**
   * Returns the steps of one series.
   *
   * @param first the number of the first injection
   * @param meanNanos mean duration of a fault
   */
  List<Step> steps(int first, long meanNanos, SplittableRandom random) {
    long order = random.nextLong();
    if (kind != Kind.KILLS) {
      return rollingSteps(first, order, meanNanos, random);
    }
    int count = random.nextInt(FEWEST, MOST + 1);
    Set<Integer> down = new LinkedHashSet<>();
    List<Step> steps = new ArrayList<>();
    int begun = 0;
    while (begun < count || !down.isEmpty()) {
      steps.add(new Wait(meanNanos / 4 + random.nextLong(meanNanos + 1)));
      boolean canBegin = begun < count && down.size() < MOST_DOWN;
      if (down.isEmpty() || (canBegin && random.nextBoolean())) {
        int number = first + begun;
        steps.add(new Begin(number, new RestartsFault(kind, order, begun), order));
        down.add(number);
        begun++;
      } else {
        int number = List.copyOf(down).get(random.nextInt(down.size()));
        steps.add(new End(number));
        down.remove(number);
      }
    }
    return steps;
  }

  private List<Step> rollingSteps(int first, long order, long meanNanos, SplittableRandom random) {
    List<Step> steps = new ArrayList<>();
    for (int i = 0; i < ROLLING_NODES; i++) {
      steps.add(new Wait(meanNanos / 4 + random.nextLong(meanNanos / 2 + 1)));
      steps.add(new Begin(first + i, new RestartsFault(kind, order, i), order));
      steps.add(new End(first + i));
    }
    return steps;
  }

  /** Chooses a node that no neighbour in the series has. */
  @Override
  public FaultInjection choose(FaultContext context, RandomGenerator random) {
    List<String> order = Shuffle.of(context.nodes(), new SplittableRandom(series));
    return new OnNodes(kind, List.of(order.get(position % order.size())));
  }

  @Override
  public FaultInjection repeat(String what, Map<String, Object> details) {
    Object recorded = details.get(KIND);
    Kind repeated =
        recorded == null
            ? Kind.KILLS
            : Variants.find(FAMILY, recorded.toString(), Kind.VARIANTS, Kind::word);
    return new OnNodes(repeated, new InjectionDetails(FAMILY, details).nodes());
  }

  private record OnNodes(Kind kind, List<String> nodes) implements NodeInjection {
    @Override
    public String family() {
      return FAMILY;
    }

    @Override
    public String what() {
      return (kind == Kind.KILLS ? "" : kind.word() + ": ") + String.join(" ", nodes);
    }

    @Override
    public Map<String, Object> details() {
      return kind == Kind.KILLS
          ? Map.of("nodes", nodes)
          : Map.of("nodes", nodes, KIND, kind.word());
    }

    /** Kills may overlap, because a long series can choose a node that is already down. */
    @Override
    public boolean goesWith(FaultInjection other) {
      return true;
    }

    @Override
    public CompletionStage<Evidence> inject(Cluster cluster) {
      Set<String> victims = new LinkedHashSet<>(nodes);
      return switch (kind) {
        case KILLS -> cluster.kill(victims);
        case ROLLING -> cluster.shutDown(victims);
        case UPGRADE -> cluster.upgrade(victims);
      };
    }

    @Override
    public CompletionStage<Evidence> heal(Cluster cluster) {
      return cluster.start(new LinkedHashSet<>(nodes));
    }
  }
}
