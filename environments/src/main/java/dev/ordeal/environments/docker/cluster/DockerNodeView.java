package dev.ordeal.environments.docker.cluster;

import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import java.util.List;
import java.util.Map;

/**
 * Describes a node in a container to its target: addresses in the trial's network, and directories.
 */
record DockerNodeView(
    String cluster,
    String node,
    Map<String, NodeNetwork> networks,
    List<Port> ports,
    NodeAccess.Route route)
    implements NodeView {
  /** The directory for everything that a trial adds to a container. */
  static final String ROOT = "/ordeal";

  static final String DATA = ROOT + "/data";

  static final String CONFIG = ROOT + "/config";

  @Override
  public World world() {
    return World.CONTAINER;
  }

  @Override
  public List<String> nodes() {
    return List.copyOf(networks.keySet());
  }

  @Override
  public HostPort bind(String port) {
    return dial(node, port);
  }

  @Override
  public HostPort dial(String peer, String port) {
    NodeNetwork network = networks.get(peer);
    if (network == null) {
      throw new IllegalArgumentException("no node " + peer + " in " + networks.keySet());
    }
    return new HostPort(network.address(), number(port));
  }

  @Override
  public HostPort advertise(String port) {
    return route.apply(networks.get(node), number(port));
  }

  @Override
  public String configDirectory() {
    return CONFIG;
  }

  @Override
  public String dataDirectory() {
    return DATA;
  }

  private int number(String name) {
    return ports.stream()
        .filter(port -> port.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no port " + name + " in " + ports))
        .number();
  }
}
