package dev.ordeal.simulator.linux.ptrace;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds a wait whose rounds are too long or too unequal for a {@link SpinProbe}, as when a thread
 * asks an empty queue again and again. Such a loop may keep statistics, but each round takes the
 * same path, and each comparison before a jump sets the same flags. A loop that counts towards its
 * end fails that test, since the parity flag shows how the difference changes.
 */
public final class PollingLoop {
  private static final int ROUNDS = 4;
  private static final int LEAST_STEPS = 3_000;
  private static final int MOST_STEPS = 60_000;

  /** A step is slow, so a thread gets one for so much time that it has computed. */
  private static final long NANOS_PER_STEP = 60_000;

  /** An instruction, with the flags if it is a conditional jump. */
  private record Step(BusyLoop place, OptionalLong flags) {}

  private PollingLoop() {}

  /** Returns whether the thread polls. If so, it stands at a place that is the same in each run. */
  public static boolean polls(Tracee tracee, long usedNanos) {
    long steps = Math.min(MOST_STEPS, usedNanos / NANOS_PER_STEP);
    return steps >= LEAST_STEPS && SpinProbe.keepingMask(tracee, () -> findRound(tracee, steps));
  }

  private static boolean findRound(Tracee tracee, long steps) {
    List<Step> path = new ArrayList<>();
    while (path.size() < steps) {
      path.add(stepAt(tracee));
      if (!BusyLoop.step(tracee)) {
        return false;
      }
    }
    return round(path).filter(round -> reachRestingPlace(tracee, round)).isPresent();
  }

  private static boolean reachRestingPlace(Tracee tracee, List<Step> round) {
    return SpinProbe.reachRecurringState(tracee, round.size())
        || outermost(round).filter(place -> returnsUnchanged(tracee, place)).isPresent();
  }

  private static Step stepAt(Tracee tracee) {
    BusyLoop place = BusyLoop.placeOf(tracee);
    long code = tracee.ptrace().peek(tracee.id(), place.instruction());
    boolean isConditionalJump = (code & 0xf0) == 0x70 || (code & 0xf0ff) == 0x800f;
    return new Step(
        place,
        isConditionalJump
            ? OptionalLong.of(tracee.registers().get(Registers.FLAGS) & SpinProbe.ARITHMETIC_FLAGS)
            : OptionalLong.empty());
  }

  /** Returns the shortest part of which the whole path is a repetition. */
  private static Optional<List<Step>> round(List<Step> path) {
    return IntStream.rangeClosed(1, path.size() / ROUNDS)
        .filter(
            length ->
                path.subList(length, path.size()).equals(path.subList(0, path.size() - length)))
        .mapToObj(length -> path.subList(0, length))
        .findFirst();
  }

  /** Only a place that a round passes once is the same wherever the watchdog has stopped it. */
  private static Optional<BusyLoop> outermost(List<Step> round) {
    Map<BusyLoop, Long> visits =
        round.stream().collect(Collectors.groupingBy(Step::place, Collectors.counting()));
    return visits.keySet().stream()
        .filter(place -> visits.get(place) == 1)
        .min(BusyLoop.OUTERMOST_FIRST);
  }

  /** A scan through uniform memory repeats its path too, but moves a pointer. */
  private static boolean returnsUnchanged(Tracee tracee, BusyLoop place) {
    if (!place.reach(tracee)) {
      return false;
    }
    ByteBuffer before = SpinProbe.state(tracee);
    return BusyLoop.step(tracee) && place.reach(tracee) && before.equals(SpinProbe.state(tracee));
  }
}
