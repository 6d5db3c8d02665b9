package dev.ordeal.harness.runner;

import dev.ordeal.check.Counterexample;
import dev.ordeal.check.Verdict;
import dev.ordeal.check.anomaly.Anomaly;
import dev.ordeal.harness.walk.Walk;
import dev.ordeal.history.Call;
import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.History;
import dev.ordeal.model.Action;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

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

  /** Returns the verdict with a stale read renamed, if the change that it missed is lost. */
  public static Verdict named(Verdict verdict, History history) {
    Optional<Anomaly> loss = loss(verdict, history);
    if (loss.isEmpty() || !(verdict instanceof Verdict.Invalid invalid)) {
      return verdict;
    }
    Counterexample stale = invalid.counterexample();
    Anomaly lost = loss.get();
    String kind = stale.anomaly().kind();
    if (kind.equals(lost.kind()) || !List.of("stale read", "lost write").contains(kind)) {
      return verdict;
    }
    return new Verdict.Invalid(
        lost.headline()
            + " "
            + invalid.reason().replaceFirst("^(Stale read|Lost write): ", "First, "),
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
    return loss(verdict, history).map(Anomaly::headline);
  }

  private static Optional<Anomaly> loss(Verdict verdict, History history) {
    if (!(verdict instanceof Verdict.Invalid invalid)
        || invalid.counterexample() == null
        || !invalid.counterexample().unplaced().operation().f().equals("read")
        // A walk that is cut short leaves its faults in force.
        || count(history, "start-") != count(history, "stop-")) {
      return Optional.empty();
    }
    Call wrong = invalid.counterexample().unplaced();
    String key = invalid.counterexample().key();
    List<Call> done =
        history.calls().stream().filter(call -> call.outcome() == Call.Outcome.OK).toList();
    Optional<Call> change =
        history.calls().stream()
            .filter(call -> !isRead(call) && Objects.equals(call.operation().key(), key))
            .filter(call ->
                call.outcome() == Call.Outcome.OK
                    || (call.indeterminate() && call.operation().f().equals("delete")))
            .reduce((earlier, later) -> later);
    long healedAt =
        history.events().stream()
            .filter(Event::isNemesis)
            .mapToLong(Event::time)
            .reduce(0, Math::max);
    Map<String, List<Call>> reads =
        done.stream()
            .filter(call ->
                isRead(call)
                    && Objects.equals(call.operation().key(), key)
                    && call.returnTime() >= healedAt)
            .collect(
                Collectors.groupingBy(
                    call -> String.valueOf(call.node()), TreeMap::new, Collectors.toList()));
    List<Anomaly.Involved> involved = invalid.counterexample().anomaly().involved();
    boolean isDeleted = change.filter(call -> call.operation().f().equals("delete")).isPresent();
    String empty = nodes(reads, own -> own.get(own.size() - 1).result() == null);
    if (!isDeleted && !empty.isEmpty()) {
      return Optional.of(
          Anomaly.of(
              "lost write",
              "the value of %s was still missing at %s after all faults had ended"
                  .formatted(key, empty),
              involved));
    }
    String old = nodes(reads, own -> staysWith(wrong.result(), own, done));
    if (wrong.result() == null
        || old.isEmpty()
        || change.filter(call -> replaces(call, wrong)).isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Anomaly.of(
            isDeleted ? "lost deletion" : "lost overwrite",
            "%s was %s, but had the old value %s at %s after all faults had ended"
                .formatted(
                    key,
                    isDeleted ? "deleted" : "overwritten",
                    Action.inWords(wrong.result()),
                    old),
            involved));
  }

  private static String nodes(Map<String, List<Call>> reads, Predicate<List<Call>> chosen) {
    return reads.keySet().stream()
        .filter(node -> chosen.test(reads.get(node)))
        .collect(Collectors.joining(" "));
  }

  private static boolean isRead(Call call) {
    return call.operation().f().equals("read");
  }

  /** Returns whether a change was acknowledged before a read, and left another value. */
  private static boolean replaces(Call change, Call read) {
    Object value = change.operation().value();
    Object left = change.operation().f().equals("cas") ? ((List<?>) value).get(1) : value;
    return !change.indeterminate()
        && change.returnIndex() < read.callIndex()
        && !Objects.equals(left, read.result());
  }

  /** Returns whether a node's reads end with a value that it had before another write was made. */
  private static boolean staysWith(Object value, List<Call> reads, List<Call> done) {
    Call last = reads.get(reads.size() - 1);
    long since =
        reads.stream()
            .filter(read -> Objects.equals(read.result(), value))
            .mapToLong(Call::returnIndex)
            .min()
            .orElse(Call.NEVER);
    return Objects.equals(last.result(), value)
        && done.stream()
            .anyMatch(call ->
                !isRead(call) && call.callIndex() > since && call.returnIndex() < last.callIndex());
  }

  private static long count(History history, String verb) {
    return history.events().stream()
        .filter(event ->
            event.isNemesis()
                && event.type() == EventType.INVOKE
                && event.operation().f().startsWith(verb))
        .count();
  }
}
