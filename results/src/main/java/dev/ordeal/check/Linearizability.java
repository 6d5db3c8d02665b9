package dev.ordeal.check;

import dev.ordeal.check.calls.KeyCalls;
import dev.ordeal.check.explain.Phrases;
import dev.ordeal.check.search.Reductions;
import dev.ordeal.check.search.SearchLimits;
import dev.ordeal.history.Call;
import dev.ordeal.history.Calls;
import dev.ordeal.history.History;
import dev.ordeal.model.Model;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Decides whether a history is linearizable: whether every operation appears to take effect
 * atomically at some moment between its call and its return, so that the resulting order obeys the
 * model.
 *
 * <p>Each key is a separate object. An operation with an unknown outcome may take effect at any
 * time after its call, or never. A failed operation is ignored. A valid verdict carries an order
 * for each key, checked by an independent verifier. An invalid verdict carries a counterexample. An
 * unknown verdict says which limit was reached and how far the check got.
 */
public final class Linearizability implements KeyedChecker {
  private static final String NAME = "linearizability";
  private static final long FIRST_ROUND_CONFIGURATIONS = 50_000;
  private static final long ROUND_GROWTH = 8;

  private final Model<?> model;
  private final FailedCas failedCas;
  private final Engine engine;
  private final Reductions reductions;
  private final boolean anyBeginning;

  /** Checks against a model and ignores failed operations. */
  public Linearizability(Model<?> model) {
    this(model, FailedCas.IGNORE, Engine.AUTO);
  }

  /**
   * Checks against a model.
   *
   * @param failedCas how to interpret a failed cas
   * @param engine the algorithm; the verdict does not depend on it
   */
  public Linearizability(Model<?> model, FailedCas failedCas, Engine engine) {
    this(model, failedCas, engine, Reductions.ALL, false);
  }

  /**
   * Returns a checker for objects whose initial value is unknown: a key is linearizable if some
   * initial value makes it so.
   */
  public Linearizability fromAnyBeginning() {
    return new Linearizability(model, failedCas, engine, reductions, true);
  }

  /** Checks with the search only. */
  Linearizability(Model<?> model, FailedCas failedCas, Reductions reductions) {
    this(model, failedCas, Engine.SEARCH, reductions, false);
  }

