package dev.ordeal.harness.explore;

import dev.ordeal.check.Verdict;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.harness.environment.Liveness.OnStall;
import dev.ordeal.harness.environment.Trace;
import dev.ordeal.harness.environment.jvm.ProgramWorld;
import dev.ordeal.harness.environment.sim.SimEnvironment;
import dev.ordeal.harness.runner.SimulatedTrial;
import dev.ordeal.harness.runner.TrialSimulator;
import dev.ordeal.harness.scenario.Failure;
import dev.ordeal.harness.scenario.RunOutcome;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * Runs the trials of a search cheaply: with kept classes, and without waiting for a late recovery.
 * A new failure must hold without both savings. Thread-safe.
 */
final class SearchRunner {
  /** Now and then a passing trial runs again too, since kept classes could hide failures. */
  private static final long COMPARE_EVERY = 200;

  private static final String WINDOW = "window";

  private final TrialSimulator simulator;
  private final Predicate<String> isFixed;
  private final AtomicLong trials = new AtomicLong();
  private final Set<Thread> abortable = ConcurrentHashMap.newKeySet();
  private final Set<Thread> confirming = ConcurrentHashMap.newKeySet();
  private volatile Optional<SeedPath> newClassesSince = Optional.empty();

  SearchRunner(Predicate<String> isFixed, TrialSimulator simulator) {
    this.simulator = simulator;
    this.isFixed = isFixed;
  }

  /** Returns the trial whose two runs differed; all later ones load new classes. */
  Optional<SeedPath> newClassesSince() {
    return newClassesSince;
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

  private interface Work {
    RunOutcome run() throws TrialException;
  }

  private RunOutcome among(Set<Thread> threads, Work work) throws TrialException {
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

  /** Runs a trial; if its failure is a new stall, it waits for a late recovery. */
  RunOutcome run(Strategy.Choice trial, Predicate<Failure> isNew, SearchListener listener)
      throws TrialException {
    RunOutcome seen = runAbortably(trial);
    if (!seen.isStall() || !isNew.test(seen.failure().orElseThrow())) {
      return seen;
    }
    try {
      return among(confirming, () -> confirmed(trial, seen, listener));
    } catch (TrialException e) {
      if (e.kind() != TrialException.Kind.INTERRUPTED) {
        throw e;
      }
      return doubted(
          seen,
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
    if (window != null && !isFixed.test(WINDOW)) {
      TrialPlan usual =
          plan.with(plan.environment().with(Map.of(WINDOW, ProgramWorld.DEFAULT.window())));
      if (RunOutcome.unconfirmed(usual, trial.runner().apply(quick()))
          .run()
          .filter(run -> run.verdict().status() == Verdict.Status.VALID)
          .isPresent()) {
        return doubted(
            seen,
            "The cluster stalled with the drawn TCP window, but not with the usual one. With --set window="
                + window
                + " that counts as a failure.");
      }
    }
    RunOutcome waited = RunOutcome.of(plan, trial.runner().apply(quick()));
    List<String> late = waited.run().map(run -> run.course().lateRecoveries()).orElse(List.of());
    late.forEach(words -> listener.note(trial.path(), words));
    if (late.isEmpty() && waited.shows(seen.failure().orElseThrow())) {
      listener.note(
          trial.path(), waited.run().orElseThrow().violations().get(0).violation().observed());
      return seen.onStall(OnStall.FAIL);
    }
    return waited;
  }

  private static RunOutcome doubted(RunOutcome stalled, String why) {
    return RunOutcome.of(
        stalled.plan(), stalled.run().orElseThrow().judged(new Verdict.Unknown(why)));
  }

  private TrialSimulator quick() {
    return newClassesSince.isEmpty() ? simulator.keepingClasses() : simulator;
  }

  private RunOutcome runAbortably(Strategy.Choice trial) throws TrialException {
    if (!SimEnvironment.runsJavaPrograms(trial.plan().target())) {
      return RunOutcome.unconfirmed(trial.plan(), trial.runner().apply(simulator));
    }
    return among(abortable, () -> runWithKeptClasses(trial));
  }

  private RunOutcome runWithKeptClasses(Strategy.Choice trial) throws TrialException {
    Optional<Trace> kept = Optional.empty();
    try {
      RunOutcome seen = RunOutcome.unconfirmed(trial.plan(), trial.runner().apply(quick()));
      if (seen.failure().isPresent()
          || newClassesSince.isPresent()
          || trials.incrementAndGet() % COMPARE_EVERY != 0) {
        return seen;
      }
      kept = trace(seen);
    } catch (TrialException e) {
      if (e.kind() == TrialException.Kind.INTERRUPTED) {
        throw e;
      }
    }
    return compared(
        trial.path(), kept, RunOutcome.unconfirmed(trial.plan(), trial.runner().apply(simulator)));
  }

  /** Reports a new failure, and returns the outcome of its trial with new classes. */
  RunOutcome repeat(Strategy.Choice trial, RunOutcome seen, SearchListener listener)
      throws TrialException, IOException {
    Optional<TrialResult> stored = listener.seen(trial.path(), seen);
    Optional<Trace> trace = stored.flatMap(TrialResult::trace);
    if (!SimEnvironment.runsJavaPrograms(seen.plan().target())
        || (trace.isPresent() && trace.equals(trace(seen)))) {
      return seen;
    }
    // A failure with new classes is real, even if its program does not repeat it.
    boolean isReal =
        newClassesSince.isPresent()
            || stored.filter(run -> run.verdict().status() == Verdict.Status.INVALID).isPresent();
    RunOutcome again =
        compared(
            trial.path(), trace(seen), RunOutcome.of(seen.plan(), trial.runner().apply(simulator)));
    if (again.failure().isPresent()) {
      if (!trace(again).equals(trace(seen))) {
        listener.seen(trial.path(), again);
      }
      return again;
    }
    if (isReal) {
      listener.note(trial.path(), "the trial does not repeat from its seed");
      return seen;
    }
    listener.note(
        trial.path(), "that failure did not repeat with newly loaded classes, and does not count");
    return again;
  }

  private RunOutcome compared(SeedPath path, Optional<Trace> kept, RunOutcome again) {
    if (!kept.equals(trace(again)) && newClassesSince.isEmpty()) {
      newClassesSince = Optional.of(path);
    }
    return again;
  }

  private static Optional<Trace> trace(RunOutcome outcome) {
    return outcome.run().map(SimulatedTrial::trace);
  }
}
