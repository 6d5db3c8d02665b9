package dev.ordeal.harness.environment.docker;

import dev.ordeal.harness.environment.ClusterPlan;
import dev.ordeal.harness.environment.Deployment;
import dev.ordeal.harness.environment.EnvironmentException;
import dev.ordeal.harness.environment.LaunchProgress;
import dev.ordeal.harness.environment.RealTimeLoop;
import dev.ordeal.harness.environment.real.NodeParts;
import dev.ordeal.harness.environment.real.RealCluster;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Target;
import dev.ordeal.nemesis.Capability;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.testcontainers.containers.ContainerState;

/** Makes a cluster of containers that Ordeal did not create. */
record Borrower(Target target, ClusterPlan plan, LaunchProgress progress, String hint) {
  static final Set<Capability> CAPABILITIES = Set.of(Capability.KILL, Capability.PAUSE);

  Deployment borrow(List<ContainerState> containers, Optional<OwnProject> own)
      throws EnvironmentException {
    for (ContainerState container : containers) {
      for (Port port : ContainerFactory.clientPorts(target)) {
        HostPort address = new HostPort(RunningContainers.address(container), port.number());
        if (!RunningContainers.accepts(address, Duration.ofSeconds(60))) {
          throw new EnvironmentException("cannot connect to " + address + hint);
        }
      }
    }
    Map<String, ContainerState> byNode = new LinkedHashMap<>();
    for (int i = 0; i < containers.size(); i++) {
      byNode.put(plan.nodes().get(i), containers.get(i));
    }
    Map<String, ClientView> views =
        ClusterLauncher.views(
            target,
            plan,
            (node, port) ->
                new HostPort(RunningContainers.address(byNode.get(node)), port.number()));
    Map<String, NodeContainer> processes = new LinkedHashMap<>();
    byNode.forEach(
        (node, container) ->
            processes.put(node, RunningContainers.process(target, container, views.get(node))));
    List<NodeParts> nodes =
        plan.nodes().stream()
            .map(node -> new NodeParts(processes.get(node), views.get(node)))
            .toList();
    return new BorrowedDeployment(
        target,
        plan.cluster(),
        views,
        processes,
        new RealCluster(
            target, nodes, List.of(plan.nodes()), Optional.empty(), CAPABILITIES, EngineError::of),
        new RealTimeLoop(),
        own);
  }
}
