package dev.ordeal.environments.stdio;

import dev.ordeal.environments.ClusterPlan;
import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.HarnessId;
import dev.ordeal.environments.ObservedViolation;
import dev.ordeal.environments.SentMessage;
import dev.ordeal.environments.Trace;
import dev.ordeal.environments.TrialLoop;
import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.harness.target.MessageProgram;
import dev.ordeal.history.Operation;
import dev.ordeal.nemesis.Capability;
import dev.ordeal.nemesis.Cluster;
import dev.ordeal.workload.Client;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A running cluster of nodes that speak over standard input and output. */
public final class StdioDeployment implements Deployment {
  /** Separates the network's random numbers from those of workload and nemesis. */
  private static final long NETWORK_SEED = 0x73_7464_696fL;

  private static final String MESSAGES = "messages.jsonl";

  private final ProgramHost host;
  private final MessageProgram program;
  private final String workload;
  private final WorkDirectory directory;
  private final MessageFile log;
  private final MessageWorld world;
  private final MessageNetwork network;
  private final Map<String, StdioMachine> machines = new LinkedHashMap<>();
  private final StdioCluster cluster;
  private long operations;

  private StdioDeployment(
      MessageProgram program, ClusterPlan plan, ProgramHost host, WorkDirectory directory)
      throws IOException {
    this.host = host;
    this.program = program;
    this.workload = plan.workload();
    this.directory = directory;
    this.log = new MessageFile(directory.path().resolve(MESSAGES));
    this.world = new MessageWorld(host.loop(), host.isVirtual());
    SplittableRandom random = new SplittableRandom(plan.seed() ^ NETWORK_SEED);
    this.network = new MessageNetwork(world, program, host.isVirtual(), random.split(), log);
    Services.addTo(network, world, random.split());
    Caller harness = new Caller("c0", network, world);
    for (String node : plan.nodes()) {
      Path home = directory.makeNode(node, Map.of());
      List<Map<String, Object>> preparations = new ArrayList<>();
      preparations.add(
          MessageProgram.fields("type", "init", "node_id", node, "node_ids", plan.nodes()));
      preparations.addAll(program.preparations(workload, plan.nodes()));
      machines.put(
          node,
          new StdioMachine(
              node,
              world,
              network,
              host.program(node, program.command(), home),
              home.resolve(WorkDirectory.DATA),
              harness,
              preparations));
    }
    this.cluster = new StdioCluster(world, network, machines);
    machines.values().forEach(StdioMachine::start);
  }

  /** Returns the faults that can be injected into such clusters. */
  public static Set<Capability> capabilities() {
    return StdioCluster.CAPABILITIES;
  }

  /**
   * Starts the nodes.
   *
   * @throws EnvironmentException if that fails; nothing is left behind then
   */
  public static StdioDeployment launch(MessageProgram program, ClusterPlan plan, ProgramHost host)
      throws EnvironmentException {
    WorkDirectory directory = null;
    try {
      directory = WorkDirectory.create(plan.cluster(), HarnessId.own());
      return new StdioDeployment(program, plan, host, directory);
    } catch (IOException | RuntimeException e) {
      host.close();
      WorkDirectory.deleteIfPresent(directory);
      throw new EnvironmentException("cannot launch the cluster: " + e.getMessage(), e);
    }
  }

  @Override
  public TrialLoop loop() {
    return world.loop();
  }

  @Override
  public Optional<Trace> trace() {
    return host.isVirtual() ? Optional.of(world.trace()) : Optional.empty();
  }

  @Override
  public List<String> steps() {
    return world.steps();
  }

  @Override
  public Optional<String> differentAnswer(List<String> earlier) {
    return DifferentAnswers.different(earlier, world.steps());
  }

  @Override
  public List<ObservedViolation> violations() {
    return world.violations();
  }

  @Override
  public void recordMessages() {
    network.conversation().begin();
  }

  @Override
  public List<SentMessage> messages(List<Operation> operations) {
    return network
        .conversation()
        .about(operations.stream().map(each -> program.request(workload, each)).toList());
  }

  @Override
  public List<String> figures() {
    return operations == 0 || machines.size() == 1
        ? List.of()
        : List.of(
            String.format(
                Locale.ROOT,
                "%.1f messages between servers for each operation%s",
                (double) network.betweenServers() / operations,
                workload.equals("broadcast") ? " (Gossip Glomers: 3d below 30, 3e below 20)" : ""));
  }

  /** Returns true once a node has broken the protocol, since later results would mislead. */
  @Override
  public boolean isBroken() {
    return !world.violations().isEmpty();
  }

  @Override
  public Optional<String> failure() {
    return host.failure();
  }

  @Override
  public List<String> warnings() {
    return host.warnings();
  }

  @Override
  public Cluster cluster() {
    return cluster;
  }

  @Override
  public CompletionStage<Map<String, String>> unready(List<String> nodes) {
    Map<String, String> unready = new LinkedHashMap<>();
    for (String node : nodes) {
      machines.get(node).unready().ifPresent(reason -> unready.put(node, reason));
    }
    return CompletableFuture.completedFuture(unready);
  }

  @Override
  public Client client(int process, String node) {
    if (!machines.containsKey(node)) {
      throw new IllegalArgumentException("the cluster has no node " + node);
    }
    Caller caller = new Caller("c" + (process + 1), network, world);
    return new StdioClient(world, program, workload, node, caller, () -> operations++);
  }

  @Override
  public List<String> exited() {
    return machines.values().stream()
        .filter(StdioMachine::hasHalted)
        .map(StdioMachine::name)
        .toList();
  }

  @Override
  public void collectLogs(Path to) throws IOException {
    for (String node : machines.keySet()) {
      Path own = Files.createDirectories(to.resolve(node));
      Path nodeLog = directory.nodeDirectory(node).resolve(NODE_LOG);
      if (Files.exists(nodeLog)) {
        Files.copy(nodeLog, own.resolve(NODE_LOG));
      }
    }
    log.copyTo(to.resolve(MESSAGES));
  }

  @Override
  public void close() throws EnvironmentException {
    host.close();
    try {
      log.close();
    } catch (IOException e) {
      throw new EnvironmentException("cannot close the log of messages: " + e.getMessage(), e);
    }
    WorkDirectory.deleteIfPresent(directory);
  }
}
