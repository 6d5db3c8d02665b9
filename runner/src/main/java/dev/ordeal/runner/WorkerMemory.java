package dev.ordeal.runner;

import com.sun.management.OperatingSystemMXBean;
import dev.ordeal.environments.simulated.worker.WorkerEngine;
import dev.ordeal.environments.simulated.worker.WorkerHost;
import dev.ordeal.simulator.thread.SimulatedThread;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells when a worker is to be replaced. Programs can leave memory behind, in the JDK and in native
 * libraries; but a new worker loads and compiles everything again.
 */
final class WorkerMemory {
  private static final long GIB = 1L << 30;
  private static final long MOST_GARBAGE = 400L << 20;
  private static final long MOST_ABANDONED_THREADS = 50_000;
  private static final Pattern RESIDENT = Pattern.compile("VmRSS:\\s*(\\d+) kB");

  private final long mostGrowth;

  /** The least that the process needed after a request. */
  private long least = Long.MAX_VALUE;

  private long usedAfterCollection;

  /** Watches a worker that may grow by so many bytes. */
  WorkerMemory(long mostGrowth) {
    this.mostGrowth = mostGrowth;
  }

  /** Returns by how many bytes a worker may grow. A worker cannot tell, since it sees two cores. */
  static long mostGrowth() {
    long memory =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    return mostGrowth(
        WorkerHost.engine().map(WorkerEngine::memory).orElse(memory), WorkerHost.threads());
  }

  /**
   * A search has a worker for each core. The classes and compiled code of five large servers alone
   * take over a gibibyte more than a first trial of three.
   */
  static long mostGrowth(long memory, int cores) {
    return Math.max(GIB, Math.min(memory / cores / 2, 3 * GIB));
  }

  /** Measures this JVM, between two trials. */
  boolean isUsedUp() {
    // The serial collector lets its old generation grow to the limit before it collects there.
    if (heapUsed() - usedAfterCollection > MOST_GARBAGE) {
      System.gc();
      usedAfterCollection = heapUsed();
    }
    long kept =
        ManagementFactory.getMemoryPoolMXBeans().stream()
            .map(pool -> pool.getCollectionUsage())
            .mapToLong(usage -> usage == null ? 0 : usage.getUsed())
            .sum();
    return SimulatedThread.abandoned() > MOST_ABANDONED_THREADS
        || isUsedUp(resident(), kept, Runtime.getRuntime().maxMemory());
  }

  /**
   * Judges a measurement in bytes.
   *
   * @param kept what the last garbage collections left on the heap
   */
  boolean isUsedUp(long resident, long kept, long heap) {
    least = Math.min(least, resident);
    return resident - least > mostGrowth || kept > heap / 2;
  }

  private static long heapUsed() {
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }

  private static long resident() {
    try {
      Path status = Path.of("/proc/self/status");
      Matcher line = RESIDENT.matcher(Files.readString(status, StandardCharsets.ISO_8859_1));
      return line.find() ? Long.parseLong(line.group(1)) * 1024 : committed();
    } catch (IOException notLinux) {
      return committed();
    }
  }

  private static long committed() {
    MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
    return memory.getHeapMemoryUsage().getCommitted()
        + memory.getNonHeapMemoryUsage().getCommitted();
  }
}
