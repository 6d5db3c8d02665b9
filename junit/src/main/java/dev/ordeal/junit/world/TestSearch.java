package dev.ordeal.junit.world;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.simulated.jvm.ImageJava;
import dev.ordeal.environments.simulated.jvm.TestBed;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.history.Event;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.scenario.RunOutcome;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioTrial;
import dev.ordeal.runner.scenario.Shrinker;
import dev.ordeal.search.explain.Explainer;
import dev.ordeal.search.explorer.ExplorationProgress;
import dev.ordeal.search.explorer.Explorer;
import dev.ordeal.search.explorer.Finding;
import dev.ordeal.search.explorer.Heartbeat;
import dev.ordeal.search.explorer.SearchListener;
import dev.ordeal.search.explorer.SeedPath;
import dev.ordeal.search.explorer.Shortcuts;
import dev.ordeal.simulator.race.RaceReport;
import dev.ordeal.targetapi.installed.SharedFiles;
import dev.ordeal.workload.settings.Durations;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/** Searches a simulation test for a failure, and puts the result into words for JUnit. */
public final class TestSearch {

  /** The property that lists the faults of a single run. */
  public static final String FAULTS_PROPERTY = "ordeal.faults";

  /**
   * What to run.
   *
   * @param named has the name and the store for a failing run
   * @param seeds how many to try at most
   * @param budget the real time after the first run at which no further seed begins; shrinking has
   *     a budget of the same size
   * @param timeLimit the simulated time that one run may take
   * @param command runs the test with a first seed
   * @param hold for how long switches may stop the threads of a run
   * @param inLibraries whether threads also switch outside the project
   * @param date on which the clocks start; if empty, the certificates of containers decide
   */
  public record Request(
      TestMethod test,
      Trial named,
      long firstSeed,
      int seeds,
      Duration budget,
      Duration timeLimit,
      LongFunction<String> command,
      Duration hold,
      boolean inLibraries,
      ImageJava imageJava,
      Optional<LocalDate> date) {
    /** Creates a request that switches no threads. */
    public Request(
        TestMethod test,
        Trial named,
        long firstSeed,
        int seeds,
        Duration budget,
        Duration timeLimit,
        LongFunction<String> command) {
      this(
          test,
          named,
          firstSeed,
          seeds,
          budget,
          timeLimit,
          command,
          Duration.ZERO,
          false,
          ImageJava.HOSTED,
          Optional.empty());
    }

    private Request on(LocalDate day) {
      return new Request(
          test,
          named,
          firstSeed,
          seeds,
          budget,
          timeLimit,
          command,
          hold,
          inLibraries,
          imageJava,
          Optional.of(day));
    }

    String datedCommand(long seed) {
      return command.apply(seed) + date.map(day -> " -Dordeal.date=" + day).orElse("");
    }
  }

  /** How it ended, in words for the test's output. */
  public record Outcome(boolean passed, String words) {}

  private Request request;
  private final TrialSimulator simulator;
  private final TrialListener listener;

  private final TestTarget test;
  private final TestFolder folder;

  private record Stored(RunOutcome outcome, TrialResult result) {}

  private final Map<SeedPath, Stored> stored = new ConcurrentHashMap<>();
  private final Shortcuts shortcuts = new Shortcuts();

  private TestStrategy strategy;
  private Heartbeat heartbeat;

  /**
   * Prepares a search.
   *
   * @param listener hears of the runs that are stored
   */
  public TestSearch(Request request, TrialSimulator simulator, TrialListener listener) {
    this.request = request;
    this.simulator = simulator;
    this.listener = listener;
    TrialPlan any = TestTarget.of(request.test(), List.of()).plan(request, request.firstSeed());
    this.test = TestTarget.of(request.test(), TestClassPath.of(request.test(), any.store()));
    this.folder = new TestFolder(any.store().resolve(any.name()), test);
    SharedFiles.willStoreIn(any.store());
  }

