package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.world.World;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Describes a simulated node to its target. Outside of an image, the command is the same as on this
 * machine, so that is its world.
 *
 * @param addresses the address of each node, which is the same for all others
 */
record SimulatedView(
    String node,
    Map<String, String> addresses,
    List<Port> ports,
    Path directory,
    OptionalLong joinsAt,
    World world)
    implements NodeView {

  /** The same for every trial, since programs may act on it. */
  private static final String CLUSTER = "simulated";

  SimulatedView(String node, Map<String, String> addresses, List<Port> ports, Path directory) {
    this(node, addresses, ports, directory, OptionalLong.empty());
  }

  SimulatedView(
      String node,
      Map<String, String> addresses,
      List<Port> ports,
      Path directory,
      OptionalLong joinsAt) {
    this(node, addresses, ports, directory, joinsAt, World.LOCAL);
  }

  SimulatedView inContainer(Path seenDirectory) {
    return new SimulatedView(node, addresses, ports, seenDirectory, joinsAt, World.CONTAINER);
  }

  @Override
  public boolean isAddressShared() {
    return true;
  }

  @Override
  public String cluster() {
    return CLUSTER;
  }

  @Override
  public List<String> nodes() {
    return List.copyOf(addresses.keySet());
  }

  @Override
  public HostPort bind(String port) {
    return dial(node, port);
  }

  @Override
  public HostPort dial(String peer, String port) {
    if (!addresses.containsKey(peer)) {
      throw new IllegalArgumentException("the cluster has no node '" + peer + "'");
    }
    for (Port each : ports) {
      if (each.name().equals(port)) {
        return new HostPort(addresses.get(peer), each.number());
      }
    }
    throw new IllegalArgumentException("the target has no port '" + port + "'");
  }

  @Override
  public String configDirectory() {
    return directory.resolve(WorkDirectory.CONFIG).toString();
  }

  @Override
  public String dataDirectory() {
    return directory.resolve("data").toString();
  }
}
