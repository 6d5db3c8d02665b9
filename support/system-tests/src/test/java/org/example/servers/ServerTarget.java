package org.example.servers;

import dev.ordeal.harness.target.BlockingClient;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Probe;
import dev.ordeal.harness.target.Target;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.Client;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Puts a {@link Server} on trial.
 *
 * @param source the name of its class
 */
record ServerTarget(String source) implements Target {
  /** The server has a single set, in which each key's numbers occupy a range of this length. */
  private static final long PER_KEY = 1_000_000;

  /** Each simulation has its own copy of this class, and so of the clients' libraries. */
  private static final Map<String, Server> LOADED = new ConcurrentHashMap<>();

  Server server() {
    if (!LOADED.containsKey(source)) {
      try {
        LOADED.putIfAbsent(source, Sources.load(source));
      } catch (IOException | ReflectiveOperationException e) {
        throw new IllegalStateException("cannot load " + source + ": " + e, e);
      }
    }
    return LOADED.get(source);
  }

  /**
   * Returns the server, after setting this thread's context class loader so that its libraries find
   * their classes by name.
   */
  private Server inThisThread() {
    Thread.currentThread().setContextClassLoader(server().getClass().getClassLoader());
    return server();
  }

  @Override
  public String name() {
    return source.toLowerCase(Locale.ROOT);
  }

  @Override
  public String description() {
    return source + ", from Maven Central";
  }

  @Override
  public Set<String> functions() {
    return Set.of("add", "read");
  }

  @Override
  public List<Port> ports() {
    return server().ports();
  }

  @Override
  public Duration startLimit() {
    return Duration.ofMinutes(2);
  }

  @Override
  public Launch launch(NodeView view) {
    try {
      return server().nodes() == 1 && view.node().equals("n2")
          ? Launch.of(server().java("servers.Items").arguments("n1").command(view))
          : server().launch(view);
    } catch (Exception e) {
      throw new IllegalStateException("cannot launch " + source + ": " + e, e);
    }
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return Probe.ask(() -> {
      inThisThread().prepare(view);
      return true;
    });
  }

  @Override
  public Client client(int process, ClientView view) {
    return new BlockingClient<Server.Connection>() {
      @Override
      protected Server.Connection connect() throws Exception {
        return inThisThread().connect(view);
      }

      @Override
      protected Object execute(Server.Connection connection, Operation operation) throws Exception {
        long first = Long.parseLong(operation.key().substring(1)) * PER_KEY;
        if (operation.f().equals("read")) {
          return connection.read().stream()
              .map(number -> number - first)
              .filter(number -> number >= 0 && number < PER_KEY)
              .distinct()
              .sorted()
              .toList();
        }
        connection.add(first + ((Number) operation.value()).longValue());
        return operation.value();
      }
    };
  }
}
