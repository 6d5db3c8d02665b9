package dev.ordeal.harness.explore;

import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.harness.runner.SimulatedTrial;
import dev.ordeal.harness.runner.TrialSimulator;
import dev.ordeal.harness.scenario.Failure;
import dev.ordeal.harness.scenario.Scenario;
import dev.ordeal.harness.scenario.ScenarioText;
import dev.ordeal.harness.scenario.ScenarioTrial;
import dev.ordeal.harness.scenario.Shrinking;
import dev.ordeal.harness.scenario.StepShrinking;
import dev.ordeal.report.RunDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Stores the findings of an exploration: repeats the trial with a run directory and a report, and
 * adds the shrunk scenario.
 */
public final class FailureStore {
  /** The name of the file with the shrunk scenario in the run directory. */
  public static final String SCENARIO = "shrunk.scenario";

  private final ExplorationSpace space;
  private final Path store;
  private final int attempts;

  /**
   * A stored finding.
   *
   * @param directory the run directory
   * @param scenario the shrunk scenario; empty if the cluster never became ready, so that nothing
   *     happened, or if a Java program takes another course when operations and faults come from a
   *     scenario
   */
  public record Kept(Path directory, Optional<Scenario> scenario) {}

  /** Receives each finding as soon as it is stored. Calls never overlap. */
  @FunctionalInterface
  public interface Listener {
    /** Called with the finding and its stored run. */
    void kept(Finding finding, Kept kept) throws IOException;
  }

  private record Shrunk(Scenario scenario, Failure failure) {}

  /**
   * Creates a store for findings in a space.
   *
   * @param attempts the maximum number of scenarios to run for shrinking one
   */
  public FailureStore(ExplorationSpace space, Path store, int attempts) {
    this.space = space;
    this.store = store;
    this.attempts = attempts;
  }

  /** Returns the plan that repeats a trial with a run directory. */
  public TrialPlan plan(SeedPath path) {
    return path.plan(space)
        .change()
        .name(ExplorationSpace.runs(space.bug()))
        .store(store)
        .origin(command(path))
        .plan();
  }

  /** Returns the command line that replays a trial. */
  public String command(SeedPath path) {
    return space.replayCommand() + " " + path;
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
              long until = System.nanoTime() + limit.apply(finding).toNanos();
              Kept stored = keep(finding, () -> System.nanoTime() > until, simulator);
              synchronized (this) {
                listener.kept(finding, stored);
              }
              return stored;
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
    TrialPlan plan = plan(finding.path());
    RunDirectory[] run = new RunDirectory[1];
    TrialListener directory =
        new TrialListener() {
          @Override
          public void planned(TrialPlan planned, Path path) {
            try {
              run[0] = RunDirectory.open(path);
            } catch (IOException e) {
              throw new IllegalStateException("cannot open the new run directory " + path, e);
            }
          }
        };
    try {
      Optional<SimulatedTrial> walk =
          finding.path().walks() ? walkAgain(plan, finding, simulator) : Optional.empty();
      Optional<Shrunk> shrunk = Optional.empty();
      TrialResult result;
      if (walk.isPresent()) {
        shrunk = shrinkWalk(plan, walk.get(), finding, enough, simulator);
        result = simulator.storeAgain(plan, directory, walk.get().trace());
      } else {
        result = simulator.store(plan, directory);
      }
      if (!finding.path().walks()) {
        shrunk =
            shrink(plan, result, finding, enough, simulator)
                .map(scenario -> new Shrunk(scenario, finding.failure()));
      }
      if (shrunk.isPresent()) {
        result.run().write(result.run().path().resolve(SCENARIO), text(shrunk.get(), finding));
      }
      return new Kept(result.run().path(), shrunk.map(Shrunk::scenario));
    } catch (TrialException e) {
      if (e.kind() == TrialException.Kind.NEVER_READY) {
        return new Kept(run[0].path(), Optional.empty());
      }
      throw e;
    }
  }

  private Optional<Scenario> shrink(
      TrialPlan plan,
      TrialResult result,
      Finding finding,
      BooleanSupplier enough,
      TrialSimulator simulator)
      throws TrialException {
    Scenario whole = Scenario.of(plan, result.history(), Optional.of(finding.failure().kind()));
    Scenario shrunk = Shrinking.of(whole, attempts, enough, finding.quickest(simulator));
    // Make sure that the stored scenario fails as stated.
    SimulatedTrial last = ScenarioTrial.run(shrunk, simulator);
    if (Failure.of(last).map(Failure::kind).equals(shrunk.expected())) {
      return Optional.of(shrunk);
    }
    if (plan.target().simulated().isPresent()) {
      throw new TrialException(
          TrialException.Kind.FAILED,
          "the shrunk scenario of seed %s does not show %s"
              .formatted(finding.path(), finding.failure().kind()));
    }
    return Optional.empty();
  }

  /** Runs a walk again; empty if that does not give a history with its failure. */
  private static Optional<SimulatedTrial> walkAgain(
      TrialPlan plan, Finding finding, TrialSimulator simulator) throws TrialException {
    try {
      return Optional.of(finding.quickest(simulator).run(plan))
          .filter(run -> shown(run, finding).isPresent());
    } catch (TrialException e) {
      if (e.kind() != TrialException.Kind.NEVER_READY) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /** Returns the shortest scenario that fails with new classes too. */
  private static Optional<Shrunk> shrinkWalk(
      TrialPlan plan,
      SimulatedTrial failed,
      Finding finding,
      BooleanSupplier enough,
      TrialSimulator simulator)
      throws TrialException {
    List<Scenario> failing = StepShrinking.of(plan, failed, enough, finding.quickest(simulator));
    for (int i = failing.size() - 1; i >= 0; i--) {
      Optional<Failure> failure = shown(ScenarioTrial.run(failing.get(i), simulator), finding);
      if (failure.isPresent()) {
        return Optional.of(new Shrunk(failing.get(i), failure.get()));
      }
    }
    return Optional.empty();
  }

  private static Optional<Failure> shown(SimulatedTrial run, Finding finding) {
    return Failure.of(run).filter(finding.failure()::isShownBy);
  }

  private String text(Shrunk shrunk, Finding finding) {
    return ScenarioText.of(
        shrunk.scenario(),
        List.of(
            "Found by exploration and shrunk. The original trial: " + command(finding.path()),
            shrunk.failure().words().lines().findFirst().orElse("")));
  }
}
