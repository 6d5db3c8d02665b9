package dev.ordeal.harness.junit;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.harness.target.Target;
import dev.ordeal.junit.world.TestMethod;
import dev.ordeal.nemesis.Faults;
import dev.ordeal.report.page.SearchPage;
import dev.ordeal.report.search.FailureEntry;
import dev.ordeal.report.search.SearchRecord;
import dev.ordeal.runner.FittingWorkloads;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.search.ClusterSearch;
import dev.ordeal.search.Commands;
import dev.ordeal.search.Deadline;
import dev.ordeal.search.Recheck;
import dev.ordeal.search.ScenarioFile;
import dev.ordeal.search.SearchPlan;
import dev.ordeal.search.SearchProgress;
import dev.ordeal.search.explorer.ExplorationProgress;
import dev.ordeal.search.explorer.ExplorationSpace;
import dev.ordeal.search.explorer.Explorer;
import dev.ordeal.search.explorer.FailureStore;
import dev.ordeal.search.explorer.Heartbeat;
import dev.ordeal.search.explorer.SeedPath;
import dev.ordeal.search.explorer.SystemProbe;
import dev.ordeal.targetapi.shell.Shell;
import dev.ordeal.workload.WorkloadPlan;
import dev.ordeal.workload.settings.Durations;
import dev.ordeal.workload.settings.ValueType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.AssertionFailedError;

/**
 * The search of an {@link OrdealSearch} or of {@link OrdealScenarios}. It has the options of {@code
 * ordeal explore}, of which only the target is required. JUnit's parameters {@code ordeal.seed},
 * {@code ordeal.seeds} and {@code ordeal.budget} override the methods of those names, and {@code
 * ordeal.replay} names the only trial or scenario file to run.
 */
public final class Search {
  private static final String REPLAY = "ordeal.replay";

  private final ExtensionContext test;
  private final TestRun run;
  private Optional<Target> target = Optional.empty();
  private Optional<WorkloadPlan> workload = Optional.empty();
  private String nemesis = "all";
  private Function<ExplorationSpace, ExplorationSpace> settings = Function.identity();
  private Optional<Path> known = Optional.empty();
  private Duration budget = Duration.ofMinutes(1);
  private Optional<Long> seed = Optional.empty();
  private int seeds = Integer.MAX_VALUE;
  private volatile boolean hasRun;

  Search(ExtensionContext test) {
    this.test = test;
    run = new TestRun(test);
  }

  /** Chooses the system under test. */
  public Search target(Target chosen) {
    target = Optional.of(chosen);
    return this;
  }

  /** Chooses what the clients do; by default what suits the target. */
  public Search workload(WorkloadPlan chosen) {
    workload = Optional.of(chosen);
    return this;
  }

  /** Chooses the faults that trials draw from, as after {@code --nemesis}. */
  public Search nemesis(String faults) {
    nemesis = faults;
    return this;
  }

  /** Fixes the size of the cluster. */
  public Search nodes(int count) {
    settings = settings.andThen(space -> space.withNodes(count));
    return this;
  }

  /** Fixes a setting of the target, the workload or the world, as {@code --set} does. */
  public Search set(String name, String value) {
    settings = settings.andThen(space -> space.set(name, value));
    return this;
  }

  /** Names the folder with the scenarios of accepted failures. */
  public Search known(Path folder) {
    known = Optional.of(folder);
    return this;
  }

  /**
   * Limits the real time of the search with its shrinking, or of each scenario; by default a
   * minute.
   */
  public Search budget(Duration time) {
    budget = time;
    return this;
  }

  /** Chooses the first seed; by default a random one, and 1 around scenarios. */
  public Search seed(long first) {
    seed = Optional.of(first);
    return this;
  }

  /** Limits the number of trials of {@link #run}. */
  public Search seeds(int most) {
    seeds = most;
    return this;
  }

  boolean hasRun() {
    return hasRun;
  }

