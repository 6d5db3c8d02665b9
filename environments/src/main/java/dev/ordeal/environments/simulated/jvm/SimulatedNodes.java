package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.environments.ClusterActions;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.harness.target.Target;
import dev.ordeal.nemesis.Evidence;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Simulated programs as actions need them. */
record SimulatedNodes(
    NodeCommands commands,
    WorkDirectory directory,
    Map<String, JvmMachine> machines,
    ClientHost clients)
    implements ClusterActions.Nodes {
  @Override
  public List<String> names() {
    return List.copyOf(machines.keySet());
  }

  @Override
  public boolean runs(String node) {
    return machines.get(node).runs();
  }

  @Override
  public CompletionStage<Boolean> ask(String node, ClusterActions.Request request) {
    return clients.send(node, request);
  }

  @Override
  public CompletionStage<Evidence> install(String node, ClusterActions.Setup setup, boolean anew) {
    Map<String, String> addresses = new LinkedHashMap<>();
    machines.forEach(
        (name, machine) -> addresses.put(name, machine.host().address().getHostAddress()));
    Target target = setup.target();
    SimulatedView view =
        new SimulatedView(
            node, addresses, target.ports(), directory.nodeDirectory(node), setup.joinsAt());
    try {
      JvmMachine machine = machines.get(node);
      machine.install(commands.of(target, view, machine.host()), anew);
    } catch (EnvironmentException | IOException e) {
      throw new IllegalStateException("cannot set " + node + " up again: " + e.getMessage(), e);
    }
    return CompletableFuture.completedFuture(
        Evidence.same(
            List.of(node),
            Evidence.Status.INSTALLED,
            anew ? "its disk is empty" : "it has the other version"));
  }
}
