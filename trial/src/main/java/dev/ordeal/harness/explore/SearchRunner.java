package dev.ordeal.harness.explore;

import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.drive.Doubt;
import dev.ordeal.harness.environment.Liveness.OnStall;
import dev.ordeal.harness.environment.Trace;
import dev.ordeal.harness.environment.jvm.ProgramWorld;
import dev.ordeal.harness.environment.sim.SimEnvironment;
import dev.ordeal.harness.runner.SelfDriven;
import dev.ordeal.harness.runner.SimulatedTrial;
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
  private final Confirmations confirmations;
  private final Shortcuts shortcuts;

  /** The trials whose stall has been waited out. */
  private final Set<SeedPath> awaited = ConcurrentHashMap.newKeySet();

  private final Set<Thread> abortable = ConcurrentHashMap.newKeySet();
  private final Set<Thread> neededForPass = ConcurrentHashMap.newKeySet();
  private final Set<Thread> confirming = ConcurrentHashMap.newKeySet();

  SearchRunner(ShortcutCheck check, Confirmations confirmations) {
    this.confirmations = confirmations;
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
   * Runs a trial without waiting for a late recovery.
   *
   * @param isDoubtful whether an outcome counts only once it has been checked without shortcuts
   */
  RunOutcome run(Strategy.Choice trial, Predicate<RunOutcome> isDoubtful, SearchListener listener)
      throws TrialException {
    if (!SimEnvironment.runsJavaPrograms(trial.plan().target())) {
      return RunOutcome.unconfirmed(trial.plan(), trial.runner().apply(check.simulator()));
    }
    Sample sample = among(abortable, () -> first(trial, listener));
    RunOutcome seen = sample.outcome();
    if (isDoubtful.test(seen)
        || shortcuts.doubtsStart(sample)
        || seen.run().filter(check.isAbandoned()).isPresent()) {
      if (seen.failure().isEmpty()) {
        return among(neededForPass, () -> check.outcome(sample, RunOutcome::unconfirmed, listener));
      }
      listener.suspected(trial.path(), seen);
      return seen.isStall()
          ? examineStall(seen, () -> confirm(sample, listener))
          : confirmations.timing(() -> confirm(sample, listener));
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

  /**
   * One run without shortcuts usually decides. Only if it disagrees is each shortcut examined by
   * itself.
   */
  private RunOutcome confirm(Sample sample, SearchListener listener) throws TrialException {
    RunOutcome seen = sample.outcome();
    Strategy.Choice trial = sample.trial();
    if (seen.run().isEmpty()) {
      return check.outcome(sample, RunOutcome::unconfirmed, listener);
    }
    Optional<RunOutcome> excused = seen.isStall() ? excusedByWindow(trial, seen) : Optional.empty();
    if (excused.isPresent()) {
      return excused.get();
    }
    // A cell is not shrunk, and in its scenario a shortcut could hide a later fix. A whole walk
    // costs too much on the image's JVM.
    boolean isCell = trial.path().kind() == SeedPath.Kind.CELL;
    TrialPlan plan = seen.plan();
    boolean hasSameCourse = !seen.isStall();
    for (SearchShortcut each : SearchShortcut.allowedBy(plan)) {
      if (!check.isFixed(each)
          && (isCell || (sample.took(each) && each != SearchShortcut.HOSTED_JAVA))) {
        plan = each.without(plan);
        hasSameCourse &= !sample.took(each);
      }
    }
    return confirmWith(plan, hasSameCourse, sample, listener);
  }

  private RunOutcome confirmWith(
      TrialPlan plan, boolean hasSameCourse, Sample sample, SearchListener listener)
      throws TrialException {
    RunOutcome seen = sample.outcome();
    Strategy.Choice trial = sample.trial();
    Optional<Trace> trace =
        hasSameCourse ? seen.run().map(SimulatedTrial::trace) : Optional.empty();
    Optional<SearchListener.Repeat> second = listener.repeat(trial.path(), seen, plan, trace);
    List<String> late =
        second
            .flatMap(each -> each.outcome().run())
            .map(run -> run.course().lateRecoveries())
            .orElse(List.of());
    late.forEach(words -> listener.note(trial.path(), words));
    if (second.isPresent() && second.get().outcome().shows(seen.failure().orElseThrow())) {
      RunOutcome again = second.get().outcome();
      awaited.add(trial.path());
      if (hasSameCourse && !trace.equals(again.run().map(SimulatedTrial::trace))) {
        shortcuts.stop(SearchShortcut.KEPT_CLASSES, trial.path(), listener);
      }
      RunOutcome checked =
          SearchShortcut.HOSTED_JAVA.isIn(plan)
              ? check.onOwnJvms(sample, seen, RunOutcome::of, listener)
              : seen;
      return checked.equals(seen) ? again : checked;
    }
    if (seen.isStall() && !late.isEmpty() && second.get().outcome().failure().isEmpty()) {
      return second.get().outcome();
    }
    // Without slowed polling a walk takes another course, on which a real failure often does not
    // show.
    boolean needsItsTiming =
        second.isPresent()
            && trial.path().kind() != SeedPath.Kind.CELL
            && sample.took(SearchShortcut.WORLD)
            && SearchShortcut.WORLD.isIn(seen.plan())
            && !SearchShortcut.WORLD.isIn(plan)
            && check.dependence(
                    SearchShortcut.WORLD::without, seen.scenario(), seen.failure().orElseThrow())
                != ShortcutCheck.Dependence.NEEDED;
    return needsItsTiming
        ? confirmWith(seen.plan(), !seen.isStall(), sample, listener)
        : check.outcome(sample, RunOutcome::unconfirmed, listener);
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

  /** Waits for a late recovery, if an outcome is a stall. */
  RunOutcome waitedOut(Strategy.Choice trial, RunOutcome seen, SearchListener listener)
      throws TrialException {
    return !awaited.remove(trial.path()) && seen.isStall()
        ? examineStall(seen, () -> confirmed(trial, seen, listener))
        : seen;
  }

  /** Leaves a stall without a verdict if the search ends first. */
  private RunOutcome examineStall(RunOutcome seen, Work<RunOutcome> work) throws TrialException {
    try {
      if (confirmations.hasTimeLeft()) {
        return confirmations.timing(() -> among(confirming, work));
      }
    } catch (TrialException e) {
      if (e.kind() != TrialException.Kind.INTERRUPTED) {
        throw e;
      }
    }
    return doubted(
        seen,
        Doubt.Kind.STALL_NOT_AWAITED,
        "The cluster stalled, and there was no time to rule out a late recovery. "
            + seen.run().orElseThrow().violations().get(0).violation().observed()
            + ".");
  }

  /** A stall that needs a drawn TCP window is no failure. */
  private Optional<RunOutcome> excusedByWindow(Strategy.Choice trial, RunOutcome seen)
      throws TrialException {
    TrialPlan plan = seen.plan();
    Object window = plan.environment().settings().get(WINDOW);
    if (window == null || check.isFixed().test(WINDOW)) {
      return Optional.empty();
    }
    TrialPlan usual =
        plan.with(plan.environment().with(Map.of(WINDOW, ProgramWorld.DEFAULT.window())));
    return RunOutcome.unconfirmed(usual, trial.runner().apply(check.quick())).isValid()
        ? Optional.of(
            doubted(
                seen,
                Doubt.Kind.OTHER,
                "The cluster stalled with the drawn TCP window, but not with the usual one. With --set window="
                    + window
                    + " that counts as a failure."))
        : Optional.empty();
  }

  private RunOutcome confirmed(Strategy.Choice trial, RunOutcome seen, SearchListener listener)
      throws TrialException {
    Optional<RunOutcome> excused = excusedByWindow(trial, seen);
    if (excused.isPresent()) {
      return excused.get();
    }
    TrialPlan plan = seen.plan();
    listener.note(
        trial.path(), "the cluster stalled; running it again with ten times the patience");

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
