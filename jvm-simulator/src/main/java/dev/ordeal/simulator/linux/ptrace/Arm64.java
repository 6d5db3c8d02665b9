package dev.ordeal.simulator.linux.ptrace;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The processor arm64. */
final class Arm64 implements Cpu {
  // Registers, in the order of user_pt_regs.
  private static final int X0 = 0;
  private static final int X7 = 7;
  private static final int X8 = 8;
  private static final int LR = 30;
  private static final int SP = 31;
  private static final int PC = 32;
  private static final int PSTATE = 33;
  private static final int GENERAL = 34;
  private static final int GENERAL_BYTES = GENERAL * Long.BYTES;

  /** The number of the present call, which Linux keeps in a set of its own. */
  private static final int CALL = GENERAL;

  /** x7 as it was read. Linux shows 0 there when a call begins, and 1 when it ends. */
  private static final int SEEN_X7 = GENERAL + 1;

  private static final int NT_PRSTATUS = 1;
  private static final int NT_PRFPREG = 2;
  private static final int NT_ARM_SYSTEM_CALL = 0x404;
  private static final int FLOAT_REGISTER_BYTES = 512;
  private static final long ARITHMETIC_FLAGS = 0xf000_0000L;
  private static final long BRANCH_TYPE = 0xc00;
  private static final int PR_PAC_SET_ENABLED_KEYS = 60;
  private static final int ALL_KEYS = 0xf;
  private static final long COUNTER_HERTZ = 1_000_000_000;

  /**
   * Programs see at most the features of a Neoverse N1, so they choose the same code on later
   * processors. That hides the random numbers, and the registers that identify the processor.
   */
  private static final String FEATURES =
      "fp asimd aes pmull sha1 sha2 crc32 atomics fphp asimdhp asimdrdm lrcpc dcpop asimddp";

  /** The same as bits of {@code AT_HWCAP}. */
  private static final long FEATURE_BITS = 0x11_97fb;

  @Override
  public Abi abi() {
    return Abi.ARM64;
  }

  @Override
  public OptionalInt number(Sys call) {
    return call.onArm64;
  }

  @Override
  public byte[] callInstruction() {
    return Struct.ints(Arm64Instruction.SVC);
  }

  @Override
  public boolean entersCall(Registers registers) {
    return registers.get(SEEN_X7) == 0;
  }

  @Override
  public Registers.Layout registers() {
    return new Registers.Layout(
        SEEN_X7 + 1,
        X8,
        List.of(0, 1, 2, 3, 4, 5),
        X0,
        CALL,
        PC,
        SP,
        PSTATE,
        ARITHMETIC_FLAGS,
        List.of(SP));
  }

  @Override
  public void read(Ptrace ptrace, int thread, Registers registers) {
    general(ptrace, thread).asLongBuffer().get(registers.values, 0, GENERAL);
    registers.set(SEEN_X7, registers.get(X7));
    registers.set(
        CALL, Struct.wrap(ptrace.registerSet(thread, NT_ARM_SYSTEM_CALL, Integer.BYTES)).getInt());
  }

  @Override
  public void write(Ptrace ptrace, int thread, Registers registers) {
    long[] values = Arrays.copyOf(registers.values, GENERAL);
    boolean mayBeFalse = values[X7] == registers.get(SEEN_X7) && values[X7] >>> 1 == 0;
    if (mayBeFalse) {
      values[X7] = general(ptrace, thread).getLong(X7 * Long.BYTES);
    }
    ptrace.setRegisterSet(thread, NT_PRSTATUS, Struct.longs(values));
    ptrace.setRegisterSet(thread, NT_ARM_SYSTEM_CALL, Struct.ints((int) registers.get(CALL)));
  }

  private static ByteBuffer general(Ptrace ptrace, int thread) {
    return Struct.wrap(
        Arrays.copyOf(ptrace.registerSet(thread, NT_PRSTATUS, GENERAL_BYTES), GENERAL_BYTES));
  }

  @Override
  public byte[] floatRegisters(Ptrace ptrace, int thread) {
    return ptrace.registerSet(thread, NT_PRFPREG, FLOAT_REGISTER_BYTES);
  }

