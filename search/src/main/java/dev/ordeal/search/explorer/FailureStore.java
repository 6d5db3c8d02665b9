package dev.ordeal.search.explorer;

import dev.ordeal.environments.Liveness;
import dev.ordeal.environments.Liveness.OnStall;
import dev.ordeal.environments.Trace;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.RunOutcome;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioText;
import dev.ordeal.runner.scenario.Shrinker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Stores the failures of a search. Each gets a run with a report, and a scenario file that holds
 * the simplest failing scenario at any time.
 */
public final class FailureStore {
  /** The name of the file with the shrunk scenario in the run directory. */
  public static final String SCENARIO = "shrunk.scenario";

  private static final String SHRUNK = "Found by exploration and shrunk.";
  private static final String UNFINISHED = "Found by exploration; shrinking has not ended.";

  private final ExplorationSpace space;
  private final Path store;
  private final int attempts;
  private final Optional<Function<SeedPath, String>> ownCommand;
  private final Map<SeedPath, Stored> stored = new ConcurrentHashMap<>();

  /**
   * A stored finding.
   *
   * @param directory the run directory
   * @param scenario the shrunk scenario; empty if a Java program takes another course when
   *     operations and faults come from a scenario
   * @param shrunk the same, with how it fails
   */
  public record Kept(
      Path directory, Optional<Scenario> scenario, Optional<Shrinker.Shrunk> shrunk) {
    /** Creates one whose scenario does not come from shrinking. */
    public Kept(Path directory, Optional<Scenario> scenario) {
      this(directory, scenario, Optional.empty());
    }
  }

  /** Receives each finding as soon as it is stored. Calls never overlap. */
  @FunctionalInterface
  public interface Listener {
    /** Called with the finding and its stored run. */
    void kept(Finding finding, Kept kept) throws IOException;
  }

  /**
   * A stored run and its plan.
   *
   * @param outcome where shrinking begins; usually the first run, whose shortcuts make that cheaper
   */
  private record Stored(RunDirectory run, TrialPlan plan, RunOutcome outcome) {}

  /**
   * Creates a store for findings in a space.
   *
   * @param attempts the maximum number of scenarios to run for shrinking one
   */
  public FailureStore(ExplorationSpace space, Path store, int attempts) {
    this(space, store, attempts, Optional.empty());
  }

  /** Creates a store whose trials may be repeated by another command than {@code replay}. */
  public FailureStore(
      ExplorationSpace space,
      Path store,
      int attempts,
      Optional<Function<SeedPath, String>> ownCommand) {
    this.ownCommand = ownCommand;
    this.space = space;
    this.store = store;
    this.attempts = attempts;
  }

  /** Returns the plan that repeats a trial with a run directory. */
  public TrialPlan plan(SeedPath path) {
    return named(path, path.plan(space));
  }

  private TrialPlan named(SeedPath path, TrialPlan plan) {
    return plan.change()
        .name(ExplorationSpace.runs(space.bug()))
        .store(store)
        .origin(command(path, plan))
        .plan();
  }

  /** Returns the command line that replays a trial. */
  public String command(SeedPath path) {
    return stored.containsKey(path) ? command(path, stored.get(path).plan()) : command(path, "");
  }

  private String command(SeedPath path, TrialPlan plan) {
    OnStall onStall = Liveness.of(plan.environment()).onStall();
    StringBuilder options = new StringBuilder();
    if (onStall != OnStall.WAIT) {
      options.append(" --set onStall=").append(onStall.name().toLowerCase(Locale.ROOT));
    }
    List<SearchShortcut> undone = new ArrayList<>(SearchShortcut.allowedBy(path.plan(space)));
    undone.removeAll(SearchShortcut.allowedBy(plan));
    if (undone.contains(SearchShortcut.WORLD)) {
      undone.remove(SearchShortcut.KEPT_DISKS);
    }
    undone.forEach(each -> options.append(" --set ").append(each.setting()));
    Optional.ofNullable(plan.environment().settings().get(WorldSettings.STEPS))
        .filter(steps ->
            !steps.equals(path.plan(space).environment().settings().get(WorldSettings.STEPS)))
        .ifPresent(steps -> options.append(" --set steps=").append(steps));
    return command(path, options.toString());
  }

