package dev.ordeal.target.jgroups.node;

import dev.ordeal.target.raft.Admin;
import dev.ordeal.target.raft.ClientPort;
import dev.ordeal.target.raft.MainThread;
import dev.ordeal.target.raft.NodeConfig;
import java.io.IOException;
import java.io.Reader;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.jgroups.JChannel;

/** The program of a node: joins the cluster, then serves clients. */
public final class RaftServer {
  private static final int RETRY_MILLIS = 500;

  private RaftServer() {}

  /**
   * Runs the node.
   *
   * @param args the node's name, the configuration of its protocols, the address for clients as
   *     {@code HOST:PORT}, and optionally a file with a line {@code ANNOUNCED=ADDRESS} for each
   *     peer
   */
  public static void main(String[] args) throws Exception {
    MainThread.run(() -> serve(args));
  }

  private static void serve(String[] args) throws Exception {
    Map<InetSocketAddress, InetSocketAddress> links =
        args.length > 3 ? links(Path.of(args[3])) : Map.of();
    Member member = join(args[0], args[1], links);
    new ClientPort(Admin.before(member::answer, args[0], member::admin))
        .serve(NodeConfig.address(args[2]));
  }

  /** Joins the cluster, which refuses a node until it has noticed that its last process ended. */
  private static Member join(
      String name, String protocols, Map<InetSocketAddress, InetSocketAddress> links)
      throws Exception {
    while (true) {
      JChannel channel = new JChannel(protocols);
      if (!links.isEmpty()) {
        channel.getProtocolStack().getTransport().setSocketFactory(new Links(links));
      }
      try {
        return new Member(channel, name);
      } catch (SecurityException e) {
        System.out.println("Trying again: " + e.getMessage());
        Thread.sleep(RETRY_MILLIS);
      }
    }
  }

  private static Map<InetSocketAddress, InetSocketAddress> links(Path file) throws IOException {
    Properties lines = new Properties();
    try (Reader reader = Files.newBufferedReader(file)) {
      lines.load(reader);
    }
    Map<InetSocketAddress, InetSocketAddress> links = new HashMap<>();
    for (String announced : lines.stringPropertyNames()) {
      links.put(NodeConfig.address(announced), NodeConfig.address(lines.getProperty(announced)));
    }
    return links;
  }
}