  /** Just after an indirect branch, the processor would accept only a marked branch target. */
  @Override
  public void jump(Registers registers, long instruction) {
    registers.set(PC, instruction);
    registers.set(PSTATE, registers.get(PSTATE) & ~BRANCH_TYPE);
  }

  @Override
  public boolean has64Bits(Tracee tracee) {
    return tracee.ptrace().registerSet(tracee.id(), NT_PRSTATUS, GENERAL_BYTES).length
        == GENERAL_BYTES;
  }

  @Override
  public Vdso.Code vdso(int lookNanos) {
    return Arm64Vdso.of(lookNanos);
  }

  /** Linux can do that since 6.12. Go needs no substitute, since it asks the vDSO for its ticks. */
  @Override
  public boolean trapCounter(Tracee tracee, SharedPages pages) {
    return tracee.forbidCounter() == 0;
  }

  @Override
  public boolean emulateCounter(Tracee tracee, long nanos) {
    Arm64Instruction next = new Arm64Instruction((int) tracee.nextCode());
    if (!next.readsCounter() && !next.readsFrequency()) {
      return false;
    }
    finish(tracee.registers(), next.rt(), next.readsCounter() ? nanos : COUNTER_HERTZ);
    return true;
  }

  /** An exec frees the counter, and draws random keys with which programs sign their pointers. */
  @Override
  public void afterExec(Tracee tracee, AuxiliaryVector vector) {
    tracee.forbidCounter();
    tracee.run(Sys.PRCTL, PR_PAC_SET_ENABLED_KEYS, ALL_KEYS, 0);
    vector.limitFeatures(FEATURE_BITS);
  }

  /**
   * Each stop makes the next exclusive store fail, so steps would never leave a loop of ldxr and
   * stxr. The store may succeed, since no other thread has run since the load.
   */
  @Override
  public boolean emulateStep(Tracee tracee, long code) {
    Arm64Instruction next = new Arm64Instruction((int) code);
    Registers registers = tracee.registers();
    if (!next.storesExclusively()
        || !tracee
            .ptrace()
            .writeMemory(tracee.id(), registers.get(next.rn()), next.stored(registers::get))) {
      return false;
    }
    finish(registers, next.rm(), 0);
    write(tracee.ptrace(), tracee.id(), registers);
    read(tracee.ptrace(), tracee.id(), registers);
    return true;
  }

  private void finish(Registers registers, int target, long result) {
    if (target != Arm64Instruction.ZERO_REGISTER) {
      registers.set(target, result);
    }
    jump(registers, registers.get(PC) + Integer.BYTES);
  }

  @Override
  public OptionalLong progress(Registers registers, long code) {
    return new Arm64Instruction((int) code)
        .comparedOrAddressing()
        .mapToLong(registers::get)
        .reduce((first, second) -> 31 * first + second);
  }

  @Override
  public OptionalInt memoryOperand(long code) {
    return new Arm64Instruction((int) code).loadedOrStored();
  }

  @Override
  public boolean endsWithCall(byte[] code) {
    return new Arm64Instruction(Struct.wrap(code).getInt(Integer.BYTES)).calls();
  }

  @Override
  public OptionalLong linkRegister(Registers registers) {
    return OptionalLong.of(registers.get(LR));
  }

  /** The implementer 0 is reserved for software. */
  @Override
  public String info(int count) throws IOException {
    List<String> real =
        List.of(
            Files.readString(Path.of("/proc/cpuinfo"), StandardCharsets.ISO_8859_1)
                .split("\\s", -1));
    String features =
        Stream.of(FEATURES.split(" ")).filter(real::contains).collect(Collectors.joining(" "));
    return IntStream.range(0, count)
        .mapToObj(number ->
            """
            processor\t: %s
            BogoMIPS\t: 2000.00
            Features\t: %s
            CPU implementer\t: 0x00
            CPU architecture: 8
            CPU variant\t: 0x0
            CPU part\t: 0x000
            CPU revision\t: 0

            """
                .formatted(number, features))
        .collect(Collectors.joining());
  }

  /** Redis looks there for a bug of old kernels, and does not start if it cannot. */
  @Override
  public boolean hasSmaps() {
    return true;
  }
}
