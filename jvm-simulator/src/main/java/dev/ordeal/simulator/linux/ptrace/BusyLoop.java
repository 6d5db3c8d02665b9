package dev.ordeal.simulator.linux.ptrace;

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

  /** The watchdog may stop the thread meanwhile, since stepping takes long. */
  static boolean step(Tracee tracee) {
    Optional<Stop> stop;
    do {
      stop = SpinProbe.step(tracee);
    } while (stop.isPresent() && stop.get().signal() == Tracee.SIGSTOP);
    return stop.isPresent() && stop.get().signal() == SpinProbe.SIGTRAP;
  }

  static BusyLoop placeOf(Tracee tracee) {
    return new BusyLoop(
        tracee.registers().get(Registers.STACK), tracee.registers().get(Registers.INSTRUCTION));
  }
}
