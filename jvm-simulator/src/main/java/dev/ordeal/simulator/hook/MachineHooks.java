package dev.ordeal.simulator.hook;

import dev.ordeal.simulator.process.SimulatedProcess;
import java.io.File;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;

/**
 * The figures of a host: it is idle, half of its memory and disk are free, and its garbage
 * collector never runs. The first argument of a hook is the figure of the real machine.
 */
public final class MachineHooks {
  private static final long MEMORY = 8L << 30;
  private static final long DISK = 1L << 40;
  private static final long BESIDE_HEAP = 64L << 20;
  private static final long MOST_FILES = 1 << 20;
  private static final long OPEN_FILES = 64;

  /** What {@link File#getTotalSpace} asks for. */
  private static final int SPACE_TOTAL = 0;

  /** Those of the serial collector: eden, survivor and tenured. */
  private static final int HEAP_POOLS = 3;

  private MachineHooks() {}

  private static long figure(long real, long simulated) {
    return Running.process() == null ? real : simulated;
  }

  /** Returns 0 for a count or a time. */
  public static long none(long real) {
    return figure(real, 0);
  }

  /** Returns 0 for a load. */
  public static double idle(double real) {
    return Running.process() == null ? real : 0;
  }

  /** Returns the bytes of the machine's memory. */
  public static long memory(long real) {
    return figure(real, MEMORY);
  }

  /** Returns half of them. */
  public static long halfOfMemory(long real) {
    return figure(real, MEMORY / 2);
  }

  /** Returns how many files may be open. */
  public static long mostFiles(long real) {
    return figure(real, MOST_FILES);
  }

  /** Returns how many are. */
  public static long openFiles(long real) {
    return figure(real, OPEN_FILES);
  }

  /** Returns the bytes of the disk. */
  public static long disk(long real) {
    return figure(real, DISK);
  }

  /** Returns the free ones. */
  public static long freeDisk(long real) {
    SimulatedProcess process = Running.process();
    return figure(real, process != null && process.disk().trouble().isFull() ? 0 : DISK / 2);
  }

  /** Returns one of these two for {@link File}, which has 0 for a file that does not exist. */
  public static long space(long real, Object system, File file, int kind) {
    if (Running.process() == null || !file.exists()) {
      return real;
    }
    return kind == SPACE_TOTAL ? disk(real) : freeDisk(real);
  }

  /** Returns the figures of the heap, as {@link Runtime} has them. */
  public static MemoryUsage heap(MemoryUsage real) {
    return Running.process() == null ? real : partOfHeap(1);
  }

  /** Returns those of the other memory. */
  public static MemoryUsage besideHeap(MemoryUsage real) {
    return Running.process() == null ? real : new MemoryUsage(0, BESIDE_HEAP / 2, BESIDE_HEAP, -1);
  }

  /** Returns those of a pool; null if it has none of this kind. */
  public static MemoryUsage pool(MemoryUsage real, MemoryPoolMXBean pool) {
    if (Running.process() == null || real == null) {
      return real;
    }
    return pool.getType() == MemoryType.HEAP ? partOfHeap(HEAP_POOLS) : besideHeap(real);
  }

  private static MemoryUsage partOfHeap(int parts) {
    Runtime runtime = Runtime.getRuntime();
    long total = SystemHooks.totalMemory(runtime) / parts;
    long used = total - SystemHooks.freeMemory(runtime) / parts;
    return new MemoryUsage(total, used, total, SystemHooks.maxMemory(runtime) / parts);
  }

  /** Returns whether to skip a method about the garbage collector, which would call the program. */
  public static boolean hidesCollector() {
    return Running.process() != null;
  }

  /** {@link GarbageCollectorMXBean#getCollectionCount}, which is native. */
  @Replaces(type = "java/lang/management/GarbageCollectorMXBean")
  public static long getCollectionCount(GarbageCollectorMXBean bean) {
    return none(bean.getCollectionCount());
  }

  /** {@link GarbageCollectorMXBean#getCollectionTime}, which is native. */
  @Replaces(type = "java/lang/management/GarbageCollectorMXBean")
  public static long getCollectionTime(GarbageCollectorMXBean bean) {
    return none(bean.getCollectionTime());
  }
}
