package dev.ordeal.node.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.node.config.BadConfigException;
import dev.ordeal.node.config.ConfigReader;
import dev.ordeal.node.config.NodeConfig;
import dev.ordeal.node.json.CanonicalJson;
import dev.ordeal.node.policy.Policies;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Today's nodes on a copy of what a release stored, with the configurations of that release.
 *
 * <p>Real nodes wrote the files in {@code stored}, and were killed with SIGKILL. Never change them;
 * add a directory for each new version.
 *
 * <ul>
 *   <li>{@code log-1}: three nodes of 3eb57d82, after two starts.
 *   <li>{@code log-2}: one node of e7b52026 with format 3, with a snapshot and later writes.
 *   <li>{@code log-4}: like {@code log-2}, but with format 4, and with a session, a change, a
 *       transaction and a key without consensus.
 * </ul>
 */
final class StoredCluster implements AutoCloseable {

  private static final int FIRST_ADDRESS = 110;
  private static final int PORT = 7001;

  private final Path stored;
  private final Path directory;
  private final Map<Integer, NodeServer> servers = new TreeMap<>();
  private final List<ApiClient> clients = new ArrayList<>();

  /** Copies the data of a log version to a directory. Nodes are numbered from 1. */
  StoredCluster(int version, Path directory) throws IOException, URISyntaxException {
    this.stored = Path.of(getClass().getResource("/dev/ordeal/node/stored/log-" + version).toURI());
    this.directory = directory;
    for (int node = 1; Files.exists(stored.resolve("n" + node)); node++) {
      Files.createDirectories(data(node));
      for (Path file : files(stored.resolve("n" + node))) {
        Files.copy(file, data(node).resolve(file.getFileName()));
      }
      clients.add(new ApiClient(Loopback.host(FIRST_ADDRESS + node), PORT));
    }
  }

  static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.sorted().toList();
    }
  }

  Path data(int node) {
    return directory.resolve("n" + node);
  }

  Path trace(int node) {
    return directory.resolve("n" + node + ".jsonl");
  }

  /** The stored configuration with addresses and paths of this test, and more fields. */
  NodeConfig config(int node, String... fields) throws IOException, BadConfigException {
    String json = Files.readString(stored.resolve("n" + node + ".json"));
    for (int each = 1; each <= clients.size(); each++) {
      json =
          json.replaceAll(
              "\"127\\.39\\.7\\." + each + "\\b", "\"" + Loopback.host(FIRST_ADDRESS + each));
    }
    json = json.replace("\"data\"", CanonicalJson.write(data(node).toString()));
    json = json.replace("\"trace.jsonl\"", CanonicalJson.write(trace(node).toString()));
    for (String field : fields) {
      json = "{" + field + "," + json.substring(1);
    }
    return ConfigReader.parse(json.getBytes(UTF_8));
  }

  /** Starts all nodes and waits until they are ready. */
  StoredCluster start() throws Exception {
    for (int node = 1; node <= clients.size(); node++) {
      start(node);
    }
    clients.forEach(client -> Await.until("every group knows a leader", client::ready));
    return this;
  }

  void start(int node, String... fields) throws Exception {
    servers.put(node, NodeServer.start(config(node, fields), Policies.CORRECT));
  }

  void stop(int node) {
    servers.remove(node).close();
  }

  ApiClient client(int node) {
    return clients.get(node - 1);
  }

  @Override
  public void close() {
    servers.values().forEach(NodeServer::close);
  }
}
