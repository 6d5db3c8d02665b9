package dev.ordeal.target.raft;

import dev.ordeal.harness.target.JavaProgram;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.UpgradableTarget;
import dev.ordeal.workload.settings.Settings;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Starts nodes of libraries in which a member has one address for all others. They know each other
 * by name, and read a {@link NodeConfig}.
 */
public final class NamedNodes {
  /** The port for clients. */
  public static final String CLIENT = "client";

  private static final String PEER = "peer";
  private static final String CONFIG = "node.properties";
  private static final String HOSTS = "hosts";

  private NamedNodes() {}

  /** Returns the ports of a node. */
  public static List<Port> ports() {
    return List.of(new Port(CLIENT, 9000, Port.Role.CLIENT), new Port(PEER, 7000, Port.Role.PEER));
  }

  /**
   * Returns how to start a node.
   *
   * @param server the program, whose only argument will be the file of its configuration
   * @param settings the settings of the target, which the configuration has too
   */
  public static Launch launch(NodeView view, JavaProgram server, Settings settings) {
    JavaProgram program = server.arguments(view.configDirectory() + "/" + CONFIG);
    if (!view.isAddressShared()) {
      program = program.property("jdk.net.hosts.file", view.configDirectory() + "/" + HOSTS);
    }
    return Launch.of(program.command(view))
        .file(CONFIG, config(view, settings))
        .file(HOSTS, view.hosts(PEER));
  }

  private static String config(NodeView view, Settings settings) {
    int port = view.bind(PEER).port();
    Map<String, Object> lines = new TreeMap<>(settings.toJson());
    lines.remove(UpgradableTarget.UPGRADE_TO.name());
    view.joinsAt().ifPresent(change -> lines.put(NodeConfig.JOINS, change));
    lines.put(NodeConfig.NAME, view.node());
    lines.put(
        NodeConfig.MEMBERS,
        view.nodes().stream().map(name -> name + ":" + port).collect(Collectors.joining(",")));
    lines.put(NodeConfig.LISTEN, view.bind(PEER));
    lines.put(NodeConfig.CLIENTS, view.bind(CLIENT));
    lines.put(NodeConfig.DATA, view.dataDirectory());
    return lines.entrySet().stream()
        .map(line -> line.getKey() + "=" + line.getValue() + "\n")
        .collect(Collectors.joining());
  }
}
