package dev.ordeal.harness.world.run;

import dev.ordeal.check.Verdict;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.harness.explore.ExplorationProgress;
import dev.ordeal.harness.explore.Explorer;
import dev.ordeal.harness.explore.Finding;
import dev.ordeal.harness.explore.SearchListener;
import dev.ordeal.harness.explore.SeedPath;
import dev.ordeal.harness.runner.Course;
import dev.ordeal.harness.runner.SimulatedTrial;
import dev.ordeal.harness.runner.TrialSimulator;
import dev.ordeal.harness.scenario.RunOutcome;
import dev.ordeal.harness.scenario.Shrinker;
import dev.ordeal.harness.shell.Shell;
import dev.ordeal.harness.walk.StepText;
import dev.ordeal.harness.walk.WalkStep;
import dev.ordeal.workload.settings.Durations;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** Searches a simulation test for a failure, and puts the result into words for JUnit. */
public final class TestSearch {

  /** The property that lists the faults of a single run. */
  public static final String FAULTS_PROPERTY = "ordeal.faults";

  private static final String NONE = "none";

  /**
   * What to run.
   *
   * @param named has the name and the store for a failing run
   * @param seeds how many to try at most
   * @param budget the real time after the first run at which no further seed begins; shrinking has
   *     a budget of the same size
   * @param timeLimit the simulated time that one run may take
   * @param command runs the test with a first seed
   */
  public record Request(
      TestMethod test,
      Trial named,
      long firstSeed,
      int seeds,
      Duration budget,
      Duration timeLimit,
      LongFunction<String> command) {}

  /** How it ended, in words for the test's output. */
  public record Outcome(boolean passed, String words) {}

  private final Request request;
  private final TrialSimulator simulator;
  private final TrialListener listener;

  private record Stored(RunOutcome outcome, TrialResult result) {}

  /** The last failure that was seen. */
  private Optional<Stored> stored = Optional.empty();

  /**
   * Prepares a search.
   *
   * @param listener hears of the run that is stored
   */
  public TestSearch(Request request, TrialSimulator simulator, TrialListener listener) {
    this.request = request;
    this.simulator = simulator;
    this.listener = listener;
  }

  /** Searches until a seed fails or the budget is used. */
  public Outcome run() {
    TestStrategy strategy = new TestStrategy(request);
    Explorer.Bounds bounds =
        new Explorer.Bounds(request.firstSeed(), request.seeds(), Durations.LONGEST, 1, 1);
    SearchListener storing =
        new SearchListener() {
          @Override
          public Optional<TrialResult> seen(SeedPath path, RunOutcome failed)
              throws TrialException {
            stored = Optional.of(new Stored(failed, store(failed)));
            return stored.map(Stored::result);
          }
        };
    try {
      ExplorationProgress progress =
          new Explorer(strategy, bounds, simulator)
              .telling(storing)
              .until(any -> strategy.isEnough())
              .run(each -> {});
      return progress.findings().isEmpty()
          ? strategy.outcome(progress.newClassesSince())
          : shrunk(progress.findings().get(0), stored.orElseThrow());
    } catch (TrialException e) {
      return notSimulated(
          e, strategy.lastSeed(), command(request.firstSeed()) + request.test().omitted());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Outcome(false, "The search was interrupted at seed " + strategy.lastSeed() + ".");
    }
  }

  /**
   * Runs the first seed alone, with these faults.
   *
   * @param faults lines with semicolons between them, or {@code none}
   * @throws IllegalArgumentException with one line, if they cannot be read
   */
  public Outcome repeat(String faults) {
    List<String> lines =
        faults.strip().equals(NONE)
            ? List.of()
            : Stream.of(faults.split(";", -1)).map(TestFault::read).map(StepText::of).toList();
    TestTrial trial = trial(request.firstSeed(), lines);
    try {
      SimulatedTrial run = trial.run(request.named(), simulator);
      Optional<TestSkipped> skipped = TestSkipped.of(run);
      if (skipped.isPresent()) {
        throw skipped.get();
      }
      return run.verdict().status() == Verdict.Status.VALID
          ? new Outcome(
              true,
              "Passed with seed %s and the faults that were given: %s."
                  .formatted(trial.seed(), faults))
          : failure(store(trial, run), lines, "");
    } catch (TrialException e) {
      return notSimulated(e, trial.seed(), command(trial));
    }
  }

