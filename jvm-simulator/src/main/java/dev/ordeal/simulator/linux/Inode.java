package dev.ordeal.simulator.linux;

import java.util.Optional;
import java.util.function.Consumer;

/** A file, folder or link as programs see it. Only its type and size come from the real one. */
final class Inode {
  static final int S_IFMT = 0xf000;
  static final int S_IFCHR = 0x2000;
  static final int S_IFDIR = 0x4000;
  static final int S_IFREG = 0x8000;
  static final int S_IFLNK = 0xa000;
  static final int PERMISSIONS = 07777;
  static final int S_ISUID = 04000;
  static final int S_ISGID = 02000;
  static final int S_ISVTX = 01000;
  static final int ALL_EXECUTE = 0111;
  static final int OWNER_READS = 0400;
  static final int OWNER_WRITES = 0200;
  static final int OWNER_EXECUTES = 0100;
  static final int BLOCK_BYTES = 4096;

  final long number;
  final FileLocks locks = new FileLocks();

  /** The key of the real file system. */
  Object key;

  /** The file of an image or of the user that has its content, until it is copied to the disk. */
  Optional<RealPath> original = Optional.empty();

  /** One of its names, or the last one that it had. */
  RealPath name;

  /** Takes what is written to it, if it is a {@link Mount.Lines}. */
  Optional<Consumer<String>> lineReader = Optional.empty();

  /** The text of a symbolic link, once it has been read. */
  Optional<String> target = Optional.empty();

  int links = 1;
  int mode;
  Owner owner = Owner.ORDINARY;
  long size;

  /** Up to here, fallocate(2) has reserved space. */
  long reserved;

  Stamps stamps = Stamps.all(0);

  Inode(Object key, long number, RealPath name) {
    this.key = key;
    this.number = number;
    this.name = name;
  }

  /** Returns a file with the attributes that outlive a program. */
  Inode copy(long newNumber, RealPath newName) {
    Inode copy = new Inode(newName, newNumber, newName);
    Permissions.of(this).giveTo(copy);
    copy.original = original;
    copy.size = size;
    copy.reserved = reserved;
    copy.stamps = stamps;
    return copy;
  }

  /** Describes a pipe, a socket or a link in {@code /proc}. */
  static Inode withoutFile(int type, long number) {
    Inode inode = new Inode(type, number, new RealPath(RealPath.Area.MEMORY, ""));
    inode.mode = type | OWNER_READS | OWNER_WRITES;
    return inode;
  }

  /** Returns the type of the real file. An empty one stands for a socket or a FIFO. */
  int realType() {
    return type() == Description.S_IFSOCK || type() == Description.S_IFIFO ? S_IFREG : type();
  }

  int type() {
    return mode & S_IFMT;
  }

  boolean isFolder() {
    return type() == S_IFDIR;
  }

  boolean isRegular() {
    return type() == S_IFREG;
  }

  boolean isExecutable() {
    return isRegular() && (mode & ALL_EXECUTE) != 0;
  }

  boolean isLink() {
    return type() == S_IFLNK;
  }

  /** Returns the real file that has its content. */
  RealPath content() {
    return original.orElse(name);
  }

  /**
   * Returns the permissions of the real file, which the harness must be able to read and delete.
   */
  static int realPermissions(int mode) {
    return (mode & 0755)
        | OWNER_READS
        | OWNER_WRITES
        | ((mode & S_IFMT) == S_IFDIR || (mode & ALL_EXECUTE) != 0 ? OWNER_EXECUTES : 0);
  }
}
