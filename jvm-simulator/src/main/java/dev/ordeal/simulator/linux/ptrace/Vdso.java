package dev.ordeal.simulator.linux.ptrace;

import java.nio.ByteBuffer;
import java.util.HexFormat;

/**
 * A shared library that replaces the kernel's vdso(7). With it, programs read virtual time without
 * stopping.
 */
final class Vdso {
  /** Makes one call that the filter lets pass, and then stops with its result in {@code rdi}. */
  static final byte[] RUN_CALL =
      code(
          "0f05", // syscall
          "4889c7", // mov rdi, rax
          "b827000000", // mov eax, getpid
          "0f05"); // syscall

  static final int PAGE_BYTES = 0x1000;
  private static final int DYNAMIC = 0x100;
  private static final int HASH = 0x200;
  private static final int VERSION = 0x220;
  private static final int SYMBOL_VERSIONS = 0x260;
  private static final int SYMBOLS = 0x280;
  private static final int NAMES = 0x300;
  private static final int CODE = 0x400;

  static final long RUN_CALL_ADDRESS = SharedPages.BASE + CODE;

  /**
   * Begins each function. Leaves the monotonic time in rax, ready to be divided by a second in rcx.
   */
  private static byte[] look(int nanos) {
    return code(
        "49b800100000807e0000", // mov r8, the clock in SharedPages
        "49ff4808", // dec qword [r8+8]
        "7f07", // jg over the call
        "b818000000", // mov eax, sched_yield
        "0f05", // syscall
        "498300" + HexFormat.of().toHexDigits((byte) nanos), // add qword [r8], nanos
        "498b00", // mov rax, [r8]
        "31d2", // xor edx, edx
        "b900ca9a3b"); // mov ecx, 1000000000
  }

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

  private static final byte[] HEADER =
      code(
          "7f454c46020101000000000000000000", // ELF, 64 bits, little-endian
          "03003e0001000000", // a shared object for x86-64
          "0000000000000000", // no entry point
          "4000000000000000", // program headers follow
          "000000000000000000000000", // no sections, no flags
          "400038000200400000000000"); // sizes; two program headers

  private static final byte[] VERSION_DEFINITION =
      code(
          "0100000002000100", // index 2, with one name
          "f675ae03", // the hash of that name
          "1400000000000000"); // its place follows, and no other version

  private static final int PT_LOAD = 1;
  private static final int PT_DYNAMIC = 2;
  private static final int READABLE = 4;
  private static final int EXECUTABLE = 1;
  private static final int DT_HASH = 4;
  private static final int DT_STRTAB = 5;
  private static final int DT_SYMTAB = 6;
  private static final int DT_STRSZ = 10;
  private static final int DT_SYMENT = 11;
  private static final int DT_SONAME = 14;
  private static final int DT_VERSYM = 0x6fff_fff0;
  private static final int DT_VERDEF = 0x6fff_fffc;
  private static final int SYMBOL_BYTES = 24;
  private static final short GLOBAL_FUNCTION = 0x12;
  private static final short ANY_SECTION = 1;

  private final ByteBuffer image = Struct.of(PAGE_BYTES);
  private final ByteBuffer symbols = at(SYMBOLS + SYMBOL_BYTES);
  private final ByteBuffer names = at(NAMES + 1).put(Struct.text("linux-vdso.so.1"));
  private final ByteBuffer text = at(CODE).put(RUN_CALL);

  private final byte[] look;

  private Vdso(int lookNanos) {
    look = look(lookNanos);
  }

  static byte[] image(int lookNanos) {
    return new Vdso(lookNanos).build();
  }

  private byte[] build() {
    image.put(HEADER);
    segment(PT_LOAD, READABLE | EXECUTABLE, 0, PAGE_BYTES);
    segment(PT_DYNAMIC, READABLE, DYNAMIC, HASH - DYNAMIC);
    at(DYNAMIC)
        .put(Struct.longs(DT_HASH, HASH, DT_SONAME, 1))
        .put(Struct.longs(DT_STRTAB, NAMES, DT_STRSZ, CODE - NAMES))
        .put(Struct.longs(DT_SYMTAB, SYMBOLS, DT_SYMENT, SYMBOL_BYTES))
        .put(Struct.longs(DT_VERDEF, VERSION, DT_VERSYM, SYMBOL_VERSIONS));
    at(VERSION).put(VERSION_DEFINITION).putInt(names.position() - NAMES);
    names.put(Struct.text("LINUX_2.6"));
    at(SYMBOL_VERSIONS).asShortBuffer().put(new short[] {0, 2, 2, 2});
    // One bucket, whose chain leads through the symbols 1, 2 and 3.
    at(HASH).asIntBuffer().put(new int[] {1, 4, 1, 0, 2, 3, 0});
    function("__vdso_clock_gettime", CLOCK_GETTIME);
    function("__vdso_gettimeofday", GETTIMEOFDAY);
    function("__vdso_time", TIME);
    return Struct.bytes(image);
  }

  private void segment(int type, int flags, int start, int length) {
    image.putInt(type).putInt(flags).put(Struct.longs(start, start, start, length, length, length));
  }

  private void function(String name, byte[] body) {
    symbols.putInt(names.position() - NAMES).putShort(GLOBAL_FUNCTION).putShort(ANY_SECTION);
    symbols.putLong(text.position()).putLong(look.length + body.length);
    names.put(Struct.text(name));
    text.put(look).put(body);
  }

  private ByteBuffer at(int offset) {
    return Struct.wrap(Struct.bytes(image)).position(offset);
  }

  private static byte[] code(String... instructions) {
    return HexFormat.of().parseHex(String.join("", instructions));
  }
}
