package dev.ordeal.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.node.Main;
import dev.ordeal.node.config.BadConfigException;
import dev.ordeal.node.config.ConfigReader;
import dev.ordeal.node.config.NodeConfig;
import dev.ordeal.node.policy.Policies;
import dev.ordeal.node.server.NodeServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Holds the flags, the configuration and the routes of the built-in node. */
@Timeout(120)
class NodeTests {
  private static final JsonMapper JSON = new JsonMapper();
  private static final String LOOPBACK = "127.0.0.1";

  @TempDir Path directory;

  @Test
  void the_flags_of_the_release_are_understood() throws IOException {
    Release.tryEach(
        "node-flags.txt",
        line -> {
          List<String> sides = List.of(line.split(" -> ", 2));
          List<String> command = new ArrayList<>();
          command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
          command.addAll(
              List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
          command.addAll(List.of(sides.get(0).split(" ", -1)));
          Process node = new ProcessBuilder(command).redirectErrorStream(true).start();
          String output = new String(node.getInputStream().readAllBytes(), UTF_8).strip();
          List<String> expected = List.of(sides.get(1).split(" ", 2));
          int code = node.waitFor();
          if (code != Integer.parseInt(expected.get(0)) || !output.contains(expected.get(1))) {
            throw new IOException("it ended with " + code + " " + output);
          }
        });
  }

  @Test
  void the_configuration_keys_of_the_release_are_read() throws IOException {
    Release.tryEach("node-configuration.txt", this::configuration);
    assertThatThrownBy(() -> configuration("\"noSuchKey\": 1"))
        .isInstanceOf(BadConfigException.class);
  }

  @Test
  @SuppressWarnings("try") // The node is reached through its ports.
  void the_routes_of_the_release_answer() throws Exception {
    NodeConfig config =
        configuration(freePorts() + ", \"partitions\": 1, \"clockDriftPercent\": 1");
    try (NodeServer node = NodeServer.start(config, Policies.CORRECT)) {
      HttpProbe client = probe(config.client().port());
      HttpProbe admin = probe(config.admin().orElseThrow().port());
      // A write waits for the first leader.
      client.send("PUT /v1/kv/ready Ordeal-Deadline-Millis:50000 1 -> 200");
      Release.tryEach("node-client-routes.txt", client::send);
      Release.tryEach("node-admin-routes.txt", admin::send);
    }
  }

  /** Reads the smallest configuration of the release, with more or other keys. */
  private NodeConfig configuration(String keys) throws IOException, BadConfigException {
    ObjectNode file =
        JSON.readValue(
            """
            {"cluster": "c1", "node": "n1", "members": ["n1"], "peers": {},
             "client": {"host": "127.0.0.1", "port": 7301},
             "peer": {"host": "127.0.0.1", "port": 7302}}
            """,
            ObjectNode.class);
    file.put("dataDirectory", directory.resolve("data").toString());
    file.setAll(JSON.readValue("{" + keys + "}", ObjectNode.class));
    return ConfigReader.parse(JSON.writeValueAsBytes(file));
  }

  private static String freePorts() throws IOException {
    try (ServerSocket client = new ServerSocket();
        ServerSocket peer = new ServerSocket();
        ServerSocket admin = new ServerSocket()) {
      return String.join(
          ", ", listener("client", client), listener("peer", peer), listener("admin", admin));
    }
  }

  private static String listener(String key, ServerSocket socket) throws IOException {
    socket.bind(new InetSocketAddress(InetAddress.getAllByName(LOOPBACK)[0], 0));
    return "\""
        + key
        + "\": {\"host\": \""
        + LOOPBACK
        + "\", \"port\": "
        + socket.getLocalPort()
        + "}";
  }

  private static HttpProbe probe(int port) {
    return new HttpProbe(URI.create("http://" + LOOPBACK + ":" + port));
  }
}
