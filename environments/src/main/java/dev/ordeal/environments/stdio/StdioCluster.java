package dev.ordeal.environments.stdio;

import dev.ordeal.environments.Answers;
import dev.ordeal.environments.simulated.machine.MachineCluster;
import dev.ordeal.nemesis.Capability;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.Evidence.Effect;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Injects faults into nodes that speak over standard input and output. */
final class StdioCluster extends MachineCluster<StdioMachine> {
  static final Set<Capability> CAPABILITIES =
      Set.of(
          Capability.PARTITION,
          Capability.KILL,
          Capability.PAUSE,
          Capability.DELAY,
          Capability.LOSS,
          Capability.DUPLICATE,
          Capability.REORDER,
          Capability.WIPE);

  StdioCluster(MessageWorld world, MessageNetwork network, Map<String, StdioMachine> machines) {
    super(world, network, machines);
  }

  @Override
  public Set<Capability> capabilities() {
    return CAPABILITIES;
  }

  /** Returns no leaders, since the protocol has none. */
  @Override
  public CompletionStage<Map<String, String>> leaders() {
    return CompletableFuture.completedFuture(Map.of());
  }

  @Override
  public CompletionStage<Evidence> pause(Set<String> nodes) {
    return observer().to(nodes, () -> each(nodes, StdioMachine::stopProgram));
  }

  @Override
  public CompletionStage<Evidence> resume(Set<String> nodes) {
    return observer().to(nodes, () -> each(nodes, StdioMachine::continueProgram));
  }

  private CompletionStage<Evidence> each(
      Set<String> nodes, Function<StdioMachine, CompletionStage<Effect>> action) {
    Map<String, CompletableFuture<Effect>> effects = new LinkedHashMap<>();
    observer()
        .chosen(nodes)
        .forEach(
            machine -> effects.put(machine.name(), action.apply(machine).toCompletableFuture()));
    return Answers.all(effects).thenApply(Evidence::new);
  }
}
