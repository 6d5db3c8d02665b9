package dev.ordeal.simulator.hook;

import dev.ordeal.simulator.process.SimulatedProcess;
import dev.ordeal.simulator.thread.CurrentLoop;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;

/** Time stamps of files: they show when a program changed a file, by the clock of its host. */
public final class FileTimeHooks {
  static final int O_ACCMODE = 3;
  private static final int O_TRUNC = 0x200;
  private static final long NANOS_PER_MILLI = 1_000_000;

  private FileTimeHooks() {}

  // ---- reading

  /** Replaces the real time stamps in what the JDK has read about a file; null if there is none. */
  public static PosixFileAttributes read(PosixFileAttributes attributes) {
    SimulatedProcess process = Running.process();
    if (process != null && attributes != null && !CurrentLoop.isInSandbox()) {
      Object file = FileRecord.identity(attributes);
      FileRecord.setTimes(attributes, process.disk().times().lastChange(file));
    }
    return attributes;
  }

  /** Returns whether a file shows when it was created; otherwise it shows its last change. */
  public static boolean knowsBirth(boolean real) {
    return real && Running.process() == null;
  }

  /** {@link File#lastModified}, which returns 0 for a file that does not exist. */
  public static long lastModified(long real, Object system, File file) throws IOException {
    return Running.process() == null || real == 0
        ? real
        : Files.getLastModifiedTime(file.toPath()).toMillis();
  }

  // ---- changes

  /** Learns that a file is written or cut off. */
  public static void changing(Object writer, FileDescriptor file) throws IOException {
    if (Running.process() != null && file.valid() && !CurrentLoop.isInSandbox()) {
      SimulatedProcess process = Running.process();
      process.disk().times().change(WrittenFile.of(file).identity(), process.wallNanos());
    }
  }

  /** Learns that a part of one file is copied into another. */
  public static void copyingTo(
      Object writer, FileDescriptor from, long position, long count, FileDescriptor to)
      throws IOException {
    changing(writer, to);
    WriteHooks.copying(to);
  }

  /** Learns that one file receives bytes from another. */
  public static void copyingFrom(Object writer, FileDescriptor from, FileDescriptor to)
      throws IOException {
    changing(writer, to);
    WriteHooks.copying(to);
  }

  /** Learns that a file gets another length. */
  public static void changingLength(RandomAccessFile file) throws IOException {
    changing(file, file.getFD());
  }

  /** Remembers that a file has just changed. */
  static void changed(Path file, LinkOption... options) throws IOException {
    set(file, Running.process().wallNanos(), options);
  }

  // ---- files that are opened, which creates or empties some

  /** Learns of a file that {@code java.nio} has opened, and returns its number. */
  public static int opened(int descriptor, Path file, int flags) throws IOException {
    if (Running.process() != null && (flags & O_ACCMODE) != 0) {
      openedToWrite(file, (flags & O_TRUNC) != 0);
    }
    return descriptor;
  }

  /** Learns of an opened stream. */
  public static void openedStream(FileOutputStream stream, String file, boolean appends)
      throws IOException {
    if (Running.process() != null) {
      openedToWrite(Path.of(file), !appends);
    }
  }

  /** Learns of an opened file; the mode has the flags of {@code RandomAccessFile}. */
  public static void openedRandom(RandomAccessFile random, String file, int mode)
      throws IOException {
    if (Running.process() != null && (mode & FileHooks.READ_WRITE) != 0) {
      openedToWrite(Path.of(file), false);
    }
  }

  private static void openedToWrite(Path path, boolean isEmptied) throws IOException {
    PosixFileAttributes attributes = Files.readAttributes(path, PosixFileAttributes.class);
    Object file = FileRecord.identity(attributes);
    boolean isNew = attributes.size() == 0 && !Running.process().disk().times().knows(file);
    if (isNew || isEmptied) {
      changed(path);
    }
    if (isNew) {
      FolderHooks.changedAround(path.toRealPath());
    }
  }

  // ---- time stamps that a program sets

  /** {@link File#setLastModified}. */
  public static boolean setLastModified(boolean isDone, Object system, File file, long millis)
      throws IOException {
    if (isDone) {
      set(file.toPath(), millis * NANOS_PER_MILLI);
    }
    return isDone;
  }

  /** Sets the time stamps of an open file. */
  public static void setTimes(int descriptor, long accessed, long modified) throws IOException {
    set(new FileOfJvm(descriptor).link(), modified);
  }

  /** Sets the time stamps of a file that cannot be opened, such as a symbolic link. */
  public static void setTimesByName(int folder, Path file, long accessed, long modified)
      throws IOException {
    set(file, modified, LinkOption.NOFOLLOW_LINKS);
  }

  private static void set(Path file, long nanos, LinkOption... options) throws IOException {
    SimulatedProcess process = Running.process();
    if (process != null) {
      process.disk().times().change(FileRecord.identity(file, options), nanos);
    }
  }
}
