package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Sys;
import java.util.function.BooleanSupplier;

/**
 * A description that only the simulation has, and for which tasks can wait. A real eventfd holds
 * the number of its descriptor.
 */
abstract class Pollable extends Description {

  private static final int F_GETLK = 5;
  private static final int FIOASYNC = 0x5452;
  private static final int F_SETOWN = 8;
  private static final int F_OFD_GETLK = 36;

  final Kernel kernel;
  private final long number;
  private boolean nonBlocking;
  private long changes;

  Pollable(Kernel kernel) {
    this.kernel = kernel;
    number = kernel.nextInodeNumber();
  }

  /**
   * Returns the type that {@code fstat} shows, such as {@link #S_IFSOCK}. An eventfd and the like
   * have the type 0.
   */
  int fileType() {
    return 0;
  }

  @Override
  Inode attributes() {
    return Inode.withoutFile(fileType(), number);
  }

  int accessMode() {
    return O_RDWR;
  }

  /** Returns how many bytes wait to be read. */
  int available() {
    throw Errno.ENOTTY.error();
  }

  @Override
  long read(Call call, IoVector into) {
    throw Errno.EINVAL.error();
  }

  @Override
  long write(Call call, IoVector from) {
    throw Errno.EINVAL.error();
  }

  @Override
  long control(Call call) {
    switch (call.intArg(1)) {
      case F_GETFL -> {
        return accessMode() | (nonBlocking ? O_NONBLOCK : 0);
      }
      case F_SETFL -> nonBlocking = call.has(2, O_NONBLOCK);
      case F_SETOWN -> {}
      case F_GETLK, F_OFD_GETLK -> {
        return call.pass();
      }
      default ->
          throw kernel.refuse("fcntl " + call.intArg(1) + " on a pipe or socket", Errno.EINVAL);
    }
    return 0;
  }

  @Override
  long ioctl(Call call) {
    switch (call.intArg(1)) {
      case FIONBIO -> nonBlocking = call.memory().readInt(call.arg(2)) != 0;
      case FIOASYNC -> kernel.note("the simulation accepts FIOASYNC, but sends no SIGIO");
      case FIONREAD -> call.memory().writeInt(call.arg(2), available());
      default -> throw unknownIoctl(call);
    }
    return 0;
  }

  final boolean isNonBlocking() {
    return nonBlocking;
  }

  /**
   * Gives it a descriptor in the calling process, with O_NONBLOCK and O_CLOEXEC as in the flags.
   */
  final int open(Call call, int flags) {
    nonBlocking = (flags & O_NONBLOCK) != 0;
    return addTo(call, (flags & O_CLOEXEC) != 0);
  }

  /** The same, and its flags stay as they are. */
  final int addTo(Call call, boolean closesOnExec) {
    int descriptor =
        (int) Errno.check(call.run(Sys.EVENTFD2, 0, (closesOnExec ? O_CLOEXEC : 0) | O_NONBLOCK));
    call.descriptors().put(descriptor, this, closesOnExec);
    return descriptor;
  }

  /** Wakes those who wait for it, also with an edge-triggered epoll. */
  final void changed() {
    changes++;
    kernel.wakeReady();
  }

  /** Returns a number that grows with each change. */
  long changes() {
    return changes;
  }

  /** Waits for an event of poll(2), or fails with EAGAIN if it must not block. */
  final void await(Task task, int events) {
    await(task, () -> (readiness(task) & (events | POLLERR | POLLHUP)) != 0);
  }

  /** The same for any condition. */
  final void await(Task task, BooleanSupplier ready) {
    if (nonBlocking && !ready.getAsBoolean()) {
      throw Errno.EAGAIN.error();
    }
    task.await(ready);
  }
}
