package dev.ordeal.simulator.hook;

import dev.ordeal.simulator.process.DiskChanges;
import dev.ordeal.simulator.process.OutputFile;
import dev.ordeal.simulator.process.SimulatedProcess;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;

/** Tells a disk where files are written, so that a force need not read all of a file. */
public final class WriteHooks {
  /** The flag of the JDK for memory through which a file is written. */
  private static final int MAP_READ_WRITE = 1;

  private WriteHooks() {}

  // ---- called when a method returns

  /** A stream has written a byte. */
  public static void streamedByte(FileOutputStream stream) throws IOException {
    streamed(stream, 1);
  }

  /** A stream has written an array. */
  public static void streamedAll(FileOutputStream stream, byte[] data) throws IOException {
    streamed(stream, data.length);
  }

  /** A stream has written a part of an array. */
  public static void streamedPart(FileOutputStream stream, byte[] data, int from, int length)
      throws IOException {
    streamed(stream, length);
  }

  private static void streamed(FileOutputStream stream, int length) throws IOException {
    if (!(stream instanceof OutputFile)) {
      wroteMany(length, stream, stream.getFD());
    }
  }

  /** A {@link RandomAccessFile} has written a byte. */
  public static void putByte(RandomAccessFile file) throws IOException {
    wroteMany(1, file, file.getFD());
  }

  /** A {@link RandomAccessFile} has written a part of an array. */
  public static void putPart(RandomAccessFile file, byte[] data, int from, int length)
      throws IOException {
    wroteMany(length, file, file.getFD());
  }

  /** A channel has written so many bytes at its position. */
  public static int wrote(int count, Object writer, FileDescriptor file) throws IOException {
    wroteMany(count, writer, file);
    return count;
  }

  /** The same for several buffers. */
  public static long wroteMany(long count, Object writer, FileDescriptor file) throws IOException {
    if (count > 0 && isFollowed(file)) {
      long end = OpenFile.position(file);
      changes().wrote(WrittenFile.of(file).key(), end - count, end);
    }
    return count;
  }

  /** A channel has written so many bytes at a given position. */
  public static int wroteAt(
      int count, Object writer, FileDescriptor file, long address, int length, long position)
      throws IOException {
    if (count > 0 && isFollowed(file)) {
      changes().wrote(WrittenFile.of(file).key(), position, position + count);
    }
    return count;
  }

  // ---- called at the beginning of a method

  /** A file is mapped to memory. */
  public static void mapping(Object mapper, FileDescriptor file, int protection)
      throws IOException {
    if (protection == MAP_READ_WRITE && isFollowed(file)) {
      changes().maps(WrittenFile.of(file).key());
    }
  }

  /** Linux copies bytes to a file. */
  static void copying(FileDescriptor file) throws IOException {
    if (isFollowed(file)) {
      changes().writesAnywhere(WrittenFile.of(file).key());
    }
  }

  /** A name changes in a way that cannot be undone. */
  public static void changingName() throws IOException {
    if (Running.process() != null) {
      changes().commit();
    }
  }

  /** A file is opened within an open folder; that may create it, unless it is only read. */
  public static void openingWithin(int folder, byte[] name, int flags) throws IOException {
    if ((flags & FileTimeHooks.O_ACCMODE) != 0) {
      changingName();
    }
  }

  private static boolean isFollowed(FileDescriptor file) throws IOException {
    SimulatedProcess process = Running.process();
    return process != null
        && process.disk().canLosePower()
        && file.valid()
        && changes().follows(WrittenFile.of(file).key());
  }

  private static DiskChanges changes() {
    return Running.process().disk().changes();
  }
}
