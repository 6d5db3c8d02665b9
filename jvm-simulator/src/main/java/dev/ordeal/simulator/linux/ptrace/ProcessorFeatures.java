package dev.ordeal.simulator.linux.ptrace;

/**
 * Answers {@code cpuid} without {@code rdrand}, {@code rdseed} and the number of the real core. A
 * library such as C++'s then takes its random numbers from the kernel, where the seed decides them.
 */
final class ProcessorFeatures {
  private static final int ARCH_SET_CPUID = 0x1012;
  private static final int CPUID = 0xa20f;
  private static final int BASIC_FEATURES = 1;
  private static final int EXTENDED_FEATURES = 7;
  private static final int TOPOLOGY = 0xb;
  private static final int NEWER_TOPOLOGY = 0x1f;
  private static final long RDRAND = 1 << 30;
  private static final long RDSEED = 1 << 18;
  private static final long APIC_ID = 0xff00_0000L;

  private ProcessorFeatures() {}

  /** Lets the instruction fault until the next exec, if the processor can do that. */
  static void trap(Tracee tracee) {
    tracee.run(Sys.ARCH_PRCTL, ARCH_SET_CPUID, 0);
  }

  /** Runs the instruction at which a thread has faulted; returns false if it is another one. */
  static boolean emulate(Tracee tracee) {
    Registers registers = tracee.registers();
    long place = registers.get(Registers.INSTRUCTION);
    if ((tracee.nextCode() & 0xffff) != CPUID) {
      return false;
    }
    int leaf = (int) registers.get(Registers.RESULT);
    tracee.run(Sys.ARCH_PRCTL, ARCH_SET_CPUID, 1);
    boolean hasRun =
        SpinProbe.keepingMask(
            tracee,
            () -> {
              // The first step only leaves the call above.
              tracee.resume(Ptrace.Until.NEXT_INSTRUCTION);
              while (registers.get(Registers.INSTRUCTION) == place && BusyLoop.step(tracee)) {
                // It goes on.
              }
              return registers.get(Registers.INSTRUCTION) != place;
            });
    trap(tracee);
    switch (leaf) {
      case BASIC_FEATURES -> {
        clear(registers, Amd64.RCX, RDRAND);
        clear(registers, Amd64.RBX, APIC_ID);
      }
      case EXTENDED_FEATURES -> clear(registers, Amd64.RBX, RDSEED);
      case TOPOLOGY, NEWER_TOPOLOGY -> registers.set(Amd64.RDX, 0);
      default -> {}
    }
    return hasRun;
  }

  private static void clear(Registers registers, int register, long bits) {
    registers.set(register, registers.get(register) & ~bits);
  }
}
