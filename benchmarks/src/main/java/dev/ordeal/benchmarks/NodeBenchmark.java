package dev.ordeal.benchmarks;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Threads;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures the throughput of three nodes of the built-in store, and of three nodes of etcd. Each
 * client sends its next request when the last one is answered. Clients and nodes share the
 * processors. The nodes get no warm-up, so the first seconds measure nodes that have just started.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Warmup(iterations = 0)
@Measurement(iterations = 4, time = 10)
@Fork(1)
public class NodeBenchmark {
  private static final int KEYS = 100;

  /** Which store; etcd must be installed. */
  @Param({"paxos", "etcd"})
  public String system;

  private final AtomicInteger clients = new AtomicInteger();
  private ThreeNodes nodes;
  private double processorMillis;
  private double megabytes;

  /** Starts the nodes, and writes each key once. */
  @Setup
  public void start() throws IOException, InterruptedException {
    nodes = new ThreeNodes(system);
    try (StoreClient client = nodes.connect(0)) {
      for (int key = 0; key < KEYS; key++) {
        client.write("k" + key, ThreeNodes.VALUE);
      }
    }
  }

  /** Records the processor time and memory of the nodes, and ends them. */
  @TearDown
  public void end() throws IOException {
    processorMillis = nodes.processorTime().toMillis();
    megabytes = nodes.megabytes();
    nodes.close();
  }

  /**
   * A client. It uses the nodes in turn, so that it does not matter which one leads. The first
   * client also reports the processor time and memory of the nodes, after they have ended.
   */
  @State(Scope.Thread)
  @AuxCounters(AuxCounters.Type.EVENTS)
  public static class OneClient {
    private NodeBenchmark benchmark;
    private final List<StoreClient> connections = new ArrayList<>();
    private int number;
    private long asked;

    /** Connects to all nodes. */
    @Setup
    public void connect(NodeBenchmark all) throws IOException {
      benchmark = all;
      number = all.clients.getAndIncrement();
      for (int node = 0; node < ThreeNodes.COUNT; node++) {
        connections.add(all.nodes.connect(node));
      }
    }

    /** Closes the connections. */
    @TearDown
    public void disconnect() throws IOException {
      for (StoreClient each : connections) {
        each.close();
      }
    }

    /** Returns the processor time that all nodes have used since their start. */
    public double processorMillis() {
      return number == 0 ? benchmark.processorMillis : 0;
    }

    /** Returns the memory that a node had in the end, on average. */
    public double megabytes() {
      return number == 0 ? benchmark.megabytes : 0;
    }

    private StoreClient node() {
      return connections.get((int) ((number + asked / KEYS) % connections.size()));
    }

    private String key() {
      return "k" + (31L * number + asked++) % KEYS;
    }

    private byte[] write() throws IOException {
      return node().write(key(), ThreeNodes.VALUE);
    }

    private byte[] read() throws IOException {
      return node().read(key());
    }
  }

  /** One client writes. */
  @Benchmark
  @Threads(1)
  public byte[] write1(OneClient client) throws IOException {
    return client.write();
  }

  /** Sixteen clients write. */
  @Benchmark
  @Threads(16)
  public byte[] write16(OneClient client) throws IOException {
    return client.write();
  }

  /** Sixty-four clients write. */
  @Benchmark
  @Threads(64)
  public byte[] write64(OneClient client) throws IOException {
    return client.write();
  }

  /** One client reads. */
  @Benchmark
  @Threads(1)
  public byte[] read1(OneClient client) throws IOException {
    return client.read();
  }

  /** Sixteen clients read. */
  @Benchmark
  @Threads(16)
  public byte[] read16(OneClient client) throws IOException {
    return client.read();
  }

  /** Sixty-four clients read. */
  @Benchmark
  @Threads(64)
  public byte[] read64(OneClient client) throws IOException {
    return client.read();
  }
}
