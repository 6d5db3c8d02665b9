package dev.ordeal.check.knossos;

import dev.ordeal.history.edn.EdnKeyword;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;

/**
 * Runs Knossos in a child JVM and sends it questions. The JVM starts with the first question,
 * because that takes some seconds. It ends on {@link #close}, or when this JVM ends for any reason.
 * If it does not answer in time, or is still busy after its answer, it is killed, and the next
 * question starts another. Not thread-safe.
 */
public final class KnossosProcess implements AutoCloseable {
  /** Loading takes six seconds on an idle machine and much longer on a busy one. */
  private static final Duration LOADING = Duration.ofMinutes(2);

  /** The time to wait for Knossos beyond the limit it was given. */
  private static final Duration GRACE = Duration.ofSeconds(1);

  /** Clojure and Knossos alone need half of this. */
  private static final long LEAST_MEMORY = 64L << 20;

  private static final EdnKeyword READY = new EdnKeyword("ready");
  private static final EdnKeyword MISSING = new EdnKeyword("missing");
  private static final EdnKeyword FAILED = new EdnKeyword("failed");
  private static final EdnKeyword BUSY = new EdnKeyword("busy");

  private final LongFunction<List<String>> command;
  private final Duration loading;
  private ChildProcess child;
  private long childMemory;

  /** Prepares to start Knossos from this class path. */
  public KnossosProcess(KnossosClassPath classPath) {
    this(memory -> command(classPath, memory), LOADING);
  }

  /**
   * Prepares to start another command.
   *
   * @param command returns the command for an amount of memory in bytes
   * @param loading the time to wait for the first line
   */
  KnossosProcess(LongFunction<List<String>> command, Duration loading) {
    this.command = command;
    this.loading = loading;
  }

  private static List<String> command(KnossosClassPath classPath, long memoryBytes) {
    List<String> words = new ArrayList<>();
    words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    words.add("-Xmx" + (memoryBytes >> 10) + "k");
    // Otherwise one thread of Knossos may die of it while another waits for its result.
    words.add("-XX:+ExitOnOutOfMemoryError");
    // Only answers go to standard output.
    words.add("-XX:+DisplayVMOutputToStderr");
    words.add("-cp");
    words.add(classPath.withBridge());
    words.add(KnossosChild.class.getName());
    return words;
  }

  /**
   * Starts Knossos if it is not running.
   *
   * @param memoryBytes the memory limit of the whole process
   * @throws IllegalArgumentException if that is too little, or a part of Knossos is missing
   * @throws IllegalStateException if it cannot be started
   * @throws InterruptedException if the thread is interrupted
   */
  void start(long memoryBytes) throws InterruptedException {
    if (memoryBytes < LEAST_MEMORY) {
      throw new IllegalArgumentException(
          "Knossos needs "
              + (LEAST_MEMORY >> 20)
              + "m of memory at least, and may use "
              + (memoryBytes >> 10)
              + "k");
    }
    if (child != null && childMemory == memoryBytes && child.alive()) {
      return;
    }
    close();
    child = ChildProcess.start(command.apply(memoryBytes));
    childMemory = memoryBytes;
    boolean started = false;
    try {
      check(child.receive(loading));
      started = true;
    } finally {
      if (!started) {
        close();
      }
    }
  }

  private void check(ChildProcess.Received received) {
    Map<?, ?> line = received.line() == null ? null : KnossosAnswer.map(received.line());
    if (line != null && line.get(MISSING) instanceof String missing) {
      throw new IllegalArgumentException(
          KnossosClassPath.help("a part of it or of what it needs (" + missing + ")"));
    }
    if (line != null && line.get(FAILED) instanceof String failed) {
      throw new IllegalStateException("Knossos cannot be loaded: " + failed);
    }
    if (line == null || !Boolean.TRUE.equals(line.get(READY))) {
      throw new IllegalStateException(
          "Knossos was not ready in " + loading.toSeconds() + " s: " + received.inWords());
    }
  }

  /**
   * Asks for the verdict on one key. Call {@link #start} first.
   *
   * @return an unknown answer if time or memory ran out
   * @throws IllegalStateException if Knossos or its process failed
   * @throws InterruptedException if the thread is interrupted
   */
  KnossosAnswer ask(KnossosQuestion question, KnossosAlgorithm algorithm, Duration limit)
      throws InterruptedException {
    boolean done = false;
    try {
      child.send(question.line(algorithm, Math.max(1, limit.toMillis())));
      ChildProcess.Received received = child.receive(limit.plus(GRACE));
      if (received.line() == null) {
        return silent(received);
      }
      Map<?, ?> line = KnossosAnswer.map(received.line());
      if (line != null && line.get(FAILED) instanceof String failed) {
        throw new IllegalStateException("Knossos failed: " + failed);
      }
      KnossosAnswer answer = line == null ? null : KnossosAnswer.of(line);
      if (answer == null) {
        throw new IllegalStateException("Knossos gave no answer: " + received.inWords());
      }
      // After giving up, its threads keep running.
      done = answer.reason() == null && !Boolean.TRUE.equals(line.get(BUSY));
      return answer;
    } finally {
      if (!done) {
        close();
      }
    }
  }

  private KnossosAnswer silent(ChildProcess.Received received) {
    if (!received.ended()) {
      return KnossosAnswer.unknown("time ran out, and Knossos had to be killed");
    }
    if (received.ranOutOfMemory()) {
      return KnossosAnswer.unknown(KnossosAnswer.OUT_OF_MEMORY);
    }
    throw new IllegalStateException("the process of Knossos failed: " + received.inWords());
  }

  /** Kills the process if it is running. */
  @Override
  public void close() {
    if (child != null) {
      child.kill();
      child = null;
    }
  }
}
