package dev.ordeal.simulator.linux.ptrace;

import java.util.Arrays;

/** The registers of a stopped thread, in the order of Linux on x86-64. */
public final class Registers {
  public static final int RBX = 5;
  public static final int R10 = 7;
  public static final int R9 = 8;
  public static final int R8 = 9;
  public static final int RESULT = 10;
  public static final int RCX = 11;
  public static final int RDX = 12;
  public static final int RSI = 13;
  public static final int RDI = 14;
  public static final int CALL = 15;
  public static final int INSTRUCTION = 16;
  public static final int FLAGS = 18;
  public static final int STACK = 19;
  public static final int THREAD_POINTER = 21;

  /** In {@link #CALL}, makes the kernel skip the call. */
  public static final long NO_CALL = -1;

  private static final int COUNT = 27;
  private static final int[] ARGUMENTS = {RDI, RSI, RDX, R10, R8, R9};
  private static final int SYSCALL_BYTES = 2;

  final long[] values = new long[COUNT];

  /** Returns a register. */
  public long get(int register) {
    return values[register];
  }

  /** Changes a register of this copy. */
  public void set(int register, long value) {
    values[register] = value;
  }

  /** Returns an argument of the system call, counted from 0. */
  public long argument(int index) {
    return values[ARGUMENTS[index]];
  }

  /** Returns all six arguments of the system call. */
  public long[] arguments() {
    long[] all = new long[ARGUMENTS.length];
    Arrays.setAll(all, this::argument);
    return all;
  }

  /** Sets the arguments of a system call; the remaining ones are 0. */
  public void setArguments(long... arguments) {
    for (int i = 0; i < ARGUMENTS.length; i++) {
      values[ARGUMENTS[i]] = i < arguments.length ? arguments[i] : 0;
    }
  }

  /** Steps back, so that the thread makes a system call again. */
  public void repeatCall(long number) {
    values[RESULT] = number;
    values[INSTRUCTION] -= SYSCALL_BYTES;
  }

  /** Returns a copy. */
  public Registers copy() {
    Registers copy = new Registers();
    copy.restore(this);
    return copy;
  }

  /** Takes all values of a copy. */
  public void restore(Registers copy) {
    System.arraycopy(copy.values, 0, values, 0, COUNT);
  }
}
