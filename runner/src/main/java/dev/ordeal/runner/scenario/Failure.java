package dev.ordeal.runner.scenario;

import dev.ordeal.check.Counterexample;
import dev.ordeal.check.Verdict;
import dev.ordeal.check.anomaly.Anomaly;
import dev.ordeal.environments.ObservedViolation;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.target.Violation;
import dev.ordeal.history.History;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.runner.LostWrites;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.phases.CopyComparison;
import dev.ordeal.runner.phases.LivenessFailure;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * The failure of a trial. Two relations compare failures everywhere: {@link #isLike} finds
 * duplicates, and {@link #isShownBy} says whether another trial reproduces one.
 *
 * @param kind the invariant that was violated first, or {@code nonlinearizable-} and the function
 *     of the operation without a valid linearization point, or {@code wrong-history}
 * @param words a description in one line
 * @param cause tells failures of one kind apart: the anomaly of a wrong answer, or the words of an
 *     exception; may be empty
 */
public record Failure(String kind, String words, String cause) {
  /** The kind for a panic or a fatal signal of a Linux program. */
  public static final String CRASH = "crash";

  private static final String CLIENTS = "nonlinearizable-";

  /** The kind for workloads that are not about linearizability. */
  static final String HISTORY = "wrong-history";

  private static final String LOST = "lost";
  private static final String LOST_DELETION = "lost deletion";

  private static final Set<String> LOSSES =
      Set.of("lost write", "lost element", "lost elements", "lost message");

  /** Losses that keep their own name as their cause. */
  private static final Set<String> LOST_CHANGES = Set.of(LOST_DELETION, "lost overwrite");

  /** Which of these a missing write shows as depends on the operations that happen to follow it. */
  private static final Set<String> MISSED_WRITES =
      Set.of(LOST, Anomaly.STALE_REPLICA, "stale read", "stale compare-and-set", "lost update");

  /** The kinds whose sentence quotes the program. */
  private static final List<String> QUOTING =
      List.of(LivenessFailure.CANNOT_START, "assert", "deadlock", "spin", CRASH);

  /** Orders failures by what became of a confirmed write, the mildest first. */
  public static final Comparator<Failure> BY_HARM =
      Comparator.comparing(Failure::isLoss).thenComparing(Failure::isLasting);

  /** Masks the secrets that a program's words may hold. */
  public Failure {
    words = Secrets.maskedName(words);
    cause = Secrets.maskedName(cause);
  }

  /** Creates a failure that only its kind tells from others. */
  public Failure(String kind, String words) {
    this(kind, words, "");
  }

  /** Returns whether one is a duplicate of the other, as far as that can be seen from outside. */
  public boolean isLike(Failure other) {
    return kind.equals(other.kind) && cause.equals(other.cause);
  }

  /**
   * Returns whether a trial with the other failure reproduces this one. A stale read is often a
   * lost write that later faults have mended, so a loss reproduces it, but not the other way round.
   */
  public boolean isShownBy(Failure other) {
    if (missesWrite() && other.missesWrite() && !cause.equals(LOST_DELETION)) {
      return !isWorseThan(other) && !(isLoss() && other.cause.equals(LOST_DELETION));
    }
    return kind.equals(other.kind) && (cause.isEmpty() || cause.equals(other.cause));
  }

  /**
   * Returns whether a scenario that expects the other failure still fails in its way. Stored
   * scenarios expect a loss also where only some replicas lack the write.
   */
  public boolean meets(Failure expected) {
    return expected.isShownBy(this) || (expected.isLoss() && cause.equals(Anomaly.STALE_REPLICA));
  }

  /** A loss is worse than a replica that stays stale, and that is worse than all else. */
  public boolean isWorseThan(Failure other) {
    return BY_HARM.compare(this, other) > 0;
  }

  private boolean missesWrite() {
    return isWrongAnswer() && (isLoss() || MISSED_WRITES.contains(cause));
  }

  /** Returns its name as on its page, such as {@code lost write} or {@code no-answer}. */
  public String name() {
    int colon = words.indexOf(':');
    return isWrongAnswer() && !cause.isEmpty() && colon > 0
        ? words.substring(0, colon).toLowerCase(Locale.ROOT)
        : kind;
  }

  /** Returns its kind and cause, as a scenario expects them. */
  public String expectation() {
    return cause.isEmpty() ? kind : kind + ": " + cause;
  }

  /** Returns whether it rests on how long the trial waited for an answer. */
  public boolean isStall() {
    return LivenessFailure.isStall(kind);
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

  /** Returns what a warning of a stack is under the setting {@code strict}. */
  public static Failure ofWarning(Diagnosis warning) {
    return new Failure(HISTORY, warning.asWarning(), warning.group());
  }

  /** Returns whether failures of this kind are found by the checker, not by an invariant. */
  static boolean isOfClients(String kind) {
    return kind.startsWith(CLIENTS) || kind.equals(HISTORY);
  }

  /** Returns the failure of a trial; empty if it passed. */
  public static Optional<Failure> of(SimulatedTrial trial) {
    return of(trial.violations(), trial.verdict());
  }

  /** Returns the failure of a trial in any environment; empty if it passed. */
  public static Optional<Failure> of(
      List<ObservedViolation> violations, Verdict verdict, History history) {
    Verdict clients = violations.isEmpty() ? verdict : ofClients(verdict);
    return of(violations, verdict)
        .filter(failure -> !failure.isWrongAnswer())
        .or(() -> of(List.of(), LostWrites.named(clients, history)));
  }

  /** Returns the part about the history, of the verdict of a trial that violated an invariant. */
  private static Verdict ofClients(Verdict verdict) {
    List<Verdict> parts = verdict.findings().parts();
    return parts.isEmpty() ? verdict : parts.get(parts.size() - 1);
  }

  /** Leaves out the refused call that the cause of a crash has in scenarios of earlier releases. */
  static String withoutExcuse(String cause) {
    return cause.replaceFirst(
        "perhaps since the simulation refuses .*? ?(?=([^\\s,]+ )?(was killed by|ended with:))",
        "");
  }

  /**
   * Leaves out what a service has printed before an exit that no restart mends. Releases and
   * environments quote different lines of it, and earlier scenarios still have theirs.
   */
  static String withoutQuote(String cause) {
    return cause.replaceFirst(
        "^(no recovery, (\\S+ )?(stays down after|crashed with) exit code).*", "$1");
  }

  /** Leaves out paths and numbers, also hexadecimal ones. */
  public static String withoutNumbers(String message) {
    return Secrets.maskedName(message)
        .replaceAll("\\S*[\\d/]\\S*|\\b[a-f]+\\b\\S*", "")
        .replaceAll("\\s+", " ")
        .strip();
  }

  /** Returns whether no node returned a confirmed write after all faults had ended. */
  public boolean isLoss() {
    return cause.equals(LOST) || LOST_CHANGES.contains(cause);
  }

  /** Returns whether some node still lacked a confirmed write after all faults had ended. */
  public boolean isLasting() {
    return isLoss() || cause.equals(Anomaly.STALE_REPLICA);
  }

  /** Returns whether clients got a wrong answer. */
  public boolean isWrongAnswer() {
    return isOfClients(kind);
  }

  /** Returns the failure of a trial with these invariant violations and this verdict. */
  public static Optional<Failure> of(List<ObservedViolation> violations, Verdict verdict) {
    if (!violations.isEmpty()) {
      Violation first = violations.get(0).violation();
      Verdict clients = ofClients(verdict);
      // A wrong answer is worse than these, and must not hide behind them.
      boolean ofProgram =
          LivenessFailure.isOne(first.invariant())
              || QUOTING.contains(first.invariant())
              || first.invariant().equals(CopyComparison.COPIES_DIFFER);
      if (ofProgram && clients.status() == Verdict.Status.INVALID) {
        return of(List.of(), clients);
      }
      // An assert often has no message, so its method must not go with its line number.
      String observed =
          first.invariant().equals("assert")
              ? first.observed().replaceFirst(":\\d+", "")
              : LivenessFailure.withLastWordsOnly(first.observed());
      String cause = QUOTING.contains(first.invariant()) ? withoutNumbers(observed) : "";
      return Optional.of(new Failure(first.invariant(), verdict.reason(), cause));
    }
    if (verdict instanceof Verdict.Invalid invalid) {
      Counterexample example = invalid.counterexample();
      String kind = example == null ? HISTORY : CLIENTS + example.unplaced().operation().f();
      String anomaly = invalid.anomaly() == null ? "" : invalid.anomaly().kind();
      return Optional.of(
          new Failure(
              kind, verdict.reason(), LOSSES.contains(anomaly) ? LOST : withoutQuote(anomaly)));
    }
    return Optional.empty();
  }
}
