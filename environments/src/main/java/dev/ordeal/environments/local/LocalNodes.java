package dev.ordeal.environments.local;

import dev.ordeal.environments.ClusterActions;
import dev.ordeal.environments.real.RealCluster;
import dev.ordeal.harness.target.Probe;
import dev.ordeal.harness.target.Target;
import dev.ordeal.nemesis.Evidence;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Local processes as actions need them. */
record LocalNodes(
    Target target, RealCluster cluster, Map<String, NodeProcess> processes, ClientLinks clients)
    implements ClusterActions.Nodes {
  @Override
  public List<String> names() {
    return cluster.nodes();
  }

  @Override
  public boolean runs(String node) {
    return processes.get(node).runs();
  }

  @Override
  public CompletionStage<Boolean> ask(String node, ClusterActions.Request request) {
    return Probe.ask(() -> request.send(target, clients.view(node))).thenCompose(answer -> answer);
  }

  @Override
  public CompletionStage<Evidence> install(String node, ClusterActions.Setup setup, boolean anew) {
    return cluster.install(node, () -> processes.get(node).install(setup, anew), anew);
  }
}
