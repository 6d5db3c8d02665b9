package dev.ordeal.simulator.linux;

import java.util.Optional;

/**
 * Where a path has led.
 *
 * @param seen absolute, and without links and dots
 * @param folder holds the name
 * @param inode empty if the name is free
 */
record Location(String seen, RealPath real, Inode folder, Optional<Inode> inode) {
  /** Returns the file, or fails with ENOENT. */
  Inode existing() {
    return inode.orElseThrow(Errno.ENOENT::error);
  }
}
