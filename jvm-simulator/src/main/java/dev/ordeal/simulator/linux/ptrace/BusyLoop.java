package dev.ordeal.simulator.linux.ptrace;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The outermost place of a loop without system calls whose rounds differ, as when it polls a queue
 * and counts its tries. A thread is least likely to hold a lock there. Unlike after a {@link
 * SpinProbe}, the number of its rounds depends on the real machine.
 */
public record BusyLoop(long stack, long instruction) {
  static final Comparator<BusyLoop> OUTERMOST_FIRST =
      Comparator.comparingLong(BusyLoop::stack).reversed().thenComparingLong(BusyLoop::instruction);

  private static final int MOST_STEPS = 30_000;
  private static final int SIGTRAP = 5;

  /** Steps through a thread; empty unless it comes to some place twice. */
  public static Optional<BusyLoop> find(Tracee tracee) {
    Set<BusyLoop> seen = new HashSet<>();
    NavigableSet<BusyLoop> repeated = new TreeSet<>(OUTERMOST_FIRST);
    boolean loops =
        SpinProbe.keepingMask(
            tracee,
            () -> {
              for (int i = 0; i < MOST_STEPS; i++) {
                if (!seen.add(placeOf(tracee))) {
                  repeated.add(placeOf(tracee));
                }
                if (!step(tracee)) {
                  return false;
                }
              }
              return true;
            });
    return loops ? repeated.stream().findFirst() : Optional.empty();
  }

  /** Steps a thread to this place; returns false if it does not come there soon. */
  public boolean reach(Tracee tracee) {
    return SpinProbe.keepingMask(
        tracee,
        () -> {
          for (int i = 0; i < MOST_STEPS && !equals(placeOf(tracee)) && step(tracee); i++) {
            // It goes on.
          }
          return equals(placeOf(tracee));
        });
  }

  /** Runs one instruction; returns false at a fault, or at a system call, which does not run. */
  static boolean step(Tracee tracee) {
    byte[] call = Cpu.CURRENT.callInstruction();
    int signal;
    do {
      long code = tracee.nextCode();
      if (Arrays.equals(call, Arrays.copyOf(Struct.longs(code), call.length))) {
        return false;
      }
      if (Cpu.CURRENT.emulateStep(tracee, code)) {
        return true;
      }
      signal = tracee.proceed(Ptrace.Until.NEXT_INSTRUCTION).signal();
      // The watchdog may stop the thread meanwhile, since stepping takes long.
    } while (signal == Tracee.SIGSTOP);
    return signal == SIGTRAP;
  }

  static BusyLoop placeOf(Tracee tracee) {
    return new BusyLoop(
        tracee.registers().get(Registers.STACK), tracee.registers().get(Registers.INSTRUCTION));
  }
}
