package dev.ordeal.runner;

import dev.ordeal.check.Budget;
import dev.ordeal.check.Findings;
import dev.ordeal.check.KeyedChecker;
import dev.ordeal.check.SucceededOperations;
import dev.ordeal.check.Verdict;
import dev.ordeal.check.anomaly.Anomaly;
import dev.ordeal.check.explain.Phrases;
import dev.ordeal.environments.ObservedViolation;
import dev.ordeal.history.History;
import dev.ordeal.history.JsonlHistory;
import dev.ordeal.history.KeyGroups;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.runner.phases.Doubt;
import dev.ordeal.runner.phases.FaultEffects;
import dev.ordeal.workload.Workload;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Decides a trial by what clients saw, and by the invariants that the target was seen to violate
 * inside. One violated invariant makes the trial invalid, whatever clients saw.
 */
final class TrialVerdicts {
  /** The heap for each event of a group of keys; half of it is for the search. */
  private static final long BYTES_PER_EVENT = 200;

  private TrialVerdicts() {}

  /** Decides a trial whose history is in memory. */
  static Verdict of(TrialScript script, History history, Course course, Budget budget) {
    Workload workload = script.workload();
    SucceededOperations succeeded = new SucceededOperations();
    FaultEffects faults = new FaultEffects(script.hasFaults());
    Writes writes = new Writes(workload);
    history.events().forEach(succeeded::accept);
    history.events().forEach(faults::accept);

    history.events().forEach(writes::accept);

    Verdict checked = workload.checker().check(history, budget);
    Verdict seen =
        LostWrites.canTell(script, checked) ? LostWrites.named(checked, history) : checked;

    return of(
        workload,
        proven(seen, succeeded, writes, faults, workload),
        course.violations(),
        course.typedDoubts());
  }

  /**
   * Decides what clients saw. If each key can be checked by itself, only some of the keys are in
   * memory at a time.
   *
   * @param history the file with the history
   */
  static Verdict ofClients(TrialScript script, Path history, Budget budget) throws IOException {
    Workload workload = script.workload();
    if (!(workload.checker() instanceof KeyedChecker checker)) {
      return of(script, JsonlHistory.read(history), Course.of(List.of()), budget);
    }
    SucceededOperations succeeded = new SucceededOperations();
    FaultEffects faults = new FaultEffects(script.hasFaults());
    Writes writes = new Writes(workload);
    try {

      KeyGroups groups =
          KeyGroups.of(
              history,
              eventsMax(),
              event -> {
                succeeded.accept(event);
                writes.accept(event);
              },
              faults::accept);

      Verdict checked = checker.checkGroups(groups, budget);
      Verdict seen =
          LostWrites.canTell(script, checked)
              ? LostWrites.named(checked, JsonlHistory.read(history))
              : checked;
      return proven(seen, succeeded, writes, faults, workload);

    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /** Returns whether too few operations have succeeded for a history to prove anything. */
  static boolean hasFewSuccesses(Workload workload, History history) {
    SucceededOperations succeeded = new SucceededOperations();
    Writes writes = new Writes(workload);
    history.events().forEach(succeeded::accept);
    history.events().forEach(writes::accept);
    return succeeded.missing(workload.evidence()).or(writes::missing).isPresent();
  }

  private static int eventsMax() {
    return (int) Math.min(Integer.MAX_VALUE, Runtime.getRuntime().maxMemory() / BYTES_PER_EVENT);
  }

  /**
   * Adds the violations seen inside, and the runner's doubts, to the verdict on what clients saw.
   */
  static Verdict of(
      Workload workload, Verdict seen, List<ObservedViolation> violations, List<Doubt> doubts) {
    if (!violations.isEmpty()) {
      return with(violations.get(0), seen, workload);
    }
    if (seen.status() == Verdict.Status.UNKNOWN
        && !doubts.isEmpty()
        && (doubts.get(0).kind().endsTrial() || doubts.get(0).kind() == Doubt.Kind.SLOW_CLIENT)) {
      return new Verdict.Unknown(Secrets.masked(doubts.get(0).words()) + " " + seen.reason());
    }
    return seen.status() == Verdict.Status.VALID && !doubts.isEmpty()
        ? new Verdict.Unknown(
            Secrets.masked(doubts.get(0).words()) + " Clients saw nothing wrong: " + seen.reason())
        : seen;
  }

  private static Verdict proven(
      Verdict seen,
      SucceededOperations succeeded,
      Writes writes,
      FaultEffects faults,
      Workload workload) {
    Optional<String> missing =
        succeeded.missing(workload.evidence()).or(writes::missing).or(faults::missing);
    // A checker that sees only groups of keys cannot name the most common error.
    boolean vague = missing.isPresent() && missing.get().startsWith(seen.reason());
    return vague || (seen.status() == Verdict.Status.VALID && missing.isPresent())
        ? new Verdict.Unknown(missing.get())
        : seen;
  }

  private static Verdict with(ObservedViolation violation, Verdict seen, Workload workload) {
    Findings findings = seen.findings();
    Verdict.Invalid inside = inside(violation);
    Verdict.Invalid clients = seen instanceof Verdict.Invalid invalid ? invalid : null;
    return new Verdict.Invalid(
        reason(inside, seen),
        new Findings(
            "invariants+" + workload.name(),
            findings.model(),
            findings.engine(),
            findings.failedCas(),
            findings.operations(),
            findings.indeterminate(),
            findings.millis(),
            findings.keys(),
            List.of(inside, seen)),
        clients == null ? null : clients.counterexample(),
        clients == null ? inside.anomaly() : clients.anomaly());
  }

  /** What a client saw comes first, if it saw anything wrong. */
  private static String reason(Verdict inside, Verdict seen) {
    return switch (seen.status()) {
      case INVALID -> seen.reason() + " Inside: " + inside.reason();
      case UNKNOWN -> inside.reason() + " What clients saw proves nothing: " + seen.reason();
      case VALID -> inside.reason() + " Clients saw nothing wrong: " + seen.reason();
    };
  }

  private static Verdict.Invalid inside(ObservedViolation violation) {
    String headline =
        "Invariant violated ("
            + violation.violation().invariant()
            + ")"
            + when(violation)
            + ": "
            + sentence(violation.violation().observed());
    return new Verdict.Invalid(
        headline + " The invariant: " + sentence(violation.violation().rule()),
        Findings.NONE,
        null,
        new Anomaly("invariant violated", headline, List.of()));
  }

  private static String when(ObservedViolation violation) {
    if (violation.event() == 0) {
      return "";
    }
    return violation.timeNanos() < 0
        ? " before the trial began"
        : " at " + Phrases.seconds(violation.timeNanos());
  }

  private static String sentence(String words) {
    return Secrets.masked(words.endsWith(".") ? words : words + ".");
  }
}
