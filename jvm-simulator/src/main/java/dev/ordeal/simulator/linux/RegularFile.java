package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Sys;
import java.io.IOException;
import java.util.OptionalLong;

/** An open file. The real kernel moves its data, and the disk is told where it is written. */
final class RegularFile extends OpenFile {
  private static final int SEEK_DATA = 3;
  private static final int SEEK_HOLE = 4;
  private static final int FALLOC_FL_KEEP_SIZE = 1;
  private static final int SECTOR_BYTES = 512;
  private static final int LONGEST_SHORT_WRITE = 1 << 16;

  /** One write in so many waits, as for the journal. Go runs other goroutines only then. */
  private static final int SLOW_ONE_IN = 32;

  private static final long SLOW_NANOS = 2_000_000;

  private final FileChanges changes;

  /** A copy of the real position, if it is open for writing or shared. */
  private long position;

  /** Whether several real descriptions stand for it, each with a position of its own. */
  private boolean isShared;

  /** Whether its real descriptions are of a lower file, which a writer may have copied up since. */
  private final boolean isLower;

  RegularFile(Kernel kernel, FileChanges changes, Inode inode, int flags) {
    super(kernel, inode, flags);
    this.changes = changes;
    isLower = inode.original.isPresent() && !has(O_PATH);
  }

  @Override
  void share(Call call, int descriptor) {
    if (!has(O_PATH)) {
      position(call, descriptor);
      isShared = true;
    }
  }

  /** Returns whether it was opened on a lower file that has been copied up since. */
  boolean isOutdated() {
    return isLower && inode.original.isEmpty() && inode.links > 0;
  }

  long position(Call call, int descriptor) {
    return seek(call, descriptor, 0, SEEK_CUR);
  }

  /** Gives the caller's real description the position and flags that all share. */
  private void align(Call call, int descriptor) {
    followCopy(call, descriptor);
    if (isShared) {
      call.run(Sys.FCNTL, descriptor, F_SETFL, realFlags() & O_APPEND);
      call.run(Sys.LSEEK, descriptor, position, SEEK_SET);
    }
  }

  /** Lets a reader of a lower file see what others have written since it was opened. */
  private void followCopy(Call call, int descriptor) {
    if (isOutdated()) {
      position = isShared ? position : call.run(Sys.LSEEK, descriptor, 0, SEEK_CUR);
      isShared = true;
      long copy = Errno.check(call.open(inode.name.text(), O_NOFOLLOW));
      call.run(
          Sys.DUP3, copy, descriptor, call.descriptors().closesOnExec(descriptor) ? O_CLOEXEC : 0);
      call.run(Sys.CLOSE, copy);
    }
  }

  /** Returns some of the bytes from an offset on; none at the end of the file. */
  static byte[] copy(Call call, int descriptor, long offset, long most) {
    call.clearScratch();
    int length = (int) Math.min(most, LONGEST_SHORT_WRITE);
    long buffer = call.scratch(new byte[length]);
    return call.memory()
        .read(buffer, (int) Errno.check(call.run(Sys.PREAD64, descriptor, buffer, length, offset)));
  }

  @Override
  void closed() {
    super.closed();
    changes.watches().ofFile(inode, writes() ? Inotify.IN_CLOSE_WRITE : Inotify.IN_CLOSE_NOWRITE);
  }

  @Override
  long read(Call call, IoVector into) {
    if (isDirect()) {
      checkRead(into, seek(call, 0, SEEK_CUR));
    }
    align(call, call.intArg(0));
    if (!writes() && !isShared) {
      return call.pass();
    }
    long count = Errno.check(call.run());
    position += count;
    return count;
  }

  @Override
  long readAt(Call call, IoVector into, long offset) {
    checkRead(into, offset);
    followCopy(call, call.intArg(0));
    return call.pass();
  }

  private boolean isDirect() {
    return has(O_DIRECT) && inode.name.isOnDisk();
  }

  private void checkRead(IoVector into, long offset) {
    if (offset < inode.size && into.length() > 0) {
      checkAlignment(into, offset);
    }
  }

