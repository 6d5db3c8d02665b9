package dev.ordeal.search.explorer;

import dev.ordeal.environments.Liveness.OnStall;
import dev.ordeal.environments.Trace;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.RunOutcome;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** Runs a suspected failure again, to see whether it counts. Thread-safe. */
final class SuspectCheck {
  private final ShortcutCheck check;
  private final Set<SeedPath> awaited = ConcurrentHashMap.newKeySet();

  SuspectCheck(ShortcutCheck check) {
    this.check = check;
  }

  /** Returns whether {@link #confirm} has waited out a trial's stall, and forgets it. */
  boolean takeAwaited(SeedPath path) {
    return awaited.remove(path);
  }

  /**
   * One run without shortcuts usually decides. Only if it disagrees is each shortcut examined by
   * itself.
   */
  RunOutcome confirm(Sample sample, Predicate<RunOutcome> isNew, SearchListener listener)
      throws TrialException {
    RunOutcome seen = sample.outcome();
    Failure failure = seen.failure().orElseThrow();
    TrialPlan exact = check.planToConfirm(sample);
    Optional<RunOutcome> again = repeat(sample, exact, listener);
    if (again.flatMap(RunOutcome::failure).filter(other -> replaces(other, failure)).isPresent()
        && !again.get().shows(failure)
        && isNew.test(again.get())) {
      listener.note(sample.trial().path(), "failed in another way without shortcuts");
      return check.onOwnJvms(sample.under(exact), again.get(), RunOutcome::of, listener);
    }
    // Without slowed polling a walk takes another course, which often misses a real failure.
    if (again.isPresent()
        && !decides(again.get(), failure)
        && sample.trial().path().kind() != SeedPath.Kind.CELL
        && SearchShortcut.WORLD.isIn(seen.plan())
        && !SearchShortcut.WORLD.isIn(exact)
        && !isCausedByShortcuts(sample, failure, listener)) {
      again = repeat(sample, seen.plan(), listener);
    }
    if (again.isEmpty() || !decides(again.get(), failure)) {
      return check.outcome(sample, RunOutcome::unconfirmed, listener);
    }
    if (!again.get().shows(failure)) {
      return again.get();
    }
    awaited.add(sample.trial().path());
    RunOutcome checked =
        check.onOwnJvms(sample.under(again.get().plan()), seen, RunOutcome::of, listener);
    return checked.equals(seen) ? again.get() : checked;
  }

  /**
   * Each variant is as long as the suspect's trial, so a search can stand still for minutes here.
   */
  private boolean isCausedByShortcuts(Sample sample, Failure failure, SearchListener listener)
      throws TrialException {
    listener.note(
        sample.trial().path(),
        "the failure did not repeat without shortcuts; running several variants of the trial to see whether a shortcut caused it");
    return check.dependence(SearchShortcut.WORLD::without, sample.outcome().scenario(), failure)
        == ShortcutCheck.Dependence.NEEDED;
  }

  /** Returns whether a repeat shows the suspect, or that its stall was a late recovery. */
  private static boolean decides(RunOutcome again, Failure suspect) {
    return again.shows(suspect)
        || (suspect.isStall() && again.failure().isEmpty() && !lateRecoveries(again).isEmpty());
  }

  /** Returns whether another failure is at least as severe as the suspect. */
  static boolean replaces(Failure other, Failure suspect) {
    return !suspect.isLasting()
        && (suspect.isWrongAnswer() ? other.isWrongAnswer() : !other.isStall());
  }

  /** Has the listener store a run with new classes, which waits out a stall. */
  private Optional<RunOutcome> repeat(Sample sample, TrialPlan plan, SearchListener listener)
      throws TrialException {
    RunOutcome seen = sample.outcome();
    SeedPath path = sample.trial().path();
    if (seen.run().isEmpty()) {
      return Optional.empty();
    }
    boolean hasSameCourse = !seen.isStall() && sample.under(plan).used().equals(sample.used());
    Optional<Trace> trace =
        hasSameCourse ? seen.run().map(SimulatedTrial::trace) : Optional.empty();
    Optional<RunOutcome> again =
        listener.repeat(path, seen, plan, trace).map(SearchListener.Repeat::outcome);
    if (again.isPresent()) {
      lateRecoveries(again.get()).forEach(words -> listener.note(path, words));
      if (hasSameCourse
          && again.get().failure().isPresent()
          && !trace.equals(again.get().run().map(SimulatedTrial::trace))) {
        check.shortcuts().stop(SearchShortcut.KEPT_CLASSES, path, listener);
      }
    }
    return again;
  }

  private static List<String> lateRecoveries(RunOutcome outcome) {
    return outcome.run().map(run -> run.course().lateRecoveries()).orElse(List.of());
  }

  RunOutcome withMorePatience(Strategy.Choice trial, RunOutcome seen, SearchListener listener)
      throws TrialException {
    listener.note(
        trial.path(), "the cluster stalled; running it again with ten times the patience");

    Sample sample = check.sample(trial, seen.plan(), RunOutcome::of);
    RunOutcome waited = sample.outcome();
    List<String> late = lateRecoveries(waited);
    late.forEach(words -> listener.note(trial.path(), words));
    if (late.isEmpty() && waited.shows(seen.failure().orElseThrow())) {
      listener.note(
          trial.path(), waited.run().orElseThrow().violations().get(0).violation().observed());
      return check.onOwnJvms(sample, seen.onStall(OnStall.FAIL), RunOutcome::of, listener);
    }
    return waited.failure().isPresent()
        ? check.onOwnJvms(
            sample, check.onSameJvms(sample, RunOutcome::of, listener), RunOutcome::of, listener)
        : waited;
  }
}
