package dev.ordeal.environments.docker.cluster;

import dev.ordeal.environments.ClusterPlan;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.local.link.ConnectionProbe;
import dev.ordeal.environments.local.link.Direction;
import dev.ordeal.environments.local.link.LinkNetwork;
import dev.ordeal.environments.local.link.LinkPlan;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.nemesis.Capability;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import dev.ordeal.nemesis.Grudge;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Carries what the clients beside a node send to the other nodes, so that a partition can cut it.
 * Packet rules cannot tell these clients apart, because all of them run in the harness.
 */
public final class ClientRelays implements AutoCloseable {
  private static final Duration ANSWER = Duration.ofMillis(500);

  private final LinkNetwork links;
  private final Map<String, ClientView> views;

  private ClientRelays(LinkNetwork links, Map<String, ClientView> views) {
    this.links = links;
    this.views = views;
  }

  /**
   * Opens the relays, if a fault of the plan cuts clients.
   *
   * @param direct where the clients beside each node would find all nodes without them
   */
  public static Optional<ClientRelays> open(ClusterPlan plan, Map<String, ClientView> direct)
      throws EnvironmentException {
    if (!plan.faults().contains(Capability.PARTITION_CLIENTS)) {
      return Optional.empty();
    }
    List<ServerSocket> held = new ArrayList<>();
    try {
      List<LinkPlan> plans = new ArrayList<>();
      Map<String, ClientView> views = new LinkedHashMap<>();
      for (ClientView view : direct.values()) {
        Map<String, Map<String, HostPort>> addresses = new LinkedHashMap<>(view.addresses());
        for (String other : view.nodes()) {
          if (!other.equals(view.node())) {
            Map<String, HostPort> ports = new LinkedHashMap<>();
            view.addresses()
                .get(other)
                .forEach((port, back) -> {
                  LinkPlan link = link(view.node(), other, port, back, hold(held));
                  plans.add(link);
                  ports.put(port, address(link.front()));
                });
            addresses.put(other, ports);
          }
        }
        views.put(view.node(), new ClientView(view.node(), view.workload(), addresses));
      }
      close(held);
      LinkNetwork links = new LinkNetwork("ordeal-clients-" + plan.cluster(), plans, plan.seed());
      for (LinkPlan link : plans) {
        links.listening(link.direction().to(), link.port(), true);
      }
      return Optional.of(new ClientRelays(links, views));
    } catch (IOException | UncheckedIOException e) {
      throw new EnvironmentException("cannot relay what clients send: " + e.getMessage(), e);
    } finally {
      close(held);
    }
  }

  private static LinkPlan link(
      String beside, String to, String port, HostPort back, InetSocketAddress front) {
    return new LinkPlan(
        new Direction(Grudge.clientsOf(beside), to),
        port,
        front,
        new InetSocketAddress(back.host(), back.port()),
        LinkPlan.FEW);
  }

  private static HostPort address(InetSocketAddress front) {
    return new HostPort(front.getAddress().getHostAddress(), front.getPort());
  }

  /** Finds a free port, and holds it so that it is not found again. */
  private static InetSocketAddress hold(List<ServerSocket> held) {
    try {
      ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
      held.add(socket);
      return (InetSocketAddress) socket.getLocalSocketAddress();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void close(List<ServerSocket> held) {
    for (ServerSocket socket : held) {
      try {
        socket.close();
      } catch (IOException e) {
        // The descriptor is released anyway, and the port with it.
      }
    }
  }

  /** Returns where the clients beside each node find all nodes. */
  public Map<String, ClientView> views() {
    return views;
  }

  /** Cuts what the grudge says of clients, heals the rest, and tries a connection over each. */
  Map<String, Effect> cut(Grudge grudge) {
    try {
      Set<Direction> all = new LinkedHashSet<>();
      links.links().forEach(link -> all.add(link.direction()));
      Set<Direction> cut = new LinkedHashSet<>();
      for (Direction each : all) {
        if (!grudge.reaches(each.from(), each.to())) {
          cut.add(each);
          cut.add(each.opposite());
        }
      }
      links.cut(cut);
      Map<Direction, ConnectionProbe.Result> tried = ConnectionProbe.along(links, all, ANSWER);
      Map<String, Effect> effects = new LinkedHashMap<>();
      for (String node : views.keySet()) {
        List<Direction> incoming = all.stream().filter(each -> each.to().equals(node)).toList();
        effects.put(node, effect(incoming, cut, tried));
      }
      return effects;
    } catch (IOException e) {
      return Evidence.same(views.keySet(), Status.REFUSED, "clients: " + e.getMessage()).effects();
    }
  }

  private static Effect effect(
      List<Direction> incoming, Set<Direction> cut, Map<Direction, ConnectionProbe.Result> tried) {
    List<String> silent = new ArrayList<>();
    List<String> connected = new ArrayList<>();
    int asIntended = 0;
    for (Direction each : incoming) {
      boolean isSilent = tried.get(each).outcome() == ConnectionProbe.Outcome.SILENT;
      (isSilent ? silent : connected).add(each.from());
      asIntended += isSilent == cut.contains(each) ? 1 : 0;
    }
    String seen =
        (silent.isEmpty() ? "" : "no connection from " + String.join(", ", silent))
            + (silent.isEmpty() || connected.isEmpty() ? "" : "; ")
            + (connected.isEmpty() ? "" : "connections from " + String.join(", ", connected));
    if (asIntended == incoming.size()) {
      return new Effect(Status.INSTALLED, seen);
    }
    return new Effect(asIntended == 0 ? Status.REFUSED : Status.PARTLY, seen + ", not as intended");
  }

  @Override
  public void close() {
    links.close();
  }
}
