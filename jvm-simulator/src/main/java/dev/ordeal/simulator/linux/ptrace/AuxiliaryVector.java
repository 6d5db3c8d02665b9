package dev.ordeal.simulator.linux.ptrace;

import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;

/** What the kernel tells a new program on its stack; see getauxval(3). */
public final class AuxiliaryVector {

  private static final int AT_PHDR = 3;
  private static final int AT_PHNUM = 5;
  private static final int AT_BASE = 7;
  private static final int AT_ENTRY = 9;
  private static final int AT_UID = 11;
  private static final int AT_EUID = 12;
  private static final int AT_GID = 13;
  private static final int AT_EGID = 14;
  private static final int AT_HWCAP = 16;
  private static final int AT_SECURE = 23;
  private static final int AT_RANDOM = 25;
  private static final int AT_HWCAP2 = 26;
  private static final int AT_HWCAP3 = 29;
  private static final int AT_EXECFN = 31;
  private static final int AT_SYSINFO_EHDR = 33;

  private final Ptrace ptrace;
  private final int thread;
  private final Map<Integer, Long> places = new HashMap<>();

  /** Finds it in a thread that stands before its first instruction, with this stack pointer. */
  public AuxiliaryVector(Ptrace ptrace, int thread, long stack) {
    this.ptrace = ptrace;
    this.thread = thread;
    long address = stack + Long.BYTES * (ptrace.peek(thread, stack) + 2);
    while (ptrace.peek(thread, address) != 0) { // Skip the environment.
      address += Long.BYTES;
    }
    address += Long.BYTES;
    for (long type = ptrace.peek(thread, address); type != 0; type = ptrace.peek(thread, address)) {
      places.put((int) type, address);
      address += 2L * Long.BYTES;
    }
  }

  /** Replaces the random bytes from which programs seed their hash tables. */
  public void seed(SplittableRandom random) {
    if (places.containsKey(AT_RANDOM)) {
      ptrace.writeMemory(
          thread, get(AT_RANDOM), Struct.longs(random.nextLong(), random.nextLong()));
    }
  }

  /** Makes the program read the time from the {@link SharedPages}. */
  public void replaceVdso() {
    replace(AT_SYSINFO_EHDR, SharedPages.BASE);
  }

  /** Hides all features of the processor but these bits of {@code AT_HWCAP}. */
  void limitFeatures(long bits) {
    replace(AT_HWCAP, get(AT_HWCAP) & bits);
    replace(AT_HWCAP2, 0);
    replace(AT_HWCAP3, 0);
  }

  /** Sets the ids of its user and group. */
  public void setUser(int user, int effectiveUser, int group, int effectiveGroup) {
    replace(AT_UID, user);
    replace(AT_EUID, effectiveUser);
    replace(AT_GID, group);
    replace(AT_EGID, effectiveGroup);
    replace(AT_SECURE, user == effectiveUser && group == effectiveGroup ? 0 : 1);
  }

  /** Overwrites the path by which it was executed with a text that is no longer. */
  public void setFileName(byte[] text) {
    ptrace.writeMemory(thread, get(AT_EXECFN), text);
  }

  /**
   * Turns the executed file, whose header has {@code loaderEntry}, into the loader of a program.
   */
  public void setProgram(long headers, int count, long entry, long loaderEntry) {
    replace(AT_BASE, get(AT_ENTRY) - loaderEntry);
    replace(AT_PHDR, headers);
    replace(AT_PHNUM, count);
    replace(AT_ENTRY, entry);
  }

  private long get(int type) {
    return ptrace.peek(thread, places.get(type) + Long.BYTES);
  }

  private void replace(int type, long value) {
    if (places.containsKey(type)) {
      ptrace.writeMemory(thread, places.get(type), Struct.longs(type, value));
    }
  }
}
