package dev.ordeal.simulator.linux;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The real folder that has what is written to the root of a container, or to one of its mounts.
 *
 * @param top an absolute path; that of a file if a single file is mounted
 */
record Layer(RealPath top, InodeTable inodes) {
  Path path() {
    return top.toPath(inodes.disk().directory());
  }

  /** Takes it back to its lower files, and returns the number of files that are gone. */
  int erase() throws IOException {
    inodes.disk().commit();
    int count = RealFolders.delete(path());
    inodes.clear();
    Files.createDirectories(path().getParent());
    if (inodes.find(top).isEmpty()) {
      Files.createDirectory(path());
    }
    return count;
  }

  /** Gives it lower files, if it is empty, unused and has none. */
  void fillIfEmpty(Optional<LowerFiles> files) throws IOException {
    if (files.isPresent()
        && !inodes.hasLower()
        && !inodes.isInUse()
        && RealFolders.names(path()).isEmpty()) {
      inodes.setLower(files.get());
      erase();
    }
  }

  /** Returns whether it has more than its lower files. */
  boolean isWritten() {
    return Unsimulated.get(() -> Files.exists(path()));
  }

  /** Puts its files out of the reach of a power failure. */
  void sync() {
    Unsimulated.get(() -> {
      inodes.disk().sync(path());
      return null;
    });
  }
}
