package dev.ordeal.environments.kubernetes;

import dev.ordeal.nemesis.Capability;
import dev.ordeal.nemesis.Cluster;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Grudge;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * The workloads of a copy as nodes. The rule of recovery restarts one by killing and starting it,
 * which here replaces all its pods.
 */
record WorkloadCluster(
    List<String> nodes,
    Function<String, CompletionStage<Effect>> scaleDown,
    Function<String, CompletionStage<Effect>> scaleUp)
    implements Cluster {
  static final Set<Capability> CAPABILITIES = Set.of(Capability.KILL);

  @Override
  public Set<Capability> capabilities() {
    return CAPABILITIES;
  }

  @Override
  public CompletionStage<Map<String, String>> leaders() {
    return CompletableFuture.completedFuture(Map.of());
  }

  private static CompletionStage<Evidence> each(
      Set<String> some, Function<String, CompletionStage<Effect>> action) {
    Map<String, Effect> effects = new TreeMap<>();
    CompletionStage<?> all = CompletableFuture.completedFuture(effects);
    for (String node : some) {
      all =
          all.thenCompose(any -> action.apply(node))
              .thenAccept(effect -> effects.put(node, effect));
    }
    return all.thenApply(any -> new Evidence(effects));
  }

  @Override
  public CompletionStage<Evidence> kill(Set<String> some) {
    return each(some, scaleDown);
  }

  @Override
  public CompletionStage<Evidence> start(Set<String> some) {
    return each(some, scaleUp);
  }

  @Override
  public CompletionStage<Evidence> cut(Grudge grudge) {
    throw onlyOnDocker();
  }

  @Override
  public CompletionStage<Evidence> mend() {
    throw onlyOnDocker();
  }

  @Override
  public CompletionStage<Evidence> pause(Set<String> some) {
    throw onlyOnDocker();
  }

  @Override
  public CompletionStage<Evidence> resume(Set<String> some) {
    throw onlyOnDocker();
  }

  private static UnsupportedOperationException onlyOnDocker() {
    return new UnsupportedOperationException("this fault needs a Compose file");
  }
}
