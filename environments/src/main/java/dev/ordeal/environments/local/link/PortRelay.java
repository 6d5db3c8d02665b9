package dev.ordeal.environments.local.link;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.math.BigInteger;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Holds ports of this machine's loopback addresses, and forwards each to a server that can change.
 * It reads no protocol, and keeps at most one buffer for each direction of a connection.
 * Thread-safe.
 */
public final class PortRelay implements AutoCloseable {
  private static final int FIRST_UNPRIVILEGED = 1024;
  private static final int CAP_NET_BIND_SERVICE = 10;

  /** A port that the relay holds. */
  public record Port(int number, boolean isUdp) {}

  /** Where a port leads. Each direction takes {@code delayNanos}, and passes nothing while cut. */
  public record Route(InetSocketAddress server, boolean isCut, long delayNanos) {}

  /** One port on one address. Used only in the loop's thread. */
  interface Front {
    /** Sets where new connections go; without a route they are refused. */
    void lead(Optional<Route> route) throws IOException;

    void dropConnections();

    /** Returns whether a client still has a connection open. */
    boolean hasClients();

    int number();

    void close() throws IOException;
  }

  private final SelectorLoop loop = new SelectorLoop("ordeal-ports");
  private final Map<Port, List<Front>> held = new HashMap<>();
  private final List<InetAddress> addresses = new ArrayList<>();

  public PortRelay() throws IOException {
    for (String name : List.of("127.0.0.1", "::1")) {
      InetAddress address = InetAddress.getAllByName(name)[0];
      if (NetworkInterface.getByInetAddress(address) != null) {
        addresses.add(address);
      }
    }
  }

  /** Returns false for a low port, such as 80, that the system keeps for root. */
  public static boolean mayHold(int port) throws IOException {
    Path status = Path.of("/proc/self/status");
    if (!Files.exists(status)) {
      return port >= FIRST_UNPRIVILEGED || System.getProperty("user.name").equals("root");
    }
    Path limit = Path.of("/proc/sys/net/ipv4/ip_unprivileged_port_start");
    return port
            >= (Files.exists(limit)
                ? Integer.parseInt(Files.readAllLines(limit).get(0))
                : FIRST_UNPRIVILEGED)
        || Files.readAllLines(status, ISO_8859_1).stream()
            .filter(line -> line.startsWith("CapEff:"))
            .map(line -> new BigInteger(line.replaceFirst(".*\\s", ""), 16))
            .anyMatch(capabilities -> capabilities.testBit(CAP_NET_BIND_SERVICE));
  }

  /** Holds the first free port among the choices. Without choices, the kernel picks one. */
  public Optional<Port> hold(List<Integer> choices, boolean isUdp) throws IOException {
    // A port that the kernel chooses for one address may be taken on the other.
    for (int number : choices.isEmpty() ? List.of(0, 0, 0) : choices) {
      Optional<Port> port = loop.call(() -> holdIfFree(number, isUdp));
      if (port.isPresent()) {
        return port;
      }
    }
    return Optional.empty();
  }

  private Optional<Port> holdIfFree(int number, boolean isUdp) throws IOException {
    List<Front> fronts = new ArrayList<>();
    try {
      for (InetAddress address : addresses) {
        InetSocketAddress local =
            new InetSocketAddress(address, fronts.isEmpty() ? number : fronts.get(0).number());
        fronts.add(isUdp ? new UdpFront(loop, local) : new TcpFront(loop, local));
      }
    } catch (BindException taken) {
      for (Front front : fronts) {
        front.close();
      }
      return Optional.empty();
    }
    Port port = new Port(fronts.get(0).number(), isUdp);
    held.put(port, fronts);
    return Optional.of(port);
  }

  private interface Change {
    void apply(Port port, Front front) throws IOException;
  }

  private void change(Change change) throws IOException {
    loop.call(() -> {
      for (Map.Entry<Port, List<Front>> each : held.entrySet()) {
        for (Front front : each.getValue()) {
          change.apply(each.getKey(), front);
        }
      }
      return held.size();
    });
  }

  /** Leads these ports to their servers. All others stay held, and refuse connections. */
  public void lead(Map<Port, Route> routes) throws IOException {
    change((port, front) -> front.lead(Optional.ofNullable(routes.get(port))));
  }

  public void dropConnections() throws IOException {
    change((port, front) -> front.dropConnections());
  }

  /** Returns whether a client has a TCP connection open. */
  public boolean hasClients() throws IOException {
    return loop.call(
        () -> held.values().stream().flatMap(List::stream).anyMatch(Front::hasClients));
  }

  @Override
  public void close() throws IOException {
    try (loop) {
      change((port, front) -> front.close());
    }
  }
}