  /** Searches in one thread, until a seed fails or the budget is used. */
  public Outcome run() {
    return run(1, line -> {});
  }

  /**
   * Searches with several runs at a time.
   *
   * @param progress gets a line now and then
   * @throws IllegalStateException if the test cannot be set up, as when an image is missing
   */
  public Outcome run(int threads, Consumer<String> progress) {
    progress.accept(
        "searching for up to %s; on top of that: the first runs without and with a fault, checking shortcuts, and shrinking"
            .formatted(Durations.text(request.budget())));
    heartbeat = Heartbeat.start("still preparing the test", progress);
    try {
      Optional<TestRecipe> saved = folder.saved();
      boolean mayRedate = request.date().isEmpty();
      if (mayRedate) {
        request = folder.savedDate().map(request::on).orElse(request);
      }
      try {
        return search(saved, mayRedate, threads, progress);
      } catch (TrialException e) {
        return notSimulated(
            e,
            strategy.lastSeed(),
            request.datedCommand(request.firstSeed())
                + request.test().options()
                + request.test().omitted());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return new Outcome(
            false, "The search was interrupted at seed " + strategy.lastSeed() + ".");
      }
    } catch (IOException e) {
      return new Outcome(false, e.getMessage());
    } finally {
      heartbeat.close();
    }
  }

  private Outcome search(
      Optional<TestRecipe> earlier, boolean mayRedate, int threads, Consumer<String> progress)
      throws TrialException, InterruptedException, IOException {
    strategy = new TestStrategy(request, test, folder, earlier, mayRedate);
    Optional<Finding> saved =
        earlier.isPresent()
            ? worst(explore(1, 1, /* concludes= */ true, progress))
            : Optional.empty();
    String whereSaved = "saved in " + folder.failure();
    if (saved.isPresent() && !isSpin(saved.get()) && strategy.laterDate().isEmpty()) {
      return shrunk(saved.get(), whereSaved);
    }
    Optional<Finding> found = worst(explore(1, 1, request.seeds() == 1, progress));
    if (strategy.laterDate().isPresent()) {
      request = request.on(strategy.laterDate().get());
      progress.accept(
          "starting again on %s, when its certificates are valid"
              .formatted(strategy.laterDate().get()));
      return search(earlier, /* mayRedate= */ false, threads, progress);
    }
    // Only the run without faults surely does all of the test.
    shortcuts.requireOneSoFar();
    strategy.beginBudget();
    if (found.isEmpty() && request.seeds() > 1) {
      found = worst(explore(request.seeds() - 1, threads, /* concludes= */ true, progress));
    }
    if (found.isPresent()) {
      return shrunk(
          found.get(), "run %s of the search".formatted(strategy.number(found.get().path())));
    }
    if (saved.isPresent()) {
      return shrunk(saved.get(), whereSaved);
    }
    return shortcuts.beginsAgain()
        ? search(earlier, mayRedate, threads, progress)
        : strategy.outcome(shortcuts.notes());
  }

  /** Returns the first failure, but a spin only if there is no other. */
  private static Optional<Finding> worst(ExplorationProgress done) {
    return done.findings().stream().min(Comparator.comparing(TestSearch::isSpin));
  }

  private static boolean isSpin(Finding finding) {
    return finding.failure().kind().equals(TestBed.SPIN);
  }

  /** After a spin, the first half of the budget is still used to find out what harm it does. */
  private boolean hasFailed(ExplorationProgress done) {
    return worst(done)
        .filter(each -> !isSpin(each) || done.nanos() > request.budget().toNanos() / 2)
        .isPresent();
  }

