package dev.ordeal.benchmarks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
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
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures how long a killed node of the built-in store takes to start and serve again. Before
 * that, the cluster stores {@link #writes} values under up to 100,000 keys.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.SECONDS)
@Warmup(iterations = 0)
@Measurement(iterations = 5)
@Fork(1)
public class RestartBenchmark {
  /** As many as a transaction may have. */
  private static final int WRITES_AT_ONCE = 100;

  private static final int TAGS = 1_000;
  private static final int CLIENTS = 32;

  /** How many writes the cluster has taken before; each has 256 bytes. */
  @Param("100000")
  public int writes;

  private ThreeNodes nodes;

  /** Starts the nodes, and writes. */
  @Setup
  public void write() throws IOException, InterruptedException {
    nodes = new ThreeNodes("paxos");
    ExecutorService clients = Executors.newFixedThreadPool(CLIENTS);
    try {
      CompletableFuture.allOf(
              IntStream.range(0, writes / WRITES_AT_ONCE)
                  .mapToObj(number -> CompletableFuture.runAsync(() -> writeAll(number), clients))
                  .toArray(CompletableFuture[]::new))
          .join();
    } finally {
      clients.shutdownNow();
    }
  }

  private void writeAll(int number) {
    try {
      nodes.writeAll(number, "t" + number % TAGS, WRITES_AT_ONCE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Ends them. */
  @TearDown
  public void end() throws IOException {
    nodes.close();
  }

  /** Kills a node, starts it again, and waits until it serves. */
  @Benchmark
  public void restart() throws IOException, InterruptedException {
    nodes.restart(0);
  }
}