  /**
   * Searches. The test fails if a failure is new or back again, if a known scenario cannot be
   * checked, or if most trials have no verdict.
   *
   * @throws TrialException if the harness failed
   */
  public void run() throws TrialException, IOException, InterruptedException {
    hasRun = true;
    Optional<String> replay = test.getConfigurationParameter(REPLAY);
    if (replay.filter(SeedPath::isOne).isPresent()) {
      withHeartbeat("still repeating the trial", any -> repeat(SeedPath.parse(replay.get())));
    } else if (replay.isPresent()) {
      recheck(Path.of(replay.get()));
    } else {
      withHeartbeat("still preparing the system", this::search);
    }
  }

  private interface Work {
    void run(Heartbeat heartbeat) throws TrialException, IOException, InterruptedException;
  }

  private void withHeartbeat(String status, Work work)
      throws TrialException, IOException, InterruptedException {
    if (SimEnvironment.runsJavaPrograms(system())) {
      MachineCheck.run(test);
    }
    try (Heartbeat heartbeat = Heartbeat.start(status, this::print)) {
      work.run(heartbeat);
    }
  }

  /**
   * Returns a test for each scenario file in a folder. It runs the scenario on this target with
   * other seeds, timing and parts of the nodes. It fails if a run fails, or if too few take all
   * steps.
   *
   * @throws IOException if the folder has no scenario
   */
  public Stream<DynamicTest> around(Path folder) throws IOException {
    List<Path> all = Files.isDirectory(folder) ? ScenarioFile.list(folder) : List.of();
    if (all.isEmpty()) {
      throw new IOException(
          "expected a folder with files named *.scenario: " + folder.toAbsolutePath());
    }
    return test
        .getConfigurationParameter(REPLAY)
        .map(one -> List.of(Path.of(one)))
        .orElse(all)
        .stream()
        .map(file -> DynamicTest.dynamicTest(file.getFileName().toString(), () -> recheck(file)));
  }

  private void search(Heartbeat heartbeat)
      throws TrialException, IOException, InterruptedException {
    long first = firstSeed(new SplittableRandom().nextInt(1, 1_000_000));
    int most =
        SimulationSearch.setting(
            test, "seeds", "" + seeds, ValueType.whole(1, Integer.MAX_VALUE)::parse);
    Commands commands =
        new Commands(
            command(first, ""), Optional.of(this::command), (file, changed) -> command(file));
    SearchPlan plan =
        new SearchPlan(
            run.trialName(),
            space(),
            registry(),
            new Explorer.Bounds(first, most, time(), Integer.MAX_VALUE, threads()),
            SearchPlan.Ending.BUDGET,
            1,
            1,
            Optional.empty(),
            known,
            Set.of(),
            run.store(),
            commands);
    SearchProgress progress =
        new SearchProgress() {
          @Override
          public void say(String words) {
            heartbeat.postpone();
            print(words);
          }

          @Override
          public void working(String activity) {
            heartbeat.setStatus("still " + activity);
          }

          @Override
          public void progress(ExplorationProgress now, FailureStore failures) {
            heartbeat.setStatus(now.status());
          }
        };
    SearchPage page =
        ClusterSearch.run(plan, SimulationSearch.simulator(test, List.of()), progress, () -> false)
            .page();
    SearchRecord search = page.search();
    List<String> lines = new ArrayList<>(List.of(search.summary()));
    for (FailureEntry each : search.failures()) {
      lines.addAll(List.of(each.line(), "  " + each.words(), "  Is it fixed? " + each.command()));
    }
    search
        .tried()
        .reasons()
        .forEach(each -> lines.add("No verdict: " + each.words() + "\n  " + each.command()));
    search.notes().forEach(each -> lines.add("Note: " + each));
    search.acceptCommand(page.directory()).ifPresent(each -> lines.add("To accept: " + each));
    lines.addAll(List.of("To search again: " + search.command(), "Page: " + page.path()));
    end(search.outcome() == SearchRecord.Outcome.PASSED, String.join("\n", lines));
  }