  private ExplorationProgress explore(
      int runs, int threads, boolean concludes, Consumer<String> progress)
      throws TrialException, InterruptedException {
    SearchListener storing =
        new SearchListener() {
          @Override
          public void note(SeedPath path, String words) {
            progress.accept("seed %s: %s".formatted(path, words));
          }

          @Override
          public synchronized Optional<TrialResult> seen(SeedPath path, RunOutcome failed)
              throws TrialException, IOException {
            progress.accept("seed %s failed; repeating and shrinking it".formatted(path));
            if (Files.notExists(folder.failure())) {
              folder.save(failed.scenario());
            }
            stored.put(path, store(failed));
            if (stored.get(path).result().verdict().status() != Verdict.Status.VALID) {
              folder.save(failed.scenario());
            }
            return Optional.of(stored.get(path).result());
          }
        };
    return new Explorer(
            strategy,
            new Explorer.Bounds(request.firstSeed(), runs, Durations.LONGEST, runs, threads),
            simulator)
        .taking(shortcuts, () -> concludes)
        .telling(storing)
        .until(any -> strategy.isEnough())
        .until(this::hasFailed)
        .run(any ->
            heartbeat.setStatus(
                strategy.runs() == 0
                    ? "still repeating the saved failure"
                    : "in run %s of %s".formatted(strategy.runs(), request.seeds())));
  }

  /**
   * Runs the first seed alone, with these faults.
   *
   * @param faults lines with semicolons between them, or {@code none}
   * @throws IllegalArgumentException with one line, if they cannot be read
   */
  public Outcome repeat(String faults) {
    TestRecipe given = TestRecipe.read(request.firstSeed(), faults);
    Scenario scenario = given.scenario(test, request);
    try {
      SimulatedTrial run = ScenarioTrial.run(scenario, simulator);
      Optional<TestSkipped> skipped = TestSkipped.of(run);
      if (skipped.isPresent()) {
        throw skipped.get();
      }
      if (run.verdict().status() == Verdict.Status.VALID) {
        return new Outcome(
            true,
            "Passed with seed %s and the faults that were given: %s."
                    .formatted(given.seed(), faults)
                + TestOutcome.notesInWords(run.history()));
      }
      return failure(store(RunOutcome.of(scenario.plan(), run)), "", List.of());
    } catch (TrialException | IOException e) {
      return notSimulated(e, given.seed(), given.command(request));
    }
  }

  /** Runs the first seed with another simulator, and returns why that could not be done. */
  public Optional<String> runWithoutFaults(TrialSimulator other) {
    try {
      other.run(test.plan(request, request.firstSeed()));
      return Optional.empty();
    } catch (TrialException e) {
      return Optional.of(e.getMessage());
    }
  }

  /** Repeats a failed run as a scenario, with new classes and a report. */
  private Stored store(RunOutcome failed) throws TrialException {
    Scenario scenario = failed.scenario();
    TrialPlan plan =
        TestTarget.within(Long.MAX_VALUE, scenario.plan())
            .change()
            .origin(TestRecipe.of(scenario).command(request))
            .plan();
    return new Stored(
        failed,
        ScenarioTrial.store(
            scenario.with(plan), simulator, listener, failed.run().map(SimulatedTrial::trace)));
  }

