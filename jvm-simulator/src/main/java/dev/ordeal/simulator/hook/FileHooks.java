package dev.ordeal.simulator.hook;

import dev.ordeal.simulator.process.OutputFile;
import dev.ordeal.simulator.process.SimulatedProcess;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.spi.FileSystemProvider;
import java.util.Arrays;
import java.util.Set;

/** Files: a process keeps no locks after its end, and a host knows what was forced to its disk. */
public final class FileHooks {
  private static final long PAGE = 4096;

  /** The flag of {@link RandomAccessFile} for files that are written. */
  static final int READ_WRITE = 2;

  /** Reads a private field of the JDK; looked up on first use, since few programs need it. */
  private static final class Field {
    private static final VarHandle DESCRIPTOR;

    static {
      try {
        Class<?> channel = Class.forName("sun.nio.ch.FileChannelImpl");
        DESCRIPTOR =
            MethodHandles.privateLookupIn(channel, MethodHandles.lookup())
                .findVarHandle(channel, "fd", FileDescriptor.class);
      } catch (ReflectiveOperationException e) {
        throw new ExceptionInInitializerError(e);
      }
    }
  }

  private FileHooks() {}

  /** Forces a channel's file; returns false if the caller is not simulated. */
  public static boolean forceChannel(FileChannel channel) throws IOException {
    return Running.process() != null && force((FileDescriptor) Field.DESCRIPTOR.get(channel));
  }

  /** Forces a file; returns false if the caller is not simulated. */
  public static boolean force(FileDescriptor descriptor) throws IOException {
    SimulatedProcess process = Running.process();
    if (process == null || !descriptor.valid()) {
      return false;
    }
    process.disk().force(OpenFile.of(descriptor).name());
    return true;
  }

  /** Forces the file that is mapped at an address; returns false if the caller is not simulated. */
  public static boolean forceMapped(
      FileDescriptor unused, long address, boolean isSync, long index, long length)
      throws IOException {
    SimulatedProcess process = Running.process();
    Path file = process == null ? null : mappedAt(address + index, length);
    if (file == null) {
      return false;
    }
    FileTimeHooks.changed(file);
    process.disk().force(file);
    return true;
  }

  /** Returns the file that is mapped at an address; null if there is none. */
  private static Path mappedAt(long address, long length) throws IOException {
    // The list of all mappings is slow to read, but a whole mapping has a link of its own.
    String first = Long.toHexString(address & -PAGE);
    String end = Long.toHexString((address + length + PAGE - 1) & -PAGE);
    Path link = Path.of("/proc/self/map_files", first + "-" + end);
    if (Files.isSymbolicLink(link)) {
      return Files.readSymbolicLink(link);
    }
    for (String line : Files.readAllLines(Path.of("/proc/self/maps"))) {
      // from-to permissions offset device inode path
      String[] words = line.split(" +", 6);
      int dash = words[0].indexOf('-');
      long from = Long.parseUnsignedLong(words[0], 0, dash, 16);
      long to = Long.parseUnsignedLong(words[0], dash + 1, words[0].length(), 16);
      if (from <= address && address < to) {
        return words.length == 6 && words[5].startsWith("/") ? Path.of(words[5]) : null;
      }
    }
    return null;
  }

  /** Forces a file before the JDK does; returns the same descriptor. */
  public static FileDescriptor forceFirst(FileDescriptor descriptor) throws IOException {
    force(descriptor);
    return descriptor;
  }

  /** Sorts the names in a folder, whose order depends on the file system. */
  public static String[] sortedNames(String[] names) {
    if (names != null && Running.process() != null) {
      Arrays.sort(names);
    }
    return names;
  }

  /** Sorts the files in a folder, whose order depends on the file system. */
  public static DirectoryStream<Path> sortedFiles(DirectoryStream<Path> files) {
    return Running.process() != null && files instanceof SecureDirectoryStream<Path> secure
        ? new SortedDirectory(secure)
        : files;
  }

  /** Learns of a new channel, whose writes may all be forced at once. */
  public static void openedChannel(
      FileDescriptor descriptor, String path, boolean readable, boolean writable, boolean sync)
      throws IOException {
    SimulatedProcess process = Running.process();
    if (process != null && sync) {
      process.disk().commit();
      process.disk().writeThrough(OpenFile.of(descriptor).name());
    }
  }

  /** Learns of a file that {@link java.io.RandomAccessFile} has opened. */
  public static void openedFile(FileDescriptor descriptor) throws IOException {
    SimulatedProcess process = Running.process();
    if (process != null
        && process.disk().canLosePower()
        && OpenFile.of(descriptor).isWrittenThrough()) {
      process.disk().commit();
      process.disk().writeThrough(OpenFile.of(descriptor).name());
    }
  }

  /** Returns the folder for temporary files, so that other runs do not take their names. */
  public static Path temporaryPath(Path shared) {
    SimulatedProcess process = Running.process();
    return process == null ? shared : process.temporary();
  }

  /** The same for the older interface to files. */
  public static File temporaryFile(File shared) {
    SimulatedProcess process = Running.process();
    return process == null ? shared : process.temporary().toFile();
  }

  /** Learns that a program writes to a stream. Its standard output is not on the disk. */
  public static void writing(FileOutputStream stream) throws IOException {
    if (!(stream instanceof OutputFile)) {
      checkSpace();
      FileTimeHooks.changing(stream, stream.getFD());
    }
  }

  /** Learns that a program writes to a {@link RandomAccessFile}. */
  public static void writingAnywhere(RandomAccessFile file) throws IOException {
    checkSpace();
    FileTimeHooks.changing(file, file.getFD());
  }

  /** Lets a write fail if the disk is full. */
  public static void checkSpace() throws IOException {
    SimulatedProcess process = Running.process();
    if (process != null) {
      process.disk().trouble().checkSpace();
    }
  }

  /** Remembers a new lock, since it ends with the process; null if there is none. */
  public static FileLock locked(FileLock lock) {
    SimulatedProcess process = Running.process();
    if (process != null && lock != null) {
      process.locked(lock);
    }
    return lock;
  }

  // ---- kept because a release had them public; the simulator does not call them

  /**
   * Does nothing.
   *
   * @deprecated the simulator does not call this hook
   */
  @Deprecated
  public static void openOutput(FileOutputStream stream, String path) {}

  /**
   * Does nothing.
   *
   * @deprecated the simulator does not call this hook
   */
  @Deprecated
  public static void openPath(FileSystemProvider provider, Path path, Set<?> options) {}

  /**
   * Does nothing.
   *
   * @deprecated the simulator does not call this hook
   */
  @Deprecated
  public static void openRandom(RandomAccessFile file, String path, int mode) {}
}
