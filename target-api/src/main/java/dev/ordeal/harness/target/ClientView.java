package dev.ordeal.harness.target;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Tells clients and probes where the nodes listen: the one that they talk to, and all others.
 *
 * @param node the name of the node to talk to
 * @param workload the name of the workload whose operations the client executes
 * @param addresses for each node, in order, the address of each port of role {@code CLIENT} by the
 *     port's name
 * @param otherRoles the same for the nodes of a system's other roles, which {@link #address(String,
 *     String)} finds too
 */
public record ClientView(
    String node,
    String workload,
    Map<String, Map<String, HostPort>> addresses,
    Map<String, Map<String, HostPort>> otherRoles) {

  /** Copies the maps and rejects a node without addresses. */
  public ClientView {
    Map<String, Map<String, HostPort>> copy = new LinkedHashMap<>();
    addresses.forEach((name, ports) -> copy.put(name, Map.copyOf(ports)));
    addresses = Collections.unmodifiableMap(copy);
    otherRoles = Map.copyOf(otherRoles);
    if (!addresses.containsKey(node)) {
      throw new IllegalArgumentException("no node " + node + " in " + addresses.keySet());
    }
  }

  /** Creates the view of a system without roles. */
  public ClientView(String node, String workload, Map<String, Map<String, HostPort>> addresses) {
    this(node, workload, addresses, Map.of());
  }

  /** Returns the names of all nodes, in order. */
  public List<String> nodes() {
    return List.copyOf(addresses.keySet());
  }

  /** Returns the address of a port of the node to talk to. */
  public HostPort address(String port) {
    return address(node, port);
  }

  /** Returns the ports of the node to talk to with their addresses, for people. */
  public String ports() {
    return addresses.get(node).entrySet().stream()
        .map(port -> port.getKey() + " at " + port.getValue())
        .sorted()
        .collect(Collectors.joining(", "));
  }

  /**
   * Returns the address of a port of any node.
   *
   * @throws IllegalArgumentException if there is no such node, or no such port for clients
   */
  public HostPort address(String member, String port) {
    HostPort address =
        addresses.getOrDefault(member, otherRoles.getOrDefault(member, Map.of())).get(port);
    if (address == null) {
      throw new IllegalArgumentException(
          "clients cannot reach port '%s' of %s".formatted(port, member));
    }
    return address;
  }
}
