package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Struct;
import java.nio.ByteBuffer;

/** A {@code struct sigaction}. The real kernel learns of it only when a handler is to run. */
record SignalAction(long handler, long flags, long restorer, long mask) {
  static final int BYTES = 32;
  static final long SA_NOCLDWAIT = 2;
  static final long SA_RESTART = 0x1000_0000;
  static final long SA_RESETHAND = 0x8000_0000L;
  private static final long SIG_DFL = 0;
  private static final long SIG_IGN = 1;
  static final SignalAction DEFAULT = new SignalAction(SIG_DFL, 0, 0, 0);

  static SignalAction of(ByteBuffer struct) {
    return new SignalAction(struct.getLong(), struct.getLong(), struct.getLong(), struct.getLong());
  }

  boolean ignores() {
    return handler == SIG_IGN;
  }

  boolean hasHandler() {
    return handler != SIG_DFL && handler != SIG_IGN;
  }

  boolean has(long flag) {
    return (flags & flag) != 0;
  }

  byte[] bytes() {
    return Struct.longs(handler, flags, restorer, mask);
  }
}
