package dev.ordeal.harness.drive.walk;

import dev.ordeal.harness.environment.jvm.JvmDeployment;
import dev.ordeal.harness.walk.WalkStep;
import dev.ordeal.nemesis.Cluster;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.FaultInjection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A simulated machine disappears without closing its connections, and returns with its files. */
record VanishFault(JvmDeployment deployment, String what) implements FaultInjection {
  @Override
  public String family() {
    return WalkStep.Way.VANISH.fault();
  }

  @Override
  public Map<String, Object> details() {
    return Map.of("nodes", List.of(what));
  }

  @Override
  public CompletionStage<Evidence> inject(Cluster cluster) {
    deployment.vanish(what);
    return CompletableFuture.completedFuture(
        Evidence.same(
            List.of(what), Evidence.Status.INSTALLED, "its machine is gone, and its files stay"));
  }

  @Override
  public CompletionStage<Evidence> heal(Cluster cluster) {
    return cluster.start(Set.of(what));
  }
}
