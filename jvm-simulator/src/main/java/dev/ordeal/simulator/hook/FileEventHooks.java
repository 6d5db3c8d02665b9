package dev.ordeal.simulator.hook;

import static dev.ordeal.simulator.event.ProgramEvent.Kind.CREATE;
import static dev.ordeal.simulator.event.ProgramEvent.Kind.DELETE;
import static dev.ordeal.simulator.event.ProgramEvent.Kind.RENAME;
import static dev.ordeal.simulator.event.ProgramEvent.Kind.TRUNCATE;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.ordeal.simulator.event.ProgramEvent;
import dev.ordeal.simulator.thread.Events;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;

/** Events of files: a hook at the beginning of a call finds out whether it is one. */
public final class FileEventHooks {
  private static final int O_CREAT = 0x40;
  private static final int O_TRUNC = 0x200;

  private FileEventHooks() {}

  // ---- called at the beginning

  /** {@code java.nio} opens a file. */
  public static void opening(Path file, int flags) throws IOException {
    if (begins()) {
      open(file, (flags & O_CREAT) != 0, (flags & O_TRUNC) != 0);
    }
  }

  /** A stream opens a file. */
  public static void openingStream(FileOutputStream stream, String file, boolean appends)
      throws IOException {
    if (begins()) {
      open(Path.of(file), true, !appends);
    }
  }

  /** A file is opened; the mode has the flags of {@code RandomAccessFile}. */
  public static void openingRandom(RandomAccessFile random, String file, int mode)
      throws IOException {
    if (begins()) {
      open(Path.of(file), (mode & FileHooks.READ_WRITE) != 0, false);
    }
  }

  /** {@link File#createNewFile}. */
  public static void creating(Object system, String file) throws IOException {
    if (begins()) {
      open(Path.of(file), true, false);
    }
  }

  private static void open(Path file, boolean creates, boolean empties) throws IOException {
    if (creates && !Files.exists(file)) {
      before(CREATE, file);
    } else if (empties && Files.isRegularFile(file) && Files.size(file) > 0) {
      before(TRUNCATE, file);
    }
  }

  /** A file gets another length. */
  public static void truncating(Object writer, FileDescriptor descriptor, long length)
      throws IOException {
    if (begins() && descriptor.valid()) {
      OpenFile file = OpenFile.of(descriptor);
      if (length < Files.size(file.link())) {
        before(TRUNCATE, file.name());
      }
    }
  }

  /** {@link RandomAccessFile#setLength}. */
  public static void settingLength(RandomAccessFile file, long length) throws IOException {
    truncating(file, file.getFD(), length);
  }

  /** {@code java.nio} deletes a file or a folder. */
  public static void deleting(Path file) {
    if (begins() && Files.exists(file, NOFOLLOW_LINKS)) {
      before(DELETE, file);
    }
  }

  /** {@link File#delete}. */
  public static void deletingFile(Object system, File file) {
    if (begins()) {
      deleting(file.toPath());
    }
  }

  /** {@code java.nio} renames a file or a folder. */
  public static void renaming(Path from, Path to) {
    if (begins() && Files.exists(from, NOFOLLOW_LINKS)) {
      before(RENAME, to);
    }
  }

  /** {@link File#renameTo}. */
  public static void renamingFile(Object system, File from, File to) {
    if (begins()) {
      renaming(from.toPath(), to.toPath());
    }
  }

  /** Returns whether events are watched, and forgets that of an earlier call, which failed. */
  private static boolean begins() {
    boolean watched = Events.areWatched();
    if (watched) {
      Running.thread().setAtReturn(null);
    }
    return watched;
  }

  private static void before(ProgramEvent.Kind kind, Path file) {
    if (!Running.process().disk().hides(file)) {
      String name = String.valueOf(file.getFileName());
      Events.before(kind, name);
      Running.thread().setAtReturn(() -> Events.after(kind, name));
    }
  }

  // ---- called when these methods return

  /** The call is done. */
  public static void done() {
    if (Events.areWatched()) {
      Running.thread().returned();
    }
  }

  /** The call is done, and returns a number. */
  public static int doneWith(int result) {
    done();
    return result;
  }

  /** The call returns whether it is done. */
  public static boolean doneIf(boolean isDone) {
    if (isDone) {
      done();
    }
    return isDone;
  }
}
