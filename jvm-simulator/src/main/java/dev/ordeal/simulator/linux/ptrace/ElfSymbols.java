package dev.ordeal.simulator.linux.ptrace;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;

/** Names places in a program or library by its symbol tables; see elf(5). */
final class ElfSymbols {
  private static final int MAGIC = 0x464c_457f;
  private static final int PT_LOAD = 1;
  private static final int SHT_SYMTAB = 2;
  private static final int SHT_DYNSYM = 11;
  private static final int STT_FUNC = 2;
  private static final int HEADER_BYTES = 64;
  private static final int SEGMENT_BYTES = 56;
  private static final int SECTION_BYTES = 64;
  private static final int SYMBOL_BYTES = 24;
  private static final int LONGEST_NAME = 120;

  private final FileChannel file;

  private ElfSymbols(FileChannel file) {
    this.file = file;
  }

  /** Returns the function that holds an offset of a file; empty if the file does not tell. */
  static Optional<String> functionAt(Path path, long offset) {
    try (FileChannel file = FileChannel.open(path)) {
      return new ElfSymbols(file).functionAt(offset);
    } catch (IOException | IndexOutOfBoundsException unreadable) {
      return Optional.empty();
    }
  }

  /**
   * Returns the address that the linker has given to an exported function of at least this size.
   */
  static OptionalLong exported(Path path, String name, int bytes) {
    try (FileChannel file = FileChannel.open(path)) {
      return new ElfSymbols(file).exported(name, bytes);
    } catch (IOException | IndexOutOfBoundsException unreadable) {
      return OptionalLong.empty();
    }
  }

  private OptionalLong exported(String name, int bytes) throws IOException {
    ByteBuffer header = read(0, HEADER_BYTES);
    ByteBuffer sections = read(header.getLong(40), (long) header.getChar(60) * SECTION_BYTES);
    for (int section = 0; section < sections.limit(); section += SECTION_BYTES) {
      if (sections.getInt(section + 4) == SHT_DYNSYM) {
        ByteBuffer symbols = content(sections, section);
        String names =
            new String(
                Struct.bytes(content(sections, sections.getInt(section + 40) * SECTION_BYTES)),
                StandardCharsets.ISO_8859_1);
        int wanted = names.indexOf(name + "\0");
        for (int symbol = 0; symbol < symbols.limit(); symbol += SYMBOL_BYTES) {
          if (symbols.getInt(symbol) == wanted && symbols.getLong(symbol + 16) >= bytes) {
            return OptionalLong.of(symbols.getLong(symbol + 8));
          }
        }
      }
    }
    return OptionalLong.empty();
  }

  private ByteBuffer content(ByteBuffer sections, int section) throws IOException {
    return read(sections.getLong(section + 24), sections.getLong(section + 32));
  }

  private Optional<String> functionAt(long offset) throws IOException {
    ByteBuffer header = read(0, HEADER_BYTES);
    if (header.getInt(0) != MAGIC) {
      return Optional.empty();
    }
    long address =
        address(read(header.getLong(32), (long) header.getChar(56) * SEGMENT_BYTES), offset);
    ByteBuffer sections = read(header.getLong(40), (long) header.getChar(60) * SECTION_BYTES);
    for (int section = 0; section < sections.limit(); section += SECTION_BYTES) {
      int type = sections.getInt(section + 4);
      if (type == SHT_SYMTAB || type == SHT_DYNSYM) {
        ByteBuffer symbols = content(sections, section);
        long names = sections.getLong(sections.getInt(section + 40) * SECTION_BYTES + 24);
        for (int symbol = 0; symbol < symbols.limit(); symbol += SYMBOL_BYTES) {
          long within = address - symbols.getLong(symbol + 8);
          if ((symbols.get(symbol + 4) & 0xf) == STT_FUNC
              && within >= 0
              && within < symbols.getLong(symbol + 16)) {
            byte[] name = Struct.bytes(read(names + symbols.getInt(symbol), LONGEST_NAME));
            return Optional.of(new String(name, StandardCharsets.UTF_8).split("\0", 2)[0]);
          }
        }
      }
    }
    return Optional.empty();
  }

  /** Returns the address that the linker has given to an offset. */
  private static long address(ByteBuffer segments, long offset) {
    for (int segment = 0; segment < segments.limit(); segment += SEGMENT_BYTES) {
      long within = offset - segments.getLong(segment + 8);
      if (segments.getInt(segment) == PT_LOAD
          && within >= 0
          && within < segments.getLong(segment + 32)) {
        return segments.getLong(segment + 16) + within;
      }
    }
    return offset;
  }

  /** What lies behind the end of the file reads as zeros. */
  private ByteBuffer read(long from, long length) throws IOException {
    if (from < 0 || length < 0 || length > Math.min(file.size(), Integer.MAX_VALUE)) {
      throw new IOException("a table lies outside of the file");
    }
    ByteBuffer bytes = Struct.of((int) length);
    while (bytes.hasRemaining() && file.read(bytes, from + bytes.position()) > 0) {
      // A read may be short.
    }
    return bytes.clear();
  }
}
