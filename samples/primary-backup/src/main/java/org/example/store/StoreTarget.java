package org.example.store;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Probe;
import dev.ordeal.harness.target.Target;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.net.InetSocketAddress;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * How a node of the store is started, asked whether it serves, and spoken to.
 *
 * @param settings which nodes answer reads, and whether they wait for their disks
 */
public record StoreTarget(Settings settings) implements Target {
  private static final String CLIENT = "client";
  private static final String PEER = "peer";

  private static final Setting<String> READS =
      new Setting<>(
          "reads",
          ValueType.oneOf("primary", "anywhere"),
          "primary",
          "Which nodes answer reads: the primary only, or all, which is faster");

  private static final Setting<String> FSYNC =
      new Setting<>(
          "fsync",
          ValueType.oneOf("always", "never"),
          "always",
          "Whether a change is synced to disk before it is confirmed");

  /** The store as it should be run. */
  public StoreTarget() {
    this(Settings.of(READS, FSYNC));
  }

  @Override
  public StoreTarget with(Settings chosen) {
    return new StoreTarget(chosen);
  }

  @Override
  public String name() {
    return "store";
  }

  @Override
  public String description() {
    return "a small store with a primary and backups";
  }

  @Override
  public Set<String> functions() {
    return Set.of("read", "write", "cas");
  }

  @Override
  public Set<NodeView.World> worlds() {
    return Set.of(NodeView.World.LOCAL);
  }

  @Override
  public List<Port> ports() {
    return List.of(new Port(CLIENT, 7401, Port.Role.CLIENT), new Port(PEER, 7402, Port.Role.PEER));
  }

  @Override
  public Launch launch(NodeView view) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx64m"));
    command.addAll(List.of("-cp", ownClasses(), StoreNode.class.getName()));
    command.add(view.node());
    for (String node : view.nodes()) {
      HostPort peer = node.equals(view.node()) ? view.bind(PEER) : view.dial(node, PEER);
      command.add(node + "=" + peer.host() + ":" + view.bind(CLIENT).port() + ":" + peer.port());
    }
    command.add("--data=" + view.dataDirectory());
    command.add("--reads=" + settings.get(READS));
    command.add("--fsync=" + settings.get(FSYNC));
    return Launch.of(command);
  }

  /** Returns the jar or directory that these classes are in. */
  private static String ownClasses() {
    try {
      return Path.of(StoreNode.class.getProtectionDomain().getCodeSource().getLocation().toURI())
          .toString();
    } catch (URISyntaxException e) {
      throw new IllegalStateException("these classes are in no file", e);
    }
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    HostPort node = view.address(CLIENT);
    return Probe.ask(
        () -> {
          try (Lines connection = Lines.to(new InetSocketAddress(node.host(), node.port()))) {
            return connection.ask("ping").equals("pong");
          }
        });
  }

  @Override
  public Client client(int process, ClientView view) {
    return new StoreClient(view.address(CLIENT));
  }
}