  private void checkAlignment(IoVector buffers, long offset) {
    if (isDirect() && (offset % SECTOR_BYTES != 0 || !buffers.isAligned(SECTOR_BYTES))) {
      throw Errno.EINVAL.error();
    }
  }

  @Override
  long write(Call call, IoVector from) throws IOException {
    return write(call, from, OptionalLong.empty(), 0);
  }

  @Override
  long writeAt(Call call, IoVector from, long offset) throws IOException {
    return write(call, from, OptionalLong.of(offset), 0);
  }

  /** Writes at an offset or else at its position, as if it also had these flags of open(2). */
  long write(Call call, IoVector from, OptionalLong at, int moreFlags) throws IOException {
    long offset = at.orElse(position);
    Sys how = at.isEmpty() ? Sys.WRITE : Sys.PWRITE64;
    if (offset < 0) {
      throw Errno.EINVAL.error();
    }
    if (!writes()) {
      throw Errno.EBADF.error();
    }
    if (from.length() == 0) {
      return 0;
    }
    long start = has(O_APPEND) ? inode.size : offset;
    checkAlignment(from, start);
    align(call, call.intArg(0));
    int fitting = changes.fitting(inode, start, from.length());
    int part = Math.min(fitting, LONGEST_SHORT_WRITE);
    long count =
        changes.write(
            inode,
            start,
            () ->
                fitting == from.length() && from.isOfCall()
                    ? call.run()
                    : call.run(how, call.arg(0), call.scratch(from.gather(0, part)), part, start));
    if (how == Sys.WRITE) {
      position = start + count;
    }
    if (has(O_DSYNC) || (moreFlags & O_DSYNC) != 0) {
      changes.force(inode, start, start + count, has(O_SYNC) || moreFlags == O_SYNC);
    } else if (!call.process().isHosted() && kernel.random().nextInt(SLOW_ONE_IN) == 0) {
      call.task()
          .awaitUninterruptibly(
              () -> false, kernel.clocks().after(kernel.random().nextLong(SLOW_NANOS)));
    }
    return count;
  }

  @Override
  long seek(Call call, long offset, int whence) {
    // Only programs write in a container, so the size is known, and the call needs no second stop.
    if (call.sys() == Sys.LSEEK && whence == SEEK_END && offset == 0 && inode.name.isInLayer()) {
      align(call, call.intArg(0));
      position = inode.size;
      return call.pass();
    }
    return seek(call, call.intArg(0), offset, whence);
  }

  long seek(Call call, int descriptor, long offset, int whence) {
    // Real holes depend on the real file system, so none shows.
    if (whence == SEEK_DATA || whence == SEEK_HOLE) {
      return offset < 0 || offset >= inode.size
          ? Errno.ENXIO.result()
          : seek(call, descriptor, whence == SEEK_DATA ? offset : inode.size, SEEK_SET);
    }
    align(call, descriptor);
    position = Errno.check(call.run(Sys.LSEEK, descriptor, offset, whence));
    return position;
  }

  /** Answers {@code fallocate}. A hole reads the same, and servers ask for many megabytes. */
  long allocate(Call call, int mode, long offset, long length) throws IOException {
    long end = offset + length;
    if (offset < 0 || end <= offset) {
      throw Errno.EINVAL.error();
    }
    if (!writes()) {
      throw Errno.EBADF.error();
    }
    if ((mode & ~FALLOC_FL_KEEP_SIZE) != 0) {
      throw kernel.refuse("fallocate in mode " + mode, Errno.EOPNOTSUPP);
    }
    if (end > Math.max(inode.size, inode.reserved)) {
      changes.requireSpace(inode.name);
    }
    if (mode == 0 && end > inode.size) {
      changes.resize(inode, end, () -> call.run(Sys.FTRUNCATE, call.arg(0), end));
    }
    inode.reserved = Math.max(inode.reserved, end);
    changes.modified(inode);
    return 0;
  }
}
