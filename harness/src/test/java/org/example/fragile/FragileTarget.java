package org.example.fragile;

import dev.ordeal.harness.target.BlockingClient;
import dev.ordeal.harness.target.ClassPath;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.JavaProgram;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Probe;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TextConnection;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.RefusedException;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;

/**
 * A store that can only stop, never err: the clients keep its registers, and use them whenever
 * their node answers.
 */
public final class FragileTarget implements Target {
  private final Map<String, Object> registers = new HashMap<>();

  @Override
  public String name() {
    return "fragile";
  }

  @Override
  public String description() {
    return "servers that do not survive many restarts";
  }

  @Override
  public List<Port> ports() {
    return List.of(new Port("echo", 7000, Port.Role.CLIENT));
  }

  @Override
  public Launch launch(NodeView view) {
    ClassPath classes = ClassPath.of().withClassesOf(FragileServer.class);
    return Launch.of(
        JavaProgram.of(classes, FragileServer.class.getName())
            .arguments(
                "" + view.bind("echo").port(), view.dataDirectory(), view.bind("echo").host())
            .command(view));
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return Probe.ask(() -> {
      try (TextConnection node = new TextConnection(view.address("echo"))) {
        return node.ask("ready").equals("ready");
      }
    });
  }

  @Override
  public Client client(int process, ClientView view) {
    return new BlockingClient<TextConnection>() {
      @Override
      protected TextConnection connect() throws IOException {
        return new TextConnection(view.address("echo"));
      }

      @Override
      protected Object execute(TextConnection node, Operation operation)
          throws IOException, RefusedException {
        node.ask(operation.f());
        return apply(operation);
      }
    };
  }

  private synchronized Object apply(Operation operation) throws RefusedException {
    if (operation.f().equals("read")) {
      return registers.get(operation.key());
    }
    Object value = operation.value();
    if (value instanceof List<?> pair) {
      if (!Objects.equals(registers.get(operation.key()), pair.get(0))) {
        throw new RefusedException("another value");
      }
      value = pair.get(1);
    }
    registers.put(operation.key(), value);
    return operation.value();
  }
}
