package dev.ordeal.harness.bench;

import static dev.ordeal.harness.bench.FixCheck.Outcome.OTHER_FAILURE;
import static dev.ordeal.harness.bench.FixCheck.Outcome.SAME_FAILURE;
import static dev.ordeal.harness.bench.FixCheck.Outcome.UNKNOWN;
import static dev.ordeal.harness.bench.FixCheck.Outcome.VALID;

import dev.ordeal.check.Verdict;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.RunOutcome;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.Shrinker;
import dev.ordeal.search.explorer.Corpus;
import dev.ordeal.search.explorer.ExplorationProgress;
import dev.ordeal.search.explorer.ExplorationSpace;
import dev.ordeal.search.explorer.Explorer;
import dev.ordeal.search.explorer.FailureStore;
import dev.ordeal.search.explorer.Finding;
import dev.ordeal.search.explorer.SeedPath;
import dev.ordeal.search.explorer.SystemProbe;
import dev.ordeal.workload.settings.Durations;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One search of the benchmark, on one thread. It is a program of its own, so that its processor
 * time includes the start, and no search warms up the next.
 */
final class MeasuredSearch {

  /** After so many like failures that did not count, further ones are not examined. */
  private static final int MOST_ALIKE = 10;

  private final CpuClock clock = new CpuClock(ProcessHandle.current());

  /** Stays warm when the search begins anew, as it would in one that goes on. */
  private final TrialSimulator simulator = new TrialSimulator();

  /** A worker keeps the classes of one version, so the fixed one has a worker of its own. */
  private final TrialSimulator ofFixed = new TrialSimulator();

  private final SearchRow row;
  private final Duration probeTime;
  private final Optional<SystemProbe> probe;
  private final ExplorationSpace space;
  private final SearchLimits limits;
  private final FailureStore store;
  private final List<Failure> examined = new ArrayList<>();
  private final Map<SeedPath, Boolean> failsWhenFixed = new HashMap<>();

  /** The processor time that went into examining failures. */
  private Duration aside = Duration.ZERO;

  private Duration searched = Duration.ZERO;
  private long trials;

  private MeasuredSearch(SearchRow row, Registry registry, SearchLimits limits, Path store)
      throws TrialException {
    this.row = row;
    ExplorationSpace given = row.space(registry);
    long begun = System.nanoTime();
    this.probe =
        SystemProbe.fits(given) ? Optional.of(SystemProbe.run(given, simulator)) : Optional.empty();
    this.space = probe.map(done -> done.applyTo(given)).orElse(given);
    probeTime = Duration.ofNanos(System.nanoTime() - begun);
    this.limits = limits;
    this.store = new FailureStore(space, store, Shrinker.Limits.RUNS);
  }

  /**
   * Searches and writes the result.
   *
   * @param args the name of the row, the first seed, the run store, the file for the {@link
   *     SearchResult}, and the {@link SearchLimits}
   */
  public static void main(String[] args) throws IOException, InterruptedException {
    Registry registry = Registry.load();
    SearchRow row =
        SearchRow.all(registry).stream()
            .filter(each -> each.name().equals(args[0]))
            .findFirst()
            .orElseThrow();
    try {
      SearchResult result =
          new MeasuredSearch(
                  row,
                  registry,
                  SearchLimits.of(List.of(args).subList(4, args.length)),
                  Path.of(args[2]))
              .run(Long.parseLong(args[1]));
      SearchResult.JSON.writeValue(Path.of(args[3]).toFile(), result);
    } catch (TrialException | RuntimeException e) {
      System.out.println(e.toString().lines().findFirst().orElseThrow());
      System.exit(1);
    }
    System.exit(0);
  }

