package dev.ordeal.simulator.hook;

import static dev.ordeal.simulator.event.ProgramEvent.Kind.CREATE;
import static dev.ordeal.simulator.event.ProgramEvent.Kind.DELETE;
import static dev.ordeal.simulator.event.ProgramEvent.Kind.RENAME;
import static dev.ordeal.simulator.event.ProgramEvent.Kind.TRUNCATE;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.ordeal.simulator.event.ProgramEvent;
import dev.ordeal.simulator.process.DiskAction;
import dev.ordeal.simulator.process.DiskChanges;
import dev.ordeal.simulator.process.HostDisk;
import dev.ordeal.simulator.process.SimulatedProcess;
import dev.ordeal.simulator.thread.Events;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Changes of the names and lengths of files, of which the listener and the disk are told. A hook at
 * the beginning of a call finds out whether it is one, and leaves the rest to that at its end.
 */
public final class FileEventHooks {
  private static final int O_CREAT = 0x40;
  private static final int O_TRUNC = 0x200;

  /** Tells a disk of a change that is about to be made. */
  private interface Change {
    DiskAction tell(DiskChanges disk) throws IOException;
  }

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
      before(Optional.of(CREATE), file, disk -> creation(disk, file));
    } else if (empties && Files.isRegularFile(file)) {
      resize(file.toRealPath(), Files.size(file), 0);
    }
  }

  /** Another thread may have created the file while this one stood at the event. */
  private static DiskAction creation(DiskChanges disk, Path file) throws IOException {
    return Files.exists(file) ? disk::commit : disk.creating(file);
  }

  /** {@code java.nio} makes a folder. */
  public static void making(Path name) throws IOException {
    if (begins()) {
      before(Optional.empty(), name, disk -> disk.creating(name));
    }
  }

  /** {@link File#mkdir}. */
  public static void makingFolder(Object system, File folder) throws IOException {
    if (begins()) {
      making(folder.toPath());
    }
  }

  /** A link is made, of either kind. */
  public static void linking(Object target, Path name) throws IOException {
    making(name);
  }

  /** A file gets another length. */
  public static void truncating(Object writer, FileDescriptor descriptor, long length)
      throws IOException {
    if (begins() && descriptor.valid()) {
      FileOfJvm file = FileOfJvm.of(descriptor);
      resize(file.name(), Files.size(file.link()), length);
    }
  }

  /** {@link RandomAccessFile#setLength}. */
  public static void settingLength(RandomAccessFile file, long length) throws IOException {
    truncating(file, file.getFD(), length);
  }

  private static void resize(Path file, long from, long to) throws IOException {
    before(
        to < from ? Optional.of(TRUNCATE) : Optional.empty(),
        file,
        disk -> disk.resizing(file, to));
  }

  /** {@code java.nio} deletes a file or a folder. */
  public static void deleting(Path file) throws IOException {
    if (begins() && Files.exists(file, NOFOLLOW_LINKS)) {
      before(Optional.of(DELETE), file, disk -> disk.deleting(file));
    }
  }

  /** {@link File#delete}. */
  public static void deletingFile(Object system, File file) throws IOException {
    if (begins()) {
      deleting(file.toPath());
    }
  }

  /** {@code java.nio} renames a file or a folder. */
  public static void renaming(Path from, Path to) throws IOException {
    if (begins() && Files.exists(from, NOFOLLOW_LINKS)) {
      before(Optional.of(RENAME), to, disk -> disk.renaming(from, to));
    }
  }

  /** {@link File#renameTo}. */
  public static void renamingFile(Object system, File from, File to) throws IOException {
    if (begins()) {
      renaming(from.toPath(), to.toPath());
    }
  }

  /** Returns whether anybody is told, and forgets the change of an earlier call, which failed. */
  private static boolean begins() {
    SimulatedProcess process = Running.process();
    if (process == null) {
      return false;
    }
    Running.thread().setAtReturn(null);
    return process.disk().canLosePower() || Events.areWatched();
  }

  private static void before(Optional<ProgramEvent.Kind> event, Path file, Change change)
      throws IOException {
    HostDisk disk = Running.process().disk();
    if (disk.hides(file)) {
      return;
    }
    String name = String.valueOf(file.getFileName());
    event.ifPresent(kind -> Events.before(kind, name));
    DiskAction done = disk.canLosePower() ? change.tell(disk.changes()) : () -> {};
    Running.thread()
        .setAtReturn(() -> {
          try {
            done.run();
          } catch (IOException e) {
            throw new UncheckedIOException("cannot follow the change of " + file, e);
          }
          event.ifPresent(kind -> Events.after(kind, name));
        });
  }

  // ---- called when these methods return

  /** The call is done. */
  public static void done() {
    if (Running.process() != null) {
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
