package dev.ordeal.harness.environment.docker;

import dev.ordeal.harness.environment.Deployment;
import dev.ordeal.harness.environment.EnvironmentException;
import dev.ordeal.harness.environment.RealTimeLoop;
import dev.ordeal.harness.environment.Unready;
import dev.ordeal.harness.environment.real.NodeQuery;
import dev.ordeal.harness.environment.real.RealCluster;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.Target;
import dev.ordeal.history.Operation;
import dev.ordeal.nemesis.Cluster;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.Completion;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * A trial's view of containers that belong to somebody else. Closing it leaves them running.
 *
 * @param prefix the beginning of every key of this trial. The containers may still hold data of
 *     earlier trials, which would look like wrong answers under the same keys
 */
record BorrowedDeployment(
    Target target,
    String prefix,
    Map<String, ClientView> views,
    Map<String, NodeContainer> processes,
    RealCluster containers,
    RealTimeLoop loop,
    Optional<OwnProject> own)
    implements Deployment {
  private static final Duration READY_LIMIT = Duration.ofSeconds(5);

  /** Puts the prefix before the key of every operation. */
  private record PrefixedClient(Client client, String prefix) implements Client {
    @Override
    public CompletionStage<Completion> invoke(Operation operation) {
      String key = operation.key() == null ? prefix : prefix + "-" + operation.key();
      return client.invoke(new Operation(operation.f(), key, operation.value()));
    }

    @Override
    public void close() {
      client.close();
    }
  }

  @Override
  public Cluster cluster() {
    return containers;
  }

  @Override
  public CompletionStage<Map<String, String>> unready(List<String> nodes) {
    return Unready.among(
        nodes, node -> NodeQuery.unready(READY_LIMIT, () -> target.ready(views.get(node))));
  }

  @Override
  public Client client(int process, String node) {
    return new PrefixedClient(target.client(process, views.get(node)), prefix);
  }

  @Override
  public void collectLogs(Path directory) throws IOException {
    for (NodeContainer process : processes.values()) {
      process.logs().copy(process.container(), List.of(), directory.resolve(process.node()));
    }
  }

  /** Ends faults that an interrupted trial left in force. */
  @Override
  public void close() throws EnvironmentException {
    containers.close();
    if (own.isPresent()) {
      own.get().remove();
      return;
    }
    for (NodeContainer process : processes.values()) {
      process.resume();
      process.start();
    }
  }
}
