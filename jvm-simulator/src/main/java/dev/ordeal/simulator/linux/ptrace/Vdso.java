package dev.ordeal.simulator.linux.ptrace;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;

/**
 * A shared library that replaces the kernel's vdso(7). With it, programs read virtual time without
 * stopping.
 */
final class Vdso {
  /**
   * The processor's part.
   *
   * @param runCall makes one call that the filter lets pass, and ends with another one that stops,
   *     with the result as its first argument
   * @param look begins each function
   */
  @SuppressWarnings("ArrayRecordComponent") // It is never compared.
  record Code(
      String version, int versionHash, byte[] runCall, byte[] look, List<Function> functions) {}

  @SuppressWarnings("ArrayRecordComponent")
  record Function(String name, byte[] body) {}

  static final int PAGE_BYTES = 0x1000;
  private static final int DYNAMIC = 0x100;
  private static final int HASH = 0x200;
  private static final int VERSION = 0x220;
  private static final int SYMBOL_VERSIONS = 0x260;
  private static final int SYMBOLS = 0x280;
  private static final int NAMES = 0x300;
  private static final int CODE = 0x400;

  static final long RUN_CALL_ADDRESS = SharedPages.BASE + CODE;

  static final long STOPPING_CALL_ADDRESS =
      RUN_CALL_ADDRESS + Cpu.CURRENT.vdso(0).runCall.length - Cpu.CURRENT.callInstruction().length;

  private static final byte[] HEADER =
      code(
          "7f454c46020101000000000000000000", // ELF, 64 bits, little-endian
          "0300000001000000", // a shared object, with room for the processor
          "0000000000000000", // no entry point
          "4000000000000000", // program headers follow
          "000000000000000000000000", // no sections, no flags
          "400038000200400000000000"); // sizes; two program headers

  private static final byte[] VERSION_DEFINITION =
      code(
          "0100000002000100", // index 2, with one name
          "00000000", // room for the hash of that name
          "1400000000000000"); // its place follows, and no other version

  private static final int E_MACHINE = 18;
  private static final int VD_HASH = 8;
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
  private final ByteBuffer text = at(CODE);
  private final Code code;

  private Vdso(int lookNanos) {
    code = Cpu.CURRENT.vdso(lookNanos);
  }

  static byte[] image(int lookNanos) {
    return new Vdso(lookNanos).build();
  }

  private byte[] build() {
    image.put(HEADER).putShort(E_MACHINE, (short) Cpu.CURRENT.abi().elfMachine());
    segment(PT_LOAD, READABLE | EXECUTABLE, 0, PAGE_BYTES);
    segment(PT_DYNAMIC, READABLE, DYNAMIC, HASH - DYNAMIC);
    at(DYNAMIC)
        .put(Struct.longs(DT_HASH, HASH, DT_SONAME, 1))
        .put(Struct.longs(DT_STRTAB, NAMES, DT_STRSZ, CODE - NAMES))
        .put(Struct.longs(DT_SYMTAB, SYMBOLS, DT_SYMENT, SYMBOL_BYTES))
        .put(Struct.longs(DT_VERDEF, VERSION, DT_VERSYM, SYMBOL_VERSIONS));
    at(VERSION).put(VERSION_DEFINITION).putInt(names.position() - NAMES);
    image.putInt(VERSION + VD_HASH, code.versionHash);
    names.put(Struct.text(code.version));
    text.put(code.runCall);
    int count = code.functions.size();
    // One bucket, whose chain leads through all symbols.
    ByteBuffer chain = at(HASH).put(Struct.ints(1, count + 1, 1, 0));
    for (int symbol = 1; symbol <= count; symbol++) {
      chain.putInt(symbol == count ? 0 : symbol + 1);
      image.putShort(SYMBOL_VERSIONS + symbol * Short.BYTES, (short) 2);
      add(code.functions.get(symbol - 1));
    }
    return Struct.bytes(image);
  }

  private void segment(int type, int flags, int start, int length) {
    image.putInt(type).putInt(flags).put(Struct.longs(start, start, start, length, length, length));
  }

  private void add(Function function) {
    symbols.putInt(names.position() - NAMES).putShort(GLOBAL_FUNCTION).putShort(ANY_SECTION);
    symbols.putLong(text.position()).putLong(code.look.length + function.body.length);
    names.put(Struct.text(function.name));
    text.put(code.look).put(function.body);
  }

  private ByteBuffer at(int offset) {
    return Struct.wrap(Struct.bytes(image)).position(offset);
  }

  static byte[] code(String... instructions) {
    return HexFormat.of().parseHex(String.join("", instructions));
  }
}
