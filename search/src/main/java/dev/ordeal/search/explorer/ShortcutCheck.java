package dev.ordeal.search.explorer;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.Shortcut;
import dev.ordeal.environments.simulated.jvm.ImageJava;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.runner.SelfDriven;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.RunOutcome;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioVariants;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Runs a trial again without the shortcuts that it has used, and turns off each that has changed
 * its result.
 *
 * @param isFixed whether the user has fixed a setting of the world
 * @param isAbandoned whether real time has ended a run, which then does not repeat
 */
record ShortcutCheck(
    Shortcuts shortcuts,
    TrialSimulator simulator,
    Predicate<String> isFixed,
    Predicate<SimulatedTrial> isAbandoned) {
  /** To blame a shortcut, this many other seeds must fail with it, and none without it. */
  private static final int FAILURES = 4;

  /** Whether a failure needs a shortcut. */
  enum Dependence {
    NONE,
    NEEDED,
    TOO_RARE
  }

  /** A way to run a plan, such as with or without waiting for a late recovery. */
  interface Running {
    RunOutcome run(TrialPlan plan, RunOutcome.Runner runner) throws TrialException;
  }

  /** Returns the simulator for trials, which keeps classes as long as the search does. */
  TrialSimulator quick() {
    return shortcuts.applyTo(simulator);
  }

  /** Runs a plan with the shortcuts that the search still takes. */
  Sample sample(Strategy.Choice trial, TrialPlan plan, Running running) throws TrialException {
    return sample(trial, plan, running, shortcuts.newClassesSince().isEmpty());
  }

  /** A run that cannot report its shortcuts counts as having used each that it was allowed. */
  Sample sample(Strategy.Choice trial, TrialPlan plan, Running running, boolean keepsClasses)
      throws TrialException {
    Set<Shortcut> allowed = EnumSet.noneOf(Shortcut.class);
    if (keepsClasses) {
      allowed.add(Shortcut.KEPT_CLASSES);
    }
    SearchShortcut.allowedBy(plan).forEach(each -> allowed.add(each.reported));
    // Every test may host Java, but few do, and a run that hangs takes a minute to repeat.
    if (SelfDriven.of(plan).isPresent() && allowed.remove(Shortcut.HOSTED_JAVA)) {
      allowed.add(Shortcut.TUNED_JAVA);
    }
    AtomicReference<Set<Shortcut>> used = new AtomicReference<>(allowed);
    TrialSimulator chosen = keepsClasses ? simulator.keepingClasses() : simulator;
    RunOutcome outcome = running.run(plan, trial.runner().apply(chosen.reporting(used::set)));
    // Only its run shows what containers a test has. Its command names the shortcuts that they
    // used.
    if (SelfDriven.of(plan).isPresent()) {
      TrialPlan needed = outcome.plan();
      if (!used.get().contains(Shortcut.KEPT_DISKS)) {
        needed = FreshBoots.withKeptDisks(needed, false);
      }
      if (!used.get().contains(Shortcut.TUNED_JAVA)) {
        needed = needed.with(needed.environment().with(ImageJava.OWN.setting()));
      }
      outcome = new RunOutcome(needed, outcome.run(), outcome.failure());
    }
    return new Sample(trial, outcome, used.get());
  }

  /** Returns the outcome that counts in place of a sample's, which was run in this way. */
  RunOutcome outcome(Sample sample, Running running, SearchListener listener)
      throws TrialException {
    RunOutcome checked = onSameJvms(sample, running, listener);
    // A stall may still turn out to be a late recovery.
    return sample.outcome().isStall() && checked.isStall()
        ? checked
        : onOwnJvms(sample, checked, running, listener);
  }

  /** Returns the outcome that counts once the images' own JVMs have been asked. */
  RunOutcome onOwnJvms(Sample sample, RunOutcome seen, Running running, SearchListener listener)
      throws TrialException {
    return sample.hasUsed(Shortcut.HOSTED_JAVA)
            && seen.failure().filter(listener::isExpected).isEmpty()
        ? new JdkCheck(this, sample.trial(), listener).outcome(seen, running)
        : seen;
  }

  RunOutcome onSameJvms(Sample sample, Running running, SearchListener listener)
      throws TrialException {
    Strategy.Choice trial = sample.trial();
    RunOutcome seen = sample.outcome();
    // Linux nodes are costly to repeat, and the run without the world's shortcuts has new classes.
    boolean isOneRepeatEnough =
        sample.isValid()
            && sample.hasUsed(Shortcut.WORLD)
            && !sample.hasUsed(Shortcut.KEPT_CLASSES);
    if (sample.took(SearchShortcut.KEPT_CLASSES) && !isOneRepeatEnough) {
      Sample fresh = sample(trial, seen.plan(), running, /* keepsClasses= */ false);
      if (!isSame(seen, fresh.outcome())) {
        shortcuts.stop(SearchShortcut.KEPT_CLASSES, trial.path(), listener);
        return onSameJvms(fresh, running, listener);
      }
    }
    // A run without the world's shortcuts also boots afresh, so it usually checks both.
    Optional<RunOutcome> exact = Optional.empty();
    if (isToCheck(sample, SearchShortcut.WORLD)) {
      exact = otherOutcome(sample, SearchShortcut.WORLD, running, listener);
      if (exact.isEmpty()) {
        return seen;
      }
    }
    Optional<RunOutcome> fresh =
        isToCheck(sample, SearchShortcut.KEPT_DISKS)
            ? otherOutcome(sample, SearchShortcut.KEPT_DISKS, running, listener)
            : Optional.empty();
    if (fresh.isPresent() && !isFixed(SearchShortcut.KEPT_DISKS)) {
      shortcuts.stop(SearchShortcut.KEPT_DISKS, trial.path(), listener);
    } else if (fresh.isEmpty() && exact.isPresent() && !isFixed(SearchShortcut.WORLD)) {
      shortcuts.stop(SearchShortcut.WORLD, trial.path(), listener);
    }
    return fresh.orElse(exact.orElse(seen));
  }

  /**
   * Returns the plan of a suspect's second run. A walk keeps hosted Java, since the image's JVM is
   * too slow for all of it. A cell also loses the shortcuts that it did not use, since they could
   * hide a later fix in its scenario.
   */
  TrialPlan planToConfirm(Sample sample) {
    boolean isCell = sample.trial().path().kind() == SeedPath.Kind.CELL;
    TrialPlan plan = sample.outcome().plan();
    for (SearchShortcut each : SearchShortcut.allowedBy(plan)) {
      if (!isFixed(each) && (isCell || (sample.took(each) && each != SearchShortcut.HOSTED_JAVA))) {
        plan = each.without(plan);
      }
    }
    return plan;
  }

  private boolean isFixed(SearchShortcut shortcut) {
    return shortcut.off.keySet().stream().anyMatch(isFixed);
  }

  /** A failure counts if the user has asked for the setting. */
  private boolean isToCheck(Sample sample, SearchShortcut setting) {
    return sample.took(setting) && !(sample.outcome().failure().isPresent() && isFixed(setting));
  }

  /** Returns the outcome without a setting, if that has changed the verdict. */
  private Optional<RunOutcome> otherOutcome(
      Sample sample, SearchShortcut setting, Running running, SearchListener listener)
      throws TrialException {
    return sample.outcome().failure().isPresent()
        ? ofFailure(sample.trial(), sample.outcome(), setting, running)
        : ofPass(sample, setting, sample.hasUsed(Shortcut.KEPT_CLASSES), listener);
  }

  private boolean isSame(RunOutcome one, RunOutcome other) {
    if (one.run().isEmpty() || other.run().isEmpty()) {
      return one.run().isEmpty() && other.run().isEmpty();
    }
    SimulatedTrial first = one.run().get();
    SimulatedTrial second = other.run().get();
    return (isAbandoned.test(first) && isAbandoned.test(second))
        || (first.trace().equals(second.trace())
            && status(one).equals(status(other))
            && one.failure()
                .map(Failure::expectation)
                .equals(other.failure().map(Failure::expectation))
            && first.footprint().equals(second.footprint()));
  }

  private static Optional<Verdict.Status> status(RunOutcome outcome) {
    return outcome.run().map(run -> run.verdict().status());
  }

  /**
   * The world's shortcuts change the timing, so only the verdicts can be compared.
   *
   * @param keepsClasses only if this sample has had the same trace with new classes
   */
  private Optional<RunOutcome> ofPass(
      Sample sample, SearchShortcut setting, boolean keepsClasses, SearchListener listener)
      throws TrialException {
    Strategy.Choice trial = sample.trial();
    RunOutcome seen = sample.outcome();
    RunOutcome exact =
        RunOutcome.unconfirmed(
            setting.without(seen.plan()), trial.runner().apply(keepsClasses ? quick() : simulator));
    if (status(exact).equals(status(seen))) {
      return Optional.empty();
    }
    if (status(exact).equals(Optional.of(Verdict.Status.UNKNOWN))) {
      shortcuts.note(
          trial.path(),
          "has no verdict with %s, and showed no failure as far as it ran"
              .formatted(setting.setting()),
          listener);
      return Optional.empty();
    }
    return keepsClasses
        ? ofPass(sample, setting, /* keepsClasses= */ false, listener)
        : Optional.of(exact);
  }

  private Optional<RunOutcome> ofFailure(
      Strategy.Choice trial, RunOutcome seen, SearchShortcut setting, Running running)
      throws TrialException {
    TrialPlan exact = setting.without(seen.plan());
    if (RunOutcome.unconfirmed(exact, trial.runner().apply(quick())).shows(seen.failure().get())
        || dependence(setting::without, seen.scenario(), seen.failure().get())
            != Dependence.NEEDED) {
      return Optional.empty();
    }
    return Optional.of(running.run(exact, trial.runner().apply(simulator)));
  }

  /**
   * Any change of timing can make a real failure go away. So the shortcuts are its cause only if it
   * comes back in the runs around it with them, and in none of these without them.
   */
  Dependence dependence(UnaryOperator<TrialPlan> without, Scenario scenario, Failure failure)
      throws TrialException {
    List<Scenario> passed = new ArrayList<>();
    for (int failed = 0; failed < FAILURES; ) {
      Scenario variant = ScenarioVariants.withSameTiming(scenario, failed + passed.size() + 1, 1);
      if (!shows(variant, failure)) {
        passed.add(variant);
      } else if (shows(variant.with(without.apply(variant.plan())), failure)) {
        return Dependence.NONE;
      } else {
        failed++;
      }
      if (passed.size() == FAILURES) {
        return Dependence.TOO_RARE;
      }
    }
    passed.add(ScenarioVariants.withSameTiming(scenario, 0, 1));
    for (Scenario variant : passed) {
      if (shows(variant.with(without.apply(variant.plan())), failure)) {
        return Dependence.NONE;
      }
    }
    return Dependence.NEEDED;
  }

  boolean shows(Scenario scenario, Failure failure) throws TrialException {
    return RunOutcome.unconfirmed(scenario.plan(), RunOutcome.Runner.of(scenario, quick()))
        .shows(failure);
  }
}
