package dev.ordeal.simulator.linux;

/** How a process has ended, in the bits of wait(2). */
record ExitStatus(int bits) {
  private static final int SIGNAL_BITS = 0x7f;
  private static final int SHELL_SIGNAL_BASE = 128;

  static ExitStatus exited(int code) {
    return new ExitStatus((code & 0xff) << Byte.SIZE);
  }

  static ExitStatus killedBy(int signal) {
    return new ExitStatus(signal);
  }

  boolean isSignal() {
    return signal() != 0;
  }

  boolean isCrash() {
    return isSignal() && (Signal.bit(signal()) & Signal.CRASHES) != 0;
  }

  int signal() {
    return bits & SIGNAL_BITS;
  }

  /** Returns the exit code that a shell would show. */
  int shellCode() {
    return isSignal() ? SHELL_SIGNAL_BASE + signal() : bits >> Byte.SIZE;
  }
}
