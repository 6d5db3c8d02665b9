package dev.ordeal.harness.explore;

import dev.ordeal.check.Verdict;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.drive.Doubt;
import dev.ordeal.harness.environment.Liveness.OnStall;
import dev.ordeal.harness.environment.jvm.ProgramWorld;
import dev.ordeal.harness.environment.sim.SimEnvironment;
import dev.ordeal.harness.runner.SelfDriven;
import dev.ordeal.harness.scenario.RunOutcome;
import dev.ordeal.harness.scenario.Scenario;
import dev.ordeal.harness.walk.WalkStep;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Runs the trials of a search cheaply: with {@link Shortcuts}, and without waiting for a late
 * recovery. A new failure must hold without these savings. Thread-safe.
 */
final class SearchRunner {
  private static final String WINDOW = "window";

  private final ShortcutCheck check;
  private final Shortcuts shortcuts;
  private final Set<Thread> abortable = ConcurrentHashMap.newKeySet();
  private final Set<Thread> neededForPass = ConcurrentHashMap.newKeySet();
  private final Set<Thread> confirming = ConcurrentHashMap.newKeySet();

  SearchRunner(ShortcutCheck check) {
    this.check = check;
    this.shortcuts = check.shortcuts();
  }

  /** Also aborts the comparisons that a pass needs. */
  synchronized void abortAll() {
    neededForPass.forEach(Thread::interrupt);
    abort();
  }

  /** Aborts the trials of Java programs that have shown no failure yet; each can take a minute. */
  synchronized void abort() {
    abortable.forEach(Thread::interrupt);
    abortWaiting();
  }

  /** Aborts the trials that wait for a late recovery, which takes minutes if the nodes are busy. */
  synchronized void abortWaiting() {
    confirming.forEach(Thread::interrupt);
  }

  private interface Work<T> {
    T run() throws TrialException;
  }

  private <T> T among(Set<Thread> threads, Work<T> work) throws TrialException {
    threads.add(Thread.currentThread());
    try {
      return work.run();
    } finally {
      synchronized (this) {
        threads.remove(Thread.currentThread());
        Thread.interrupted(); // An abort that came too late must not hit what follows a failure.
      }
    }
  }

  /**
   * Runs a trial without waiting for a late recovery.
   *
   * @param isDoubtful whether an outcome counts only once it has been checked without shortcuts
   */
  RunOutcome run(Strategy.Choice trial, Predicate<RunOutcome> isDoubtful, SearchListener listener)
      throws TrialException {
    if (!SimEnvironment.runsJavaPrograms(trial.plan().target())) {
      return RunOutcome.unconfirmed(trial.plan(), trial.runner().apply(check.simulator()));
    }
    Sample sample = among(abortable, () -> sample(trial, listener));
    RunOutcome seen = sample.outcome();
    if (isDoubtful.test(seen)
        || shortcuts.doubtsStart(sample)
        || seen.run().filter(check.isAbandoned()).isPresent()) {
      seen.failure().ifPresent(failure -> listener.suspected(trial.path(), failure));
      Work<RunOutcome> repeat = () -> check.outcome(sample, RunOutcome::unconfirmed, listener);
      if (seen.failure().isEmpty()) {
        return among(neededForPass, repeat);
      }
      return seen.isStall() ? examineStall(seen, repeat) : repeat.run();
    }
    shortcuts.add(sample);
    return seen;
  }

  /** Returns whether the cluster of a walk starts and takes a write. */
  boolean serves(TrialPlan plan) throws TrialException {
    Scenario write =
        new Scenario(plan, List.of(), List.of(), Optional.empty())
            .withSteps(List.of(new WalkStep.Write(plan.nodeNames())));
    try {
      return among(
              abortable,
              () ->
                  RunOutcome.unconfirmed(write.plan(), RunOutcome.Runner.of(write, check.quick())))
          .run()
          .filter(run -> !run.course().steps().isEmpty())
          .isPresent();
    } catch (TrialException e) {
      if (e.kind() == TrialException.Kind.INTERRUPTED) {
        throw e;
      }
      return false;
    }
  }

