package dev.ordeal.harness.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.ordeal.check.Verdict;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.explore.Corpus;
import dev.ordeal.harness.explore.ExplorationProgress;
import dev.ordeal.harness.explore.ExplorationSpace;
import dev.ordeal.harness.explore.Explorer;
import dev.ordeal.harness.explore.FailureStore;
import dev.ordeal.harness.explore.Finding;
import dev.ordeal.harness.registry.Registry;
import dev.ordeal.harness.runner.SimulatedTrial;
import dev.ordeal.harness.runner.TrialSimulator;
import dev.ordeal.harness.scenario.Failure;
import dev.ordeal.harness.scenario.Scenario;
import dev.ordeal.harness.scenario.ScenarioTrial;
import dev.ordeal.harness.target.Target;
import dev.ordeal.workload.settings.Durations;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One search of the benchmark, on one thread. It is a program of its own, so that its processor
 * time includes the start, and no search warms up the next.
 */
final class MeasuredSearch {
  private static final int SHRINK_ATTEMPTS = 50_000;
  private static final int SEEDS_ON_FIXED = 3;

  /** After so many like failures that did not count, further ones are not examined. */
  private static final int MOST_ALIKE = 3;

  private final CpuClock clock = new CpuClock();

  /** Stays warm when the search begins anew, as it would in one that goes on. */
  private final TrialSimulator simulator = new TrialSimulator();

  private final SearchRow row;
  private final ExplorationSpace space;
  private final Duration limit;
  private final Duration shrinkLimit;
  private final FailureStore store;
  private final List<Failure> examined = new ArrayList<>();

  /** The processor time that went into examining failures. */
  private Duration aside = Duration.ZERO;

  private Duration searched = Duration.ZERO;
  private long trials;

  private MeasuredSearch(
      SearchRow row, Registry registry, Duration limit, Duration shrinkLimit, Path store) {
    this.row = row;
    this.space = row.space(registry);
    this.limit = limit;
    this.shrinkLimit = shrinkLimit;
    this.store = new FailureStore(space, store, SHRINK_ATTEMPTS);
  }

  /**
   * Searches and writes the result.
   *
   * @param args the name of the row, the first seed, the processor time for the search and for
   *     shrinking a failure, the run store, and the file for the {@link SearchResult}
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
                  row, registry, Duration.parse(args[2]), Duration.parse(args[3]), Path.of(args[4]))
              .run(Long.parseLong(args[1]));
      new ObjectMapper().writeValue(Path.of(args[5]).toFile(), result);
    } catch (TrialException | RuntimeException e) {
      System.out.println(e.toString().lines().findFirst().orElseThrow());
      System.exit(1);
    }
    System.exit(0);
  }

  private SearchResult run(long seed) throws TrialException, IOException, InterruptedException {
    List<SearchResult.Found> failures = new ArrayList<>();
    boolean counts = false;
    while (!counts && searched.compareTo(limit) < 0) {
      // An exploration reports only the first of like failures, so it begins anew after each.
      Optional<Finding> fresh = searchFrom(seed + trials);
      if (fresh.isPresent()) {
        examined.add(fresh.get().failure());
        Duration until = clock.read().plus(shrinkLimit);
        FailureStore.Kept kept =
            store.keep(fresh.get(), () -> clock.read().compareTo(until) > 0, simulator);
        counts = kept.scenario().isPresent() && passesWhenFixed(kept.scenario().get(), fresh.get());
        failures.add(
            new SearchResult.Found(
                fresh.get().failure().kind(), seconds(), counts, kept.directory().toString()));
        aside = clock.read().minus(searched);
      }
    }
    simulator.close();
    return new SearchResult(seed, trials, seconds(), failures);
  }

  private double seconds() {
    return searched.toMillis() / 1e3;
  }

  /** Searches until the limit, or until there is a fresh failure to examine. */
  private Optional<Finding> searchFrom(long seed) throws TrialException, InterruptedException {
    Explorer.Bounds first = new Explorer.Bounds(seed, Long.MAX_VALUE, Durations.LONGEST, 1, 1);
    ExplorationProgress progress =
        new Explorer(space, first, new Corpus(seed, 1, List.of()), simulator)
            .onlyFor(failure -> examined.stream().filter(failure::isLike).count() < MOST_ALIKE)
            .until(each -> clock.read().minus(aside).compareTo(limit) >= 0)
            .run(each -> {});
    searched = clock.read().minus(aside);
    trials += progress.seeds();
    return progress.findings().stream().findFirst();
  }

  /** With some seeds the scenario may not reach its end, which shows neither. */
  private boolean passesWhenFixed(Scenario scenario, Finding finding) throws TrialException {
    TrialSimulator quick =
        finding.repeatsWithKeptClasses() ? simulator.keepingClasses() : simulator;
    TrialPlan plan = scenario.plan();
    Target fixed = plan.target().with(Map.of(row.setting(), row.fixed()));
    boolean passed = false;
    try {
      for (int i = 0; i < SEEDS_ON_FIXED; i++) {
        TrialPlan other = plan.change().target(fixed).seed(plan.seed() + i).plan();
        SimulatedTrial run = ScenarioTrial.run(scenario.with(other), quick);
        if (Failure.of(run).isPresent()) {
          return false;
        }
        passed |= run.verdict().status() == Verdict.Status.VALID;
      }
    } catch (TrialException e) {
      if (Failure.of(e).isEmpty()) {
        throw e;
      }
      return false;
    }
    return passed;
  }
}
