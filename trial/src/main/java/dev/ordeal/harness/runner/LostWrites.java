package dev.ordeal.harness.runner;

import dev.ordeal.check.Counterexample;
import dev.ordeal.check.Verdict;
import dev.ordeal.check.anomaly.Anomaly;
import dev.ordeal.harness.walk.Walk;
import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.History;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Tells a lost write from a stale read, which look alike to the checker. A walk can, since in the
 * end it gives each node time to catch up and asks it again.
 */
public final class LostWrites {
  private LostWrites() {}

  /** Returns whether a trial with this script and verdict can have a lost write to name. */
  static boolean canTell(TrialScript script, Verdict verdict) {
    return verdict.status() == Verdict.Status.INVALID
        && script.walk().filter(Walk::drivesClients).isPresent()
        && !script.inspection().stops();
  }

  /** Returns the verdict with a stale read renamed, if its write is lost. */
  public static Verdict named(Verdict verdict, History history) {
    Optional<String> loss = describe(verdict, history);
    if (loss.isEmpty()
        || !(verdict instanceof Verdict.Invalid invalid)
        || !invalid.counterexample().anomaly().kind().equals("stale read")) {
      return verdict;
    }
    Counterexample stale = invalid.counterexample();
    Anomaly lost = new Anomaly("lost write", loss.get(), stale.anomaly().involved());
    return new Verdict.Invalid(
        loss.get() + " " + invalid.reason().replaceFirst("^Stale read: ", "First, "),
        invalid.findings(),
        new Counterexample(
            stale.key(),
            lost,
            stale.words(),
            stale.unplaced(),
            stale.around(),
            stale.possibleStates(),
            stale.longestPrefix(),
            stale.places()));
  }

  /**
   * Describes the lost write, if there is one. A write is lost if the failing read missed it, and
   * some node still did not return it after the last fault had ended.
   */
  public static Optional<String> describe(Verdict verdict, History history) {
    if (!(verdict instanceof Verdict.Invalid invalid)
        || invalid.counterexample() == null
        || !invalid.counterexample().unplaced().operation().f().equals("read")
        || invalid.counterexample().unplaced().operation().value() != null) {
      return Optional.empty();
    }
    Map<String, Event> lastReads = new TreeMap<>();
    for (Event event : history.events()) {
      if (event.type() == EventType.OK
          && event.operation().f().equals("read")
          && Objects.equals(event.operation().key(), invalid.counterexample().key())) {
        lastReads.put(String.valueOf(event.node()), event);
      }
    }
    long healedAt =
        history.events().stream()
            .filter(Event::isNemesis)
            .mapToLong(Event::time)
            .reduce(0, Math::max);
    lastReads.values().removeIf(read -> read.operation().value() != null || read.time() < healedAt);
    // A walk that is cut short leaves its faults in force.
    boolean isHealed = count(history, "start-") == count(history, "stop-");
    return lastReads.isEmpty() || !isHealed
        ? Optional.empty()
        : Optional.of(
            "Lost write: the value of %s was still missing at %s after all faults had ended."
                .formatted(invalid.counterexample().key(), String.join(" ", lastReads.keySet())));
  }

  private static long count(History history, String verb) {
    return history.events().stream()
        .filter(
            event ->
                event.isNemesis()
                    && event.type() == EventType.INVOKE
                    && event.operation().f().startsWith(verb))
        .count();
  }
}
