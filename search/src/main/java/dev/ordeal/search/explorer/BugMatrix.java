package dev.ordeal.search.explorer;

import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.target.PlantedBug;
import dev.ordeal.harness.target.Target;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.Shrinker;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Measures how well exploration finds known bugs: injects each planted bug in turn and explores
 * until it is found. If no seed finds a bug, its own scenario is run instead, if it has one.
 *
 * <p>After all bugs, the unchanged target is explored with ten times as many seeds as the slowest
 * discovery needed. It must not fail, since a search that reports correct behaviour proves nothing.
 */
public final class BugMatrix {
  private static final int BASELINE_TIMES = 10;

  /** The table matters here more than the shortest scenario. */
  private static final long SHRINK_NANOS_MAX = 8_000_000_000L;

  private final Registry registry;
  private final Target target;
  private final Function<String, ExplorationSpace> spaces;
  private final Explorer.Bounds bounds;
  private final Path store;
  private final Consumer<ExplorationProgress> listener;

  /**
   * The result for one bug.
   *
   * @param bug the bug; empty for the unchanged target
   * @param workload the name of the workload
   * @param progress the final state of the exploration
   * @param kept the stored first finding, if any
   * @param scripted the result of the bug's own scenario, if no seed found the bug
   */
  public record Row(
      Optional<PlantedBug> bug,
      String workload,
      ExplorationProgress progress,
      Optional<FailureStore.Kept> kept,
      Optional<ScenarioResult> scripted) {

    /** Returns whether a seed or the bug's own scenario failed. */
    public boolean isCaught() {
      return !progress.findings().isEmpty() || scripted.isPresent();
    }
  }

  /**
   * Prepares a matrix.
   *
   * @param registry finds the targets, workloads and faults of scenarios
   * @param target the target without a planted bug
   * @param spaces returns the space to explore for the id of a planted bug, or for null without one
   * @param bounds the limits for each bug
   * @param store the run store for the findings
   * @param listener receives the progress with the current bug about once a second
   */
  public BugMatrix(
      Registry registry,
      Target target,
      Function<String, ExplorationSpace> spaces,
      Explorer.Bounds bounds,
      Path store,
      Consumer<ExplorationProgress> listener) {
    this.registry = registry;
    this.target = target;
    this.spaces = spaces;
    this.bounds = bounds;
    this.store = store;
    this.listener = listener;
  }

  /**
   * Explores with each bug.
   *
   * @param bugs the ids of the bugs; empty for all of them and the unchanged target
   * @param rows receives each row as soon as it is complete
   * @throws IllegalArgumentException with one line, if the target has no such bug
   * @throws TrialException if the harness failed
   * @throws IOException if a finding cannot be stored
   */
  public List<Row> run(List<String> bugs, Consumer<Row> rows)
      throws TrialException, IOException, InterruptedException {
    try (TrialSimulator simulator = new TrialSimulator()) {
      return run(bugs, rows, simulator);
    }
  }

  private List<Row> run(List<String> bugs, Consumer<Row> rows, TrialSimulator simulator)
      throws TrialException, IOException, InterruptedException {
    List<Row> all = new ArrayList<>();
    long slowest = 1;
    for (String id : bugs) {
      // Rejects an unknown id before anything runs.
      target.planted(id);
    }
    for (PlantedBug bug : target.plants()) {
      if (!bugs.isEmpty() && !bugs.contains(bug.id())) {
        continue;
      }
      Row row = row(Optional.of(bug), bounds, simulator);
      for (Finding finding : row.progress().findings()) {
        slowest = Math.max(slowest, finding.afterSeeds());
      }
      all.add(row);
      rows.accept(row);
    }
    if (!bugs.isEmpty()) {
      return all;
    }
    Explorer.Bounds baseline =
        new Explorer.Bounds(
            bounds.firstSeed(),
            slowest * BASELINE_TIMES,
            Duration.ofDays(1),
            bounds.stopAfter(),
            bounds.threads());
    Row row = row(Optional.empty(), baseline, simulator);
    all.add(row);
    rows.accept(row);
    return all;
  }

  private Row row(Optional<PlantedBug> bug, Explorer.Bounds within, TrialSimulator simulator)
      throws TrialException, IOException, InterruptedException {
    ExplorationSpace space = spaces.apply(bug.map(PlantedBug::id).orElse(null));
    ExplorationProgress progress =
        new Explorer(space, within, new Corpus(within.firstSeed()), simulator).run(listener);
    Optional<FailureStore.Kept> kept = Optional.empty();
    if (!progress.findings().isEmpty()) {
      FailureStore failures = new FailureStore(space, store, Shrinker.Limits.RUNS);
      long until = System.nanoTime() + Math.min(SHRINK_NANOS_MAX, bounds.time().toNanos());
      Finding first = progress.findings().get(0);
      kept = Optional.of(failures.keep(first, () -> System.nanoTime() > until, simulator));
    }
    Optional<ScenarioResult> scripted =
        bug.isPresent() && progress.findings().isEmpty()
            ? ScenarioResult.of(bug.get(), registry, store, simulator)
            : Optional.empty();
    return new Row(bug, space.workload().name(), progress, kept, scripted);
  }
}
