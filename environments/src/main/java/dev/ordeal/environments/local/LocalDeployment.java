package dev.ordeal.environments.local;

import dev.ordeal.environments.ClusterActions;
import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.HarnessId;
import dev.ordeal.environments.NodeClock;
import dev.ordeal.environments.NodeFiles;
import dev.ordeal.environments.RealTimeLoop;
import dev.ordeal.environments.TrialLoop;
import dev.ordeal.environments.Unready;
import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.environments.local.link.LinkNetwork;
import dev.ordeal.environments.real.NodeParts;
import dev.ordeal.environments.real.RealCluster;
import dev.ordeal.environments.real.RealLinks;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.Target;
import dev.ordeal.nemesis.Capability;
import dev.ordeal.nemesis.Cluster;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.targetapi.log.Log;
import dev.ordeal.workload.Client;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/** A cluster of local processes, from its launch until it is closed. */
final class LocalDeployment implements Deployment, NodeFiles {
  static final Set<Capability> CAPABILITIES =
      RealCluster.capabilitiesWith(Capability.CORRUPT, Capability.ACTION);

  private static final Log LOG = Log.of(LocalDeployment.class);

  /** The parts of a deployment, which it removes when it is closed. */
  record Parts(
      String cluster,
      HarnessId harness,
      LoopbackBlock block,
      WorkDirectory directory,
      LinkNetwork links,
      PortWatcher ports,
      Optional<LocalDisks> disks,
      Map<String, NodeClock> clocks,
      Map<String, NodeProcess> processes) {}

  private final Parts parts;
  private final ClientLinks clients;
  private final RealCluster cluster;
  private final RealTimeLoop loop = new RealTimeLoop();
  private final AtomicBoolean settled = new AtomicBoolean();
  private boolean closed;

