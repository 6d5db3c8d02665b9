package dev.ordeal.environments.docker.cluster;

import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.RealTimeLoop;
import dev.ordeal.environments.TrialLoop;
import dev.ordeal.environments.Unready;
import dev.ordeal.environments.real.NodeQuery;
import dev.ordeal.environments.real.RealCluster;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.Target;
import dev.ordeal.nemesis.Cluster;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** What all clusters in containers have in common, whoever has created the containers. */
public abstract class ContainerDeployment implements Deployment {
  private static final Duration READY_LIMIT = Duration.ofSeconds(5);

  protected final Target target;

  /** By node, where clients find it and all others. */
  protected final Map<String, ClientView> views;

  protected final RealCluster cluster;
  protected final ExitWatcher exits;
  private final RealTimeLoop loop = new RealTimeLoop();

  protected ContainerDeployment(
      Target target, Map<String, ClientView> views, RealCluster cluster, ExitWatcher exits) {
    this.target = target;
    this.views = views;
    this.cluster = cluster;
    this.exits = exits;
  }

  @Override
  public TrialLoop loop() {
    return loop;
  }

  @Override
  public Cluster cluster() {
    return cluster;
  }

  @Override
  public CompletionStage<Map<String, String>> unready(List<String> nodes) {
    return Unready.among(
        nodes, node -> NodeQuery.unready(READY_LIMIT, () -> target.ready(views.get(node))));
  }

  @Override
  public CompletionStage<String> version() {
    ClientView first = views.get(cluster.nodes().get(0));
    return NodeQuery.within(READY_LIMIT, "", () -> target.version(first));
  }

  @Override
  public Map<String, HostPort> addresses(String port) {
    Map<String, HostPort> addresses = new LinkedHashMap<>();
    views.forEach((node, view) -> addresses.put(node, view.address(port)));
    return addresses;
  }

  @Override
  public int exits(String node) {
    return exits.count(node);
  }

  @Override
  public List<String> endings() {
    return exits.endings();
  }
}
