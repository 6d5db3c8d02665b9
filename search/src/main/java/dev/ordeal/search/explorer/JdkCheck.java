package dev.ordeal.search.explorer;

import dev.ordeal.environments.simulated.jvm.ImageJava;
import dev.ordeal.environments.simulated.jvm.TestBed;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.Judge;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.RunOutcome;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.Shrinker;
import dev.ordeal.runner.walk.WalkStep;
import java.util.List;

/** Tries on the images' own JVMs what a search has seen of their programs in the JVM simulator. */
record JdkCheck(ShortcutCheck check, Strategy.Choice trial, SearchListener listener) {
  /** A run on the image's JVM costs dozens of others, so a failure is first made shorter. */
  private static final int SHRINKING_RUNS = 12;

  /** Only the JVM simulator sees these within a program. */
  private static final List<String> STUCK_THREADS = List.of("deadlock", TestBed.SPIN);

  /** Lets a trial run the Java of its images in the JVM simulator, unless the user has decided. */
  static TrialPlan hosting(TrialPlan plan, ExplorationSpace space, SeedPath path) {
    TrialPlan hosted =
        hosts(space) ? plan.with(plan.environment().with(ImageJava.HOSTED.setting())) : plan;
    return hosts(space)
            && !space.world().containsKey(ImageJava.SETTING)
            && RecoveryStrategy.strainsJava(space, path)
        ? SearchShortcut.HOSTED_JAVA.without(hosted)
        : hosted;
  }

  static boolean hosts(ExplorationSpace space) {
    return space.world().containsKey(ImageJava.SETTING)
        ? ImageJava.named(space.world().get(ImageJava.SETTING)) == ImageJava.HOSTED
        : ImageJava.isIn(space.target());
  }

  /** Returns the outcome that counts. */
  RunOutcome outcome(RunOutcome seen, ShortcutCheck.Running running) throws TrialException {
    if (seen.failure().isPresent()
        ? holds(Shrinker.roughly(seen, SHRINKING_RUNS, check.quick()), seen.failure().get())
        : agrees(seen)) {
      return seen;
    }
    check.shortcuts().stop(SearchShortcut.HOSTED_JAVA, trial.path(), listener);
    return running.run(
        SearchShortcut.HOSTED_JAVA.without(seen.plan()), trial.runner().apply(check.simulator()));
  }

  private boolean holds(Scenario scenario, Failure failure) throws TrialException {
    Scenario plain = scenario.withSwitches(List.of());
    ShortcutCheck.Dependence found;
    if (check.shows(plain.with(SearchShortcut.HOSTED_JAVA.without(plain.plan())), failure)) {
      found = ShortcutCheck.Dependence.NONE;
    } else if (STUCK_THREADS.contains(failure.kind())
        || (!scenario.switches().isEmpty() && !check.shows(plain, failure))) {
      note(
          "failed on JDK 25 only, since Ordeal can neither switch nor examine the threads of the image's own JVM");
      return true;
    } else {
      found = check.dependence(SearchShortcut.HOSTED_JAVA::without, plain, failure);
    }
    switch (found) {
      case NONE -> note("failed on JDK 25 and on the image's own JVM");
      case TOO_RARE ->
          note(
              "failed on JDK 25, with a timing that seldom repeats, and not in one run on the image's own JVM");
      case NEEDED -> {}
    }
    return found != ShortcutCheck.Dependence.NEEDED;
  }

  /** One valid run is enough for a search. */
  private boolean agrees(RunOutcome seen) throws TrialException {
    boolean isValid = seen.isValid();
    if (isValid && check.shortcuts().hasPassedOnOwnJvms()) {
      return true;
    }
    Scenario lines = seen.scenario().withSwitches(List.of());
    Scenario tried = isValid ? firstRound(lines) : lines;
    RunOutcome own =
        RunOutcome.unconfirmed(
            SearchShortcut.HOSTED_JAVA.without(tried.plan()),
            RunOutcome.Runner.of(tried, check.quick()));
    if (isValid && own.isValid()) {
      check.shortcuts().passedOnOwnJvms(trial.path(), listener);
    }
    own.failure()
        .ifPresent(failure ->
            note("failed in a short run on the image's own JVM (" + failure.name() + ")"));
    return own.isValid() == isValid && own.failure().isEmpty();
  }

  /** Only a walk of clients can end early; tests need their later steps for a verdict. */
  private static Scenario firstRound(Scenario whole) {
    long before =
        whole.steps().stream().takeWhile(step -> !(step instanceof WalkStep.Back)).count();
    return before == whole.steps().size()
            || !whole.operations().isEmpty()
            || !Judge.of(whole.plan().target()).hasClients()
        ? whole
        : whole.withSteps(whole.steps().stream().limit(before + 1).toList());
  }

  private void note(String words) {
    check.shortcuts().note(trial.path(), words, listener);
  }
}
