package dev.ordeal.harness.scenario;

import dev.ordeal.check.Counterexample;
import dev.ordeal.check.Verdict;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.environment.ObservedViolation;
import dev.ordeal.harness.runner.SimulatedTrial;
import dev.ordeal.harness.runner.Standstill;
import dev.ordeal.harness.target.Violation;
import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.History;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The failure of a trial.
 *
 * @param kind the invariant that was violated first, or {@code nonlinearizable-} and the function
 *     of the operation without a valid linearization point, or {@code wrong-history}
 * @param words a description in one line
 * @param cause tells failures of one kind apart, such as by the words of an exception; may be empty
 */
public record Failure(String kind, String words, String cause) {
  private static final String CLIENTS = "nonlinearizable-";

  /** The kind for workloads that are not about linearizability. */
  private static final String HISTORY = "wrong-history";

  private static final String LOST = "lost";

  /** The kinds whose sentence quotes the program. */
  private static final List<String> QUOTING =
      List.of(Standstill.CANNOT_START, "assert", "deadlock", "spin");

  /** Creates a failure that only its kind tells from others. */
  public Failure(String kind, String words) {
    this(kind, words, "");
  }

  /** Returns whether both are the same failure, as far as that can be seen from outside. */
  public boolean isLike(Failure other) {
    return kind.equals(other.kind) && cause.equals(other.cause);
  }

  /**
   * Returns whether a shorter trial with that failure still shows this one. A stale read is often a
   * lost write that later faults have mended, so a loss shows it too.
   */
  public boolean isShownBy(Failure shorter) {
    return isLike(shorter) || (kind.equals(shorter.kind) && shorter.isLoss());
  }

  /**
   * Returns the failure of a trial without a verdict; empty if the target did not cause it. A
   * cluster that never becomes ready has failed.
   */
  public static Optional<Failure> of(TrialException gaveUp) {
    return gaveUp.kind() == TrialException.Kind.NEVER_READY
        ? Optional.of(new Failure("never-ready", gaveUp.getMessage()))
        : Optional.empty();
  }

  /** Returns whether failures of this kind are found by the checker, not by an invariant. */
  static boolean isOfClients(String kind) {
    return kind.startsWith(CLIENTS) || kind.equals(HISTORY);
  }

  /** Returns the failure of a trial; empty if it passed. */
  public static Optional<Failure> of(SimulatedTrial trial) {
    return of(trial.violations(), trial.verdict(), trial.history());
  }

  /** Returns the failure of a trial in any environment; empty if it passed. */
  public static Optional<Failure> of(
      List<ObservedViolation> violations, Verdict verdict, History history) {
    return of(violations, verdict).map(failure -> failure.ifLost(verdict, history));
  }

  private Failure ifLost(Verdict verdict, History history) {
    if (!kind.equals(CLIENTS + "read")) {
      return this;
    }
    return loss(verdict, history)
        .map(loss -> new Failure(kind, loss + " " + words, LOST))
        .orElse(this);
  }

  /**
   * Describes the lost write, if there is one. A write is lost if the failing read missed it, and
   * some node still did not return it after the last fault had ended.
   */
  public static Optional<String> loss(Verdict verdict, History history) {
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
    return lastReads.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "Lost write: the value of %s was still missing at %s after all faults had ended."
                .formatted(invalid.counterexample().key(), String.join(" ", lastReads.keySet())));
  }

  /** Leaves out paths and numbers, also hexadecimal ones. */
  static String withoutNumbers(String message) {
    return message.replaceAll("\\S*[\\d/]\\S*|\\b[a-f]+\\b\\S*", "").replaceAll("\\s+", " ");
  }

  /** Returns whether a confirmed write was still missing after all faults had ended. */
  public boolean isLoss() {
    return cause.equals(LOST);
  }

  /** Returns whether clients got a wrong answer. */
  public boolean isWrongAnswer() {
    return isOfClients(kind);
  }

  /** Returns the failure of a trial with these invariant violations and this verdict. */
  public static Optional<Failure> of(List<ObservedViolation> violations, Verdict verdict) {
    if (!violations.isEmpty()) {
      Violation first = violations.get(0).violation();
      List<Verdict> parts = verdict.findings().parts();
      Verdict clients = parts.isEmpty() ? verdict : parts.get(parts.size() - 1);
      // A wrong answer is worse than a standstill, and must not hide behind one.
      boolean ofProgram =
          Standstill.isOne(first.invariant()) || QUOTING.contains(first.invariant());
      if (ofProgram && clients.status() == Verdict.Status.INVALID) {
        return of(List.of(), clients);
      }
      String cause = QUOTING.contains(first.invariant()) ? withoutNumbers(first.observed()) : "";
      return Optional.of(new Failure(first.invariant(), verdict.reason(), cause));
    }
    if (verdict instanceof Verdict.Invalid invalid) {
      Counterexample example = invalid.counterexample();
      String kind = example == null ? HISTORY : CLIENTS + example.unplaced().operation().f();
      return Optional.of(new Failure(kind, verdict.reason()));
    }
    return Optional.empty();
  }
}
