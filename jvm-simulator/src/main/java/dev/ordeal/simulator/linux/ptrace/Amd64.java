package dev.ordeal.simulator.linux.ptrace;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The processor x86-64. */
final class Amd64 implements Cpu {
  // Registers, in the order of user_regs_struct.
  static final int RBX = 5;
  private static final int R10 = 7;
  private static final int R9 = 8;
  private static final int R8 = 9;
  private static final int RAX = 10;
  static final int RCX = 11;
  static final int RDX = 12;
  private static final int RSI = 13;
  private static final int RDI = 14;
  private static final int ORIG_RAX = 15;
  private static final int RIP = 16;
  private static final int CS = 17;
  private static final int EFLAGS = 18;
  private static final int RSP = 19;
  private static final int FS_BASE = 21;
  private static final int REGISTERS = 27;

  private static final int ARITHMETIC_FLAGS = 0x8d5;
  private static final int USER_CODE_64 = 0x33;
  private static final int FLOAT_REGISTER_BYTES = 416;
  private static final int GETREGS = 12;
  private static final int SETREGS = 13;
  private static final int GETFPREGS = 14;
  private static final int SIGSEGV = 11;
  private static final int CYCLES_PER_NANO = 2;

  private static final int RDTSC = 0x310f;
  private static final int RDTSCP = 0xf9010f;
  private static final int INT3 = 0xcc;
  private static final int DIRECT_CALL = 0xe8;
  private static final int DIRECT_CALL_BYTES = 5;
  private static final int INDIRECT = 0xff;
  private static final int OPERATION_BITS = 0x38;
  private static final int CALL_OPERATION = 0x10;

  @Override
  public Abi abi() {
    return Abi.AMD64;
  }

  @Override
  public OptionalInt number(Sys call) {
    return OptionalInt.of(call.onAmd64);
  }

  @Override
  public byte[] callInstruction() {
    return new byte[] {0x0f, 0x05};
  }

  @Override
  public boolean entersCall(Registers registers) {
    return registers.get(RAX) == -Ptrace.ENOSYS;
  }

  @Override
  public Registers.Layout registers() {
    return new Registers.Layout(
        REGISTERS,
        RAX,
        List.of(RDI, RSI, RDX, R10, R8, R9),
        RAX,
        ORIG_RAX,
        RIP,
        RSP,
        EFLAGS,
        ARITHMETIC_FLAGS,
        List.of(RSP, FS_BASE));
  }

  @Override
  public void read(Ptrace ptrace, int thread, Registers registers) {
    ptrace.get(GETREGS, thread, registers.values);
  }

  @Override
  public void write(Ptrace ptrace, int thread, Registers registers) {
    ptrace.set(SETREGS, thread, registers.values);
  }

  @Override
  public byte[] floatRegisters(Ptrace ptrace, int thread) {
    long[] values = new long[FLOAT_REGISTER_BYTES / Long.BYTES];
    ptrace.get(GETFPREGS, thread, values);
    return Struct.longs(values);
  }

  @Override
  public void jump(Registers registers, long instruction) {
    registers.set(RIP, instruction);
  }

  @Override
  public boolean has64Bits(Tracee tracee) {
    return tracee.registers().get(CS) == USER_CODE_64;
  }

  @Override
  public Vdso.Code vdso(int lookNanos) {
    return Amd64Vdso.of(lookNanos);
  }

  /** Some virtual machines accept the call, and still let {@code rdtsc} run. */
  @Override
  public boolean trapCounter(Tracee tracee, SharedPages pages) {
    Ptrace.require(tracee.forbidCounter(), Sys.PRCTL);
    jump(tracee.registers(), pages.put(0, Struct.ints(RDTSC | (INT3 << Short.SIZE))));
    return tracee.resume(Ptrace.Until.EVENT).signal() == SIGSEGV;
  }

  @Override
  public boolean emulateCounter(Tracee tracee, long nanos) {
    Registers registers = tracee.registers();
    long code = tracee.nextCode();
    if ((code & 0xffff) == RDTSC) {
      jump(registers, registers.get(RIP) + 2);
    } else if ((code & 0xffffff) == RDTSCP) {
      jump(registers, registers.get(RIP) + 3);
      registers.set(RCX, 0);
    } else {
      return false;
    }
    long cycles = nanos * CYCLES_PER_NANO;
    registers.set(RAX, Integer.toUnsignedLong((int) cycles));
    registers.set(RDX, cycles >>> Integer.SIZE);
    return true;
  }

  @Override
  public void hideCounterFromGo(Tracee tracee, Path program) throws IOException {
    GoClock.stop(tracee.ptrace(), tracee.process(), program);
  }

  @Override
  public boolean emulateFeatures(Tracee tracee) {
    return ProcessorFeatures.emulate(tracee);
  }

  /** By now, glibc has made its hundreds of queries. Go does not use rdrand. */
  @Override
  public void atFirstCall(Tracee tracee) {
    ProcessorFeatures.trap(tracee);
  }

  @Override
  public void beforeClose(Tracee tracee, int descriptor, String path) throws IOException {
    if (path.contains(RandomDevice.LIBRARY)) {
      RandomDevice.redirect(tracee, descriptor);
    }
  }

  /** At a conditional jump, the parity flag shows how the compared difference changes. */
  @Override
  public OptionalLong progress(Registers registers, long code) {
    boolean isConditionalJump = (code & 0xf0) == 0x70 || (code & 0xf0ff) == 0x800f;
    return isConditionalJump
        ? OptionalLong.of(registers.get(EFLAGS) & ARITHMETIC_FLAGS)
        : OptionalLong.empty();
  }

  @Override
  public boolean endsWithCall(byte[] code) {
    return Byte.toUnsignedInt(code[code.length - DIRECT_CALL_BYTES]) == DIRECT_CALL
        || IntStream.range(1, code.length - 1)
            .anyMatch(i ->
                Byte.toUnsignedInt(code[i]) == INDIRECT
                    && (code[i + 1] & OPERATION_BITS) == CALL_OPERATION);
  }

  /** The cycle counter counts nanoseconds, hence the frequency. */
  @Override
  public String info(int count) throws IOException {
    String flags = flags();
    return IntStream.range(0, count)
        .mapToObj(number ->
            """
            processor\t: %1$s
            model name\t: Simulated x86-64
            cpu MHz\t\t: 1000.000
            physical id\t: 0
            siblings\t: %2$s
            core id\t\t: %1$s
            cpu cores\t: %2$s
            %3$s

            """
                .formatted(number, count, flags))
        .collect(Collectors.joining());
  }

  /** Programs run on the real processor, but must not use its random numbers. */
  private static String flags() throws IOException {
    try (Stream<String> lines =
        Files.lines(Path.of("/proc/cpuinfo"), StandardCharsets.ISO_8859_1)) {
      return lines
          .filter(line -> line.startsWith("flags"))
          .findFirst()
          .orElse("flags\t\t:")
          .replaceAll(" rd(rand|seed)\\b", "");
    }
  }

  /** Redis would read it at each snapshot, and recorded scenarios would run differently. */
  @Override
  public boolean hasSmaps() {
    return false;
  }
}
