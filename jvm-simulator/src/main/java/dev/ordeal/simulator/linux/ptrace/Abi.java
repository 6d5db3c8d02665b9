package dev.ordeal.simulator.linux.ptrace;

/**
 * The constants and layouts of Linux that differ between processors.
 *
 * @param machine what {@code uname -m} prints
 * @param stackEnd the address above the first thread's stack
 */
public record Abi(
    String machine,
    int elfMachine,
    long stackEnd,
    int epollEventBytes,
    OpenFlags open,
    CloneArguments cloning,
    Stat stat,
    SemaphoreSet semaphoreSet) {
  static final Abi AMD64 =
      new Abi(
          "x86_64",
          62,
          1L << 47,
          12,
          new OpenFlags(0x4000, 0x8000, 0x1_0000, 0x2_0000),
          new CloneArguments(3, 4),
          new Stat(144, 16, 24, 28, 32),
          new SemaphoreSet(104, 80));

  static final Abi ARM64 =
      new Abi(
          "aarch64",
          183,
          1L << 48,
          16,
          new OpenFlags(0x1_0000, 0x2_0000, 0x4000, 0x8000),
          new CloneArguments(4, 3),
          new Stat(128, 20, 16, 24, 28),
          new SemaphoreSet(88, 64));

  /** Flags of open(2). */
  public record OpenFlags(int direct, int largeFile, int directory, int noFollow) {}

  /** Positions among the arguments of clone(2). */
  public record CloneArguments(int childId, int threadPointer) {}

  /** The size and some offsets of a {@code struct stat}. */
  public record Stat(int bytes, int links, int mode, int user, int group) {}

  /** The size of a {@code struct semid_ds}, and the offset of {@code sem_nsems}. */
  public record SemaphoreSet(int bytes, int count) {}
}
