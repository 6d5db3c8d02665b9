package dev.ordeal.harness.target;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Translates between a system of roles and each of its roles. Environments give all nodes the same
 * ports, so the system has one port for each number that a role uses.
 */
record Roles(List<Role> all) {

  Roles(RoleTarget system) {
    this(system.roles());
  }

  Role served() {
    return all.get(all.size() - 1);
  }

  List<String> nodes() {
    List<String> nodes = new ArrayList<>();
    for (Role role : all) {
      for (String node : role.nodeNames()) {
        if (nodes.contains(node)) {
          throw new IllegalArgumentException("two roles have a node " + node + ": rename one");
        }
        nodes.add(node);
      }
    }
    return nodes;
  }

  Role of(String node) {
    return all.stream()
        .filter(role -> role.nodeNames().contains(node))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "unknown node '%s' (available: %s)".formatted(node, String.join(" ", nodes()))));
  }

  List<Port> ports() {
    Map<Integer, Port> ports = new LinkedHashMap<>();
    for (Role role : all) {
      for (Port own : role.target().ports()) {
        ports.merge(
            own.number(),
            shared(own),
            (one, other) -> one.role() == Port.Role.CLIENT ? one : other);
      }
    }
    return List.copyOf(ports.values());
  }

  private static Port shared(Port own) {
    return new Port("port-" + own.number(), own.number(), own.role());
  }

  List<Port> clientPorts(String node) {
    return RoleTarget.clientPorts(of(node).target(), node).stream().map(Roles::shared).toList();
  }

  /** Returns the system's name for a port of a node. */
  String port(String node, String name) {
    Role role = of(node);
    List<Port> ports = role.target().ports();
    return ports.stream()
        .filter(port -> port.name().equals(name))
        .map(port -> shared(port).name())
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "role %s has no port '%s' (available: %s)"
                    .formatted(
                        role.name(),
                        name,
                        String.join(", ", ports.stream().map(Port::name).toList()))));
  }

  /** Returns what the role of the view's node sees: its own nodes and ports. */
  ClientView ofRole(ClientView view) {
    Role role = of(view.node());
    Map<String, Map<String, HostPort>> addresses = new LinkedHashMap<>();
    Map<String, Map<String, HostPort>> others = new LinkedHashMap<>();
    for (String node : nodes().stream().filter(view.nodes()::contains).toList()) {
      Map<String, HostPort> ports = new LinkedHashMap<>();
      for (Port own : RoleTarget.clientPorts(of(node).target(), node)) {
        ports.put(own.name(), view.address(node, shared(own).name()));
      }
      (role.nodeNames().contains(node) ? addresses : others).put(node, ports);
    }
    return new ClientView(view.node(), view.workload(), addresses, others);
  }

  /** Shows a role's target a folder that has links to the logs of its nodes only. */
  static List<Violation> examine(Role role, Path logs) throws IOException {
    Path own = Files.createTempDirectory("ordeal-role-");
    try {
      for (String node : role.nodeNames()) {
        Files.createSymbolicLink(own.resolve(node), logs.resolve(node).toAbsolutePath());
      }
      return role.target().examine(own);
    } finally {
      for (String node : role.nodeNames()) {
        Files.deleteIfExists(own.resolve(node));
      }
      Files.delete(own);
    }
  }

  /** Translates a leader's default name, such as n2, to its name in the role. */
  static Map<String, String> leaders(Role role, Map<String, String> seen) {
    List<String> usual = role.target().nodeNames(role.nodes());
    Map<String, String> leaders = new LinkedHashMap<>();
    seen.forEach((group, node) ->
        leaders.put(
            role.name() + " " + group,
            usual.contains(node) ? role.nodeNames().get(usual.indexOf(node)) : node));
    return leaders;
  }
}
