package dev.ordeal.targetapi.file;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.LargeValueTarget;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.TransactionalTarget;
import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.Client;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The clients that a file describes itself, instead of using a built-in target's.
 *
 * @param unusable returns why the clients cannot run a workload, such as a missing driver
 * @param libraries returns the jars that they load
 * @param program what each of them starts
 */
record OwnClients(
    int port,
    Set<String> functions,
    boolean storesAnyValue,
    int valueBytes,
    Function<ClientView, Client> clients,
    Function<String, Optional<String>> unusable,
    Supplier<List<Path>> libraries,
    Optional<String> program,
    Optional<String> promisedLevel)
    implements LargeValueTarget, TransactionalTarget {
  static final String PORT = "client";

  private static final long READ_SECONDS = 5;

  /** A program must start before it can read. */
  private static final long PROGRAM_SECONDS = 15;

  private static final String READY_KEY = "ordeal" + UUID.randomUUID().toString().substring(0, 8);

  @Override
  public String name() {
    return "clients";
  }

  @Override
  public String description() {
    return "the clients of a target file";
  }

  @Override
  public List<Port> ports() {
    return List.of(new Port(PORT, port, Port.Role.CLIENT));
  }

  @Override
  public Launch launch(NodeView view) {
    throw new IllegalStateException("clients have no nodes");
  }

  @Override
  public Optional<String> refusal(String workload) {
    return unusable.apply(workload);
  }

  @Override
  public Client client(int process, ClientView view) {
    return clients.apply(view);
  }

  /** A node is ready when it answers a read. */
  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    if (!functions.contains("read")) {
      return ReadyTest.accepts(view.address(PORT));
    }
    Client client = clients.apply(view);
    return client
        .invoke(new Operation("read", READY_KEY, null))
        .toCompletableFuture()
        .orTimeout(program.isPresent() ? PROGRAM_SECONDS : READ_SECONDS, TimeUnit.SECONDS)
        .whenComplete((read, failure) -> client.close())
        .thenApply(read -> {
          if (read.type() != EventType.OK) {
            throw new IllegalStateException(
                "a read fails (if it may, set 'ready' in the file): " + read.error());
          }
          return true;
        });
  }
}
