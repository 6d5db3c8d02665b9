package dev.ordeal.simulator.linux.ptrace;

import java.util.Arrays;
import java.util.List;

/** The registers of a stopped thread. */
public final class Registers {
  /**
   * Where a processor has the registers that mean the same on all.
   *
   * @param number holds the number of a system call before it is made
   * @param call holds it while the thread stands in the call
   * @param arithmeticFlags the bits of {@code flags} that comparisons set
   * @param setByClone those that clone(2) takes from its arguments
   */
  record Layout(
      int count,
      int number,
      List<Integer> arguments,
      int result,
      int call,
      int instruction,
      int stack,
      int flags,
      long arithmeticFlags,
      List<Integer> setByClone) {}

  static final Layout LAYOUT = Cpu.CURRENT.registers();

  public static final int RESULT = LAYOUT.result;
  public static final int CALL = LAYOUT.call;
  public static final int INSTRUCTION = LAYOUT.instruction;
  public static final int STACK = LAYOUT.stack;

  /** In {@link #CALL}, makes the kernel skip the call. */
  public static final long NO_CALL = -1;

  private static final int COUNT = LAYOUT.count;
  private static final int[] ARGUMENTS = LAYOUT.arguments.stream().mapToInt(i -> i).toArray();
  static final int SYSCALL_BYTES = Cpu.CURRENT.callInstruction().length;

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
    values[LAYOUT.number] = number;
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
