package dev.ordeal.simulator.process;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;

/**
 * What a file held at some moment, in blocks. Blocks that did not change are shared with an earlier
 * content, because servers force large logs thousands of times and append little each time.
 */
@SuppressWarnings("ReferenceEquality")
final class FileContent {
  static final FileContent NOTHING = new FileContent(List.of());

  static final int BLOCK = 64 * 1024;

  static final int PAGE = 4096;
  private static final int SECTOR = 512;
  private static final byte[] ZEROS = new byte[BLOCK];

  /** All have the same size, except for the last one. */
  private final List<byte[]> blocks;

  private FileContent(List<byte[]> blocks) {
    this.blocks = blocks;
  }

  long size() {
    int last = blocks.size() - 1;
    return last < 0 ? 0 : (long) last * BLOCK + blocks.get(last).length;
  }

  /**
   * Returns what a file holds now that once held this.
   *
   * @param changed the pages to read; the others are as they were, or holes
   */
  FileContent updated(Path file, long size, BitSet changed) throws IOException {
    int count = Math.toIntExact((size + BLOCK - 1) / BLOCK);
    List<byte[]> updated = new ArrayList<>(count);
    try (InputStream in = new FileInputStream(file.toFile())) {
      long position = 0;
      byte[] read = new byte[0];
      for (int i = 0; i < count; i++) {
        long start = (long) i * BLOCK;
        int length = (int) Math.min(BLOCK, size - start);
        byte[] old = block(i);
        byte[] block = withLength(old, length);
        BitSet pages = changed.get(i * (BLOCK / PAGE), (i + 1) * (BLOCK / PAGE));
        int from = pages.nextSetBit(0) * PAGE;
        int to = Math.min(pages.length() * PAGE, length);
        if (!pages.isEmpty() && from < to) {
          // Mapped files are read whole each time, and most of their blocks are unchanged.
          read = read.length == to - from ? read : new byte[to - from];
          in.skipNBytes(start + from - position);
          int got = in.readNBytes(read, 0, read.length);
          Arrays.fill(read, got, read.length, (byte) 0);
          position = start + from + got;
          if (!Arrays.equals(read, 0, read.length, block, from, to)) {
            block = block == old ? old.clone() : block;
            System.arraycopy(read, 0, block, from, read.length);
          }
        }
        updated.add(block);
      }
    }
    return new FileContent(updated);
  }

  /** Returns how many pages it takes to hold so many bytes. */
  static int pagesFor(long bytes) {
    return Math.toIntExact((bytes + PAGE - 1) / PAGE);
  }

  /** Returns this with some pages of another content, cut off or filled with zeros to a size. */
  FileContent with(FileContent other, BitSet pages, long size) {
    List<byte[]> mixed = new ArrayList<>();
    for (int i = 0; (long) i * BLOCK < size; i++) {
      int length = (int) Math.min(BLOCK, size - (long) i * BLOCK);
      byte[] block = withLength(block(i), length);
      if (block != other.block(i)) {
        BitSet taken = pages.get(i * (BLOCK / PAGE), i * (BLOCK / PAGE) + pagesFor(length));
        block = taken.isEmpty() ? block : mix(block, withLength(other.block(i), length), taken);
      }
      mixed.add(block);
    }
    return new FileContent(mixed);
  }

  private static byte[] mix(byte[] block, byte[] other, BitSet taken) {
    byte[] mixed = other;
    for (int from = 0; from < block.length; from += PAGE) {
      int to = Math.min(from + PAGE, block.length);
      if (!taken.get(from / PAGE) && !isSame(block, other, from, to)) {
        mixed = mixed == other ? other.clone() : mixed;
        System.arraycopy(block, from, mixed, from, to - from);
      }
    }
    return mixed;
  }

  private static byte[] withLength(byte[] block, int length) {
    return block.length == length ? block : Arrays.copyOf(block, length);
  }

  /** Returns zeros beyond the end. */
  private byte[] block(int index) {
    return index < blocks.size() ? blocks.get(index) : ZEROS;
  }

  /** Returns its size without the zeros at the end, with which servers reserve space. */
  long usedSize() {
    for (int i = blocks.size() - 1; i >= 0; i--) {
      byte[] block = blocks.get(i);
      if (!isSame(block, ZEROS, 0, block.length)) {
        int end = block.length;
        while (block[end - 1] == 0) {
          end--;
        }
        return (long) i * BLOCK + end;
      }
    }
    return 0;
  }

  byte at(long position) {
    return blocks.get((int) (position / BLOCK))[(int) (position % BLOCK)];
  }

  FileContent flipped(long position, int bit) {
    List<byte[]> changed = new ArrayList<>(blocks);
    int index = (int) (position / BLOCK);
    changed.set(index, blocks.get(index).clone());
    changed.get(index)[(int) (position % BLOCK)] ^= (byte) (1 << bit);
    return new FileContent(changed);
  }

  FileContent cutTo(long size) {
    return with(this, new BitSet(), size);
  }

