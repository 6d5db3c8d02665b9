package dev.ordeal.simulator.linux.ptrace;

import static dev.ordeal.simulator.linux.ptrace.Arm64Instruction.SVC;

import java.util.List;

/** The machine code of the {@link Vdso} on arm64. */
final class Arm64Vdso {
  private static final byte[] RUN_CALL =
      Struct.ints(
          SVC, // the result stays in x0
          0xd2801588, // mov x8, getpid
          SVC);

  private static final byte[] CLOCK_GETTIME =
      Struct.ints(
          0x7100001f, // if w0 is CLOCK_REALTIME,
          0x7a451804, // CLOCK_REALTIME_COARSE
          0x7a4b1804, // or CLOCK_TAI:
          0x9a8a016a, // mov x10, x11
          0x9acc094d, // udiv x13, x10, x12
          0x9b0ca9ae, // msub x14, x13, x12, x10
          0xa900382d, // stp x13, x14, [x1]
          0xd2800000, // mov x0, 0
          0xd65f03c0); // ret

  private static final byte[] GETTIMEOFDAY =
      Struct.ints(
          0xb4000041, // unless x1 is null:
          0xf900003f, // str xzr, [x1]
          0xb40000c0, // if x0 is null, go to the end
          0x9acc096d, // udiv x13, x11, x12
          0x9b0cadae, // msub x14, x13, x12, x11
          0xd2807d0c, // mov x12, 1000
          0x9acc09ce, // udiv x14, x14, x12
          0xa900380d, // stp x13, x14, [x0]
          0xd2800000, // mov x0, 0
          0xd65f03c0); // ret

  private Arm64Vdso() {}

  static Vdso.Code of(int lookNanos) {
    return new Vdso.Code(
        "LINUX_2.6.39",
        0x75f_cb89,
        RUN_CALL,
        look(lookNanos),
        List.of(
            new Vdso.Function("__kernel_clock_gettime", CLOCK_GETTIME),
            new Vdso.Function("__kernel_gettimeofday", GETTIMEOFDAY)));
  }

  /** Leaves the monotonic time in x10, the time of day in x11, and a second in x12. */
  private static byte[] look(int nanos) {
    return Struct.ints(
        0xd2cfd009, // mov x9, the clock in SharedPages
        0xf2820009, // (its lower half)
        0xf940052a, // ldr x10, [x9, 8]
        0xf100054a, // subs x10, x10, 1
        0xf900052a, // str x10, [x9, 8]
        0x540000ac, // b.gt over the call
        0xaa0003eb, // mov x11, x0
        0xd2800f88, // mov x8, sched_yield
        SVC,
        0xaa0b03e0, // mov x0, x11
        0xf100015f | (SharedPages.MOST_LOOKS << 10), // cmp x10, most looks
        0xf940012a, // ldr x10, [x9]
        0x5400004d, // b.le over the next
        0x9100014a | (SharedPages.SLOW_LOOK_NANOS << 10), // add x10, x10, slow nanos
        0x9100014a | (nanos << 10), // add x10, x10, nanos
        0xf900012a, // str x10, [x9]
        0xf940092b, // ldr x11, [x9, 16]
        0x8b0a016b, // add x11, x11, x10
        0xd299400c, // mov x12, 1000000000
        0xf2a7734c); // (its upper half)
  }
}
