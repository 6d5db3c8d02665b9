package dev.ordeal.simulator.hook;

import dev.ordeal.simulator.process.ForceRequest;
import dev.ordeal.simulator.process.OutputFile;
import dev.ordeal.simulator.process.SimulatedProcess;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.SyncFailedException;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.DirectoryStream;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.util.Arrays;

/** Files: a process keeps no locks after its end, and a host knows what was forced to its disk. */
public final class FileHooks {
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

  static FileDescriptor descriptor(FileChannel channel) {
    return (FileDescriptor) Field.DESCRIPTOR.get(channel);
  }

  /** The system call of a channel's force; returns null if the caller is not simulated. */
  public static Integer forcing(Object caller, FileDescriptor descriptor, boolean metadata)
      throws IOException {
    return forceWhole(descriptor, metadata) ? 0 : null;
  }

  /** {@link FileDescriptor#sync}; returns false if the caller is not simulated. */
  public static boolean force(FileDescriptor descriptor) throws IOException {
    try {
      return forceWhole(descriptor, true);
    } catch (IOException e) {
      throw (IOException) new SyncFailedException("sync failed").initCause(e);
    }
  }

  private static boolean forceWhole(FileDescriptor descriptor, boolean metadata)
      throws IOException {
    SimulatedProcess process = Running.process();
    if (process == null || !descriptor.valid()) {
      return false;
    }
    Object key = WrittenFile.of(descriptor).key();
    process.disk().force(ForceRequest.whole(FileOfJvm.of(descriptor).name(), key, metadata));
    return true;
  }

  /** Forces a part of a mapping; returns false if the caller is not simulated. */
  public static boolean forceMapped(
      FileDescriptor unused, long address, boolean isSync, long index, long length)
      throws IOException {
    SimulatedProcess process = Running.process();
    try {
      return process != null && MappingHooks.force(process, address + index, length);
    } catch (IOException e) {
      throw new UncheckedIOException(
          new IOException(e.getMessage() + " (msync with parameter MS_SYNC failed)", e));
    }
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
      FileTimeHooks.changing(stream, stream.getFD());
    }
  }

  /** Learns that a program writes to a {@link RandomAccessFile}. */
  public static void writingAnywhere(RandomAccessFile file) throws IOException {
    FileTimeHooks.changing(file, file.getFD());
  }

  /** Remembers a new lock, since it ends with the process; null if there is none. */
  public static FileLock locked(FileLock lock) {
    SimulatedProcess process = Running.process();
    if (process != null && lock != null) {
      process.locked(lock);
    }
    return lock;
  }
}
