package dev.ordeal.harness.environment.traced;

import com.sun.jna.Memory;
import com.sun.jna.Pointer;

/** The registers of a stopped thread, in the order of Linux on x86-64. */
final class Registers {
  static final int R10 = 56;
  static final int R8 = 72;
  static final int RESULT = 80;
  static final int RDX = 96;
  static final int RSI = 104;
  static final int RDI = 112;
  static final int CALL = 120;
  static final int INSTRUCTION = 128;
  static final int STACK = 152;
  private static final int SIZE = 27 * Long.BYTES;

  private final Memory memory = new Memory(SIZE);

  Pointer memory() {
    return memory;
  }

  long get(int register) {
    return memory.getLong(register);
  }

  void set(int register, long value) {
    memory.setLong(register, value);
  }

  /** Returns a copy, to restore the registers later. */
  byte[] copy() {
    return memory.getByteArray(0, SIZE);
  }

  void restore(byte[] copy) {
    memory.write(0, copy, 0, SIZE);
  }
}
