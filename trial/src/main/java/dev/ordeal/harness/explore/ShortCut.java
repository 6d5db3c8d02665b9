package dev.ordeal.harness.explore;

import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.runner.SimulatedTrial;
import dev.ordeal.harness.runner.TrialSimulator;
import dev.ordeal.harness.scenario.Failure;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * Runs the trials of an exploration with kept classes, as long as that makes no difference. A new
 * failure, and now and then another trial, runs again with new classes. Thread-safe.
 */
final class ShortCut {
  private static final long COMPARE_EVERY = 200;

  private final TrialSimulator simulator;
  private final ExplorationSpace space;
  private final AtomicLong trials = new AtomicLong();
  private final AtomicInteger repeating = new AtomicInteger();
  private volatile Optional<SeedPath> givenUpAt = Optional.empty();

  ShortCut(ExplorationSpace space, TrialSimulator simulator) {
    this.simulator = simulator;
    this.space = space;
  }

  /** Returns the trial whose two runs differed; all later ones load new classes. */
  Optional<SeedPath> givenUpAt() {
    return givenUpAt;
  }

  /** Runs a trial; if its failure is new, the result is that of new classes. */
  SimulatedTrial run(SeedPath path, TrialPlan plan, Predicate<Failure> isNew)
      throws TrialException {
    if (!space.isOfJavaPrograms() || givenUpAt.isPresent()) {
      return simulator.run(plan);
    }
    Optional<SimulatedTrial> quick = quick(plan);
    boolean due = trials.incrementAndGet() % COMPARE_EVERY == 0;
    if (quick.isPresent() && !due && Failure.of(quick.get()).filter(isNew).isEmpty()) {
      return quick.get();
    }
    SimulatedTrial sure = repeat(plan);
    if (!quick.map(SimulatedTrial::trace).equals(Optional.of(sure.trace()))) {
      givenUpAt = Optional.of(path);
    }
    return sure;
  }

  /** Returns whether a trial runs again with new classes just now. */
  boolean isRepeating() {
    return repeating.get() > 0;
  }

  private SimulatedTrial repeat(TrialPlan plan) throws TrialException {
    repeating.incrementAndGet();
    try {
      return simulator.run(plan);
    } finally {
      repeating.decrementAndGet();
    }
  }

  /** Empty if the trial gave up, which new classes must show too. */
  private Optional<SimulatedTrial> quick(TrialPlan plan) throws TrialException {
    try {
      return Optional.of(simulator.keepingClasses().run(plan));
    } catch (TrialException e) {
      if (e.kind() == TrialException.Kind.INTERRUPTED) {
        throw e;
      }
      return Optional.empty();
    }
  }
}
