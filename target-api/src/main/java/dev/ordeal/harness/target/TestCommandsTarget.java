package dev.ordeal.harness.target;

import dev.ordeal.workload.Client;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Stands for the system in a Compose file whose own test commands take the place of clients. */
public final class TestCommandsTarget implements Target {
  public static final String NAME = "test-commands";

  /** The folder of a container that holds a folder of commands for each test template. */
  public static final String TEMPLATES = "/opt/antithesis/test/v1";

  /** The function of a command in a history. */
  public static final String RUN = "run";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String description() {
    return "the services of a Compose file, with their own test commands";
  }

  @Override
  public Set<String> functions() {
    return Set.of(RUN);
  }

  @Override
  public Set<NodeView.World> worlds() {
    return Set.of();
  }

  @Override
  public List<Port> ports() {
    return List.of();
  }

  @Override
  public Launch launch(NodeView view) {
    throw new IllegalStateException("test commands need --compose");
  }

  /** Nothing can ask a single node. The system as a whole reports {@code setup_complete}. */
  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return CompletableFuture.completedFuture(true);
  }

  @Override
  public Client client(int process, ClientView view) {
    throw new IllegalStateException("test commands are their own clients");
  }
}
