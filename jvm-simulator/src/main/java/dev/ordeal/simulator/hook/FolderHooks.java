package dev.ordeal.simulator.hook;

import java.io.File;
import java.io.IOException;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/** Time stamps of folders: they show when an entry was last added, renamed or removed. */
public final class FolderHooks {
  private FolderHooks() {}

  // ---- called at the end of methods of java.nio

  /** Learns of a new folder. */
  public static void made(Path folder) throws IOException {
    if (Running.process() != null) {
      FileTimeHooks.changed(folder, LinkOption.NOFOLLOW_LINKS);
      changedAround(folder);
    }
  }

  /** Learns of a new symbolic link. */
  public static void linked(byte[] target, Path link) throws IOException {
    made(link);
  }

  /** Learns that a file has one more name. */
  public static void named(Path file, Path name) throws IOException {
    changedAround(name);
  }

  /** Learns that a file has lost its name. */
  public static void deleted(Path file) throws IOException {
    changedAround(file);
  }

  /** Learns that a file has a new name. */
  public static void renamed(Path from, Path to) throws IOException {
    deleted(from);
    deleted(to);
  }

  // ---- called when a method of java.io returns; the first argument is its result

  /** Learns of a new file. */
  public static boolean madeFile(boolean isDone, Object system, String file) throws IOException {
    if (isDone) {
      made(Path.of(file));
    }
    return isDone;
  }

  /** Learns of a new folder. */
  public static boolean madeFolder(boolean isDone, Object system, File folder) throws IOException {
    if (isDone) {
      made(folder.toPath());
    }
    return isDone;
  }

  /** Learns that a file has lost its name. */
  public static boolean deletedFile(boolean isDone, Object system, File file) throws IOException {
    if (isDone) {
      deleted(file.toPath());
    }
    return isDone;
  }

  /** Learns that a file has a new name. */
  public static boolean renamedFile(boolean isDone, Object system, File from, File to)
      throws IOException {
    if (isDone) {
      renamed(from.toPath(), to.toPath());
    }
    return isDone;
  }

  /** Remembers that a name in the folder of a file has just changed. */
  static void changedAround(Path file) throws IOException {
    if (Running.process() != null) {
      FileTimeHooks.changed(file.toAbsolutePath().getParent());
      Running.process().folderWatchers().forEach(watcher -> watcher.accept(file));
    }
  }
}
