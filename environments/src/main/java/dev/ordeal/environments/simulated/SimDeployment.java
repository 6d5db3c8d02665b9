package dev.ordeal.environments.simulated;

import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.ObservedViolation;
import dev.ordeal.environments.SentMessage;
import dev.ordeal.environments.Trace;
import dev.ordeal.environments.TrialLoop;
import dev.ordeal.environments.Unready;
import dev.ordeal.harness.target.SimulatedTarget;
import dev.ordeal.harness.target.Violation;
import dev.ordeal.history.Operation;
import dev.ordeal.nemesis.Cluster;
import dev.ordeal.workload.Client;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A simulated cluster: a single thread, driven by one seed. */
final class SimDeployment implements Deployment {
  /**
   * Separates the world's random numbers from those of workload and nemesis, which use the same
   * seed.
   */
  private static final long WORLD_SEED = 0x7069_6e62_616c_6cL;

  private static final long ASK_NANOS = 1_000_000;

  /** How long a healed cluster may take to recover: more than a dozen election timeouts. */
  private static final long RECOVERY_NANOS = 10_000_000_000L;

  private static final long POLL_NANOS = 50_000_000L;

  private final SimWorld world;
  private final SimulatedTarget target;
  private final Map<String, SimMachine> machines = new LinkedHashMap<>();
  private final SimCluster cluster;
  private final SimRandom clientRandom;

  /** Creates the machines; their processes start when the loop begins to run. */
  SimDeployment(SimulatedTarget target, List<String> nodes, long seed, Conditions conditions) {
    this.target = target;
    world = new SimWorld(new VirtualLoop(), new TraceHash(), conditions, new ViolationLog());
    SplittableRandom root = new SplittableRandom(seed ^ WORLD_SEED);
    Network network = new Network(world, nodes, new SimRandom(root.split()));
    clientRandom = new SimRandom(root.split());
    for (String node : nodes) {
      SimMachine machine = new SimMachine(world, node, nodes, target, new SimRandom(root.split()));
      machines.put(node, machine);
      world.after(0, machine::start);
    }
    for (SimMachine from : machines.values()) {
      machines.values().forEach(to -> from.connect(to, network));
    }
    cluster = new SimCluster(world, network, machines);
  }

  @Override
  public TrialLoop loop() {
    return world.loop();
  }

  @Override
  public Optional<Trace> trace() {
    return Optional.of(world.trace().trace());
  }

  @Override
  public List<ObservedViolation> violations() {
    return world.violations().all();
  }

  @Override
  public void recordMessages() {
    world.messages().begin();
  }

  @Override
  public List<SentMessage> messages(List<Operation> operations) {
    String key = operations.get(0).key();
    return world.messages().described(message -> target.describe(message, key));
  }

  @Override
  public BitSet footprint() {
    return target.footprint();
  }

  @Override
  public CompletionStage<Void> settled(List<String> healed, List<String> unanswered) {
    CompletableFuture<Void> recovered = new CompletableFuture<>();
    awaitRecovery(
        new LivenessCheck(healed, target, machines),
        unanswered,
        recovered,
        world.now() + RECOVERY_NANOS);
    return recovered;
  }

  private void awaitRecovery(
      LivenessCheck check,
      List<String> unanswered,
      CompletableFuture<Void> recovered,
      long deadline) {
    List<Violation> violations = check.violations();
    if (!violations.isEmpty() && world.now() < deadline) {
      world.after(POLL_NANOS, () -> awaitRecovery(check, unanswered, recovered, deadline));
    } else {
      violations.forEach(world::violated);
      LivenessCheck.ofUnanswered(unanswered).ifPresent(world::violated);
      recovered.complete(null);
    }
  }

  @Override
  public Cluster cluster() {
    return cluster;
  }

  @Override
  public CompletionStage<Map<String, String>> unready(List<String> nodes) {
    CompletableFuture<Map<String, String>> answer = new CompletableFuture<>();
    world.after(
        ASK_NANOS,
        () -> {
          Map<String, String> unready = new LinkedHashMap<>();
          for (String node : nodes) {
            Unready.reason(machines.get(node).isReady(), null)
                .ifPresent(reason -> unready.put(node, reason));
          }
          answer.complete(unready);
        });
    return answer;
  }

  @Override
  public Client client(int process, String node) {
    SimMachine machine = machines.get(node);
    if (machine == null) {
      throw new IllegalArgumentException("the cluster has no node " + node);
    }
    return new SimClient(world, machine, process, new SimRandom(clientRandom.split()));
  }

  @Override
  public void collectLogs(Path directory) throws IOException {
    for (SimMachine machine : machines.values()) {
      Path to = Files.createDirectories(directory.resolve(machine.name()));
      Files.writeString(to.resolve(NODE_LOG), machine.logged());
    }
  }

  /** Stops the loop; there is nothing to remove. */
  @Override
  public void close() {
    world.loop().stop();
  }
}