  /** The search may have turned the world's shortcuts off, so a trial must pass both ways. */
  private void repeat(SeedPath path) throws TrialException {
    ExplorationSpace given = space();
    TrialResult result = repeat(path, given);
    if (result.verdict().status() == Verdict.Status.VALID
        && given.isOfJavaPrograms()
        && !given.world().containsKey("shortcuts")) {
      TrialResult exact = repeat(path, given.set("world.shortcuts", "false"));
      result = exact.verdict().status() == Verdict.Status.INVALID ? exact : result;
    }
    end(result.verdict().status() == Verdict.Status.VALID, result.account());
  }

  private TrialResult repeat(SeedPath path, ExplorationSpace given) throws TrialException {
    TrialSimulator simulator = SimulationSearch.simulator(test, List.of());
    ExplorationSpace space =
        SystemProbe.fits(given)
            ? SystemProbe.run(given, simulator)
                .profile()
                .map(profile -> profile.applyTo(given))
                .orElse(given)
            : given;
    return simulator.store(
        new FailureStore(space, run.store(), 0, Optional.of(this::command)).plan(path), run);
  }

  private void recheck(Path path) throws TrialException, IOException, InterruptedException {
    hasRun = true;
    withHeartbeat("still running variants of " + path, any -> runVariants(path));
  }

  private void runVariants(Path path) throws TrialException, IOException, InterruptedException {
    TrialSimulator simulator = SimulationSearch.simulator(test, List.of());
    ScenarioFile file = ScenarioFile.read(path, registry());
    Deadline end = Deadline.after(time(), () -> false);
    Recheck runs =
        new Recheck.Runner(firstSeed(1), threads(), end, simulator)
            .cutOffAt(end.withOvertimeOf(time()))
            .all(file.on(space()), Recheck.runsAfter(file.saved()), file.saved());
    String words = path + ": " + runs.answer().word() + ": " + runs.words();
    if (runs.example().isPresent()) {
      Recheck.Failed failed = runs.example().get();
      words +=
          "\n%s\nTo run it again: %s\nReport: %s"
              .formatted(
                  failed.words(),
                  command(path),
                  failed.store(run.store(), simulator, this::command).report());
    }
    end(runs.answer() == Recheck.Answer.FIXED || runs.answer() == Recheck.Answer.NOT_SEEN, words);
  }

  private void end(boolean passed, String words) {
    if (!passed) {
      throw new AssertionFailedError(words);
    }
    test.publishReportEntry("search", words);
    print(words);
  }

  private void print(String words) {
    System.out.println(run.trialName() + ": " + words);
  }

  private String command(Object replayed) {
    return command(firstSeed(1), " -D" + REPLAY + "=" + Shell.quoted(replayed.toString()));
  }

  /** The test's own system properties may choose its target, so a command repeats them. */
  private String command(long first, String more) {
    TestMethod method =
        TestMethod.of(test.getRequiredTestClass(), test.getRequiredTestMethod().getName());
    return run.command(first) + method.options() + more + method.omitted();
  }

  private long firstSeed(long otherwise) {
    return SimulationSearch.setting(
        test, "seed", seed.orElse(otherwise).toString(), ValueType.seed()::parse);
  }

  private Duration time() {
    return SimulationSearch.setting(test, "budget", Durations.text(budget), Durations::parse);
  }

  private int threads() {
    return SimEnvironment.threads(system());
  }

  private Target system() {
    return target.orElseThrow(
        () -> new IllegalStateException("the search needs a target: call target(...) first"));
  }

  /** Scenarios name the target and the workload, which need not be registered. */
  private Registry registry() {
    Registry all = Registry.load();
    return new Registry(
        all.environments(),
        Stream.concat(all.targets().stream(), Stream.of(system())).toList(),
        Stream.concat(all.workloads().stream(), workload.stream()).toList(),
        all.faults());
  }

  private ExplorationSpace space() throws TrialException {
    ExplorationSpace space =
        settings.apply(
            ExplorationSpace.of(
                system(),
                workload.orElseGet(() -> FittingWorkloads.usual(system())),
                Faults.load(),
                nemesis));
    space
        .actionRefusal()
        .ifPresent(why -> {
          throw new IllegalArgumentException(why);
        });
    try {
      new SimEnvironment().check(space.target());
    } catch (EnvironmentException e) {
      throw TrialException.of(e);
    }
    return space.dated();
  }
}
