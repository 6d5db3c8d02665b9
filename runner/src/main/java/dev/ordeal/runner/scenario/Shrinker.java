package dev.ordeal.runner.scenario;

import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.environments.simulated.jvm.ImageJava;
import dev.ordeal.environments.simulated.jvm.ProgramWorld;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.runner.SelfDriven;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.scenario.CandidateRunner.Failing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/**
 * Makes a failing scenario simpler for as long as it reproduces its failure. {@link TimedPasses}
 * and {@link StepPasses} propose the candidates. These run with kept classes and without waiting
 * for a late recovery, so the result runs once more.
 */
public final class Shrinker {
  /**
   * When to stop with the simplest scenario so far.
   *
   * @param runs the most candidates
   * @param enough called from one thread
   * @param threads how many candidates run at a time
   */
  public record Limits(int runs, BooleanSupplier enough, int threads) {
    /** Enough for a scenario of a few lines. */
    public static final int RUNS = 50_000;

    /** Returns the limits of shrinking that begins now. */
    public static Limits of(Duration time, int threads) {
      long begun = System.nanoTime();
      return new Limits(RUNS, () -> System.nanoTime() - begun > time.toNanos(), threads);
    }
  }

  /**
   * A scenario and how it fails.
   *
   * @param isMinimal whether shrinking ended by itself, so that the failure needs all that is left
   */
  public record Shrunk(Scenario scenario, RunOutcome outcome, boolean isMinimal) {
    public Failure failure() {
      return outcome.failure().orElseThrow();
    }
  }

  private final CandidateRunner runner;
  private final Consumer<Shrunk> listener;
  private final List<Scenario> failing = new ArrayList<>();
  private Failing best;
  private boolean isLastPass;

  private Shrinker(Failing first, CandidateRunner runner, Consumer<Shrunk> listener) {
    this.best = first;
    this.runner = runner;
    this.listener = listener;
    failing.add(first.scenario());
  }

  /**
   * Shrinks a trial that has failed.
   *
   * @param quick runs the candidates
   * @param sure runs the result
   * @param listener told of each simpler scenario as soon as it has failed
   * @return empty if not even the trial's own lines reproduce the failure
   */
  public static Optional<Shrunk> shrink(
      RunOutcome failed,
      Limits limits,
      TrialSimulator quick,
      TrialSimulator sure,
      Consumer<Shrunk> listener)
      throws TrialException {
    Shrinker done = run(Failing.of(failed.scenario(), failed), limits, quick, listener);
    if (done.runner.wasInterrupted()) {
      throw new TrialException(TrialException.Kind.INTERRUPTED, "interrupted");
    }
    boolean hasTime = !done.runner.isExhausted();
    boolean isMinimal = hasTime;
    if (sure == quick && SelfDriven.of(failed.plan()).isPresent()) {
      // A test has no late recovery, so its last candidate would just run twice.
      return Optional.of(new Shrunk(done.best.scenario(), done.best.outcome(), isMinimal));
    }
    // If shrinking has drifted to a late recovery, so have the scenarios just before the last.
    for (int i = done.failing.size() - 1; i >= 0; i = Math.floorDiv(i - 1, 2)) {
      Scenario scenario = done.failing.get(i);
      // A cluster that stalls in a busy loop takes minutes to wait out, so only if there is time.
      RunOutcome outcome =
          RunOutcome.of(
              (hasTime ? scenario : scenario.failingAtStall()).plan(),
              RunOutcome.Runner.of(scenario, sure));
      if (outcome.shows(failed.failure().orElseThrow())) {
        return Optional.of(
            new Shrunk(scenario.expecting(outcome.failure().orElseThrow()), outcome, isMinimal));
      }
      isMinimal = false;
    }
    return Optional.empty();
  }

  /** Returns the simplest among a few candidates, without a further run of it. */
  public static Scenario roughly(RunOutcome failed, int runs, TrialSimulator quick) {
    return run(
            Failing.of(failed.scenario(), failed),
            new Limits(runs, () -> false, 1),
            quick,
            any -> {})
        .best
        .scenario();
  }

  static Shrinker run(
      Failing first, Limits limits, TrialSimulator simulator, Consumer<Shrunk> listener) {
    try (CandidateRunner runner =
        new CandidateRunner(limits, each -> RunOutcome.Runner.of(each, simulator))) {
      Shrinker shrinker = new Shrinker(first, runner, listener);
      SwitchPasses switches = new SwitchPasses(shrinker);
      if (first.scenario().isWalk()) {
        switches.dropMost();
      } else {
        switches.drop();
      }
      switches.widen();
      if (first.outcome().run().isEmpty()) {
        shrinker.simplifySettings(candidate -> shrinker.keepIfFailing(1, any -> candidate));
      } else {
        shrinker.best.scenario().form().shrink(shrinker, runner);
      }
      switches.drop();
      switches.narrow();
      // The seed of a test decides its world.
      if (!shrinker.savings().isEmpty() && SelfDriven.of(shrinker.plan()).isEmpty()) {
        shrinker.isLastPass = true;
        shrinker.simplifyWorld(candidate -> shrinker.keepIfFailing(1, any -> candidate));
      }
      return shrinker;
    }
  }

  Failing best() {
    return best;
  }

  /** Returns the scenarios that have failed, each simpler than the one before. */
  List<Scenario> failing() {
    return List.copyOf(failing);
  }

  /**
   * Keeps the first variant of a candidate that fails. A missing line shifts all random choices.
   */
  boolean keepIfFailing(int count, IntFunction<Scenario> variants) {
    Optional<Failing> found = runner.first(count, variants, best.failure());
    if (found.isPresent()) {
      best = found.get();
      failing.add(best.scenario());
      listener.accept(new Shrunk(best.scenario(), best.outcome(), false));
    }
    return found.isPresent();
  }

  /** Takes settings of the target and the world back to their defaults, as far as possible. */
  void simplifySettings(Predicate<Scenario> isKept) {
    simplifyTarget(isKept);
    simplifyWorld(isKept);
  }

  void simplifyTarget(Predicate<Scenario> isKept) {
    while (plan().target().simpler().stream()
        .anyMatch(each -> isKept.test(best.scenario().with(plan().with(each))))) {}
  }

  void simplifyWorld(Predicate<Scenario> isKept) {
    while (plan().environment() instanceof SimEnvironment world
        && world.quieter(plan().target()).stream()
            .map(each -> each.with(savings()))
            .filter(each -> !each.settings().equals(world.settings()))
            .anyMatch(each -> isKept.test(best.scenario().with(plan().with(each))))) {}
  }

  /** Returns the settings that make candidates cheap. They go last. */
  private Map<String, Object> savings() {
    Map<String, Object> savings = new HashMap<>(plan().environment().settings());
    savings
        .keySet()
        .retainAll(
            isLastPass
                ? List.of(ImageJava.SETTING)
                : List.of(ImageJava.SETTING, "shortcuts", "steps", ProgramWorld.KEPT_DISKS));
    return savings;
  }

  private TrialPlan plan() {
    return best.scenario().plan();
  }
}
