package dev.ordeal.check.invariant;

import dev.ordeal.check.Budget;
import dev.ordeal.check.Checker;
import dev.ordeal.check.Findings;
import dev.ordeal.check.KeyResult;
import dev.ordeal.check.SucceededOperations;
import dev.ordeal.check.Verdict;
import dev.ordeal.history.Call;
import dev.ordeal.history.History;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Holds all keys of a history to an invariant. */
final class InvariantChecker<K> implements Checker {
  private final Invariant<K> invariant;

  InvariantChecker(Invariant<K> invariant) {
    this.invariant = invariant;
  }

  @Override
  public String name() {
    return invariant.name();
  }

  @Override
  public boolean judgesBeginnings() {
    return invariant.judgesBeginnings();
  }

  @Override
  public Verdict check(History history, Budget budget) {
    return SucceededOperations.proven(decide(history), history);
  }

  private Verdict decide(History history) {
    long begun = System.nanoTime();
    List<Call> calls = invariant.judged(history.calls());
    Map<String, List<Call>> byKey = new LinkedHashMap<>();
    for (Call call : calls) {
      byKey.computeIfAbsent(call.operation().key(), key -> new ArrayList<>()).add(call);
    }
    if (byKey.isEmpty()) {
      byKey.put(null, List.of());
    }
    List<K> counted = new ArrayList<>();
    Invariant.Finding finding = null;
    List<KeyResult> results = new ArrayList<>();
    for (Map.Entry<String, List<Call>> key : byKey.entrySet()) {
      long keyBegun = System.nanoTime();
      K count = invariant.count(key.getValue());
      counted.add(count);
      finding = invariant.conclude(List.of(count));
      results.add(result(key, finding, keyBegun));
    }
    return verdict(
        counted.size() == 1 ? finding : invariant.conclude(counted),
        results,
        history.calls().size(),
        begun);
  }

  private static int indeterminate(List<Call> calls) {
    return (int) calls.stream().filter(Call::indeterminate).count();
  }

  private static KeyResult result(
      Map.Entry<String, List<Call>> key, Invariant.Finding finding, long begun) {
    return new KeyResult(
        key.getKey(),
        finding.status(),
        key.getValue().size(),
        indeterminate(key.getValue()),
        0,
        TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun),
        finding.status() == Verdict.Status.VALID ? null : finding.words());
  }

  private Verdict verdict(
      Invariant.Finding finding, List<KeyResult> keys, int operations, long begun) {
    long indeterminate = keys.stream().mapToLong(KeyResult::indeterminate).sum();
    Findings findings =
        new Findings(
            name(),
            null,
            null,
            null,
            operations,
            indeterminate,
            TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun),
            keys,
            List.of());
    return switch (finding.status()) {
      case VALID -> new Verdict.Valid(finding.words(), findings, List.of());
      case UNKNOWN -> new Verdict.Unknown(finding.words(), findings);
      case INVALID -> new Verdict.Invalid(finding.words(), findings, null, finding.anomaly());
    };
  }
}
