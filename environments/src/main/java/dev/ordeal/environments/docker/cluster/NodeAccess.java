package dev.ordeal.environments.docker.cluster;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.harness.target.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.function.BiFunction;

/**
 * Finds the route by which the harness reaches the nodes: directly by their addresses if the engine
 * runs on this machine, or else by ports published on the loopback interface.
 *
 * <p>The direct route is better. A killed node refuses a connection at once, so the operation
 * certainly did not happen. The proxy behind a published port accepts the operation and then drops
 * the connection, so the outcome is unknown. A route works if each network container answers on it
 * with the node's name; another network may use the same addresses.
 */
public final class NodeAccess {
  private static final int CONNECT_MILLIS = 500;
  private static final Duration LIMIT = Duration.ofSeconds(6);

  /** A route to a port of a node. */
  public enum Route implements BiFunction<NodeNetwork, Integer, HostPort> {
    /** The node's own address. */
    DIRECT {
      @Override
      public HostPort apply(NodeNetwork network, Integer port) {
        return new HostPort(network.address(), port);
      }
    },
    /** The port published on the loopback interface. */
    PUBLISHED {
      @Override
      public HostPort apply(NodeNetwork network, Integer port) {
        return network.published(port);
      }
    }
  }

  private NodeAccess() {}

  /** Returns the line that a node's network container sends to each TCP client. */
  static String greeting(String cluster, String node) {
    return cluster + " " + node;
  }

  /**
   * Returns the first route that reaches every node; retries for a few seconds.
   *
   * @throws EnvironmentException if no route does
   */
  static Route find(
      String cluster, Collection<NodeNetwork> networks, int probePort, Collection<Route> routes)
      throws EnvironmentException {
    long deadline = System.nanoTime() + LIMIT.toNanos();
    do {
      if (routes.stream().anyMatch(route -> isOpen(route, cluster, networks, probePort))) {
        // All containers listen by now; they may not have when a better route was tried.
        return routes.stream()
            .filter(route -> isOpen(route, cluster, networks, probePort))
            .findFirst()
            .orElseThrow(() -> unreached(networks, probePort));
      }
    } while (System.nanoTime() < deadline);
    throw unreached(networks, probePort);
  }

  private static boolean isOpen(
      Route route, String cluster, Collection<NodeNetwork> networks, int probePort) {
    return networks.stream()
        .allMatch(
            network -> greets(route.apply(network, probePort), greeting(cluster, network.node())));
  }

  private static EnvironmentException unreached(Collection<NodeNetwork> networks, int probePort) {
    NodeNetwork first = networks.iterator().next();
    return new EnvironmentException(
        "cannot reach the containers from here (tried %s and %s):"
                .formatted(
                    Route.DIRECT.apply(first, probePort), Route.PUBLISHED.apply(first, probePort))
            + " the engine must run on this machine or be named with --engines, or use --on local");
  }

  private static boolean greets(HostPort at, String greeting) {
    try (Socket socket = new Socket()) {
      socket.setSoTimeout(CONNECT_MILLIS);
      socket.connect(new InetSocketAddress(at.host(), at.port()), CONNECT_MILLIS);
      byte[] answer = socket.getInputStream().readNBytes(greeting.length() + 1);
      return new String(answer, StandardCharsets.UTF_8).strip().equals(greeting);
    } catch (IOException closed) {
      return false;
    }
  }
}