  private Linearizability(
      Model<?> model,
      FailedCas failedCas,
      Engine engine,
      Reductions reductions,
      boolean anyBeginning) {
    this.model = model;
    this.failedCas = failedCas;
    this.engine = engine;
    this.reductions = reductions;
    this.anyBeginning = anyBeginning;
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public boolean judgesBeginnings() {
    return true;
  }

  @Override
  public Verdict check(History history, Budget budget) {
    long begun = System.nanoTime();
    return SucceededOperations.proven(check(history.calls(), budget, begun), history);
  }

  /**
   * Checks calls, sorted by invocation, that need not be a history: those of one process may
   * overlap.
   */
  public Verdict check(List<Call> calls, Budget budget) {
    return check(calls, budget, System.nanoTime());
  }

  private Verdict check(List<Call> calls, Budget budget, long begunNanos) {
    JudgedKeys keys = new JudgedKeys(true);
    judge(calls, budget, begunNanos, keys);
    return verdict(keys, System.nanoTime() - begunNanos);
  }

  /**
   * Gives each group an equal share of the remaining time, which does not pass while it is read.
   */
  @Override
  public Verdict checkGroups(Collection<Calls> groups, Budget budget) {
    JudgedKeys keys = new JudgedKeys(groups.size() == 1);
    int groupsLeft = groups.size();
    Duration spent = Duration.ZERO;
    boolean succeeded = false;
    for (Calls group : groups) {
      succeeded |= SucceededOperations.anyIn(group);
      long begun = System.nanoTime();
      Duration share = budget.time().minus(spent).dividedBy(groupsLeft--);
      // A group without time still gets the result unknown for each of its keys.
      Duration some = share.compareTo(Duration.ofNanos(1)) < 0 ? Duration.ofNanos(1) : share;
      judge(group, new Budget(some, budget.memoryBytes()), begun, keys);
      spent = spent.plusNanos(System.nanoTime() - begun);
    }
    Verdict verdict = verdict(keys, spent.toNanos());
    return succeeded || verdict.status() != Verdict.Status.VALID
        ? verdict
        : new Verdict.Unknown(SucceededOperations.NONE);
  }

  private void judge(List<Call> calls, Budget budget, long begunNanos, JudgedKeys keys) {
    List<KeyJudge<?>> judges = new ArrayList<>();
    List<Beginnings> beginnings = new ArrayList<>();
    for (KeyCalls key : KeyCalls.partition(calls, failedCas == FailedCas.OBSERVE)) {
      Beginnings values =
          anyBeginning ? Beginnings.possible(model, key) : Beginnings.only(model, key);
      beginnings.add(values);
      judges.add(judge(values));
    }
    long deadline = budget.deadline(begunNanos);
    judge(judges, deadline, budget, calls.size());
    while (triesAnother(judges, beginnings)) {
      judge(judges, deadline, budget, calls.size());
    }
    keys.add(judges, allKnown(judges, beginnings));
  }

  private KeyJudge<?> judge(Beginnings values) {
    return new KeyJudge<>(values.next(), values.key(), reductions, engine);
  }

  /** Lets each invalid key begin with another value, and returns whether there was one. */
  private boolean triesAnother(List<KeyJudge<?>> judges, List<Beginnings> beginnings) {
    boolean another = false;
    for (int i = 0; i < judges.size(); i++) {
      if (judges.get(i).knownInvalid() && beginnings.get(i).hasNext()) {
        judges.set(i, judge(beginnings.get(i)));
        another = true;
      }
    }
    return another;
  }

  /**
   * Gives every key a round, then repeats this with higher limits for the keys that are still open,
   * so that one hard key does not starve the others. Stops after the first round that finds an
   * invalid key: the verdict is known then, and how far the other keys got does not depend on
   * timing. If only a monitor has found the counterexample to report, the search confirms it.
   */
  private static void judge(List<KeyJudge<?>> judges, long deadline, Budget budget, int calls) {
    AtomicBoolean cancelled = new AtomicBoolean();
    try (KeyWorkers workers = new KeyWorkers(calls, judges.size(), cancelled)) {
      long memory = Math.max(1, budget.memoryBytes() / workers.count());
      long configurations = FIRST_ROUND_CONFIGURATIONS;
      List<KeyJudge<?>> open = judges;
      while (!open.isEmpty()) {
        SearchLimits limits = new SearchLimits(deadline, memory, configurations, cancelled);
        workers.runAll(open, judge -> judge.round(limits));
        open = new ArrayList<>(judges);
        open.removeIf(judge -> !judge.needsAnotherRound());
        if (limits.stopNow() || anyInvalid(judges)) {
          KeyJudge<?> first = JudgedKeys.first(judges);
          if (first != null) {
            first.confirm(limits);
          }
          return;
        }
        configurations *= ROUND_GROWTH;
      }
    }
  }

  /** Returns whether at least one key is invalid from every initial value that it can have. */
  private static boolean allKnown(List<KeyJudge<?>> judges, List<Beginnings> beginnings) {
    for (int i = 0; i < judges.size(); i++) {
      if (judges.get(i).knownInvalid() && beginnings.get(i).complete()) {
        return true;
      }
    }
    return false;
  }

  private Verdict verdict(JudgedKeys keys, long nanos) {
    Findings findings =
        new Findings(
            NAME,
            model.name(),
            keys.engines(engine),
            failedCas,
            keys.results().stream().mapToLong(KeyResult::operations).sum(),
            keys.results().stream().mapToLong(KeyResult::indeterminate).sum(),
            TimeUnit.NANOSECONDS.toMillis(nanos),
            keys.results(),
            List.of());
    Verdict.Status worst = Verdict.Status.VALID;
    for (KeyResult result : keys.results()) {
      worst = worst.worst(result.status());
    }
    if (worst == Verdict.Status.INVALID && !keys.anyProvenInvalid()) {
      return new Verdict.Unknown(
          "No initial value that was read explains the history, but others might.", findings);
    }
    return switch (worst) {
      case VALID -> new Verdict.Valid(validReason(findings), findings, keys.witnesses());
      case UNKNOWN -> new Verdict.Unknown(unknownReason(keys.results()), findings);
      case INVALID -> invalid(keys.firstInvalid(), findings);
    };
  }

  private static String validReason(Findings findings) {
    return "Linearizable: "
        + Phrases.count(findings.operations(), "operation")
        + " on "
        + Phrases.count(findings.keys().size(), "key")
        + (findings.indeterminate() == 0
            ? ""
            : "; " + Phrases.number(findings.indeterminate()) + " had an unknown outcome")
        + ".";
  }

  private static String unknownReason(List<KeyResult> keys) {
    List<KeyResult> open =
        keys.stream().filter(key -> key.status() == Verdict.Status.UNKNOWN).toList();
    KeyResult first = open.get(0);
    return "No verdict for "
        + Phrases.number(open.size())
        + " of "
        + Phrases.count(keys.size(), "key")
        + ": "
        + (first.key() == null ? "" : "key " + first.key() + ": ")
        + first.reason()
        + ".";
  }

  private static boolean anyInvalid(List<KeyJudge<?>> judges) {
    for (KeyJudge<?> judge : judges) {
      if (judge.knownInvalid()) {
        return true;
      }
    }
    return false;
  }

  private static Verdict invalid(KeyJudge<?> judge, Findings findings) {
    Counterexample first = judge.counterexample();
    return new Verdict.Invalid(
        first.headline(), findings, first.with(LinearizationPoints.of(judge.model(), first)));
  }
}
