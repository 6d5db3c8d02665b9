package dev.ordeal.environments.local;

import dev.ordeal.environments.local.link.ConnectionProbe;
import dev.ordeal.environments.local.link.ConnectionProbe.Outcome;
import dev.ordeal.environments.local.link.Direction;
import dev.ordeal.environments.local.link.LinkNetwork;
import dev.ordeal.environments.local.link.LinkPlan;
import dev.ordeal.environments.real.NodeQuery;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.RoleTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.workload.Client;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Connects to nodes as clients do, through the links for clients. */
final class ClientLinks {
  /** A paused node never answers, so queries need a limit. */
  private static final Duration ANSWER = Duration.ofSeconds(2);

  private final Target target;
  private final String workload;
  private final LoopbackBlock block;
  private final LinkNetwork links;

  ClientLinks(Target target, String workload, LoopbackBlock block, LinkNetwork links) {
    this.target = target;
    this.workload = workload;
    this.block = block;
    this.links = links;
  }

  /** Returns where clients of a node find it and the others. */
  ClientView view(String node) {
    Map<String, Map<String, HostPort>> addresses = new LinkedHashMap<>();
    for (String each : block.nodes()) {
      Map<String, HostPort> ports = new LinkedHashMap<>();
      for (Port port : target.ports()) {
        if (port.role() == Port.Role.CLIENT) {
          ports.put(port.name(), LocalNodeView.hostPort(block.serve(node, each, port)));
        }
      }
      addresses.put(each, ports);
    }
    return new ClientView(node, workload, addresses);
  }

  /** Returns the address of a port of each node, in order. */
  Map<String, HostPort> addresses(String port) {
    Map<String, HostPort> addresses = new LinkedHashMap<>();
    block.nodes().forEach(node -> addresses.put(node, view(node).address(port)));
    return addresses;
  }

  Client client(int process, String node) {
    return target.client(process, view(node));
  }

  /** Asks why the node cannot serve; empty if it can. */
  CompletableFuture<Optional<String>> unready(String node) {
    return NodeQuery.unready(ANSWER, () -> target.ready(view(node)));
  }

  /** Asks the node for its version; an empty text if it does not answer in time. */
  CompletableFuture<String> version(String node) {
    return NodeQuery.within(ANSWER, "", () -> target.version(view(node)));
  }

  /** Returns the ports on which a node serves clients. */
  List<Port> ports(String node) {
    return RoleTarget.clientPorts(target, node);
  }

  /** Tests whether a node answers a new connection on all of its client ports. */
  boolean answers(String node, Duration time) throws IOException {
    Direction toNode = new Direction(LoopbackBlock.CLIENT, node);
    List<String> ports = ports(node).stream().map(Port::name).toList();
    List<LinkPlan> tried =
        links.links().stream()
            .filter(link -> link.direction().equals(toNode) && ports.contains(link.port()))
            .toList();
    return tried.size() == ports.size()
        && ConnectionProbe.through(tried, time).values().stream()
            .allMatch(result -> result.outcome() == Outcome.ANSWERED);
  }
}
