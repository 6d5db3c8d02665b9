package dev.ordeal.target.raft;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.JsonRegisterClient;
import dev.ordeal.harness.target.Probe;
import dev.ordeal.workload.RefusedException;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * A client of one node. A request is a line of words, and so is its answer: {@code ok} or {@code
 * no} with a value, {@code fail} or {@code info} with a reason, or {@code moved} with the name of
 * the leader.
 */
public final class RaftClient extends JsonRegisterClient<NodeConnection> {
  /** The JSON text that a node holds for a key without a value. */
  private static final String NO_VALUE = "null";

  private static final String MOVED = "moved ";

  /** The name of the only Raft group. */
  private static final String GROUP = "raft";

  private final Function<String, HostPort> addresses;
  private final HostPort node;
  private final String read;

  /**
   * Creates a client that is not connected yet.
   *
   * @param port the port for clients
   * @param read the command that reads a key
   */
  public RaftClient(ClientView view, String port, String read) {
    this(member -> view.address(member, port), view.address(port), read);
  }

  RaftClient(Function<String, HostPort> addresses, HostPort node, String read) {
    this.addresses = addresses;
    this.node = node;
    this.read = read;
  }

  /**
   * Asks a node which node leads the group. Completes with an {@link IOException} if the node is
   * not reachable or knows no leader.
   *
   * @param port the port for clients
   */
  public static CompletionStage<Map<String, String>> leaders(ClientView view, String port) {
    return Probe.ask(() -> {
      try (NodeConnection connection = new NodeConnection(view.address(port))) {
        String[] answer = connection.ask("leader").split(" ", 2);
        if (!answer[0].equals("ok")) {
          throw new IOException("it knows no leader");
        }
        return Map.of(GROUP, answer[1]);
      }
    });
  }

  @Override
  protected NodeConnection connect() throws IOException {
    return new NodeConnection(node);
  }

  @Override
  protected String read(NodeConnection connection, String key)
      throws IOException, RefusedException {
    String[] answer = ask(connection, read, key);
    return URLDecoder.decode(answer[1], UTF_8);
  }

  @Override
  protected String readLocal(NodeConnection connection, String key)
      throws IOException, RefusedException {
    return URLDecoder.decode(ask(connection, "peek", key)[1], UTF_8);
  }

  @Override
  protected void write(NodeConnection connection, String key, String text)
      throws IOException, RefusedException {
    ask(connection, "write", key, text);
  }

  @Override
  protected void deleteKey(NodeConnection connection, String key)
      throws IOException, RefusedException {
    ask(connection, "delete", key);
  }

  @Override
  protected boolean compareAndSet(
      NodeConnection connection, String key, String expected, String text)
      throws IOException, RefusedException {
    return ask(connection, "cas", key, expected == null ? NO_VALUE : expected, text)[0].equals(
        "ok");
  }

  private static NodeConnection leader(
      Function<String, HostPort> addresses, NodeConnection connection, String name)
      throws RefusedException {
    try {
      return connection.toLeader(addresses.apply(name));
    } catch (IOException e) {
      throw new RefusedException("the leader " + name + " is not reachable: " + e.getMessage());
    }
  }

  private String[] ask(NodeConnection connection, String request, String... words)
      throws IOException, RefusedException {
    return ask(addresses, connection, request, words);
  }

  /** Returns the answer, which is {@code ok} or {@code no} and a value. */
  static String[] ask(
      Function<String, HostPort> addresses,
      NodeConnection connection,
      String request,
      String... words)
      throws IOException, RefusedException {
    StringBuilder line = new StringBuilder(request);
    for (String word : words) {
      line.append(' ').append(URLEncoder.encode(word, UTF_8));
    }
    String answer = connection.ask(line.toString());
    if (answer.startsWith(MOVED)) {
      answer = leader(addresses, connection, answer.substring(MOVED.length())).ask(line.toString());
    }
    String[] parts = answer.split(" ", 2);
    return switch (parts[0]) {
      case "ok", "no" -> parts;
      case "fail", "moved" -> throw new RefusedException(parts[1]);
      default -> throw new IOException(answer);
    };
  }
}
