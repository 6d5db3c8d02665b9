package dev.ordeal.harness.target;

import dev.ordeal.workload.Client;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/**
 * A system that is already running, such as containers that a test has started. Only its clients
 * have to be described.
 *
 * @param name the name of the system
 * @param port the port that its clients connect to
 * @param functions the functions that its clients support
 * @param clients makes the client of a process that talks to the node at this address
 */
public record ClientTarget(
    String name, int port, Set<String> functions, BiFunction<Integer, HostPort, Client> clients)
    implements Target {
  private static final String PORT = "client";
  private static final int CONNECT_MILLIS = 1_000;

  /** Copies the functions and rejects missing parts. */
  public ClientTarget {
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(clients, "clients");
    functions = Set.copyOf(functions);
  }

  /** Describes a store of registers, whose clients support read, write and cas. */
  public static ClientTarget of(
      String name, int port, BiFunction<Integer, HostPort, Client> clients) {
    return new ClientTarget(name, port, Set.of("read", "write", "cas"), clients);
  }

  @Override
  public String description() {
    return name + ", started by somebody else";
  }

  @Override
  public List<Port> ports() {
    return List.of(new Port(PORT, port, Port.Role.CLIENT));
  }

  @Override
  public Set<NodeView.World> worlds() {
    return Set.of();
  }

  @Override
  public Launch launch(NodeView view) {
    throw new IllegalStateException("target " + name + " only describes clients");
  }

  /** A node is ready once it accepts connections. */
  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    HostPort address = view.address(PORT);
    return Probe.ask(() -> {
      try (Socket socket = new Socket()) {
        socket.connect(new InetSocketAddress(address.host(), address.port()), CONNECT_MILLIS);
        return true;
      }
    });
  }

  @Override
  public Client client(int process, ClientView view) {
    return clients.apply(process, view.address(PORT));
  }
}
