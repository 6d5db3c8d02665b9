package dev.ordeal.simulator.linux.ptrace;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Steps through a thread to see whether it waits for another one in a loop. If its registers and
 * the top of its stack go round in a cycle, it does not matter how often they did. They must do so
 * at every instruction: a parser whose position is on the heap repeats them at some.
 */
public final class SpinProbe {
  private static final int MOST_STEPS = 1_500;
  private static final int ROUNDS = 3;
  private static final int RED_ZONE_BYTES = 128;
  private static final int STACK_BYTES = 640;

  private SpinProbe() {}

  /**
   * Returns whether the thread spins. If so, it stands at a place of the cycle that is the same in
   * each run.
   */
  public static boolean spins(Tracee tracee) {
    return keepingMask(tracee, () -> findCycle(tracee, SpinProbe::endsWithEqualRounds));
  }

  /** Steps a thread to a place at which its state recurs, even if it differs at other places. */
  static boolean reachRecurringState(Tracee tracee, int stepsOfRound) {
    return stepsOfRound * (ROUNDS + 1) <= MOST_STEPS && findCycle(tracee, path -> true);
  }

  static boolean keepingMask(Tracee tracee, BooleanSupplier stepping) {
    long mask = tracee.signalMask();
    try {
      return stepping.getAsBoolean();
    } finally {
      // The kernel unblocks SIGTRAP to report a step.
      tracee.ptrace().setSignalMask(tracee.id(), mask);
    }
  }

  private static boolean findCycle(Tracee tracee, Predicate<List<ByteBuffer>> accepts) {
    List<ByteBuffer> path = new ArrayList<>();
    Map<ByteBuffer, Integer> visits = new HashMap<>();
    NavigableSet<ByteBuffer> cycle = new TreeSet<>();
    for (int i = 0; i < MOST_STEPS; i++) {
      ByteBuffer state = state(tracee);
      path.add(state);
      int count = visits.merge(state, 1, Integer::sum);
      if (count > 1) {
        cycle.add(state);
      }
      if (count > ROUNDS && cycle.first().equals(state) && accepts.test(path)) {
        return true;
      }
      // After a fault, the instruction runs and faults again.
      if (!BusyLoop.step(tracee)) {
        return false;
      }
    }
    return false;
  }

  private static boolean endsWithEqualRounds(List<ByteBuffer> path) {
    int end = path.size() - 1;
    int length = end - path.subList(0, end).lastIndexOf(path.get(end));
    int start = end - ROUNDS * length;
    return start >= 0
        && path.subList(start, end - length).equals(path.subList(start + length, end));
  }

  /** Returns its registers, without the ignored ones, and the top of its stack. */
  static ByteBuffer state(Tracee tracee, int... ignored) {
    Registers registers = tracee.registers().copy();
    registers.set(Registers.CALL, Registers.NO_CALL);
    int flags = Registers.LAYOUT.flags();
    registers.set(flags, registers.get(flags) & Registers.LAYOUT.arithmeticFlags());
    for (int each : ignored) {
      registers.set(each, 0);
    }
    byte[] stack = new byte[STACK_BYTES];
    tracee.ptrace().readMemory(tracee.id(), registers.get(Registers.STACK) - RED_ZONE_BYTES, stack);
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    all.writeBytes(Struct.longs(registers.values));
    all.writeBytes(Cpu.CURRENT.floatRegisters(tracee.ptrace(), tracee.id()));
    all.writeBytes(stack);
    return ByteBuffer.wrap(all.toByteArray());
  }
}
