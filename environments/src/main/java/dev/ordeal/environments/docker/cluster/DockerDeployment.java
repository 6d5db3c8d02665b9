package dev.ordeal.environments.docker.cluster;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.NodeFiles;
import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.environments.real.RealCluster;
import dev.ordeal.environments.real.RealNode;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.Target;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.workload.Client;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;

/** A cluster in containers, from its launch until its containers and network are removed. */
final class DockerDeployment extends ContainerDeployment implements NodeFiles {

  private final Parts parts;
  private final AtomicBoolean settled = new AtomicBoolean();

  DockerDeployment(Target target, Parts parts, RealCluster cluster) {
    super(target, parts.views(), cluster, parts.exits());
    this.parts = parts;
  }

  /**
   * The parts of a deployment.
   *
   * @param views by node, where clients find it and all others
   * @param clients what carries some of their traffic, if a fault needs it
   * @param disks by node; empty if no fault needs them
   */
  record Parts(
      Labels labels,
      Map<String, ClientView> views,
      Optional<ClientRelays> clients,
      Map<String, NodeContainer> processes,
      Map<String, Launch> launches,
      Map<String, NodeDisk> disks,
      DataDeletion deletion,
      ExitWatcher exits,
      Machines machines,
      EngineWatch engines,
      ExecutorService workers) {}

  @Override
  public CompletionStage<Map<String, String>> unready(List<String> nodes) {
    return super.unready(nodes).thenApplyAsync(this::settled, parts.workers());
  }

  /**
   * Forces all files to disk once all nodes are ready, as if the cluster had run for a while before
   * the trial. Returns the nodes that are not ready yet.
   */
  private Map<String, String> settled(Map<String, String> unready) {
    if (!unready.isEmpty() || settled.getAndSet(true)) {
      return unready;
    }
    try {
      Parallel.each(parts.workers(), parts.disks().keySet(), this::sync);
      return unready;
    } catch (RuntimeException e) { // Includes an engine that is gone.
      settled.set(false);
      return Map.of(cluster.nodes().get(0), "cannot force its files to disk: " + EngineError.of(e));
    }
  }

  private boolean sync(String node) {
    parts.disks().get(node).sync();
    return true;
  }

  @Override
  public List<String> access() {
    return parts.processes().values().stream()
        .map(process ->
            "%s: %s exec -it %.12s sh; %s"
                .formatted(
                    process.node(),
                    parts.machines().of(process.node()).command(),
                    process.container(),
                    views.get(process.node()).ports()))
        .toList();
  }

  @Override
  public boolean isBroken() {
    return parts.engines().isLost();
  }

  @Override
  public Optional<String> failure() {
    return parts.engines().lost();
  }

  @Override
  public Client client(int process, String node) {
    ClientView view = views.get(node);
    if (view == null) {
      throw new IllegalArgumentException("no node " + node + " in " + cluster.nodes());
    }
    return target.client(process, view);
  }

  @Override
  public void freeze() throws IOException {
    Evidence paused = cluster.pause(parts.processes().keySet()).toCompletableFuture().join();
    for (NodeContainer process : parts.processes().values()) {
      if (process.state() == RealNode.State.RUNNING) {
        throw new IOException(process.node() + ": " + paused.effects().get(process.node()).seen());
      }
    }
  }

  @Override
  public void collectLogs(Path directory) throws IOException {
    List<String> missing = new ArrayList<>();
    for (NodeContainer process : parts.processes().values()) {
      List<String> files = parts.launches().get(process.node()).logFiles();
      try {
        Path logs = directory.resolve(process.node());
        process.logs().copy(process.container(), files, logs);
        parts.deletion().note(process.node(), logs.resolve(NODE_LOG));
      } catch (IOException e) {
        // Someone may have removed this container; keep the logs of the others.
        missing.add(process.node() + ": " + e.getMessage());
      }
    }
    if (!missing.isEmpty()) {
      throw new IOException(String.join("; ", missing));
    }
  }

  @Override
  public void collectFiles(Path nodes, boolean withData) throws IOException {
    for (NodeContainer process : parts.processes().values()) {
      Path to = nodes.resolve(process.node());
      if (withData) {
        process.logs().copyFolder(process.container(), DockerNodeView.CONFIG, to);
        process.logs().copyFolder(process.container(), DockerNodeView.DATA, to);
      } else {
        WorkDirectory.writeConfig(to, parts.launches().get(process.node()).files());
      }
    }
  }

  @Override
  public void close() throws EnvironmentException {
    parts.processes().values().forEach(NodeContainer::expectExit);
    cluster.close();
    exits.close();
    parts.clients().ifPresent(ClientRelays::close);
    parts.engines().close();
    ExecutorService cleaners = Parallel.workers();
    try {
      parts.machines().clean(parts.labels().ofTrial(), cleaners);
    } catch (RuntimeException e) { // Includes an engine that is gone.
      throw new EnvironmentException(
          "cannot remove the containers of " + parts.labels().trial() + ": " + EngineError.of(e),
          e);
    } finally {
      cleaners.shutdown();
      parts.workers().shutdown();
    }
  }
}
