package dev.ordeal.check.weaker;

import dev.ordeal.check.Budget;
import dev.ordeal.check.Checker;
import dev.ordeal.check.FailedCas;
import dev.ordeal.check.Findings;
import dev.ordeal.check.SucceededOperations;
import dev.ordeal.check.Verdict;
import dev.ordeal.check.anomaly.Anomaly;
import dev.ordeal.check.calls.KeyCalls;
import dev.ordeal.check.explain.Phrases;
import dev.ordeal.history.Calls;
import dev.ordeal.history.History;
import dev.ordeal.model.Model;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Measures how stale reads are: the least time such that the history is linearizable if each read
 * may take effect up to that much before it was invoked (Golab et al., Analyzing Consistency
 * Properties for Fun and Profit, 2011, call it Δ-atomicity).
 */
public final class Staleness implements Checker {
  private static final String NAME = "staleness";

  private final Model<?> model;
  private final FailedCas failedCas;
  private final Duration most;

  /**
   * Measures against a model.
   *
   * @param failedCas how to interpret a failed cas; one that counts as an observation may be as
   *     stale as a read
   * @param most how stale a read may be, or null if there is no limit
   */
  public Staleness(Model<?> model, FailedCas failedCas, Duration most) {
    this.model = model;
    this.failedCas = failedCas;
    this.most = most;
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String description() {
    return "how stale reads were; staleness=500ms sets a limit";
  }

  @Override
  public Verdict check(History history, Budget budget) {
    return SucceededOperations.proven(decide(history, budget), history);
  }

  private Verdict decide(History history, Budget budget) {
    long begun = System.nanoTime();
    Calls calls = history.calls();
    Measure worst = new Measure(0, Verdict.Status.VALID, null);
    int stale = 0;
    for (KeyCalls key : KeyCalls.partition(calls, failedCas == FailedCas.OBSERVE)) {
      Budget left = left(budget, begun);
      if (left == null) {
        worst = new Measure(0, Verdict.Status.UNKNOWN, null);
        break;
      }
      Measure measure =
          new KeyStaleness(model, failedCas, List.copyOf(key.judged()), left).measure();
      stale += measure.nanos() > 0 ? 1 : 0;
      worst = worse(worst, measure);
      if (worst.status() != Verdict.Status.VALID) {
        break;
      }
    }
    long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun);
    return verdict(
        worst,
        stale,
        Findings.of(NAME, calls.size(), calls.countIndeterminate(), millis).observing(failedCas));
  }

  private static Budget left(Budget budget, long begun) {
    Duration left = budget.time().minusNanos(System.nanoTime() - begun);
    return left.isNegative() || left.isZero() ? null : new Budget(left, budget.memoryBytes());
  }

  /**
   * How stale the reads of a key were.
   *
   * @param nanos the least staleness that explains the history, in nanoseconds
   * @param status invalid if no staleness explains the history, unknown if it could not be measured
   * @param wrong what a client saw that less staleness would not explain, or null
   */
  record Measure(long nanos, Verdict.Status status, Anomaly wrong) {}

  private static Measure worse(Measure one, Measure other) {
    boolean same = one.status() == other.status();
    return same ? (other.nanos() > one.nanos() ? other : one) : other;
  }

  private Verdict verdict(Measure worst, int stale, Findings findings) {
    if (worst.status() == Verdict.Status.UNKNOWN) {
      return new Verdict.Unknown(
          "Staleness could not be measured: the history has no times, or the check ran out of"
              + " time.",
          findings);
    }
    if (worst.status() == Verdict.Status.INVALID) {
      return new Verdict.Invalid(
          worst.wrong().headline() + " No staleness explains that.", findings, null, worst.wrong());
    }
    if (worst.nanos() == 0) {
      return new Verdict.Valid("No read was stale.", findings, List.of());
    }
    String figure =
        "Reads were up to "
            + Phrases.duration(worst.nanos())
            + " stale, on "
            + Phrases.count(stale, "key")
            + ".";
    return most == null || worst.nanos() <= most.toNanos()
        ? new Verdict.Valid(figure + " " + worst.wrong().headline(), findings, List.of())
        : new Verdict.Invalid(
            worst.wrong().headline()
                + " "
                + figure
                + " The limit is "
                + Phrases.duration(most.toNanos())
                + ".",
            findings,
            null,
            worst.wrong());
  }
}
