package dev.ordeal.environments.docker.compose;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.ContainerPort;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.docker.cluster.DockerCleanup;
import dev.ordeal.environments.local.link.PortRelay;
import dev.ordeal.environments.local.link.PortSwitch;
import dev.ordeal.environments.stack.ComposeService;
import dev.ordeal.environments.stack.PortMapping;
import dev.ordeal.environments.stack.Stack;
import dev.ordeal.harness.target.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.Timer;
import java.util.TimerTask;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Holds the ports that a stack publishes, and leads them to one of its copies at a time. The copies
 * publish theirs on ports that the engine chooses anew at each start of a container. Thread-safe.
 */
final class HostPorts implements AutoCloseable {
  private static final long POLL_MILLIS = 250;

  /** A copy that commands on the host can reach. Its containers are known by their names. */
  interface ReachableCopy {
    String project();

    boolean runsCommand();

    Set<String> cut();

    Map<String, Long> delayNanos();
  }

  /** A port of one replica, as {@code docker compose port} is asked for it. */
  private record Inner(String service, String replica, int port, String protocol) {
    String words() {
      return port + "/" + protocol;
    }
  }

  private final DockerClient client;
  private final PortSwitch<ReachableCopy> ports = new PortSwitch<>();
  private final Map<PortRelay.Port, Inner> held = new LinkedHashMap<>();

  /** The ports that this user may not listen on. The engine publishes them, for the only copy. */
  private final Map<PortRelay.Port, Inner> privileged = new LinkedHashMap<>();

  private final Timer polls = new Timer("ordeal-port-polls", /* isDaemon= */ true);

  /** Holds all ports of a stack, and refuses if one is in use. */
  HostPorts(DockerClient client, Stack stack) throws EnvironmentException, IOException {
    this.client = client;
    try {
      for (ComposeService service : stack.services()) {
        for (PortMapping mapping : service.ports().stream().distinct().toList()) {
          hold(service, mapping);
        }
      }
    } catch (EnvironmentException | IOException e) {
      close();
      throw e;
    }
    polls.schedule(
        new TimerTask() {
          @Override
          public void run() {
            poll();
          }
        },
        POLL_MILLIS,
        POLL_MILLIS);
  }

  private void hold(ComposeService service, PortMapping mapping)
      throws EnvironmentException, IOException {
    List<Integer> targets = mapping.targets();
    List<Integer> published = mapping.publishedPorts();
    for (int i = 0; i < targets.size(); i++) {
      List<Integer> choices =
          published.size() == targets.size() ? List.of(published.get(i)) : published;
      for (int replica = 1; replica <= service.replicas(); replica++) {
        Inner inner =
            new Inner(
                service.name(), Integer.toString(replica), targets.get(i), mapping.protocol());
        // Some systems let a socket bind to one address of a port that a server has on all.
        if (mapping.isTcp() && choices.size() == 1 && isServed(choices.get(0))) {
          throw UsersCopy.usedPort(mapping, service);
        } else if (!choices.isEmpty() && !PortRelay.mayHold(Collections.max(choices))) {
          privileged.put(new PortRelay.Port(choices.get(0), !mapping.isTcp()), inner);
        } else {
          held.put(
              ports
                  .relay()
                  .hold(choices, !mapping.isTcp())
                  .orElseThrow(() -> UsersCopy.usedPort(mapping, service)),
              inner);
        }
      }
    }
  }

  /** Says why the ports can serve only one copy. */
  Optional<String> obstacle() {
    return privileged.keySet().stream()
        .findFirst()
        .map(port ->
            "your user may not listen on port %s, so Docker publishes it. For more copies, publish a port above 1023, or on Linux run 'sudo sysctl net.ipv4.ip_unprivileged_port_start=%1$s'"
                .formatted(port.number()));
  }

  private static boolean isServed(int port) {
    return Stream.of("127.0.0.1", "::1")
        .anyMatch(host -> Borrower.accepts(new HostPort(host, port), Duration.ZERO));
  }

  /** Makes a service of a copy publish its ports where the engine likes, except privileged ones. */
  void publish(ComposeService service, ObjectNode keys) {
    ArrayNode published = keys.putArray("ports");
    held.values().stream()
        .filter(inner -> inner.service().equals(service.name()))
        .map(inner -> "127.0.0.1::" + inner.words())
        .distinct()
        .forEach(published::add);
    privileged.forEach((port, inner) -> {
      if (inner.service().equals(service.name())) {
        published.add("127.0.0.1:" + port.number() + ":" + inner.words());
      }
    });
  }

  /** Returns a line for each port: service, replica, port in the container, and address here. */
  List<String> lines() {
    return Stream.concat(held.entrySet().stream(), privileged.entrySet().stream())
        .map(each ->
            "%s %s %s 127.0.0.1:%s"
                .formatted(
                    each.getValue().service(),
                    each.getValue().replica(),
                    each.getValue().words(),
                    each.getKey().number()))
        .toList();
  }

  /** Leads the ports to a copy, and ends the connections to any other. */
  synchronized void leadTo(ReachableCopy copy) throws IOException {
    ports.leadTo(copy, routesTo(copy));
  }

  /** Brings the routes up to date with a copy's containers, if the ports lead to it. */
  synchronized void follow(ReachableCopy copy) throws IOException {
    if (ports.reached().equals(Optional.of(copy))) {
      ports.follow(copy, routesTo(copy));
    }
  }

  private Map<PortRelay.Port, PortRelay.Route> routesTo(ReachableCopy copy) throws IOException {
    if (held.isEmpty()) {
      return Map.of();
    }
    InetAddress loopback = InetAddress.getAllByName("127.0.0.1")[0];
    Map<Inner, PortRelay.Route> found = new HashMap<>();
    Map<String, String> labels =
        Map.of(ProjectContainers.PROJECT, copy.project(), ProjectContainers.ONE_OFF, "False");
    for (Container container : client.listContainersCmd().withLabelFilter(labels).exec()) {
      String name = DockerCleanup.name(container);
      for (ContainerPort port : container.getPorts()) {
        if (port.getPublicPort() != null) {
          found.put(
              new Inner(
                  container.getLabels().get(ProjectContainers.SERVICE),
                  container.getLabels().get(ProjectContainers.NUMBER),
                  port.getPrivatePort(),
                  port.getType()),
              new PortRelay.Route(
                  new InetSocketAddress(loopback, port.getPublicPort()),
                  copy.cut().contains(name),
                  copy.delayNanos().getOrDefault(name, 0L)));
        }
      }
    }
    Map<PortRelay.Port, PortRelay.Route> routes = new HashMap<>();
    held.forEach((port, inner) ->
        Optional.ofNullable(found.get(inner)).ifPresent(route -> routes.put(port, route)));
    return routes;
  }

  /** A container can start again, and so get other ports, while a client is using them. */
  private synchronized void poll() {
    try {
      Optional<ReachableCopy> reached = ports.reached();
      if (reached.filter(copy -> keepsClients() || copy.runsCommand()).isPresent()) {
        follow(reached.get());
      }
    } catch (IOException | RuntimeException e) {
      LoggerFactory.getLogger(HostPorts.class).warn("cannot follow the published ports", e);
    }
  }

  void leave(ReachableCopy copy) {
    ports.leave(copy);
  }

  boolean keepsClients() {
    return ports.keepsClients();
  }

  @Override
  public void close() {
    polls.cancel();
    ports.close();
  }
}
