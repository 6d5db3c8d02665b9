package dev.ordeal.simulator.hook;

import dev.ordeal.simulator.process.SimulatedProcess;
import java.io.File;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;

/**
 * The metrics of a simulated host: it is idle, half of its memory and disk are free, and its
 * garbage collector never runs. The first argument of a hook is the real machine's value.
 */
public final class MachineHooks {
  private static final long MEMORY = 8L << 30;
  private static final long DISK = 1L << 40;
  private static final long BESIDE_HEAP = 64L << 20;
  private static final long MOST_FILES = 1 << 20;
  private static final long OPEN_FILES = 64;

  /** What {@link File#getTotalSpace} asks for. */
  private static final int SPACE_TOTAL = 0;

  /** The number of heap pools of the serial collector: eden, survivor and tenured. */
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

  /** Returns the size of the machine's memory in bytes. */
  public static long memory(long real) {
    return figure(real, MEMORY);
  }

  /** Returns half the size of the machine's memory. */
  public static long halfOfMemory(long real) {
    return figure(real, MEMORY / 2);
  }

  /** Returns how many files may be open. */
  public static long mostFiles(long real) {
    return figure(real, MOST_FILES);
  }

  /** Returns how many files are open. */
  public static long openFiles(long real) {
    return figure(real, OPEN_FILES);
  }

  /** Returns the size of the disk in bytes. */
  public static long disk(long real) {
    return figure(real, DISK);
  }

  /** Returns the free disk space in bytes. */
  public static long freeDisk(long real) {
    SimulatedProcess process = Running.process();
    return figure(real, process != null && process.disk().trouble().isFull() ? 0 : DISK / 2);
  }

  /**
   * Returns the total or free disk space for {@link File}, which reports 0 for a file that does not
   * exist.
   */
  public static long space(long real, Object system, File file, int kind) {
    if (Running.process() == null || !file.exists()) {
      return real;
    }
    return kind == SPACE_TOTAL ? disk(real) : freeDisk(real);
  }

  /** Returns the heap usage, consistent with what {@link Runtime} reports. */
  public static MemoryUsage heap(MemoryUsage real) {
    return Running.process() == null ? real : partOfHeap(1);
  }

  /** Returns the non-heap memory usage. */
  public static MemoryUsage besideHeap(MemoryUsage real) {
    return Running.process() == null ? real : new MemoryUsage(0, BESIDE_HEAP / 2, BESIDE_HEAP, -1);
  }

  /** Returns the usage of a memory pool; null if the pool does not report this kind of usage. */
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

  /**
   * Returns whether to skip a method that exposes the garbage collector, which would call back into
   * the program.
   */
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
