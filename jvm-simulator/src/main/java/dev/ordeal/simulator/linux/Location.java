package dev.ordeal.simulator.linux;

import java.util.Optional;

/**
 * Where a path has led.
 *
 * @param seen absolute, and without links and dots
 * @param folder holds the name
 * @param inode empty if the name is free, or is a generated link
 * @param generated what it stands for, if it describes the simulated machine
 */
record Location(
    String seen,
    RealPath real,
    Inode folder,
    Optional<Inode> inode,
    Optional<GeneratedFile> generated) {
  /** Returns the descriptor that it is a link to, if what that refers to has no path. */
  Optional<GeneratedFile.Unnamed> unnamed() {
    return generated
        .filter(GeneratedFile.Unnamed.class::isInstance)
        .map(GeneratedFile.Unnamed.class::cast);
  }

  /** Returns the file, or fails with ENOENT. */
  Inode existing() {
    return inode.orElseThrow(Errno.ENOENT::error);
  }
}