  /** Returns the run of a seed with these faults and no others. */
  private TestTrial trial(long seed, List<String> faults) {
    return new TestTrial(
        request.test(),
        seed,
        0,
        request.timeLimit().toNanos(),
        faults,
        List.of(),
        List.of(),
        List.of());
  }

  private TrialResult store(RunOutcome failed) throws TrialException {
    return store(trial(failed.plan().seed(), faults(failed)), failed.run().orElseThrow());
  }

  /** Repeats a failed run with new classes and a report. */
  private TrialResult store(TestTrial given, SimulatedTrial failed) throws TrialException {
    TestTrial trial =
        given.with(given.faults(), TestOutcome.texts(failed.history(), TestOutcome.START));
    TrialSimulator.Scripted scripted = trial.scripted(request.named().origin(command(trial)));
    return simulator.storeAgain(
        scripted, TestTrial.Reader.class, trial::text, listener, failed.trace());
  }

  private Outcome shrunk(Finding finding, Stored whole) throws TrialException {
    long seed = finding.path().seed();
    if (whole.result().verdict().status() == Verdict.Status.VALID) {
      return new Outcome(
          false,
          "%s\nSeed %s failed so, but passed when it ran again: the test is not repeatable.\nReport: %s"
              .formatted(finding.failure().words(), seed, whole.result().run().report()));
    }
    List<String> all = faults(whole.outcome());
    String which = " (run " + finding.afterSeeds() + " of the search";
    if (!finding.failure().cause().equals(TestTrial.NO_VERDICT)) {
      RunOutcome fewest =
          Shrinker.fewestLines(
              all.stream().<WalkStep>map(TestFault::read).toList(),
              whole.outcome(),
              Shrinker.Limits.of(request.budget(), 1),
              lines ->
                  plan ->
                      trial(seed, lines.steps().stream().map(StepText::of).toList())
                          .run(request.named(), finding.quickest(simulator)));
      if (faults(fewest).size() < all.size()) {
        TrialResult result = store(fewest);
        if (result.verdict().status() == Verdict.Status.INVALID) {
          return failure(result, faults(fewest), which + ", shrunk from " + all.size() + ")");
        }
      }
    }
    return failure(whole.result(), all, which + ")");
  }

  private static List<String> faults(RunOutcome outcome) {
    return outcome.run().orElseThrow().course().steps().stream().map(Course.Taken::line).toList();
  }

  private String command(long seed) {
    return request.command().apply(seed) + request.test().options();
  }

  private String command(TestTrial trial) {
    String faults = trial.faults().isEmpty() ? NONE : String.join("; ", trial.faults());
    return command(trial.seed())
        + " -D"
        + FAULTS_PROPERTY
        + "="
        + Shell.quoted(faults)
        + request.test().omitted();
  }

  private static Outcome failure(TrialResult result, List<String> faults, String note) {
    StringBuilder words = new StringBuilder(result.verdict().reason());
    TestOutcome.texts(result.history(), TestOutcome.END).stream()
        .skip(1)
        .forEach(frame -> words.append("\n\tat ").append(frame));
    words.append("\nSeed ").append(result.plan().seed()).append(note);
    words.append(faults.isEmpty() ? ", without a fault of the search." : ", with these faults:");
    faults.forEach(line -> words.append("\n  ").append(line));
    result.remarks().forEach(remark -> words.append("\nNote: ").append(remark));
    words.append("\nTo run it again: ").append(result.plan().command());
    words.append("\nReport: ").append(result.run().report());
    return new Outcome(false, words.toString());
  }

  private static Outcome notSimulated(TrialException e, long seed, String command) {
    return new Outcome(
        false,
        "Seed %s could not be simulated: %s\nTo run it again: %s"
            .formatted(seed, e.getMessage(), command));
  }
}
