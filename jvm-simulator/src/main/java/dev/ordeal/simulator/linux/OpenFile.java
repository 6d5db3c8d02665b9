package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Cpu;
import java.io.IOException;

/** A file, folder or device that is open, in the real process too. */
public abstract class OpenFile extends Description {
  static final int O_ACCMODE = 3;
  public static final int O_CREAT = 0x40;
  public static final int O_EXCL = 0x80;
  public static final int O_TRUNC = 0x200;
  public static final int O_APPEND = 0x400;
  public static final int O_DSYNC = 0x1000;
  static final int O_DIRECT = Cpu.CURRENT.abi().open().direct();
  public static final int O_DIRECTORY = Cpu.CURRENT.abi().open().directory();
  static final int O_NOFOLLOW = Cpu.CURRENT.abi().open().noFollow();
  public static final int O_SYNC = 0x101000;
  static final int O_PATH = 0x200000;
  static final int SEEK_SET = 0;
  static final int SEEK_CUR = 1;
  static final int SEEK_END = 2;
  private static final int F_ADD_SEALS = 1033;
  private static final int F_GET_SEALS = 1034;
  private static final int O_LARGEFILE = Cpu.CURRENT.abi().open().largeFile();
  private static final int CHANGEABLE = O_APPEND | O_NONBLOCK | O_DIRECT;

  final Kernel kernel;
  final Inode inode;
  private int flags;

  OpenFile(Kernel kernel, Inode inode, int flags) {
    this.kernel = kernel;
    this.inode = inode;
    this.flags = (flags | O_LARGEFILE) & ~(O_CREAT | O_EXCL | O_TRUNC | O_CLOEXEC);
  }

  final boolean has(int flag) {
    return (flags & flag) == flag;
  }

  @Override
  final Inode attributes() {
    return inode;
  }

  /** Returns the flags with which another process opens the same real file. */
  final int realFlags() {
    return flags & (O_ACCMODE | O_APPEND | O_PATH);
  }

  /** Precedes the passing of a descriptor to a process, which will open the real file anew. */
  void share(Call call, int descriptor) {}

  final boolean writes() {
    return (flags & O_ACCMODE) != O_RDONLY;
  }

  final boolean reads() {
    return (flags & O_ACCMODE) != O_WRONLY;
  }

  /** Answers {@code lseek}. */
  abstract long seek(Call call, long offset, int whence);

  /** Answers {@code pread} or {@code preadv}. */
  long readAt(Call call, IoVector into, long offset) throws IOException {
    return read(call, into);
  }

  /** Answers {@code pwrite} or {@code pwritev}. */
  long writeAt(Call call, IoVector from, long offset) throws IOException {
    return write(call, from);
  }

  @Override
  final long control(Call call) {
    return switch (call.intArg(1)) {
      case F_GETFL -> flags;
      case F_SETFL -> {
        flags = (flags & ~CHANGEABLE) | (call.intArg(2) & CHANGEABLE);
        call.setArg(2, flags & O_APPEND);
        yield call.run();
      }
      case F_ADD_SEALS, F_GET_SEALS ->
          inode.name.area() == RealPath.Area.MEMORY && inode.links == 0
              ? call.run()
              : Errno.EINVAL.result();
      default -> LockCalls.control(call, this);
    };
  }

  @Override
  final long ioctl(Call call) {
    if (call.intArg(1) != FIONBIO) {
      throw unknownIoctl(call);
    }
    flags = (flags & ~O_NONBLOCK) | (call.memory().readInt(call.arg(2)) == 0 ? 0 : O_NONBLOCK);
    return 0;
  }

  /** Ends the locks of a process or of this description. */
  final void unlock(Object owner) {
    inode.locks.releaseAll(owner);
  }

  @Override
  void closed() {
    unlock(this);
  }
}
