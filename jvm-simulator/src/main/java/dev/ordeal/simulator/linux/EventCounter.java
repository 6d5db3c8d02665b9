package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Struct;

/** An eventfd(2), and the base of a timerfd. */
class EventCounter extends Pollable {
  /** The largest count, without a sign. */
  private static final long FULL = -2;

  private final boolean semaphore;
  private long count;

  EventCounter(Kernel kernel, long count, boolean semaphore) {
    super(kernel);
    this.count = count;
    this.semaphore = semaphore;
  }

  final void add(long more) {
    count += more;
    changed();
  }

  final void clear() {
    count = 0;
  }

  @Override
  int readiness(Task asking) {
    return (count == FULL ? 0 : POLLOUT) | (count == 0 ? 0 : POLLIN);
  }

  @Override
  long read(Call call, IoVector into) {
    checkSize(into);
    await(call.task(), POLLIN);
    long taken = semaphore ? 1 : count;
    boolean wasNearlyFull = count < 0;
    count -= taken;
    if (wasNearlyFull) {
      changed();
    }
    return into.scatter(Struct.longs(taken));
  }

  @Override
  long write(Call call, IoVector from) {
    checkSize(from);
    long more = Struct.wrap(from.gather(0, Long.BYTES)).getLong();
    if (Long.compareUnsigned(more, FULL) > 0) {
      throw Errno.EINVAL.error();
    }
    await(call.task(), () -> Long.compareUnsigned(more, FULL - count) <= 0);
    add(more);
    return Long.BYTES;
  }

  private static void checkSize(IoVector buffers) {
    if (buffers.length() < Long.BYTES) {
      throw Errno.EINVAL.error();
    }
  }
}