  LocalDeployment(Target target, Parts parts, ClientLinks clients, NodeStarter starter) {
    this.parts = parts;
    this.clients = clients;
    Partition partition = new Partition(parts.links(), parts.processes());
    LinkImpairments impairments = new LinkImpairments(parts.links(), parts.processes());
    BooleanSupplier isUndisturbed =
        () ->
            partition.isWhole()
                && impairments.isNone()
                && parts.processes().values().stream().allMatch(NodeProcess::runs);
    List<NodeParts> nodes = new ArrayList<>();
    parts
        .processes()
        .forEach((node, process) ->
            nodes.add(
                new NodeParts(
                    new LocalNode(process, starter, isUndisturbed),
                    clients.view(node),
                    parts.disks().map(disks -> disks.of(node)),
                    Optional.ofNullable(parts.clocks().get(node)),
                    process.nextVersion(),
                    Optional.of(process::eraseData))));
    this.cluster =
        new RealCluster(
            target,
            nodes,
            List.of(List.copyOf(parts.processes().keySet())),
            Optional.of(new RealLinks(partition, impairments, /* includeClients= */ true)),
            CAPABILITIES,
            failure -> Objects.requireNonNullElse(failure.getMessage(), failure.toString()));
    cluster.allow(
        new ClusterActions(
            loop, target, new LocalNodes(target, cluster, parts.processes(), clients)));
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
            nodes,
            node -> {
              NodeProcess process = parts.processes().get(node);
              return process.runs()
                  ? clients.unready(node)
                  : CompletableFuture.completedFuture(Optional.of(process.situation()));
            })
        .thenApply(this::settled);
  }

  /**
   * Forces all files to disk once all nodes are ready, as if the cluster had run for a while before
   * the trial. Returns the nodes that are not ready yet.
   */
  private Map<String, String> settled(Map<String, String> unready) {
    if (!unready.isEmpty() || parts.disks().isEmpty() || settled.getAndSet(true)) {
      return unready;
    }
    for (String node : parts.processes().keySet()) {
      try {
        parts.disks().get().of(node).sync();
      } catch (UncheckedIOException e) {
        settled.set(false);
        return Map.of(node, "cannot force its files to disk: " + e.getMessage());
      }
    }
    return unready;
  }

  @Override
  public CompletionStage<String> version() {
    return clients.version(cluster.nodes().get(0));
  }

  @Override
  public List<String> access() {
    return parts.processes().values().stream()
        .map(process ->
            "%s: process %d %s; files in %s; %s"
                .formatted(
                    process.node(),
                    process.pid(),
                    process.situation(),
                    process.file(""),
                    clients.view(process.node()).ports()))
        .toList();
  }

  @Override
  public int exits(String node) {
    return parts.processes().get(node).endings().size();
  }

  @Override
  public List<String> endings() {
    return parts.processes().values().stream()
        .flatMap(process -> process.endings().stream())
        .toList();
  }

  @Override
  public List<String> exited() {
    return parts.processes().values().stream()
        .filter(NodeProcess::exitedByItself)
        .map(NodeProcess::node)
        .toList();
  }

  @Override
  public Map<String, HostPort> addresses(String port) {
    return clients.addresses(port);
  }

  @Override
  public Client client(int process, String node) {
    if (!parts.processes().containsKey(node)) {
      throw new IllegalArgumentException("the cluster has no node " + node);
    }
    return clients.client(process, node);
  }

  @Override
  public void freeze() throws IOException {
    List<String> running = new ArrayList<>();
    for (NodeProcess process : parts.processes().values()) {
      Evidence.Effect stopped = PauseObserver.stop(process::pids);
      if (stopped.status() != Evidence.Status.INSTALLED && !process.pids().isEmpty()) {
        running.add(process.node() + ": " + stopped.seen());
      }
    }
    if (!running.isEmpty()) {
      throw new IOException(String.join("; ", running));
    }
  }

  @Override
  public void collectFiles(Path nodes, boolean withData) throws IOException {
    for (NodeProcess process : parts.processes().values()) {
      NodeFiles.copy(process::file, nodes.resolve(process.node()), withData);
    }
  }

  @Override
  public void collectLogs(Path directory) throws IOException {
    copyLogs(parts, directory);
  }

  static void copyLogs(Parts parts, Path directory) throws IOException {
    for (NodeProcess process : parts.processes().values()) {
      List<Path> logs = new ArrayList<>(List.of(process.log().file()));
      for (String more : process.launch().logFiles()) {
        logs.add(process.file(more));
      }
      Path to = Files.createDirectories(directory.resolve(process.node()));
      for (Path log : logs) {
        // A node that was never started has no log, and not every target writes further files.
        if (Files.exists(log)) {
          Files.copy(log, to.resolve(log.getFileName()), StandardCopyOption.REPLACE_EXISTING);
        }
      }
    }
  }

  @Override
  public synchronized void close() throws EnvironmentException {
    if (closed) {
      return;
    }
    closed = true;
    cluster.close();
    takeDown(parts);
  }

  /**
   * Ends all processes and removes the rest; continues if something cannot be removed.
   *
   * @throws EnvironmentException if something could not be removed; the message names it
   */
  static void takeDown(Parts parts) throws EnvironmentException {
    List<String> remains = new ArrayList<>();
    attempt(() -> WriteLimits.of(parts.directory()).lift(), remains);
    parts.processes().values().forEach(NodeProcess::retire);
    for (NodeProcess process : parts.processes().values()) {
      process.awaitGone();
    }
    parts.disks().ifPresent(LocalDisks::close);
    attempt(() -> killStragglers(parts), remains);
    parts.ports().close();
    parts.links().close();
    parts.block().close();
    attempt(() -> WriteLimits.deleteWithGroups(parts.directory()), remains);
    if (!remains.isEmpty()) {
      throw new EnvironmentException(
          "cluster "
              + parts.cluster()
              + " could not be removed completely: "
              + String.join("; ", remains));
    }
  }

  private interface Removal {
    void run() throws IOException;
  }

  private static void attempt(Removal removal, List<String> remains) {
    try {
      removal.run();
    } catch (IOException e) {
      remains.add(e.toString());
    }
  }

  /**
   * Kills processes that a node forked and that outlived it; they inherited our environment
   * variables.
   */
  private static void killStragglers(Parts parts) throws IOException {
    List<Long> stragglers = LocalLeftovers.processesOf(parts.harness(), parts.cluster());
    for (long pid : stragglers) {
      LOG.warn("killing process {}, which a node of {} forked", pid, parts.cluster());
      ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
    }
    for (long pid : stragglers) {
      if (!PauseObserver.await(() -> Proc.startTicks(pid).isEmpty())) {
        throw new IOException("process " + pid + " survived SIGKILL");
      }
    }
  }
}
