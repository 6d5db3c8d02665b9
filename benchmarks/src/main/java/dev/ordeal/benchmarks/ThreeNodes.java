package dev.ordeal.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.harness.target.Image;
import dev.ordeal.harness.target.paxos.PaxosTarget;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Three nodes of the built-in store or of etcd, as processes on this machine with their logs on its
 * disk. Nothing stands between them, unlike in a trial.
 */
final class ThreeNodes implements AutoCloseable {
  static final int COUNT = 3;
  private static final int PATIENCE_SECONDS = 60;

  /** 256 bytes. */
  static final String VALUE = "0123456789abcdef".repeat(16);

  /** An option in the entry point of a Dockerfile. */
  private static final Pattern JVM_OPTION = Pattern.compile("\"(-X[^\"]+)\"");

  private final Image image = new PaxosTarget().image();
  private final boolean isEtcd;
  private final Path directory;
  private final List<Integer> clientPorts;
  private final List<Integer> peerPorts;
  private final List<Process> processes = new ArrayList<>();

  /**
   * Starts the nodes, and waits until they serve.
   *
   * @param system {@code paxos} or {@code etcd}, which must be installed
   */
  ThreeNodes(String system) throws IOException, InterruptedException {
    isEtcd = system.equals("etcd");
    directory = Files.createTempDirectory("ordeal-benchmark-");
    List<Integer> ports = freePorts(2 * COUNT);
    clientPorts = ports.subList(0, COUNT);
    peerPorts = ports.subList(COUNT, 2 * COUNT);
    // If a request fails, JMH ends its process without closing this.
    Runtime.getRuntime().addShutdownHook(new Thread(this::closeAtExit, "ordeal-nodes-stop"));
    try {
      for (int node = 0; node < COUNT; node++) {
        processes.add(start(node));
      }
      for (int node = 0; node < COUNT; node++) {
        awaitReady(node);
      }
    } catch (IOException | InterruptedException | RuntimeException e) {
      close();
      throw e;
    }
  }

  private Process start(int node) throws IOException {
    return new ProcessBuilder(isEtcd ? etcd(node) : paxos(node))
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve(node + ".log").toFile())
        .start();
  }

  /** Kills a node, starts it again, and waits until it serves. */
  void restart(int node) throws IOException, InterruptedException {
    processes.get(node).destroyForcibly().waitFor();
    processes.set(node, start(node));
    awaitReady(node);
  }

  private static List<Integer> freePorts(int count) throws IOException {
    List<ServerSocket> sockets = new ArrayList<>();
    List<Integer> ports = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
      sockets.add(socket);
      ports.add(socket.getLocalPort());
    }
    for (ServerSocket socket : sockets) {
      socket.close();
    }
    return ports;
  }

  private List<String> etcd(int node) {
    String client = "http://127.0.0.1:" + clientPorts.get(node);
    return List.of(
        "etcd",
        "--name=n" + node,
        "--data-dir=" + directory.resolve("n" + node),
        "--listen-client-urls=" + client,
        "--advertise-client-urls=" + client,
        "--listen-peer-urls=http://127.0.0.1:" + peerPorts.get(node),
        "--initial-advertise-peer-urls=http://127.0.0.1:" + peerPorts.get(node),
        "--initial-cluster="
            + IntStream.range(0, COUNT)
                .mapToObj(each -> "n" + each + "=http://127.0.0.1:" + peerPorts.get(each))
                .collect(Collectors.joining(",")));
  }

  /** With the jar and the options of the node's image. */
  private List<String> paxos(int node) throws IOException {
    String peers =
        IntStream.range(0, COUNT)
            .filter(each -> each != node)
            .mapToObj(each -> "\"n%d\": \"127.0.0.1:%d\"".formatted(each, peerPorts.get(each)))
            .collect(Collectors.joining(", "));
    Path config = directory.resolve(node + ".json");
    Files.writeString(
        config,
        """
        {"cluster": "benchmark", "node": "n%d", "members": ["n0", "n1", "n2"], "peers": {%s},
         "client": {"host": "127.0.0.1", "port": %d}, "peer": {"host": "127.0.0.1", "port": %d},
         "secret": "of a benchmark, which has nothing to hide", "dataDirectory": "%s"}
        """
            .formatted(
                node,
                peers,
                clientPorts.get(node),
                peerPorts.get(node),
                directory.resolve("n" + node)));
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    JVM_OPTION.matcher(image.dockerfile()).results().forEach(each -> command.add(each.group(1)));
    command.addAll(List.of("-jar", image.context().values().iterator().next().toString()));
    command.addAll(List.of("--config", config.toString()));
    return command;
  }

  private void awaitReady(int node) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + Duration.ofSeconds(PATIENCE_SECONDS).toNanos();
    while (!isReady(node)) {
      if (!processes.get(node).isAlive() || System.nanoTime() > deadline) {
        throw new IOException(
            "a node does not serve: " + Files.readString(directory.resolve(node + ".log")));
      }
      Thread.sleep(20);
    }
  }

  private boolean isReady(int node) {
    try (HttpStoreClient http = new HttpStoreClient(clientPorts.get(node))) {
      return new String(http.ask("GET", "/health", ""), UTF_8)
          .matches("(?s).*\"(ready\":true|health\":\"true\").*");
    } catch (IOException e) {
      return false;
    }
  }

  /** Connects a client to a node; they are numbered from 0. */
  StoreClient connect(int node) throws IOException {
    int port = clientPorts.get(node);
    return isEtcd ? new GrpcClient(port) : new HttpStoreClient(port);
  }

  /**
   * Writes 256 bytes to several keys of the built-in store at once. Asks again for up to a minute
   * if that fails, as it can while a leader is elected.
   *
   * @param tag decides the partition, which all these keys share
   */
  void writeAll(int node, String tag, int keys) throws IOException {
    String writes =
        IntStream.range(0, keys)
            .mapToObj(key ->
                "{\"op\": \"write\", \"key\": \"{%s}%d\", \"value\": \"%s\"}"
                    .formatted(tag, key, VALUE))
            .collect(Collectors.joining(",", "[", "]"));
    long deadline = System.nanoTime() + Duration.ofSeconds(PATIENCE_SECONDS).toNanos();
    while (true) {
      try (HttpStoreClient http = new HttpStoreClient(clientPorts.get(node % COUNT))) {
        http.ask("POST", "/v1/transactions", writes);
        return;
      } catch (IOException e) {
        if (System.nanoTime() > deadline) {
          throw e;
        }
      }
    }
  }

  /** Returns the processor time that all nodes have used so far. */
  Duration processorTime() {
    return processes.stream()
        .map(process -> process.info().totalCpuDuration().orElse(Duration.ZERO))
        .reduce(Duration.ZERO, Duration::plus);
  }

  /** Returns the memory that a node has now, on average. */
  double megabytes() {
    return processes.stream().mapToLong(process -> kibibytes(process.pid())).average().orElse(0)
        / 1_024;
  }

  private static long kibibytes(long pid) {
    try (Stream<String> lines = Files.lines(Path.of("/proc/" + pid + "/status"))) {
      return lines
          .filter(line -> line.startsWith("VmRSS:"))
          .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
          .findFirst()
          .orElse(0);
    } catch (IOException e) {
      return 0;
    }
  }

  private void closeAtExit() {
    try {
      close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Ends the nodes and deletes their files; does nothing if that is done. */
  @Override
  public void close() throws IOException {
    if (Files.notExists(directory)) {
      return;
    }
    processes.forEach(Process::destroyForcibly);
    processes.forEach(process -> process.onExit().join());
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
