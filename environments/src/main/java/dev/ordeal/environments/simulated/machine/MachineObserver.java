package dev.ordeal.environments.simulated.machine;

import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/** Observes machines after a fault and turns the observations into evidence. */
public final class MachineObserver<M extends Machine> {
  private static final long POLL_NANOS = 20_000_000L;

  private final MachineWorld world;
  private final Map<String, M> machines;

  public MachineObserver(MachineWorld world, Map<String, M> machines) {
    this.world = world;
    this.machines = machines;
  }

  public List<M> all() {
    return List.copyOf(machines.values());
  }

  public List<M> chosen(Collection<String> nodes) {
    return machines.values().stream().filter(each -> nodes.contains(each.name())).toList();
  }

  /** Injects a fault, unless one of the nodes does not exist. */
  public CompletionStage<Evidence> to(
      Collection<String> nodes, Supplier<CompletionStage<Evidence>> verb) {
    List<String> unknown = nodes.stream().filter(node -> !machines.containsKey(node)).toList();
    return unknown.isEmpty()
        ? verb.get()
        : CompletableFuture.completedFuture(
            Evidence.same(
                nodes,
                Status.REFUSED,
                "nothing was changed: the cluster has no node " + String.join(", ", unknown)));
  }

  /** Observes these nodes after a delay. */
  public CompletionStage<Evidence> later(
      long nanos, Collection<String> nodes, Function<M, Effect> observation) {
    CompletableFuture<Evidence> seen = new CompletableFuture<>();
    world.after(nanos, () -> seen.complete(evidence(nodes, observation)));
    return seen;
  }

  /** Observes these nodes as soon as a condition holds, or at the time limit. */
  public CompletionStage<Evidence> once(
      BooleanSupplier condition,
      long limitNanos,
      Collection<String> nodes,
      Function<M, Effect> observation) {
    CompletableFuture<Evidence> seen = new CompletableFuture<>();
    await(condition, limitNanos, () -> seen.complete(evidence(nodes, observation)));
    return seen;
  }

  /** Continues as soon as a condition holds, or at the time limit. */
  public void await(BooleanSupplier condition, long limitNanos, Runnable then) {
    awaitUntil(condition, world.now() + limitNanos, then);
  }

  private void awaitUntil(BooleanSupplier condition, long deadline, Runnable then) {
    if (condition.getAsBoolean() || world.now() >= deadline) {
      then.run();
    } else {
      world.after(POLL_NANOS, () -> awaitUntil(condition, deadline, then));
    }
  }

  public Evidence evidence(Collection<String> nodes, Function<M, Effect> observation) {
    Map<String, Effect> effects = new LinkedHashMap<>();
    chosen(nodes).forEach(machine -> effects.put(machine.name(), observation.apply(machine)));
    return new Evidence(effects);
  }
}
