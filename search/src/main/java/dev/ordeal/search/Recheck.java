package dev.ordeal.search;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.Liveness;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.page.HtmlReport;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.cells.ServiceFault;
import dev.ordeal.runner.plan.TrialJson;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.RunOutcome;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioTrial;
import dev.ordeal.search.explorer.Explorer;
import dev.ordeal.search.explorer.SearchListener;
import dev.ordeal.search.explorer.SeedPath;
import dev.ordeal.search.explorer.Shortcuts;
import dev.ordeal.workload.settings.Durations;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The runs around a scenario, which say whether its failure is fixed. One passing replay does not,
 * since any change to a program shifts its timing.
 *
 * @param same the runs with the expected failure, or with any if none is expected
 * @param others the runs that failed in another way
 * @param doubts why runs had no verdict
 * @param before how many runs failed while the bug was there
 * @param needsCount whether the answer "fixed" needs the failure rate in {@code before}. A plain
 *     recovery cell fails nearly every time, so it needs no such rate
 */
public record Recheck(
    List<Failed> same,
    List<Failed> others,
    int valid,
    List<String> doubts,
    Optional<Count> before,
    boolean needsCount) {

  public static final int RUNS = 40;

  /**
   * A bug that showed at the first try passes this many runs with a probability of 1 in 136, if all
   * failure rates are equally likely.
   */
  private static final int RUNS_WITHOUT_COUNT = 15;

  /** If so many failures all fall on one of two versions, that is chance in 1 of 128 cases. */
  public static final int FAILURES = 7;

  private static final int RUNS_OF_RARE_FAILURE = 200;

  /** A variant that failed. */
  public record Failed(Scenario scenario, Failure failure) {
    /** Runs it again with a report, which gives the command for its scenario file. */
    public RunDirectory store(Path store, TrialSimulator simulator, Function<Path, String> command)
        throws TrialException, IOException {
      Scenario stored =
          scenario
              .with(scenario.plan().change().store(store).plan())
              .expecting(failure)
              .failingAtStall();
      RunDirectory run = ScenarioTrial.store(stored, simulator, TrialListener.NONE).run();
      TrialPlan plan =
          stored
              .plan()
              .change()
              .origin(command.apply(run.path().resolve(ScenarioTrial.STEPS)))
              .plan();
      run.write(run.trial(), TrialJson.of(plan, run.started()));
      HtmlReport.write(run);
      return run;
    }

    public String words() {
      return failure.words().lines().findFirst().orElse(failure.kind());
    }
  }

  /** How many runs failed. */
  public record Count(int failed, int runs) {
    public String words() {
      return failed + " of " + runs;
    }
  }

  /** The answer to "is it fixed?"; the first that applies. */
  public enum Answer {
    STILL_FAILS,
    FAILS_IN_ANOTHER_WAY,
    /** Too few runs took all their steps. */
    CANNOT_TELL,
    /** No run fails, but too few are known to have failed before. */
    NOT_SEEN,
    FIXED;

    public String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /**
   * Runs the variants that a first seed gives.
   *
   * @param cutOff ends even the first run and the check of shortcuts, which outlast the deadline
   */
  public record Runner(
      long firstSeed, int threads, Deadline deadline, TrialSimulator simulator, Deadline cutOff) {
    /** Creates one without a cut-off. */
    public Runner(long firstSeed, int threads, Deadline deadline, TrialSimulator simulator) {
      this(firstSeed, threads, deadline, simulator, Deadline.after(Durations.LONGEST, () -> false));
    }

    public Runner cutOffAt(Deadline time) {
      return new Runner(firstSeed, threads, deadline, simulator, time);
    }

    public Recheck all(Scenario scenario, int runs, Optional<Count> before)
        throws TrialException, InterruptedException {
      return run(scenario, runs, before, any -> false);
    }

    /** Stops as soon as the failure shows. */
    public Recheck untilItFails(Scenario scenario, Optional<Count> before)
        throws TrialException, InterruptedException {
      return run(scenario, runsAfter(before), before, soFar -> !soFar.same.isEmpty());
    }

    /** Lets a scenario that expects nothing expect the first failure that it shows. */
    public Scenario withExpectation(Scenario scenario) throws TrialException, InterruptedException {
      return scenario.expected().isPresent()
          ? scenario
          : new Runner(firstSeed, 1, deadline, simulator, cutOff)
              .untilItFails(scenario, Optional.empty())
              .example()
              .map(first -> scenario.expecting(first.failure))
              .orElse(scenario);
    }

    /** Counts for later comparisons. A rare failure gets more runs. */
    public Recheck toSave(Scenario scenario) throws TrialException, InterruptedException {
      return run(
          scenario,
          RUNS_OF_RARE_FAILURE,
          Optional.empty(),
          soFar -> soFar.runs() >= RUNS && (soFar.same.isEmpty() || soFar.same.size() > FAILURES));
    }

    private Recheck run(
        Scenario scenario, int runs, Optional<Count> before, Predicate<Recheck> isEnough)
        throws TrialException, InterruptedException {
      try {
        // Downloads the version, which the JVM that simulates cannot do.
        scenario.plan().environment().check(scenario.plan().target());
      } catch (EnvironmentException e) {
        throw TrialException.of(e);
      }
      return run(scenario, runs, before, isEnough, new Shortcuts());
    }

    private Recheck run(
        Scenario scenario,
        int runs,
        Optional<Count> before,
        Predicate<Recheck> isEnough,
        Shortcuts shortcuts)
        throws TrialException, InterruptedException {
      VariantStrategy variants = new VariantStrategy(scenario, firstSeed);
      AtomicReference<Recheck> soFar =
          new AtomicReference<>(
              new Recheck(
                  List.of(),
                  List.of(),
                  0,
                  List.of(),
                  before,
                  !ServiceFault.isOneColumn(scenario.plan().target(), scenario.steps())
                      || scenario.expected().isEmpty()));
      boolean waits = Liveness.of(scenario.plan().environment()).onStall() != Liveness.OnStall.FAIL;
      if (cutOff.hasPassed()) {
        return soFar.get();
      }
      Duration time = deadline.atLeast(Duration.ofSeconds(1)).left();
      Explorer explorer =
          new Explorer(
                  variants,
                  new Explorer.Bounds(firstSeed, runs, time, Integer.MAX_VALUE, threads),
                  simulator)
              .endingWithin(cutOff.left())
              .taking(shortcuts, () -> !deadline.interrupted().getAsBoolean())
              .onlyFor((path, failure) -> waits || !failure.isStall())
              .until(any -> isEnough.test(soFar.get()) || deadline.interrupted().getAsBoolean())
              .telling(
                  new SearchListener() {
                    @Override
                    public boolean isExpected(Failure failure) {
                      return scenario.expectedFailure().filter(failure::meets).isPresent();
                    }

                    @Override
                    public void ended(SeedPath path, RunOutcome outcome) {
                      if (!isEnough.test(soFar.get())) {
                        soFar.set(soFar.get().with(variants.variant(path), outcome));
                      }
                    }
                  });
      if (explorer.run(any -> {}).findings().isEmpty() && shortcuts.beginsAgain()) {
        return run(scenario, runs, before, isEnough, shortcuts);
      }
      return soFar.get().example().isPresent() || explorer.hasCheckedShortcuts()
          ? soFar.get()
          : soFar.get().unchecked();
    }
  }

  /** Returns how many runs a comparison with a count takes. */
  public static int runsAfter(Optional<Count> before) {
    return Math.max(RUNS, before.map(Count::runs).orElse(0));
  }

  private Recheck with(Scenario variant, RunOutcome outcome) {
    if (outcome.failure().isPresent()) {
      Failed failed = new Failed(Shortcuts.asIn(outcome, variant), outcome.failure().get());
      return variant.expectedFailure().map(failed.failure()::meets).orElse(true)
          ? new Recheck(plus(same, failed), others, valid, doubts, before, needsCount)
          : new Recheck(same, plus(others, failed), valid, doubts, before, needsCount);
    }
    SimulatedTrial run = outcome.run().orElseThrow();
    Verdict verdict = run.verdict();
    // A doubt names the step that did not happen.
    String why = run.course().doubts().stream().findFirst().orElse(verdict.reason());
    return verdict.status() == Verdict.Status.VALID
        ? new Recheck(same, others, valid + 1, doubts, before, needsCount)
        : new Recheck(same, others, valid, plus(doubts, why), before, needsCount);
  }

  /** A shortcut may have hidden the failure in each valid run. */
  private Recheck unchecked() {
    List<String> all = new ArrayList<>(Collections.nCopies(valid, TrialCounts.NO_COMPARISON));
    all.addAll(doubts);
    return new Recheck(same, others, 0, all, before, needsCount);
  }

  private static <T> List<T> plus(List<T> list, T more) {
    return Stream.concat(list.stream(), Stream.of(more)).toList();
  }

  /** Returns the same, in which runs with another known failure have no verdict. */
  Recheck excusing(Predicate<Failed> isKnown) {
    Stream<String> excused =
        others.stream()
            .filter(isKnown)
            .map(each -> "Another known failure came first: " + each.words());
    return new Recheck(
        same,
        others.stream().filter(isKnown.negate()).toList(),
        valid,
        Stream.concat(doubts.stream(), excused).toList(),
        before,
        needsCount);
  }

  public int runs() {
    return same.size() + others.size() + valid + doubts.size();
  }

  public Count count() {
    return new Count(same.size(), runs());
  }

  /** Returns a run that failed, if possible in the expected way. */
  public Optional<Failed> example() {
    return Stream.concat(same.stream(), others.stream()).findFirst();
  }

  public Answer answer() {
    if (example().isPresent()) {
      return same.isEmpty() ? Answer.FAILS_IN_ANOTHER_WAY : Answer.STILL_FAILS;
    }
    // The scenario's own run does not count, since shrinking picked it for failing.
    double expected =
        before
            .map(count -> (count.failed - 1) * Math.min(1, valid / (double) count.runs))
            .orElse(0.0);
    if (expected >= FAILURES && 2 * valid >= Math.min(runs(), before.orElseThrow().failed)) {
      return Answer.FIXED;
    }
    if (!needsCount && before.isEmpty() && valid >= RUNS_WITHOUT_COUNT && doubts.isEmpty()) {
      return Answer.FIXED;
    }
    boolean isCutShort = runs() < before.map(Count::runs).orElse(RUNS);
    return valid < FAILURES || doubts.size() > valid || isCutShort
        ? Answer.CANNOT_TELL
        : Answer.NOT_SEEN;
  }

  /** Returns the counts in one line, and what limits the answer. */
  public String words() {
    List<String> parts = new ArrayList<>(List.of(count().words() + " runs fail now"));
    parts.add(
        before
            .map(count ->
                count.words()
                    + " did when it was saved"
                    + (answer() == Answer.NOT_SEEN ? ", too few to call it fixed" : ""))
            .orElse(
                needsCount
                    ? "the file has no count to compare with"
                    : "it failed at the first try"));
    if (!same.isEmpty() && same.get(0).scenario.expected().isEmpty()) {
      parts.add("it expects no particular failure, so any counts");
    }
    if (!others.isEmpty()) {
      parts.add(others.size() + " failed in another way (" + others.get(0).failure.name() + ")");
    }
    if (!doubts.isEmpty()) {
      parts.add(
          doubts.size()
              + " had no verdict ("
              + doubts.get(0).replaceFirst("(?s)\\.(\\s.*)?$", "")
              + ")");
    } else if (answer() == Answer.CANNOT_TELL) {
      parts.add("an answer takes up to " + runsAfter(before) + " runs");
    }
    return String.join("; ", parts);
  }
}
