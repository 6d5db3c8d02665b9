package dev.ordeal.simulator.linux.ptrace;

import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;

/** What the kernel tells a new program on its stack; see getauxval(3). */
public final class AuxiliaryVector {

  private static final int AT_UID = 11;
  private static final int AT_EGID = 14;
  private static final int AT_RANDOM = 25;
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
          thread,
          ptrace.peek(thread, places.get(AT_RANDOM) + Long.BYTES),
          Struct.longs(random.nextLong(), random.nextLong()));
    }
  }

  /** Makes the program read the time from the {@link SharedPages}. */
  public void replaceVdso() {
    replace(AT_SYSINFO_EHDR, SharedPages.BASE);
  }

  /** Sets the ids of its user and group. */
  public void setUser(int id) {
    for (int type = AT_UID; type <= AT_EGID; type++) {
      replace(type, id);
    }
  }

  private void replace(int type, long value) {
    if (places.containsKey(type)) {
      ptrace.writeMemory(thread, places.get(type), Struct.longs(type, value));
    }
  }
}
