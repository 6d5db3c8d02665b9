package dev.ordeal.target.zookeeper;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.Probe;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Asks a server about itself, with the commands of four letters that it answers to anyone. */
final class ServerStatus {
  private static final int LIMIT_MILLIS = 1_000;

  private final HostPort server;

  ServerStatus(HostPort server) {
    this.server = server;
  }

  /** Asks whether the server is part of a quorum and serves clients. */
  CompletionStage<Boolean> serves() {
    return Probe.ask(() -> {
      String answer = ask("srvr");
      if (field(answer, "Mode: ").isEmpty()) {
        throw new IOException(answer.strip());
      }
      return true;
    });
  }

  /** Asks a leader for its name; nobody else knows the leader, so they answer with no entry. */
  CompletionStage<Map<String, String>> leader(String group) {
    return Probe.ask(() ->
        leads()
            ? field(ask("conf"), "serverId=").map(id -> Map.of(group, "n" + id)).orElse(Map.of())
            : Map.of());
  }

  /** Reads metrics, connections, watches and sessions, for which the server takes their locks. */
  void monitor() throws IOException {
    expect("mntr", "zk_znode_count");
    expect("stat", "Node count:");
    expect("cons", "queued=");
    expect("wchs", "Total watches:");
    expect("dump", "Sessions with Ephemerals");
  }

  private void expect(String command, String words) throws IOException {
    String answer = ask(command);
    if (!answer.contains(words)) {
      throw new IOException(
          "the answer to %s lacks '%s': %s"
              .formatted(command, words, answer.lines().findFirst().orElse("it is empty")));
    }
  }

  void requireObserver(String node) throws IOException {
    try {
      expect("srvr", "Mode: observer");
    } catch (IOException e) {
      throw new IOException("the observer " + node + " does not serve: " + e.getMessage(), e);
    }
  }

  boolean leads() throws IOException {
    return field(ask("srvr"), "Mode: ").filter("leader"::equals).isPresent();
  }

  private String ask(String command) throws IOException {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(server.host(), server.port()), LIMIT_MILLIS);
      socket.setSoTimeout(LIMIT_MILLIS);
      socket.getOutputStream().write(command.getBytes(US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), US_ASCII);
    }
  }

  private static Optional<String> field(String answer, String name) {
    return answer
        .lines()
        .filter(line -> line.startsWith(name))
        .map(line -> line.substring(name.length()).strip())
        .findFirst();
  }
}
