package dev.ordeal.runner;

import dev.ordeal.check.Counterexample;
import dev.ordeal.check.Verdict;
import dev.ordeal.check.anomaly.Anomaly;
import dev.ordeal.check.anomaly.Observed;
import dev.ordeal.history.Call;
import dev.ordeal.history.History;
import dev.ordeal.model.Action;
import dev.ordeal.runner.walk.Walk;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Tells a lost write, a stale replica and a stale read apart, which look alike to the checker. A
 * walk can, since in the end it gives each node time to catch up and asks it again.
 */
public final class LostWrites {
  private static final Set<String> LOST_ELEMENTS = Set.of("lost element", "lost elements");

  private LostWrites() {}

  /** Returns whether a trial with this script and verdict can have a lost write to name. */
  static boolean canTell(TrialScript script, Verdict verdict) {
    return verdict.status() == Verdict.Status.INVALID
        && script.walk().filter(Walk::drivesClients).isPresent()
        && !script.inspection().stops();
  }

  /** Returns the verdict with a stale read renamed, if some node never got the missed change. */
  public static Verdict named(Verdict verdict, History history) {
    if (!(verdict instanceof Verdict.Invalid invalid)) {
      return verdict;
    }
    Optional<Anomaly> loss = loss(verdict, history);
    if (loss.isEmpty()) {
      return staleSet(invalid, history)
          .<Verdict>map(
              stale -> new Verdict.Invalid(stale.headline(), invalid.findings(), null, stale))
          .orElse(verdict);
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

  private static Optional<Anomaly> loss(Verdict verdict, History history) {
    if (!(verdict instanceof Verdict.Invalid invalid)
        || invalid.counterexample() == null
        || !invalid.counterexample().unplaced().operation().f().equals("read")) {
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
    LastReads reads = LastReads.of(history, key);
    List<Anomaly.Involved> involved = invalid.counterexample().anomaly().involved();
    boolean isDeleted = change.filter(call -> call.operation().f().equals("delete")).isPresent();
    String empty = isDeleted ? "" : reads.nodes(own -> own.getLast().result() == null);
    String old =
        wrong.result() == null || change.filter(call -> replaces(call, wrong)).isEmpty()
            ? ""
            : reads.nodes(own -> staysWith(wrong.result(), own, done));
    if (empty.isEmpty() && old.isEmpty()) {
      return Optional.empty();
    }
    Object stale = empty.isEmpty() ? wrong.result() : null;
    Set<Object> newest = newestValues(history, key);
    newest.remove(stale);
    String current = reads.nodes(own -> newest.contains(own.getLast().result()));
    if (!current.isEmpty()) {
      return Optional.of(
          Anomaly.of(
              Anomaly.STALE_REPLICA,
              "%s was up to date at %s, but still %s at %s after Ordeal had watched for %s without a fault"
                  .formatted(
                      key,
                      current,
                      stale == null ? "missing" : "had the old value " + Action.inWords(stale),
                      stale == null ? empty : old,
                      reads.watched(change)),
              involved));
    }
    if (!empty.isEmpty()) {
      return Optional.of(
          Anomaly.of(
              "lost write",
              "the value of %s was still missing at %s after all faults had ended"
                  .formatted(key, empty),
              involved));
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

  /**
   * Returns what a key may hold in the end: the value of each change that none is known to follow.
   */
  private static Set<Object> newestValues(History history, String key) {
    List<Call> changes =
        history.calls().stream()
            .filter(call -> !isRead(call) && Objects.equals(call.operation().key(), key))
            .filter(call -> call.outcome() != Call.Outcome.FAIL)
            .toList();
    long lastBegun =
        changes.stream()
            .filter(call -> !call.indeterminate())
            .mapToLong(Call::callIndex)
            .max()
            .orElse(-1);
    Set<Object> values = new HashSet<>();
    changes.stream()
        .filter(call -> (call.indeterminate() ? call.callIndex() : call.returnIndex()) > lastBegun)
        .forEach(call -> values.add(left(call)));
    return values;
  }

  private static Object left(Call change) {
    Object value = change.operation().value();
    return change.operation().f().equals("cas") ? ((List<?>) value).get(1) : value;
  }

  /** The checker of sets calls an element lost if the very last read misses it. */
  private static Optional<Anomaly> staleSet(Verdict.Invalid invalid, History history) {
    Anomaly found = invalid.anomaly();
    if (invalid.counterexample() != null
        || found == null
        || !LOST_ELEMENTS.contains(found.kind())) {
      return Optional.empty();
    }
    List<Anomaly> stale = new ArrayList<>();
    for (Anomaly.Involved each : found.involved()) {
      Call add = each.call();
      if (isRead(add)) {
        continue;
      }
      LastReads reads = LastReads.of(history, add.operation().key());
      Predicate<List<Call>> hasIt =
          own ->
              own.getLast().result() instanceof List<?> all
                  && all.contains(add.operation().value());
      if (reads.nodes(hasIt).isEmpty()) {
        return Optional.empty();
      }
      stale.add(
          Anomaly.of(
              Anomaly.STALE_REPLICA,
              "%s was in %s at %s, but still missing at %s after Ordeal had watched for %s without a fault"
                  .formatted(
                      Action.inWords(add.operation().value()),
                      Observed.object(add, "set"),
                      reads.nodes(hasIt),
                      reads.nodes(hasIt.negate()),
                      reads.watched(Optional.of(add))),
              new Anomaly.Involved("missing", add)));
    }
    return stale.stream().findFirst();
  }

  private static boolean isRead(Call call) {
    return call.operation().f().equals("read");
  }

  /** Returns whether a change was acknowledged before a read, and left another value. */
  private static boolean replaces(Call change, Call read) {
    return !change.indeterminate()
        && change.returnIndex() < read.callIndex()
        && !Objects.equals(left(change), read.result());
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
}
