package dev.ordeal.harness.confirm;

import dev.ordeal.runner.SimulatedState.TimedEvent;
import dev.ordeal.runner.phases.Victims;
import dev.ordeal.runner.walk.EventKind;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.simulator.event.ProgramEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * An event at which a real thread is blocked until certain faults have been injected, because the
 * simulated thread was there when they hit: in a trap, or in a slow fsync. Moves are identified by
 * their numbers.
 *
 * @param count which occurrence of the event it is, counted from the move {@code from}
 * @param atNanos when the simulated thread reached the event
 * @param first the first fault that needs the thread there
 * @param last the last such fault
 * @param restNanos how long the thread stays blocked after the last fault
 */
record Hold(
    boolean isTrap,
    String node,
    EventKind kind,
    int count,
    long atNanos,
    int from,
    int first,
    int last,
    long restNanos) {
  /** Faults that follow each other within this time land together. */
  static final long AT_ONCE_NANOS = 1_000_000;

  /** The shortest fsync that counts as slow. */
  private static final long SLOW_NANOS = 50_000_000;

  /** Linux truncates thread names to this length. */
  private static final int THREAD_NAME_MAX = 15;

  /**
   * Finds the holds of a simulated trial.
   *
   * @param events in the trial's time
   * @param steps the steps of the trial's scenario
   */
  static List<Hold> all(List<Move> moves, List<TimedEvent> events, List<WalkStep> steps) {
    List<Hold> holds = new ArrayList<>();
    for (int i = 0; i < events.size(); i++) {
      TimedEvent timed = events.get(i);
      boolean isFsync = timed.event().kind() == ProgramEvent.Kind.FSYNC && !timed.event().after();
      if (!timed.sprung() && !isFsync) {
        continue;
      }
      long at = timed.atNanos();
      long end = timed.sprung() ? at + AT_ONCE_NANOS : endOfFsync(moves, events, i);
      List<Integer> faults =
          where(
              moves,
              n ->
                  moves.get(n) instanceof Move.Begin
                      && moves.get(n).atNanos() >= at
                      && moves.get(n).atNanos() <= end);
      if (!faults.isEmpty() && faults.get(0) > 0 && (timed.sprung() || end - at >= SLOW_NANOS)) {
        holds.add(of(moves, events.subList(0, i + 1), kind(timed.event(), steps), faults, end));
      }
    }
    return holds;
  }

  private static List<Integer> where(List<Move> moves, IntPredicate test) {
    return IntStream.range(0, moves.size()).filter(test).boxed().toList();
  }

  /** An fsync ends by itself, or with its process. */
  private static long endOfFsync(List<Move> moves, List<TimedEvent> events, int begin) {
    TimedEvent before = events.get(begin);
    ProgramEvent event = before.event();
    ProgramEvent after = new ProgramEvent(event.host(), true, event.kind(), event.subject());
    long done =
        events.subList(begin, events.size()).stream()
            .filter(each -> each.event().equals(after))
            .mapToLong(TimedEvent::atNanos)
            .findFirst()
            .orElse(Long.MAX_VALUE);
    long killed =
        moves.stream()
            .filter(move -> move.atNanos() >= before.atNanos() && ends(move, event.host()))
            .mapToLong(Move::atNanos)
            .findFirst()
            .orElse(Long.MAX_VALUE);
    return Math.min(done, killed) == Long.MAX_VALUE ? before.atNanos() : Math.min(done, killed);
  }

  private static boolean ends(Move move, String node) {
    return move instanceof Move.Begin begin
        && List.of("kill", "power", "wipe").contains(begin.fault().family())
        && Victims.of(begin.fault()).contains(node);
  }

  /** Returns an event kind that also matches real processes, whose file and thread names differ. */
  private static EventKind kind(ProgramEvent event, List<WalkStep> steps) {
    Optional<EventKind> ofTrap =
        steps.stream()
            .filter(WalkStep.AtEvent.class::isInstance)
            .map(step -> ((WalkStep.AtEvent) step).kind())
            .filter(kind -> event.kind() == ProgramEvent.Kind.LOG && kind.matches(event))
            .findFirst();
    EventKind kind = ofTrap.or(() -> EventKind.of(event)).orElseThrow();
    return kind.action() == ProgramEvent.Kind.SEND && kind.pattern().length() > THREAD_NAME_MAX
        ? new EventKind(
            kind.after(), kind.action(), kind.pattern().substring(0, THREAD_NAME_MAX) + "*")
        : kind;
  }

  /**
   * Counts from the last fault if the event is the first of its kind since then. Otherwise it
   * counts from the last move, since real nodes have more or fewer events than simulated ones.
   *
   * @param events all events up to and including the one to hold at
   */
  private static Hold of(
      List<Move> moves, List<TimedEvent> events, EventKind kind, List<Integer> faults, long end) {
    TimedEvent timed = events.get(events.size() - 1);
    int first = faults.get(0);
    int last = faults.get(faults.size() - 1);
    List<Integer> earlier =
        where(moves, n -> n < first && moves.get(n).atNanos() <= timed.atNanos());
    int from = earlier.stream().reduce(0, Math::max);
    int fault =
        earlier.stream().filter(n -> !(moves.get(n) instanceof Move.Call)).reduce(0, Math::max);
    if (count(events, kind, moves.get(fault)) == 1) {
      from = fault;
    }
    return new Hold(
        timed.sprung(),
        timed.event().host(),
        kind,
        Math.max(1, count(events, kind, moves.get(from))),
        timed.atNanos(),
        from,
        first,
        last,
        timed.sprung() ? 0 : end - moves.get(last).atNanos());
  }

  private static int count(List<TimedEvent> events, EventKind kind, Move since) {
    String node = events.get(events.size() - 1).event().host();
    return (int)
        events.stream()
            .filter(each -> each.atNanos() >= since.atNanos())
            .filter(each -> each.event().host().equals(node) && kind.matches(each.event()))
            .count();
  }

  /** Returns the event in words. */
  String words() {
    return "%s #%d at %s".formatted(kind.words(), count, node);
  }
}
