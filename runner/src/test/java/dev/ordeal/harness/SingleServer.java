package dev.ordeal.harness;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Target;
import dev.ordeal.workload.Client;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** A server that does not replicate, for tests that only plan trials. */
public record SingleServer() implements Target {
  @Override
  public String name() {
    return "single";
  }

  @Override
  public String description() {
    return "a server that does not replicate";
  }

  @Override
  public boolean replicates() {
    return false;
  }

  @Override
  public List<Port> ports() {
    return List.of(new Port("client", 7398, Port.Role.CLIENT));
  }

  @Override
  public Launch launch(NodeView view) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Client client(int process, ClientView view) {
    throw new UnsupportedOperationException();
  }
}
