package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Struct;
import java.nio.ByteBuffer;

/** The two structures of seconds and a smaller unit. */
enum TimeStruct {
  TIMESPEC(1),
  TIMEVAL(1_000);

  static final int BYTES = 16;
  static final long SECOND = 1_000_000_000;

  /** Longer times are cut to some 130 years, so that sums of nanoseconds do not overflow. */
  private static final long MOST_SECONDS = 1L << 32;

  private final long unitNanos;

  TimeStruct(long unitNanos) {
    this.unitNanos = unitNanos;
  }

  /** Returns the time at an address, in nanoseconds. */
  long read(Call call, long address) {
    return nanos(call.memory().struct(address, BYTES));
  }

  long nanos(ByteBuffer struct) {
    long seconds = struct.getLong();
    long rest = struct.getLong();
    if (seconds < 0 || rest < 0 || (this == TIMESPEC && rest >= SECOND)) {
      throw Errno.EINVAL.error();
    }
    return Math.min(seconds, MOST_SECONDS) * SECOND + rest * unitNanos;
  }

  /** Returns the end of the time-out to which an argument points; a null pointer means never. */
  Deadline timeOut(Call call, int index) {
    return call.arg(index) == 0
        ? Deadline.NEVER
        : call.kernel().clocks().timeOut(read(call, call.arg(index)));
  }

  /** Returns one structure for each time. */
  byte[] bytes(long... nanos) {
    ByteBuffer all = Struct.of(nanos.length * BYTES);
    for (long each : nanos) {
      all.putLong(each / SECOND).putLong(each % SECOND / unitNanos);
    }
    return Struct.bytes(all);
  }
}
