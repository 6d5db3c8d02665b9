package dev.ordeal.simulator.linux.ptrace;

import java.io.IOException;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * Everything in which the simulated kernel depends on the processor. A parameter {@code code} holds
 * the eight bytes at a thread's next instruction.
 */
public sealed interface Cpu permits Amd64, Arm64 {
  /** The processor of this JVM, and so of the programs that it traces. */
  @SuppressWarnings("ClassInitializationDeadlock") // Only this line initialises the two classes.
  Cpu CURRENT =
      Abi.ARM64.machine().equals(System.getProperty("os.arch")) ? new Arm64() : new Amd64();

  // ---- system calls

  Abi abi();

  /** Returns the number of a call; empty if Linux lacks it on this processor. */
  OptionalInt number(Sys call);

  /** Returns the instruction that makes a system call. */
  byte[] callInstruction();

  /** Returns whether a thread that has stopped at a call enters it, or else leaves it. */
  boolean entersCall(Registers registers);

  // ---- registers

  Registers.Layout registers();

  void read(Ptrace ptrace, int thread, Registers registers);

  void write(Ptrace ptrace, int thread, Registers registers);

  byte[] floatRegisters(Ptrace ptrace, int thread);

  /** Lets a thread go on at another instruction. */
  void jump(Registers registers, long instruction);

  boolean has64Bits(Tracee tracee);

  // ---- clocks and random numbers

  /** Returns functions that advance the clock by {@code lookNanos} each time they read it. */
  Vdso.Code vdso(int lookNanos);

  /**
   * Makes reading the cycle counter fault; returns false if this machine cannot. This may ruin the
   * thread's program.
   */
  boolean trapCounter(Tracee tracee, SharedPages pages);

  /** Answers a read of the counter from virtual time; returns false for any other fault. */
  boolean emulateCounter(Tracee tracee, long nanos);

  /** Keeps a new program in Go from a counter that cannot be trapped. */
  default void hideCounterFromGo(Tracee tracee, Path program) throws IOException {}

  /** Answers a query of the processor's features; returns false for any other fault. */
  default boolean emulateFeatures(Tracee tracee) {
    return false;
  }

  /** Called before the first instruction of a new program. */
  default void afterExec(Tracee tracee, AuxiliaryVector vector) {}

  /** Called at the first system call of a server that is not in Go. */
  default void atFirstCall(Tracee tracee) {}

  /** Called before a program closes a file, as a loader does when it has mapped a library. */
  default void beforeClose(Tracee tracee, int descriptor, String path) throws IOException {}

  // ---- spins

  /** Does the work of an instruction that fails under single steps; returns false for others. */
  default boolean emulateStep(Tracee tracee, long code) {
    return false;
  }

  /** Returns a value that changes between the rounds of a loop which moves towards its end. */
  OptionalLong progress(Registers registers, long code);

  /** Returns the register that an instruction needs only to count in memory, if it may do so. */
  default OptionalInt memoryOperand(long code) {
    return OptionalInt.empty();
  }

  /** Returns whether eight bytes may end with an instruction that calls a function. */
  boolean endsWithCall(byte[] code);

  /** Returns the return address of the innermost function, if a register holds it. */
  default OptionalLong linkRegister(Registers registers) {
    return OptionalLong.empty();
  }

  // ---- /proc

  /** Returns the text of {@code /proc/cpuinfo} for the given number of processors. */
  String info(int count) throws IOException;

  /** Returns whether processes have the file {@code smaps}. */
  boolean hasSmaps();
}