  private SearchResult run(long seed) throws TrialException, IOException, InterruptedException {
    List<SearchResult.Found> failures = new ArrayList<>();
    Corpus corpus = new Corpus(seed, 1, probe.map(SystemProbe::failed).orElse(List.of()));
    corpus.planAfter(probe, probeTime, space);
    boolean counts = false;
    while (!counts && searched.compareTo(limits.search()) < 0) {
      // An exploration reports only the first of like failures, so it begins anew after each.
      Optional<Finding> fresh = search(seed, corpus);
      if (fresh.isPresent()) {
        examined.add(fresh.get().failure());
        Duration until = clock.read().plus(limits.shrinking());
        FailureStore.Kept kept =
            store.keep(fresh.get(), () -> clock.read().compareTo(until) > 0, simulator);
        counts = kept.scenario().isPresent() && isFixed(kept.scenario().get(), fresh.get());
        failures.add(
            new SearchResult.Found(
                fresh.get().failure().kind(),
                seconds(),
                counts,
                kept.scenario().stream().mapToInt(Scenario::length).findAny(),
                kept.directory().toString()));
        aside = clock.read().minus(searched);
      }
    }
    simulator.close();
    ofFixed.close();
    return new SearchResult(seed, trials, seconds(), failures);
  }

  private double seconds() {
    return searched.toMillis() / 1e3;
  }

  /** Searches until the limit, or until there is a fresh failure to examine. */
  private Optional<Finding> search(long seed, Corpus corpus)
      throws TrialException, InterruptedException {
    Explorer.Bounds first = new Explorer.Bounds(seed, Long.MAX_VALUE, Durations.LONGEST, 1, 1);
    ExplorationProgress progress =
        new Explorer(space, first, corpus, simulator)
            .onlyFor(this::isWanted)
            .until(each -> clock.read().minus(aside).compareTo(limits.search()) >= 0)
            .run(each -> {});
    searched = clock.read().minus(aside);
    trials += progress.seeds();
    return progress.findings().stream().findFirst();
  }

  private boolean isWanted(SeedPath path, Failure failure) {
    if (!row.mayShowAs(failure)) {
      return false;
    }
    long alike = examined.stream().filter(failure::isLike).count();
    // The first failure of each kind is always examined, because explore prints that one.
    if (alike == 0) {
      return true;
    }
    // A quoted exception identifies its defect, so one example is enough.
    boolean quotes = !failure.isWrongAnswer() && !failure.cause().isEmpty();
    return !quotes
        && alike < MOST_ALIKE
        && !failsWhenFixed.computeIfAbsent(path, each -> repeatsWhenFixed(each, failure));
  }

  /**
   * Returns whether the trial fails in the same way on the fixed version. One run is much cheaper
   * than shrinking it.
   */
  private boolean repeatsWhenFixed(SeedPath path, Failure failure) {
    Duration before = clock.read();
    try {
      return RunOutcome.unconfirmed(fixed(store.plan(path)), ofFixed.keepingClasses()::run)
          .failure()
          .filter(other -> other.kind().equals(failure.kind()))
          .isPresent();
    } catch (TrialException e) {
      // The trial gave no answer, so the failure is examined in full.
      return false;
    } finally {
      aside = aside.plus(clock.read().minus(before));
    }
  }

  private boolean isFixed(Scenario scenario, Finding finding) throws TrialException {
    Scenario mended = scenario.with(fixed(scenario.plan()));
    return FixCheck.isFixed(
        offset -> outcome(scenario, offset, finding, simulator),
        offset -> outcome(mended, offset, finding, ofFixed));
  }

  private TrialPlan fixed(TrialPlan plan) {
    return plan.with(plan.target().with(Map.of(row.setting(), row.fixed())));
  }

  private static FixCheck.Outcome outcome(
      Scenario scenario, int offset, Finding finding, TrialSimulator simulator)
      throws TrialException {
    TrialPlan plan = scenario.plan().change().seed(scenario.plan().seed() + offset).plan();
    RunOutcome seen =
        RunOutcome.unconfirmed(plan, RunOutcome.Runner.of(scenario, finding.quickest(simulator)));
    if (seen.failure().isEmpty()) {
      return seen.run().orElseThrow().verdict().status() == Verdict.Status.VALID ? VALID : UNKNOWN;
    }
    return seen.shows(finding.failure()) ? SAME_FAILURE : OTHER_FAILURE;
  }
}