  /** Writes this to a file that holds another content. */
  void writeOver(Path file, FileContent present) throws IOException {
    try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
      out.setLength(size());
      for (int i = 0; i < blocks.size(); i++) {
        if (!Arrays.equals(blocks.get(i), present.block(i))) {
          out.seek((long) i * BLOCK);
          out.write(blocks.get(i));
        }
      }
    }
  }

  /** Returns whether both hold the same bytes. */
  boolean isSame(FileContent other) {
    if (blocks.size() != other.blocks.size()) {
      return false;
    }
    for (int i = 0; i < blocks.size(); i++) {
      // Equal, as most of them are the same array.
      if (!Arrays.equals(blocks.get(i), other.blocks.get(i))) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns what reaches the disk when this is forced after a failure. Linux regards the pages that
   * it could not write as written, so they are lost unless the program writes them again.
   *
   * @param failed what the file held at the failure
   * @param rewritten the pages that were written since, perhaps with the same bytes
   * @param old what is on the disk
   */
  FileContent without(FileContent failed, BitSet rewritten, FileContent old) {
    List<byte[]> written = new ArrayList<>(blocks);
    for (int i = 0; i < Math.min(blocks.size(), failed.blocks.size()); i++) {
      byte[] before = i < old.blocks.size() ? old.blocks.get(i) : new byte[0];
      if (Arrays.equals(failed.blocks.get(i), before)) {
        continue;
      }
      byte[] block = blocks.get(i).clone();
      for (int from = 0; from < block.length; from += PAGE) {
        int to = Math.min(from + PAGE, block.length);
        if (!rewritten.get(i * (BLOCK / PAGE) + from / PAGE)
            && !isSame(failed.blocks.get(i), before, from, to)
            && isSame(failed.blocks.get(i), block, from, to)) {
          System.arraycopy(Arrays.copyOf(before, to), from, block, from, to - from);
        }
      }
      written.set(i, block);
    }
    return new FileContent(written);
  }

  private static boolean isSame(byte[] one, byte[] other, int from, int to) {
    return Arrays.equals(
        one,
        Math.min(from, one.length),
        Math.min(to, one.length),
        other,
        Math.min(from, other.length),
        Math.min(to, other.length));
  }

  /**
   * Returns what is on a disk that held this, and whose power failed while it got a later content
   * from front to back. It stops at a sector. Space that is new to the file shows only when a whole
   * page is written, so there it stops at a page.
   */
  FileContent tornTowards(FileContent later, SplittableRandom random) {
    List<Long> sectors = later.size() < size() ? List.of() : sectorsThatDiffer(later);
    if (sectors.isEmpty()) {
      return this;
    }
    long sector = sectors.get(random.nextInt(sectors.size()));
    long page = sector - sector % PAGE;
    int inBlock = (int) (page % BLOCK);
    byte[] old = Arrays.copyOf(block((int) (page / BLOCK)), BLOCK);
    boolean isNew = sector >= size() || isSame(old, ZEROS, inBlock, inBlock + PAGE);
    long cut = isNew ? page : sector;

    int whole = (int) (cut / BLOCK);
    int rest = (int) (cut % BLOCK);
    List<byte[]> torn = new ArrayList<>(later.blocks.subList(0, whole));
    int length = Math.max(rest, whole < blocks.size() ? blocks.get(whole).length : 0);
    if (length > 0) {
      System.arraycopy(later.blocks.get(whole), 0, old, 0, rest);
      torn.add(Arrays.copyOf(old, length));
    }
    torn.addAll(blocks.subList(Math.min(whole + 1, blocks.size()), blocks.size()));
    return new FileContent(torn);
  }

  /**
   * Returns a later content, half of the time without some of the pages that it has overwritten.
   * Those reach the disk in any order, while a file grows only when its new data is there.
   */
  FileContent reorderedTowards(FileContent later, SplittableRandom random) {
    boolean grows = later.size() > size();
    long end = grows ? size() - size() % PAGE : size();
    BitSet pages = new BitSet();
    for (long sector : sectorsThatDiffer(later)) {
      pages.set((int) (sector / PAGE), sector < end);
    }
    if (later.size() < size() || pages.cardinality() < (grows ? 1 : 2) || random.nextBoolean()) {
      return later;
    }
    for (int page = pages.nextSetBit(0); page >= 0; page = pages.nextSetBit(page + 1)) {
      pages.set(page, random.nextBoolean());
    }
    return later.with(this, pages, later.size());
  }

  /** Returns where the sectors begin in which a content of at least this size differs. */
  private List<Long> sectorsThatDiffer(FileContent later) {
    List<Long> sectors = new ArrayList<>();
    for (int i = 0; i < later.blocks.size(); i++) {
      byte[] block = later.blocks.get(i);
      if (!Arrays.equals(block, block(i))) {
        for (int from = 0; from < block.length; from += SECTOR) {
          if (!isSame(block, block(i), from, Math.min(from + SECTOR, block.length))) {
            sectors.add((long) i * BLOCK + from);
          }
        }
      }
    }
    return sectors;
  }
}
