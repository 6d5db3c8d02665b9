package dev.ordeal.environments.local;

import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.world.World;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/** Describes a node that runs as a local process to its target. */
record LocalNodeView(
    String cluster,
    String node,
    List<String> nodes,
    List<Port> ports,
    LoopbackBlock block,
    Path directory,
    OptionalLong joinsAt)
    implements NodeView {
  LocalNodeView joining(OptionalLong change) {
    return new LocalNodeView(cluster, node, nodes, ports, block, directory, change);
  }

  @Override
  public World world() {
    return World.LOCAL;
  }

  @Override
  public HostPort bind(String port) {
    return hostPort(block.bind(node, named(port)));
  }

  @Override
  public HostPort dial(String peer, String port) {
    return hostPort(block.dial(node, peer, named(port)));
  }

  @Override
  public HostPort advertise(String port) {
    return hostPort(block.serve(node, named(port)));
  }

  @Override
  public String configDirectory() {
    return directory.resolve(WorkDirectory.CONFIG).toString();
  }

  @Override
  public String dataDirectory() {
    return directory.resolve("data").toString();
  }

  private Port named(String name) {
    return ports.stream()
        .filter(port -> port.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("the target has no port '" + name + "'"));
  }

  static HostPort hostPort(InetSocketAddress address) {
    return new HostPort(address.getHostString(), address.getPort());
  }
}