  private Sample sample(Strategy.Choice trial, SearchListener listener) throws TrialException {
    TrialPlan plan = shortcuts.applyTo(trial.plan());
    boolean keeps = shortcuts.newClassesSince().isEmpty();
    if (keeps) {
      try {
        return check.sample(trial, plan, RunOutcome::unconfirmed);
      } catch (TrialException e) {
        if (e.kind() == TrialException.Kind.INTERRUPTED) {
          throw e;
        }
      }
    }
    Sample fresh;
    try {
      fresh = check.sample(trial, plan, RunOutcome::unconfirmed, /* keepsClasses= */ false);
    } catch (TrialException e) {
      if (e.kind() == TrialException.Kind.INTERRUPTED
          || !JdkCheck.hosts(plan)
          || SelfDriven.of(plan).isPresent()) {
        throw e;
      }
      Sample own = check.sample(trial, JdkCheck.onOwnJvms(plan), RunOutcome::unconfirmed);
      shortcuts.stopHostingJava(trial.path(), listener);
      return own;
    }
    if (keeps) {
      shortcuts.stopKeepingClasses(trial.path(), listener);
    }
    return fresh;
  }

  /** Returns the outcome of an earlier run without shortcuts. */
  RunOutcome compare(Sample sample, boolean isNeeded, SearchListener listener)
      throws TrialException {
    return among(
        isNeeded ? neededForPass : abortable,
        () -> check.outcome(sample, RunOutcome::unconfirmed, listener));
  }

  /** Waits for a late recovery, if an outcome is a stall. */
  RunOutcome waitedOut(Strategy.Choice trial, RunOutcome seen, SearchListener listener)
      throws TrialException {
    return seen.isStall() ? examineStall(seen, () -> confirmed(trial, seen, listener)) : seen;
  }

  /** Leaves a stall without a verdict if the search ends first. */
  private RunOutcome examineStall(RunOutcome seen, Work<RunOutcome> work) throws TrialException {
    try {
      return among(confirming, work);
    } catch (TrialException e) {
      if (e.kind() != TrialException.Kind.INTERRUPTED) {
        throw e;
      }
      return doubted(
          seen,
          Doubt.Kind.STALL_NOT_AWAITED,
          "The cluster stalled, and the search ended before a late recovery was ruled out. "
              + seen.run().orElseThrow().violations().get(0).violation().observed()
              + ".");
    }
  }

  private RunOutcome confirmed(Strategy.Choice trial, RunOutcome seen, SearchListener listener)
      throws TrialException {
    TrialPlan plan = seen.plan();
    listener.note(
        trial.path(), "the cluster stalled; running it again with ten times the patience");
    Object window = plan.environment().settings().get(WINDOW);
    if (window != null && !check.isFixed().test(WINDOW)) {
      TrialPlan usual =
          plan.with(plan.environment().with(Map.of(WINDOW, ProgramWorld.DEFAULT.window())));
      if (RunOutcome.unconfirmed(usual, trial.runner().apply(check.quick()))
          .run()
          .filter(run -> run.verdict().status() == Verdict.Status.VALID)
          .isPresent()) {
        return doubted(
            seen,
            Doubt.Kind.OTHER,
            "The cluster stalled with the drawn TCP window, but not with the usual one. With --set window="
                + window
                + " that counts as a failure.");
      }
    }
    Sample sample = check.sample(trial, plan, RunOutcome::of);
    RunOutcome waited = sample.outcome();
    List<String> late = waited.run().map(run -> run.course().lateRecoveries()).orElse(List.of());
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

  private static RunOutcome doubted(RunOutcome stalled, Doubt.Kind kind, String why) {
    return RunOutcome.of(stalled.plan(), stalled.run().orElseThrow().doubted(new Doubt(kind, why)));
  }
}