  private String command(SeedPath path, String options) {
    return ownCommand
        .map(own -> own.apply(path))
        .orElseGet(() -> space.replayCommand() + options + " " + path);
  }

  /**
   * Stores a trial that has failed. Its scenario is on disk before the trial runs again.
   *
   * @param written told the run's directory at that moment
   * @return empty if the cluster never became ready
   */
  public Optional<TrialResult> store(
      SeedPath path, RunOutcome failed, TrialSimulator simulator, Consumer<Path> written)
      throws TrialException {
    TrialListener keeper =
        new TrialListener() {
          @Override
          public void planned(TrialPlan planned, Path directory) {
            try {
              stored.put(path, new Stored(RunDirectory.open(directory), failed.plan(), failed));
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
            write(path, new Shrinker.Shrunk(failed.scenario(), failed, false), UNFINISHED);
            written.accept(directory);
          }
        };
    TrialPlan plan = named(path, failed.plan());
    try {
      return Optional.of(
          failed.run().isPresent()
              ? simulator.storeAgain(plan, keeper, failed.run().get().trace())
              : simulator.store(plan, keeper));
    } catch (UncheckedIOException e) {
      throw new TrialException(TrialException.Kind.FAILED, e.getCause().getMessage(), e);
    } catch (TrialException e) {
      if (Failure.of(e).isEmpty()) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /**
   * Runs a suspect under another plan, and keeps that run if it fails.
   *
   * @param trace what the run should repeat; empty if it has another timing or length
   */
  public SearchListener.Repeat repeat(
      SeedPath path,
      RunOutcome suspect,
      TrialPlan plan,
      Optional<Trace> trace,
      TrialSimulator simulator)
      throws TrialException {
    TrialSimulator.StoredTrial again =
        simulator.storeSecond(named(path, plan), trace, suspect.run().orElseThrow().footprint());
    RunOutcome outcome = RunOutcome.of(plan, again.trial());
    if (outcome.failure().isPresent()) {
      RunOutcome start =
          RecoveryStrategy.isMinimal(space, path)
              ? outcome
              : suspect.isStall() && again.trial().course().lateRecoveries().isEmpty()
                  ? suspect.onStall(OnStall.FAIL)
                  : suspect;
      stored.put(
          path,
          new Stored(
              again.result().run(),
              plan,
              outcome.shows(suspect.failure().orElseThrow()) && start.shows(outcome.failure().get())
                  ? start
                  : outcome));
      write(path, new Shrinker.Shrunk(outcome.scenario(), outcome, false), UNFINISHED);
    }
    return new SearchListener.Repeat(outcome, again.result());
  }

  /**
   * Stores a finding.
   *
   * @param enough whether to stop shrinking early
   * @throws TrialException if the harness failed
   * @throws IOException if a file cannot be written
   */
  public Kept keep(Finding finding, BooleanSupplier enough) throws TrialException, IOException {
    try (TrialSimulator simulator = new TrialSimulator()) {
      return keep(finding, enough, simulator);
    }
  }

  /**
   * Stores findings, several at a time and wrong answers first.
   *
   * @param limit how long a finding may be shrunk
   * @return one entry for each finding, in the same order as {@code findings}
   * @throws TrialException if the harness failed
   * @throws IOException if a file cannot be written
   */
  public List<Kept> keep(
      List<Finding> findings,
      Function<Finding, Duration> limit,
      int threads,
      TrialSimulator simulator,
      Listener listener)
      throws TrialException, IOException, InterruptedException {
    // A random schedule is shrunk on all cores already.
    boolean walks = findings.stream().allMatch(each -> each.path().walks());
    ExecutorService pool = Executors.newFixedThreadPool(walks ? threads : 1);
    try {
      Map<Finding, Future<Kept>> tasks = new HashMap<>();
      Comparator<Finding> worstFirst =
          Comparator.comparing(each -> !each.failure().isWrongAnswer());
      for (Finding finding : findings.stream().sorted(worstFirst).toList()) {
        Callable<Kept> task =
            () -> {
              long begun = System.nanoTime();
              Kept done =
                  keep(
                      finding,
                      () -> System.nanoTime() - begun > limit.apply(finding).toNanos(),
                      simulator);
              synchronized (this) {
                listener.kept(finding, done);
              }
              return done;
            };
        tasks.put(finding, pool.submit(task));
      }
      List<Kept> kept = new ArrayList<>();
      for (Finding finding : findings) {
        kept.add(tasks.get(finding).get());
      }
      return kept;
    } catch (ExecutionException e) {
      if (e.getCause() instanceof TrialException failed) {
        throw failed;
      }
      if (e.getCause() instanceof IOException failed) {
        throw failed;
      }
      throw new IllegalStateException("a finding could not be stored: " + e.getCause(), e);
    } finally {
      pool.shutdownNow();
    }
  }

  /** Stores a finding, using a simulator whose workers may already be running. */
  public Kept keep(Finding finding, BooleanSupplier enough, TrialSimulator simulator)
      throws TrialException, IOException {
    SeedPath path = finding.path();
    TrialSimulator quick = finding.quickest(simulator);
    if (!stored.containsKey(path) || !stored.get(path).outcome().shows(finding.failure())) {
      RunOutcome again = RunOutcome.unconfirmed(path.plan(space), quick::run);
      if (!again.shows(finding.failure())) {
        again = RunOutcome.of(path.plan(space), quick::run);
      } else if (again.isStall()) {
        again = again.onStall(OnStall.FAIL);
      }
      store(path, again, simulator, directory -> {});
    }
    Stored whole = stored.get(path);
    int threads = path.walks() ? 1 : SimEnvironment.threads(space.target());
    try {
      if (RecoveryStrategy.isMinimal(space, path)
          && whole.outcome().run().isPresent()
          && whole.outcome().failure().isPresent()) {
        Shrinker.Shrunk cell =
            new Shrinker.Shrunk(whole.outcome().scenario(), whole.outcome(), true);
        write(path, cell, "Found by exploration.");
        return new Kept(whole.run().path(), Optional.of(cell.scenario()), Optional.of(cell));
      }
      Optional<Shrinker.Shrunk> shrunk =
          whole.outcome().failure().isEmpty()
              ? Optional.empty()
              : Shrinker.shrink(
                  whole.outcome(),
                  new Shrinker.Limits(attempts, enough, threads),
                  quick,
                  simulator,
                  each -> write(path, each, UNFINISHED));
      if (shrunk.isPresent()) {
        write(path, shrunk.get(), SHRUNK);
      } else if (space.isOfPrograms()) {
        Files.delete(whole.run().path().resolve(SCENARIO));
      } else {
        throw new TrialException(
            TrialException.Kind.FAILED,
            "the scenario of seed %s does not show %s".formatted(path, finding.failure().kind()));
      }
      return new Kept(whole.run().path(), shrunk.map(Shrinker.Shrunk::scenario), shrunk);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /** Shrinks a stored finding on from a simpler run; empty if that does not repeat. */
  public Optional<Kept> keepSimpler(
      Finding finding, RunOutcome simpler, BooleanSupplier enough, TrialSimulator simulator)
      throws TrialException {
    Optional<Shrinker.Shrunk> shrunk =
        Shrinker.shrink(
            simpler,
            new Shrinker.Limits(attempts, enough, 1),
            finding.quickest(simulator),
            simulator,
            each -> {});
    shrunk.ifPresent(each -> write(finding.path(), each, SHRUNK));
    return shrunk.map(each ->
        new Kept(stored.get(finding.path()).run().path(), Optional.of(each.scenario()), shrunk));
  }

  private void write(SeedPath path, Shrinker.Shrunk shrunk, String state) {
    List<String> title = new ArrayList<>(List.of(state + " The original trial: " + command(path)));
    shrunk
        .outcome()
        .failure()
        .flatMap(failure -> failure.words().lines().findFirst())
        .ifPresent(title::add);
    shrunk.outcome().run().ifPresent(done -> title.addAll(done.course().races().inWords()));
    if (!shrunk.outcome().diagnoses().isEmpty()) {
      title.clear();
      title.add(shrunk.outcome().diagnoses().get(0).title());
    }
    RunDirectory run = stored.get(path).run();
    try {
      run.write(run.path().resolve(SCENARIO), ScenarioText.of(shrunk.scenario(), title));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
