package dev.ordeal.simulator.hook;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.ordeal.simulator.process.HostDisk;
import dev.ordeal.simulator.process.JdkInternals;
import dev.ordeal.simulator.process.OutputFile;
import dev.ordeal.simulator.process.SimulatedProcess;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.invoke.MethodHandle;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/**
 * A full disk: a write gets as far as its file has space already. Each hook is called at the
 * beginning of a method. Those that return null leave the call to the JDK.
 */
public final class SpaceHooks {
  private static final String NO_SPACE = "No space left on device";

  /** Private parts of the JDK; looked up on first use, since few disks get full. */
  private static final class Jdk {
    private static final MethodHandle WRITE;
    private static final MethodHandle WRITE_AT;

    static {
      try {
        Class<?> calls = Class.forName("sun.nio.ch.UnixFileDispatcherImpl");
        WRITE = JdkInternals.method(calls, "write", FileDescriptor.class, long.class, int.class);
        WRITE_AT =
            JdkInternals.method(
                calls, "pwrite", FileDescriptor.class, long.class, int.class, long.class);
      } catch (ClassNotFoundException e) {
        throw new ExceptionInInitializerError(e);
      }
    }
  }

  private SpaceHooks() {}

  // ---- java.io writes what fits, and then throws

  /** A stream writes a byte. */
  public static void streamingByte(FileOutputStream stream) throws IOException {
    if (!(stream instanceof OutputFile) && isFull(stream.getFD())) {
      fitting(stream.getFD(), 1);
    }
  }

  /** A stream writes an array. */
  public static void streamingAll(FileOutputStream stream, byte[] data) throws IOException {
    streamingPart(stream, data, 0, data.length);
  }

  /** A stream writes a part of an array. */
  public static void streamingPart(FileOutputStream stream, byte[] data, int from, int length)
      throws IOException {
    if (!(stream instanceof OutputFile)) {
      checkArray(stream.getFD(), data, from, length);
    }
  }

  /** A {@link RandomAccessFile} writes a byte. */
  public static void puttingByte(RandomAccessFile file) throws IOException {
    if (isFull(file.getFD())) {
      fitting(file.getFD(), 1);
    }
  }

  /** A {@link RandomAccessFile} writes a part of an array. */
  public static void puttingPart(RandomAccessFile file, byte[] data, int from, int length)
      throws IOException {
    checkArray(file.getFD(), data, from, length);
  }

  private static void checkArray(FileDescriptor file, byte[] data, int from, int length)
      throws IOException {
    if (isFull(file)) {
      Objects.checkFromIndexSize(from, length, data.length);
      int fits = fitting(file, length);
      if (fits < length) {
        // Not through the program's stream, whose class may count or change the bytes.
        new FileOutputStream(file).write(data, from, fits);
        throw noSpace();
      }
    }
  }

  // ---- a channel returns how much has fitted

  /** A channel writes at its position. */
  public static Integer writing(Object writer, FileDescriptor file, long address, int length)
      throws Throwable {
    int fits = isFull(file) ? fitting(file, length) : length;
    return fits == length ? null : (Integer) Jdk.WRITE.invoke(writer, file, address, fits);
  }

  /** A channel writes at a given position. */
  public static Integer writingAt(
      Object writer, FileDescriptor file, long address, int length, long position)
      throws Throwable {
    int fits = isFull(file) ? fitting(file, position, length) : length;
    return fits == length
        ? null
        : (Integer) Jdk.WRITE_AT.invoke(writer, file, address, fits, position);
  }

  // ---- what always needs space

  /** {@link Files#copy} fills the new file with this descriptor. */
  public static void copying(Object system, int target) throws IOException {
    if (isFull() && refuses(new FileOfJvm(target).name())) {
      throw noSpace();
    }
  }

  /** {@code java.nio} makes a folder. */
  public static void making(Path folder) throws IOException {
    if (isFull() && refusesFolder(folder)) {
      throw new FileSystemException(folder.toString(), null, NO_SPACE);
    }
  }

  /** {@link File#mkdir}. */
  public static Boolean makingFolder(Object system, File folder) throws IOException {
    return (isFull() && refusesFolder(folder.toPath())) ? false : null;
  }

  private static boolean refusesFolder(Path folder) throws IOException {
    Path parent = folder.toAbsolutePath().getParent();
    return !Files.exists(folder, NOFOLLOW_LINKS)
        && Files.isDirectory(parent)
        && refuses(parent.toRealPath());
  }

  private static boolean refuses(Path real) {
    boolean isOnDisk = real.startsWith(disk().directory());
    if (isOnDisk) {
      disk().trouble().countRefusal();
    }
    return isOnDisk;
  }

  private static boolean isFull() {
    SimulatedProcess process = Running.process();
    return process != null && process.disk().trouble().isFull();
  }

  /** Files outside the host's folder, such as the Antithesis SDK's output, are not on its disk. */
  static boolean isFull(FileDescriptor file) throws IOException {
    return isFull() && file.valid() && FileOfJvm.of(file).name().startsWith(disk().directory());
  }

  private static int fitting(FileDescriptor file, int length) throws IOException {
    return fitting(file, FileOfJvm.position(file), length);
  }

  /** Returns how many of the bytes fit; throws if none does. */
  private static int fitting(FileDescriptor descriptor, long position, int length)
      throws IOException {
    WrittenFile file = WrittenFile.of(descriptor);
    long size = Files.size(FileOfJvm.of(descriptor).link());
    long space = disk().allocatedFrom(file.key(), size, file.appends() ? size : position);
    if (space >= length) {
      return length;
    }
    disk().trouble().countRefusal();
    if (space == 0) {
      throw noSpace();
    }
    return (int) space;
  }

  private static IOException noSpace() {
    return new IOException(NO_SPACE);
  }

  private static HostDisk disk() {
    return Running.process().disk();
  }
}
