package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Cpu;
import dev.ordeal.simulator.linux.ptrace.Struct;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What it takes to load a program; see elf(5).
 *
 * @param isMovable whether it runs at any address
 * @param headers where its program headers begin in the file
 * @param loader the path of the program that loads its libraries
 */
record ElfFile(
    boolean isMovable, long entry, long headers, List<Segment> segments, Optional<String> loader) {
  /** The first bytes of a file with 64 bits and the least significant byte first. */
  private static final long MAGIC = 0x0102_464c_457fL;

  private static final long MAGIC_BITS = 0xffff_ffff_ffffL;
  private static final int HEADER_BYTES = 64;
  private static final int SEGMENT_BYTES = 56;
  private static final int E_TYPE = 16;
  private static final int E_MACHINE = 18;
  private static final int E_ENTRY = 24;
  private static final int E_PHOFF = 32;
  private static final int E_PHNUM = 56;
  private static final int ET_DYN = 3;
  private static final int PT_LOAD = 1;
  private static final int PT_INTERP = 3;
  private static final int MOST_BYTES = 1 << 16;

  record Segment(
      int type,
      int flags,
      long offset,
      long address,
      long physical,
      long fileBytes,
      long memoryBytes,
      long alignment) {}

  /** Reads a real file, or fails with ENOEXEC if it is no program for this processor. */
  static ElfFile read(Path path) throws IOException {
    try (FileChannel file = FileChannel.open(path)) {
      ByteBuffer header = Struct.wrap(bytes(file, 0, HEADER_BYTES));
      if ((header.getLong(0) & MAGIC_BITS) != MAGIC
          || header.getShort(E_MACHINE) != Cpu.CURRENT.abi().elfMachine()) {
        throw Errno.ENOEXEC.error();
      }
      ByteBuffer all =
          Struct.wrap(
              bytes(
                  file, header.getLong(E_PHOFF), (long) header.getShort(E_PHNUM) * SEGMENT_BYTES));
      List<Segment> segments = new ArrayList<>();
      Optional<String> loader = Optional.empty();
      while (all.hasRemaining()) {
        Segment each =
            new Segment(
                all.getInt(),
                all.getInt(),
                all.getLong(),
                all.getLong(),
                all.getLong(),
                all.getLong(),
                all.getLong(),
                all.getLong());
        segments.add(each);
        if (each.type == PT_INTERP) {
          loader =
              Optional.of(
                  Struct.decode(bytes(file, each.offset, each.fileBytes)).split("\0", 2)[0]);
        } else if (each.type == PT_LOAD
            && each.fileBytes > 0
            && each.offset + each.fileBytes > file.size()) {
          throw Errno.ENOEXEC.error();
        }
      }
      return new ElfFile(
          header.getShort(E_TYPE) == ET_DYN,
          header.getLong(E_ENTRY),
          header.getLong(E_PHOFF),
          segments,
          loader);
    }
  }

  private static byte[] bytes(FileChannel file, long offset, long length) throws IOException {
    if (offset < 0 || length <= 0 || length > MOST_BYTES || offset > file.size() - length) {
      throw Errno.ENOEXEC.error();
    }
    byte[] bytes = new byte[(int) length];
    file.read(ByteBuffer.wrap(bytes), offset);
    return bytes;
  }

  List<Segment> loaded() {
    return segments.stream().filter(each -> each.type == PT_LOAD).toList();
  }

  /** Returns the address of its program headers, or fails with ENOEXEC if they are not loaded. */
  long headersAddress() {
    Segment holder =
        loaded().stream()
            .filter(each -> each.offset <= headers && headers < each.offset + each.fileBytes)
            .findFirst()
            .orElseThrow(Errno.ENOEXEC::error);
    return holder.address + headers - holder.offset;
  }
}
