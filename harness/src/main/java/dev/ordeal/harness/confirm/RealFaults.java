package dev.ordeal.harness.confirm;

import dev.ordeal.nemesis.Cluster;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.Evidence.Status;
import dev.ordeal.nemesis.FaultInjection;
import dev.ordeal.runner.phases.Victims;
import dev.ordeal.runner.walk.InjectionText;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/** Makes faults on real nodes match the simulated faults as closely as possible. */
final class RealFaults {
  private static final String MILLIS = "millis";

  /** The middle of the range from which the simulation draws the fsync time of a slow disk. */
  private static final long USUAL_MILLIS = 400;

  /** A fault that is recorded as another one. */
  private record InPlaceOf(
      FaultInjection fault,
      Function<Cluster, CompletionStage<Evidence>> begin,
      Function<Cluster, CompletionStage<Evidence>> end)
      implements FaultInjection {
    @Override
    public String family() {
      return fault.family();
    }

    @Override
    public String what() {
      return fault.what();
    }

    @Override
    public Map<String, Object> details() {
      return fault.details();
    }

    @Override
    public CompletionStage<Evidence> inject(Cluster cluster) {
      return begin.apply(cluster);
    }

    @Override
    public CompletionStage<Evidence> heal(Cluster cluster) {
      return end.apply(cluster);
    }
  }

  private RealFaults() {}

  static boolean slowsDisks(Move move) {
    return move instanceof Move.Begin begin
        && InjectionText.fault(begin.fault()).equals("disk:slow");
  }

  /**
   * Returns the fault for real nodes.
   *
   * @param threads empty if the events of the nodes cannot be watched
   */
  static FaultInjection of(FaultInjection fault, Optional<HeldThreads> threads) {
    return switch (InjectionText.fault(fault)) {
      case "power" -> silentPower(fault);
      case "disk:slow" -> threads.map(each -> slowFsyncs(fault, each)).orElse(fault);
      default -> fault;
    };
  }

  /** Returns the same fault, which also tells a listener its evidence. */
  static FaultInjection observed(FaultInjection fault, Consumer<Evidence> listener) {
    return new InPlaceOf(
        fault,
        cluster ->
            fault
                .inject(cluster)
                .thenApply(seen -> {
                  listener.accept(seen);
                  return seen;
                }),
        fault::heal);
  }

  /** Peers must not see connections close, so the process is stopped until the power returns. */
  static FaultInjection silentPower(FaultInjection fault) {
    Set<String> nodes = new LinkedHashSet<>(Victims.of(fault));
    return new InPlaceOf(
        fault,
        cluster ->
            cluster
                .pause(nodes)
                .thenCompose(paused ->
                    paused.status() == Status.INSTALLED
                        ? CompletableFuture.completedFuture(paused)
                        : fault.inject(cluster)),
        cluster -> fault.inject(cluster).thenCombine(fault.heal(cluster), RealFaults::both));
  }

  private static Evidence both(Evidence first, Evidence second) {
    Map<String, Evidence.Effect> effects = new LinkedHashMap<>(first.effects());
    second.effects().forEach((node, effect) -> effects.merge(node, effect, Evidence.Effect::and));
    return new Evidence(effects);
  }

  private static FaultInjection slowFsyncs(FaultInjection fault, HeldThreads threads) {
    List<String> nodes = Victims.of(fault);
    long millis = fault.details().get(MILLIS) instanceof Number n ? n.longValue() : USUAL_MILLIS;
    return new InPlaceOf(
        fault,
        cluster -> {
          threads.slowDown(nodes, millis);
          return unobserved(nodes, "each fsync is to wait for " + millis + " ms");
        },
        cluster -> {
          threads.speedUp(nodes);
          return unobserved(nodes, "no fsync waits any more");
        });
  }

  private static CompletionStage<Evidence> unobserved(List<String> nodes, String words) {
    return CompletableFuture.completedFuture(Evidence.same(nodes, Status.UNOBSERVED, words));
  }
}
