package dev.ordeal.environments.simulated;

import dev.ordeal.harness.target.SimulatedDisk;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A file's content, and the part of it that survives power loss. Appended arrays are joined only
 * when the content is read, since most files are only appended to.
 */
final class DiskFile {
  private byte[] bytes = new byte[0];
  private int size;

  /** The data after {@code bytes}. These arrays are shared, so they must not be changed. */
  private final List<byte[]> appended = new ArrayList<>();

  /** The file is durable up to this offset. */
  private int kept;

  /** Durable data beyond {@code kept} that was truncated since. */
  private byte[] cutOff = new byte[0];

  /** Returns a durable file with this content, and takes over the array. */
  static DiskFile forced(byte[] own) {
    DiskFile file = new DiskFile();
    file.bytes = own;
    file.size = own.length;
    file.kept = own.length;
    return file;
  }

  /** Appends an array, which must not be changed afterwards. */
  void append(byte[] more) {
    appended.add(more);
    size += more.length;
  }

  /** Joins the content into one array; only its first {@code size} bytes count. */
  private byte[] whole() {
    if (!appended.isEmpty()) {
      int end = size;
      for (byte[] each : appended) {
        end -= each.length;
      }
      bytes = Arrays.copyOf(bytes, size);
      for (byte[] each : appended) {
        System.arraycopy(each, 0, bytes, end, each.length);
        end += each.length;
      }
      appended.clear();
    }
    return bytes;
  }

  void truncate(int newSize) {
    byte[] all = whole();
    if (newSize < kept) {
      byte[] cut = Arrays.copyOf(Arrays.copyOfRange(all, newSize, kept), forcedSize() - newSize);
      System.arraycopy(cutOff, 0, cut, kept - newSize, cutOff.length);
      cutOff = cut;
      kept = newSize;
    }
    size = newSize;
  }

  void force() {
    kept = size;
    cutOff = new byte[0];
  }

  int size() {
    return size;
  }

  byte[] content() {
    return Arrays.copyOf(whole(), size);
  }

  /** Flips one bit; returns false if the offset is beyond the end. */
  boolean flip(int offset, int bit) {
    if (offset >= size) {
      return false;
    }
    whole()[offset] ^= (byte) (1 << bit);
    return true;
  }

  /** Replaces data that is not durable with zeroes, like a kernel after a failed write. */
  void dropUnforced() {
    Arrays.fill(whole(), kept, size, (byte) 0);
  }

  /** Removes the end of the file, including durable data, which power loss cannot do. */
  void lose(int from) {
    whole();
    size = from;
    kept = from;
    cutOff = new byte[0];
  }

  /** Returns the number of bytes that survive power loss. */
  int keptBytes() {
    return kept;
  }

  /** Returns the number of bytes that were written but not forced. */
  int unforced() {
    return size - kept;
  }

  /**
   * Returns a possible state after power loss. Its length is between the durable and the current
   * one. Each sector that was not forced holds its current data, its durable data or zeroes.
   */
  DiskFile afterPowerLoss(SimRandom random) {
    int forced = forcedSize();
    int length = Math.toIntExact(random.between(Math.min(forced, size), Math.max(forced, size)));
    byte[] image = new byte[length];
    byte[] all = whole();
    System.arraycopy(all, 0, image, 0, Math.min(kept, length));
    int at = kept;
    while (at < length) {
      int end =
          Math.min(length, (at / SimulatedDisk.SECTOR_BYTES + 1) * SimulatedDisk.SECTOR_BYTES);
      boolean written = random.between(0, 1) == 1;
      if (written && at < size) {
        System.arraycopy(all, at, image, at, Math.min(end, size) - at);
      } else if (at < forced) {
        System.arraycopy(cutOff, at - kept, image, at, Math.min(end, forced) - at);
      }
      at = end;
    }
    return forced(image);
  }

  private int forcedSize() {
    return kept + cutOff.length;
  }
}