  private Outcome shrunk(Finding finding, String which) throws TrialException, IOException {
    heartbeat.setStatus("still shrinking");
    Stored whole = stored.get(finding.path());
    if (whole.result().verdict().status() == Verdict.Status.VALID) {
      return new Outcome(
          false,
          "%s\nSeed %s failed so, but passed when it ran again: the test is not repeatable.\nReport: %s"
              .formatted(
                  finding.failure().words(), finding.path().seed(), whole.result().run().report()));
    }
    TestRecipe all = TestRecipe.of(whole.outcome().scenario());
    if (finding.failure().cause().equals(TestStrategy.NO_VERDICT)
        || (all.faults().isEmpty() && all.switches().isEmpty() && all.varied().isEmpty())) {
      return failure(whole, " (" + which + ")", List.of());
    }
    long begun = System.nanoTime();
    TrialSimulator quick = finding.quickest(simulator);
    // With fewer faults, a run may loop.
    RunOutcome limited =
        new RunOutcome(
            TestTarget.within(strategy.limitMillis(), whole.outcome().plan()),
            whole.outcome().run(),
            whole.outcome().failure());
    Optional<Shrinker.Shrunk> fewest =
        Shrinker.shrink(limited, Shrinker.Limits.of(request.budget(), 1), quick, quick, each -> {})
            .filter(each -> !TestRecipe.of(each.scenario()).equals(all));
    Stored shortest = fewest.isPresent() ? store(fewest.get().outcome()) : whole;
    Stored best = shortest.result().verdict().status() == Verdict.Status.INVALID ? shortest : whole;
    Scenario lines = best.outcome().scenario();
    Scenario scenario = lines.with(TestTarget.within(strategy.limitMillis(), lines.plan()));
    folder.save(scenario);
    String from =
        TestRecipe.of(scenario).faults().size() < all.faults().size()
            ? ", shrunk from " + all.faults().size()
            : "";
    return failure(
        best,
        " (" + which + from + ")",
        suspects(
            best.result().run(), scenario, request.budget().minusNanos(System.nanoTime() - begun)));
  }

  /** Adds the suspects to the report, and returns the first in words. */
  private List<String> suspects(RunDirectory run, Scenario scenario, Duration left)
      throws IOException {
    if (left.isNegative()) {
      return List.of("Note: The budget left no time to look for suspects.");
    }
    try {
      return new Explainer(run, scenario, simulator)
          .explain(left).first().stream()
              .limit(1)
              .map(each ->
                  "First suspect in the logs: %s %.200s"
                      .formatted(each.line().node(), each.line().text()))
              .toList();
    } catch (TrialException e) {
      return List.of("Note: The report has no suspects: " + e.getMessage());
    }
  }

  private Outcome failure(Stored failed, String which, List<String> more) throws IOException {
    SimulatedTrial run = failed.outcome().run().orElseThrow();
    TrialResult result = failed.result();
    // The stored run has only the faults that landed, so it cannot tell of one that did not.
    Verdict verdict =
        result.verdict().status() == Verdict.Status.VALID ? run.verdict() : result.verdict();
    List<String> lines = new ArrayList<>(List.of(verdict.reason()));
    TestOutcome.texts(run.history(), TestOutcome.END).stream()
        .skip(1)
        .forEach(frame -> lines.add("\tat " + frame));
    List<Event> faults = TestOutcome.completed(run.history(), TestOutcome.FAULT);
    lines.add(
        "Seed "
            + result.plan().seed()
            + which
            + (faults.isEmpty() ? ", without a fault of the search." : ", with these faults:"));
    for (Event fault : faults) {
      lines.add("  " + fault.operation().key());
      ((List<?>) fault.operation().value()).forEach(place -> lines.add("    " + place));
    }
    RaceReport races = run.course().races();
    lines.addAll(RaceRuns.inWords(races));
    TestOutcome.texts(run.history(), TestOutcome.SET)
        .forEach(each -> lines.add("With the drawn setting " + each));
    TestOutcome.texts(run.history(), TestOutcome.THREADS)
        .forEach(each -> lines.add("At the end, " + each));
    lines.addAll(more);
    result.remarks().stream()
        .filter(remark -> !races.inWords().contains(remark))
        .forEach(remark -> lines.add("Note: " + remark));
    lines.add("To run it again: " + result.plan().command());
    lines.add("Without JUnit: " + folder.replayCommand(result.run()));
    lines.add("Report: " + result.run().report());
    return new Outcome(false, String.join("\n", lines));
  }

  private static Outcome notSimulated(Exception e, long seed, String command) {
    if (e instanceof TrialException trial && trial.kind() == TrialException.Kind.REFUSED) {
      throw new IllegalStateException("The test cannot be set up: " + e.getMessage());
    }
    return new Outcome(
        false,
        "Seed %s could not be simulated: %s\nTo run it again: %s"
            .formatted(seed, e.getMessage(), command));
  }
}
