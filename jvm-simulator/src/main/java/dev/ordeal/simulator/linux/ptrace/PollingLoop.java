package dev.ordeal.simulator.linux.ptrace;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds a wait whose rounds are too long or too unequal for a {@link SpinProbe}, as when a thread
 * asks an empty queue again and again. Such a loop may keep statistics, but each round takes the
 * same path, and shows no {@link Cpu#progress}.
 */
public final class PollingLoop {
  private static final int ROUNDS = 4;
  private static final int LEAST_STEPS = 3_000;

  /** Stepping is slow, so a loop with longer rounds counts as computing. */
  private static final int MOST_STEPS = 60_000;

  /** A step is slow, so a thread gets one for so much time that it has computed. */
  private static final long NANOS_PER_STEP = 60_000;

  private record Step(BusyLoop place, OptionalLong progress, OptionalInt memoryOperand) {}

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
        || outermost(round).filter(place -> returnsUnchanged(tracee, place, round)).isPresent();
  }

  private static Step stepAt(Tracee tracee) {
    long code = tracee.nextCode();
    return new Step(
        BusyLoop.placeOf(tracee),
        Cpu.CURRENT.progress(tracee.registers(), code),
        Cpu.CURRENT.memoryOperand(code));
  }

  /** Returns the shortest part of which the whole path is a repetition. */
  private static Optional<List<Step>> round(List<Step> path) {
    return IntStream.rangeClosed(1, path.size() / ROUNDS)
        .filter(length ->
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
  private static boolean returnsUnchanged(Tracee tracee, BusyLoop place, List<Step> round) {
    if (!place.reach(tracee)) {
      return false;
    }
    int[] statistics = round.stream().flatMapToInt(step -> step.memoryOperand.stream()).toArray();
    ByteBuffer before = SpinProbe.state(tracee, statistics);
    return BusyLoop.step(tracee)
        && place.reach(tracee)
        && before.equals(SpinProbe.state(tracee, statistics));
  }
}
