package dev.ordeal.simulator.linux;

import java.io.IOException;

/**
 * What descriptors refer to: an open file, a socket, an end of a pipe. {@code dup} and {@code fork}
 * share it.
 */
public abstract class Description {
  static final int O_RDONLY = 0;
  public static final int O_WRONLY = 1;
  public static final int O_RDWR = 2;
  static final int O_NONBLOCK = 0x800;
  static final int O_CLOEXEC = 0x80000;
  static final int F_GETFL = 3;
  static final int F_SETFL = 4;
  static final int POLLIN = 1;
  static final int POLLOUT = 4;
  static final int POLLERR = 8;
  static final int POLLHUP = 0x10;
  static final int POLLRDNORM = 0x40;
  static final int POLLWRNORM = 0x100;
  static final int POLLRDHUP = 0x2000;
  static final int S_IFIFO = 0x1000;
  static final int S_IFSOCK = 0xc000;

  static final int FIONREAD = 0x541b;
  static final int FIONBIO = 0x5421;

  private static final int SIOCOUTQ = 0x5411;
  private static final int FICLONE = 0x4004_9409;

  private int references;

  /** Returns what fstat(2) shows. */
  abstract Inode attributes();

  /** Answers {@code read} or {@code readv}. */
  abstract long read(Call call, IoVector into) throws IOException;

  /** Answers {@code write} or {@code writev}. */
  abstract long write(Call call, IoVector from) throws IOException;

  /** Answers an {@code fcntl} that is not about the descriptor itself, such as flags and locks. */
  abstract long control(Call call) throws IOException;

  /** Answers an {@code ioctl} that is not about the descriptor itself. */
  long ioctl(Call call) throws IOException {
    throw unknownIoctl(call);
  }

  /**
   * Returns the error for a request. Linux answers the same to those for a terminal, so only others
   * are refused by name.
   */
  static ErrnoException unknownIoctl(Call call) {
    int request = call.intArg(1);
    if (request == FICLONE) {
      return Errno.EOPNOTSUPP.error(); // As on ext4; cp tries it first.
    }
    return ((request >> Byte.SIZE) & 0xff) == 'T'
            && request != FIONREAD
            && request != FIONBIO
            && request != SIOCOUTQ
        ? Errno.ENOTTY.error()
        : call.kernel().refuse("ioctl 0x" + Integer.toHexString(request), Errno.ENOTTY);
  }

  /** Returns the events of poll(2) that hold now. It changes nothing. */
  int readiness(Task asking) {
    return POLLIN | POLLOUT;
  }

  /** Returns the same with the second names that POLLIN and POLLOUT have. */
  final int events(Task asking) {
    int ready = readiness(asking);
    return ready
        | ((ready & POLLIN) == 0 ? 0 : POLLRDNORM)
        | ((ready & POLLOUT) == 0 ? 0 : POLLWRNORM);
  }

  /**
   * Called when its last descriptor is closed. That may be outside of any simulated thread, so it
   * must not wait.
   */
  void closed() {}

  final boolean isOpen() {
    return references > 0;
  }

  final void retain() {
    references++;
  }

  final void release() {
    if (--references == 0) {
      closed();
    }
  }
}
