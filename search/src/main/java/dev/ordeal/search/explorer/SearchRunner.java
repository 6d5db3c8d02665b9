package dev.ordeal.search.explorer;

import dev.ordeal.environments.Liveness;
import dev.ordeal.environments.Liveness.OnStall;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.environments.simulated.jvm.ProgramWorld;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.runner.SelfDriven;
import dev.ordeal.runner.phases.Doubt;
import dev.ordeal.runner.scenario.RunOutcome;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.workload.settings.Durations;
import java.time.Duration;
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
  private final Confirmations repeats = new Confirmations(Durations.LONGEST);
  private final Confirmations waits;
  private final Shortcuts shortcuts;
  private final SuspectCheck suspects;

  private final Set<Thread> abortable = ConcurrentHashMap.newKeySet();
  private final Set<Thread> neededForPass = ConcurrentHashMap.newKeySet();
  private final Set<Thread> confirming = ConcurrentHashMap.newKeySet();

  /** Prepares a runner; {@code waits} limits the time that it spends on waiting out stalls. */
  SearchRunner(ShortcutCheck check, Confirmations waits) {
    this.waits = waits;
    this.check = check;
    this.suspects = new SuspectCheck(check);
    this.shortcuts = check.shortcuts();
  }

  /** Returns the time that all threads have spent on repeating suspects. */
  Duration timeOfRepeats() {
    return repeats.spent().plus(waits.spent());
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

  interface Work<T> {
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
   * Runs a trial without waiting for a late recovery. A wrong answer often follows a stall, and
   * then no run needs to wait.
   *
   * @param isDoubtful whether an outcome counts only once it has been checked without shortcuts
   */
  FirstRun run(Strategy.Choice trial, Predicate<RunOutcome> isDoubtful, SearchListener listener)
      throws TrialException {
    long begun = System.nanoTime();
    if (!SimEnvironment.runsJavaPrograms(trial.plan().target())) {
      RunOutcome seen =
          RunOutcome.unconfirmed(trial.plan(), trial.runner().apply(check.simulator()));
      return new FirstRun(trial, seen, Duration.ofNanos(System.nanoTime() - begun), () -> seen);
    }
    Sample sample = among(abortable, () -> first(trial, listener));
    return new FirstRun(
        trial,
        sample.outcome(),
        Duration.ofNanos(System.nanoTime() - begun),
        () -> confirmed(trial, sample, isDoubtful, listener));
  }

  private RunOutcome confirmed(
      Strategy.Choice trial,
      Sample sample,
      Predicate<RunOutcome> isDoubtful,
      SearchListener listener)
      throws TrialException {
    RunOutcome seen = sample.outcome();
    if (isExcused(trial, seen)) {
      return seen;
    }
    if (isDoubtful.test(seen)
        || shortcuts.doubtsStart(sample)
        || seen.run().filter(check.isAbandoned()).isPresent()) {
      if (seen.failure().isEmpty()) {
        return among(neededForPass, () -> check.outcome(sample, RunOutcome::unconfirmed, listener));
      }
      listener.suspected(trial.path(), seen);
      Work<RunOutcome> confirmation = () -> suspects.confirm(sample, isDoubtful, listener);
      return seen.isStall()
          ? examineStall(trial, seen, confirmation)
          : repeats.timing(confirmation);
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
          .hasSteps();
    } catch (TrialException e) {
      if (e.kind() == TrialException.Kind.INTERRUPTED) {
        throw e;
      }
      return false;
    }
  }

  /** A program that does not start in the JVM simulator gets its image's JVM, and no blame. */
  private Sample first(Strategy.Choice trial, SearchListener listener) throws TrialException {
    Optional<Sample> probe = shortcuts.failedProbe(trial.path());
    Sample sample = probe.isPresent() ? probe.get() : sample(trial, listener);
    if (sample.took(SearchShortcut.HOSTED_JAVA) && sample.outcome().run().isEmpty()) {
      Sample own =
          check.sample(
              trial,
              SearchShortcut.HOSTED_JAVA.without(sample.outcome().plan()),
              RunOutcome::unconfirmed);
      if (own.outcome().run().isPresent()) {
        shortcuts.stop(SearchShortcut.HOSTED_JAVA, trial.path(), listener);
      }
      return own;
    }
    return sample;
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
          || !SearchShortcut.HOSTED_JAVA.isIn(plan)
          || SelfDriven.of(plan).isPresent()) {
        throw e;
      }
      Sample own =
          check.sample(trial, SearchShortcut.HOSTED_JAVA.without(plan), RunOutcome::unconfirmed);
      shortcuts.stop(SearchShortcut.HOSTED_JAVA, trial.path(), listener);
      return own;
    }
    if (keeps) {
      shortcuts.stop(SearchShortcut.KEPT_CLASSES, trial.path(), listener);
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

  /** Waits for a late recovery, if an outcome is a stall that no stored run has waited out. */
  RunOutcome waitedOut(Strategy.Choice trial, RunOutcome seen, SearchListener listener)
      throws TrialException {
    return !suspects.takeAwaited(trial.path()) && seen.isStall()
        ? examineStall(trial, seen, () -> suspects.withMorePatience(trial, seen, listener))
        : seen;
  }

  boolean isExcused(Strategy.Choice trial, RunOutcome seen) {
    return seen.isStall()
        && check.isFixed().test(Liveness.ON_STALL.name())
        && Liveness.of(trial.plan().environment()).onStall() == OnStall.DOUBT;
  }

  /** Leaves a stall without a verdict if it is excused, or if the search ends first. */
  private RunOutcome examineStall(Strategy.Choice trial, RunOutcome seen, Work<RunOutcome> wait)
      throws TrialException {
    if (isExcused(trial, seen)) {
      return doubted(
          seen, Doubt.Kind.OTHER, "The cluster stalled, and onStall=doubt leaves that undecided.");
    }
    Work<RunOutcome> work =
        () ->
            needsDrawnWindow(trial, seen.plan())
                ? doubted(
                    seen,
                    Doubt.Kind.OTHER,
                    "The cluster stalled with the drawn TCP window, but not with the usual one. With --set window=%s that counts as a failure."
                        .formatted(seen.plan().environment().settings().get(WINDOW)))
                : wait.run();
    try {
      if (waits.hasTimeLeft()) {
        return waits.timing(() -> among(confirming, work));
      }
    } catch (TrialException e) {
      if (e.kind() != TrialException.Kind.INTERRUPTED) {
        throw e;
      }
    }
    return notAwaited(seen);
  }

  static RunOutcome notAwaited(RunOutcome seen) {
    return doubted(
        seen,
        Doubt.Kind.STALL_NOT_AWAITED,
        "The cluster stalled, and there was no time to rule out a late recovery. "
            + seen.run().orElseThrow().violations().get(0).violation().observed()
            + ".");
  }

  private boolean needsDrawnWindow(Strategy.Choice trial, TrialPlan plan) throws TrialException {
    if (!plan.environment().settings().containsKey(WINDOW) || check.isFixed().test(WINDOW)) {
      return false;
    }
    TrialPlan usual =
        plan.with(plan.environment().with(Map.of(WINDOW, ProgramWorld.DEFAULT.window())));
    return RunOutcome.unconfirmed(usual, trial.runner().apply(check.quick())).isValid();
  }

  private static RunOutcome doubted(RunOutcome stalled, Doubt.Kind kind, String why) {
    return RunOutcome.of(stalled.plan(), stalled.run().orElseThrow().doubted(new Doubt(kind, why)));
  }
}
