package dev.ordeal.simulator.hook;

import dev.ordeal.simulator.process.DiskChanges;
import dev.ordeal.simulator.process.ForceRequest;
import dev.ordeal.simulator.process.OutputFile;
import dev.ordeal.simulator.process.SimulatedProcess;
import dev.ordeal.simulator.thread.CurrentLoop;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * Tells a disk where files are written, so that a force need not read all of a file. Forces the
 * writes to descriptors that were opened so.
 */
public final class WriteHooks {
  /** The flag of the JDK for memory through which a file is written. */
  static final int MAP_READ_WRITE = 1;

  /** Tells the JDK that Linux cannot transfer between these files. */
  private static final long UNSUPPORTED_CASE = -6;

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
    if (count > 0 && (isFollowed(file) || isWrittenThrough(file))) {
      long end = FileOfJvm.position(file);
      try {
        wroteRange(file, end - count, end);
      } catch (IOException e) {
        // A write that fails does not move the position.
        FileOfJvm.seek(file, end - count);
        throw e;
      }
    }
    return count;
  }

  /** A channel has written so many bytes at a given position. */
  public static int wroteAt(
      int count, Object writer, FileDescriptor file, long address, int length, long position)
      throws IOException {
    if (count > 0 && (isFollowed(file) || isWrittenThrough(file))) {
      // Linux ignores the position if the file was opened for appending.
      long end =
          WrittenFile.of(file).appends() ? Files.size(FileOfJvm.of(file).link()) : position + count;
      wroteRange(file, end - count, end);
    }
    return count;
  }

  private static void wroteRange(FileDescriptor descriptor, long from, long to) throws IOException {
    WrittenFile file = WrittenFile.of(descriptor);
    if (changes().follows(file.key())) {
      changes().wrote(file.key(), from, to);
    }
    if (file.isWrittenThrough()) {
      Path name = FileOfJvm.of(descriptor).name();
      Running.process()
          .disk()
          .force(new ForceRequest(name, file.key(), from, to, file.forcesMetadata()));
    }
  }

  // ---- called at the beginning of a method

  /** Makes the JDK transfer bytes by plain writes if that is needed, and returns null if not. */
  public static Long transferringFrom(Object writer, FileDescriptor from, FileDescriptor to)
      throws IOException {
    return needsPlainWrites(to) ? UNSUPPORTED_CASE : null;
  }

  /** The same for {@link FileChannel#transferTo}. */
  public static Long transferringTo(
      Object writer, FileDescriptor from, long position, long count, FileDescriptor to)
      throws IOException {
    return transferringFrom(writer, from, to);
  }

  /** Writes several buffers as one if that is needed; returns null to leave them to the JDK. */
  public static Long gathering(FileChannel channel, ByteBuffer[] buffers, int from, int count)
      throws IOException {
    if (Running.process() == null || !needsPlainWrites(FileHooks.descriptor(channel))) {
      return null;
    }
    Objects.checkFromIndexSize(from, count, buffers.length);
    List<ByteBuffer> parts = Arrays.asList(buffers).subList(from, from + count);
    ByteBuffer all = ByteBuffer.allocate(parts.stream().mapToInt(ByteBuffer::remaining).sum());
    parts.forEach(part -> all.put(part.duplicate()));
    int written = channel.write(all.flip());
    int left = written;
    for (ByteBuffer part : parts) {
      int taken = Math.min(left, part.remaining());
      part.position(part.position() + taken);
      left -= taken;
    }
    return (long) written;
  }

  /** {@link Files#copy} fills the new file with this descriptor. */
  public static void copyingFile(Object system, int target) throws IOException {
    if (Running.process() != null && Running.process().disk().canLosePower()) {
      FileOfJvm file = new FileOfJvm(target);
      Object key = Files.readAttributes(file.link(), BasicFileAttributes.class).fileKey();
      changes().beginsToWrite(file.name());
      if (changes().follows(key)) {
        changes().writesAnywhere(key);
      }
    }
  }

  /** A file is mapped to memory. */
  public static void mapping(Object mapper, FileDescriptor file, int protection)
      throws IOException {
    if (protection == MAP_READ_WRITE && !CurrentLoop.isInSandbox() && isFollowed(file)) {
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

  /**
   * Only a plain write can be cut short, or wait for the disk: the JDK keeps the buffers of a
   * gathering one in a list that all simulated threads share.
   */
  private static boolean needsPlainWrites(FileDescriptor file) throws IOException {
    return CurrentLoop.isInSandbox() || isWrittenThrough(file) || SpaceHooks.isFull(file);
  }

  private static boolean isWrittenThrough(FileDescriptor file) throws IOException {
    return Running.process() != null && file.valid() && WrittenFile.of(file).isWrittenThrough();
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
