package dev.ordeal.simulator.linux.ptrace;

/** Answers {@code rdtsc} and {@code rdtscp}, which fault in a traced program, from virtual time. */
public final class CycleCounter {
  private static final int RDTSC = 0x310f;
  private static final int RDTSCP = 0xf9010f;
  private static final int CYCLES_PER_NANO = 2;
  private static final int INT3 = 0xcc;
  private static final int SIGSEGV = 11;

  private CycleCounter() {}

  /**
   * Returns whether {@code rdtsc} does fault, which some virtual machines do not offer. This ruins
   * the thread's program.
   */
  static boolean faults(Tracee tracee, SharedPages pages) {
    tracee
        .registers()
        .set(Registers.INSTRUCTION, pages.put(0, Struct.ints(RDTSC | (INT3 << Short.SIZE))));
    return tracee.resume(Ptrace.Until.EVENT).signal() == SIGSEGV;
  }

  /** Runs the instruction at which a thread has faulted; returns false if it is another one. */
  public static boolean emulate(Tracee tracee, long nanos) {
    Registers registers = tracee.registers();
    long place = registers.get(Registers.INSTRUCTION);
    long code = tracee.ptrace().peek(tracee.id(), place);
    if ((code & 0xffff) == RDTSC) {
      registers.set(Registers.INSTRUCTION, place + 2);
    } else if ((code & 0xffffff) == RDTSCP) {
      registers.set(Registers.INSTRUCTION, place + 3);
      registers.set(Registers.RCX, 0);
    } else {
      return false;
    }
    long cycles = nanos * CYCLES_PER_NANO;
    registers.set(Registers.RESULT, Integer.toUnsignedLong((int) cycles));
    registers.set(Registers.RDX, cycles >>> Integer.SIZE);
    return true;
  }
}
