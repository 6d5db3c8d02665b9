package dev.ordeal.check.knossos;

import dev.ordeal.check.Budget;
import dev.ordeal.check.Checker;
import dev.ordeal.check.FailedCas;
import dev.ordeal.check.Findings;
import dev.ordeal.check.KeyResult;
import dev.ordeal.check.Linearizability;
import dev.ordeal.check.Verdict;
import dev.ordeal.history.History;
import dev.ordeal.model.Model;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * Checks a history with our engines, which prove their verdict, and then with Knossos in the
 * remaining time. The verdict is ours, with Knossos' answer added to it. If they contradict each
 * other on a key, the check fails.
 */
public final class CrossCheck implements Checker {
  private final Linearizability ours;
  private final Knossos knossos;

  /** Why Knossos is not used, or null. */
  private final String objection;

  /**
   * Uses both as far as Knossos supports the model and the rule.
   *
   * @param ours our engines, with the same model and rule
   */
  public CrossCheck(
      Linearizability ours,
      Model<?> model,
      FailedCas failedCas,
      KnossosProcess process,
      KnossosAlgorithm algorithm) {
    this.ours = ours;
    Knossos asked = null;
    String why = null;
    if (failedCas == FailedCas.OBSERVE) {
      why = "it leaves failed operations out";
    } else {
      try {
        asked = new Knossos(model, process, algorithm);
      } catch (IllegalArgumentException e) {
        why = "it has no model " + model.name();
      }
    }
    this.knossos = asked;
    this.objection = why;
  }

  @Override
  public String name() {
    return ours.name();
  }

  /**
   * Checks with our engines and then with Knossos.
   *
   * @throws IllegalStateException if they disagree
   */
  @Override
  public Verdict check(History history, Budget budget) {
    long begun = System.nanoTime();
    Verdict verdict = ours.check(history, budget);
    if (knossos == null) {
      return with(
          verdict, verdict.findings().engine(), "Knossos was not asked: " + objection + ".");
    }
    if (verdict.findings().keys().isEmpty()) { // Nothing succeeded.
      return verdict;
    }
    Duration left = budget.time().minusNanos(System.nanoTime() - begun);
    if (left.isNegative() || left.isZero()) {
      String why = "Knossos was not asked: there was no time left.";
      return with(verdict, verdict.findings().engine(), why);
    }
    Verdict theirs = knossos.check(history, new Budget(left, budget.memoryBytes()));
    compare(verdict.findings(), theirs.findings());
    return with(
        verdict,
        verdict.findings().engine() + " and " + knossos.engine(),
        words(verdict.status(), theirs));
  }

  private void compare(Findings ours, Findings theirs) {
    for (int i = 0; i < Math.min(ours.keys().size(), theirs.keys().size()); i++) {
      KeyResult mine = ours.keys().get(i);
      KeyResult their = theirs.keys().get(i);
      if (!Objects.equals(mine.key(), their.key())) {
        throw new IllegalStateException("the engines were not asked about the same keys");
      }
      boolean bothKnow =
          mine.status() != Verdict.Status.UNKNOWN && their.status() != Verdict.Status.UNKNOWN;
      if (bothKnow && mine.status() != their.status()) {
        throw new IllegalStateException(
            "the engines disagree about "
                + (mine.key() == null ? "the history" : "key " + mine.key())
                + ": "
                + ours.engine()
                + " finds it "
                + found(mine)
                + ", "
                + knossos.engine()
                + " "
                + found(their));
      }
    }
  }

  private static String found(KeyResult key) {
    return key.status().word() + (key.reason() == null ? "" : " (" + key.reason() + ")");
  }

  private static String words(Verdict.Status ours, Verdict theirs) {
    List<KeyResult> keys = theirs.findings().keys();
    if (keys.stream().anyMatch(key -> key.status() == Verdict.Status.UNKNOWN)) {
      return "Knossos gives no answer for " + Knossos.first(keys, Verdict.Status.UNKNOWN) + ".";
    }
    return ours == theirs.status()
        ? "Knossos finds the same."
        : "Knossos finds it " + theirs.status().word() + ", without proof.";
  }

  private static Verdict with(Verdict verdict, String engine, String sentence) {
    String reason = verdict.reason() + " " + sentence;
    Findings findings = verdict.findings().byEngine(engine);
    if (verdict instanceof Verdict.Valid valid) {
      return new Verdict.Valid(reason, findings, valid.witnesses());
    }
    return verdict instanceof Verdict.Invalid invalid
        ? new Verdict.Invalid(reason, findings, invalid.counterexample())
        : new Verdict.Unknown(reason, findings);
  }
}
