package dev.ordeal.simulator.linux.ptrace;

import static dev.ordeal.simulator.linux.ptrace.Vdso.code;

import java.util.HexFormat;
import java.util.List;

/** The machine code of the {@link Vdso} on x86-64. */
final class Amd64Vdso {
  private static final byte[] RUN_CALL =
      code(
          "0f05", // syscall
          "4889c7", // mov rdi, rax
          "b827000000", // mov eax, getpid
          "0f05"); // syscall

  private static final byte[] CLOCK_GETTIME =
      code(
          "85ff740a", // if edi is CLOCK_REALTIME,
          "83ff057405", // CLOCK_REALTIME_COARSE
          "83ff0b7504", // or CLOCK_TAI:
          "49034010", // add rax, [r8+16]
          "48f7f1", // div rcx
          "488906", // mov [rsi], rax
          "48895608", // mov [rsi+8], rdx
          "31c0c3"); // return 0

  private static final byte[] GETTIMEOFDAY =
      code(
          "4885f67403", // unless rsi is null:
          "488916", // mov [rsi], rdx
          "4885ff7419", // if rdi is null, go to the end
          "49034010", // add rax, [r8+16]
          "48f7f1", // div rcx
          "488907", // mov [rdi], rax
          "89d031d2", // mov eax, edx; xor edx, edx
          "b9e8030000f7f1", // mov ecx, 1000; div ecx
          "48894708", // mov [rdi+8], rax
          "31c0c3"); // return 0

  private static final byte[] TIME =
      code(
          "49034010", // add rax, [r8+16]
          "48f7f1", // div rcx
          "4885ff7403", // unless rdi is null:
          "488907", // mov [rdi], rax
          "c3"); // ret

  private Amd64Vdso() {}

  static Vdso.Code of(int lookNanos) {
    return new Vdso.Code(
        "LINUX_2.6",
        0x3ae_75f6,
        RUN_CALL,
        look(lookNanos),
        List.of(
            new Vdso.Function("__vdso_clock_gettime", CLOCK_GETTIME),
            new Vdso.Function("__vdso_gettimeofday", GETTIMEOFDAY),
            new Vdso.Function("__vdso_time", TIME)));
  }

  /** Leaves the monotonic time in rax, ready to be divided by a second in rcx. */
  private static byte[] look(int nanos) {
    return code(
        "49b800100000807e0000", // mov r8, the clock in SharedPages
        "49ff4808", // dec qword [r8+8]
        "7f07", // jg over the call
        "b818000000", // mov eax, sched_yield
        "0f05", // syscall
        "498300" + HexFormat.of().toHexDigits((byte) nanos), // add qword [r8], nanos
        "49817808" + number(SharedPages.MOST_LOOKS), // cmp qword [r8+8], most looks
        "7e07", // jle over the next
        "498100" + number(SharedPages.SLOW_LOOK_NANOS), // add qword [r8], slow nanos
        "498b00", // mov rax, [r8]
        "31d2", // xor edx, edx
        "b900ca9a3b"); // mov ecx, 1000000000
  }

  private static String number(int value) {
    return HexFormat.of().toHexDigits(Integer.reverseBytes(value));
  }
}
