package dev.ordeal.harness.cli;

import dev.ordeal.environments.BinaryHashes;
import dev.ordeal.environments.Environment;
import dev.ordeal.environments.Trace;
import dev.ordeal.environments.compose.ComposeTarget;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.environments.simulated.jvm.StartDate;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.harness.confirm.Confirming;
import dev.ordeal.harness.target.HostAccess;
import dev.ordeal.history.History;
import dev.ordeal.history.JsonlHistory;
import dev.ordeal.nemesis.TimedSchedule;
import dev.ordeal.runner.Inspection;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TraceJson;
import dev.ordeal.runner.TrialScript;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.plan.NemesisText;
import dev.ordeal.runner.plan.TrialJson;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioException;
import dev.ordeal.runner.scenario.ScenarioReader;
import dev.ordeal.runner.scenario.ScenarioSource;
import dev.ordeal.runner.scenario.ScenarioTrial;
import dev.ordeal.runner.walk.TimeText;
import dev.ordeal.search.explorer.ExplorationSpace;
import dev.ordeal.search.explorer.FailureStore;
import dev.ordeal.search.explorer.SeedPath;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordeal replay}: repeats a trial, in the simulation event by event. */
@Command(
    name = "replay",
    mixinStandardHelpOptions = true,
    customSynopsis = "ordeal replay [OPTIONS] SEED|RUN|FILE [-- COMMAND...]",
    description = "Repeat a trial: from a seed of explore, a run, its trial.json or a scenario.",
    sortOptions = false,
    footer = {
      "",
      "In the simulator, the trial is repeated event by event. With --on local or docker, Ordeal tries to reproduce a simulated failure on real processes. If they do not fail, that does not clear the system, so the exit code is 2. Any other trial runs once, with the same faults.",
      "A scenario from a search on Docker needs --on docker or a COMMAND, and a scenario from Kubernetes needs --context.",
      "",
      "Examples:",
      "  ordeal replay 4711.3 --plant M09              a seed that explore printed",
      "  ordeal replay results/runs/explore/latest     a run, from its trial.json",
      "  ordeal replay results/runs/explore-M09/latest/shrunk.scenario",
      "  ordeal replay trial.json                      a trial.json from anywhere",
      "  ordeal replay results/runs/explore/latest --on local",
      "  ordeal replay lost-write.scenario --versions 3.8.0..3.9.4"
    })
final class ReplayCommand implements Callable<Integer> {
  /** Options that apply only to a seed; a recorded trial contains these choices. */
  private static final List<String> OF_SEEDS =
      List.of("--target", "--workload", "--nemesis", "--set", "--plant", "--nodes", "--services");

  @Parameters(index = "0", paramLabel = "SEED|RUN|FILE", description = "The trial to repeat.")
  private String what;

  @Option(
      names = "--on",
      paramLabel = "sim|local|docker",
      description = "Where the nodes run (default: as in the original trial).")
  private String on;

  @Option(
      names = "--tries",
      paramLabel = "N",
      description =
          "How often real processes try a simulated failure (default: 3; on Docker, only until it is seen).")
  private int tries = 3;

  @Option(
      names = "--versions",
      paramLabel = "FROM..TO|A,B",
      description = "Simulate a failure with these versions of its system, from Maven Central.")
  private String versions;

  @Option(
      names = "--seeds",
      paramLabel = "N",
      description = "With how many seeds each of these versions must pass (default: 10).")
  private int seeds = 10;

  @Mixin private ExplorationOptions options;

  @Option(names = "--plant", paramLabel = "ID", description = "For a seed: the planted bug.")
  private String plant;

  @Option(
      names = "--until",
      paramLabel = "TIME",
      description = "Stop at this time of the report, such as 4.25s, and keep the nodes' files.")
  private String until;

  @CommandLine.Parameters(index = "1..*", paramLabel = "COMMAND", description = HostOptions.TESTS)
  private List<String> tests = new ArrayList<>();

  @Mixin private HostOptions host;

  @Mixin private StoreOption store;

  @Option(names = "--json", description = "Print one JSON object instead of text.")
  private boolean json;

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;

  private final TrialSimulator simulator = new TrialSimulator();
  private Registry registry;

  /** Why real processes cannot follow a simulated failure. */
  private Optional<String> unconfirmed = Optional.empty();

  private interface Replay {
    TrialResult run(TrialListener listener) throws TrialException;
  }

  /** Reads the path of a real trial's {@code trial.json}, to simulate it with its faults. */
  static final class RunReader implements TrialSimulator.Reader {
    @Override
    public TrialSimulator.Scripted read(String file, Registry registry) {
      try {
        TrialPlan plan = TrialJson.read(Files.readString(Path.of(file)), registry);
        History recorded = JsonlHistory.read(Path.of(file).resolveSibling("history.jsonl"));
        return withFaults(plan.with(new SimEnvironment()), recorded, registry);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /**
   * A trial to repeat.
   *
   * @param trace the recorded trace to compare with, if there is one
   * @param expected the expected failure, if a scenario names one
   * @param note a remark for the user
   */
  private record Repetition(
      TrialPlan plan,
      Replay replay,
      Optional<Trace> trace,
      Optional<Failure> expected,
      Optional<String> note) {}

  @Override
  public Integer call() {
    PrintWriter out = spec.commandLine().getOut();
    registry = options.registry();
    try (simulator) {
      Optional<HostAccess> access =
          host.access(Optional.ofNullable(on), tests, options.settings().all());
      boolean usesHost = access.filter(given -> !given.equals(HostAccess.NONE)).isPresent();
      Optional<String> steps = StackReplay.text(Path.of(what), options.compose());
      if (usesHost || steps.filter(ScenarioSource::isReal).isPresent()) {
        if (steps.isEmpty() || versions != null || until != null) {
          throw new IllegalArgumentException(
              "a stack on Docker needs a scenario, and neither --versions nor --until");
        }
        return new StackReplay(
                StackReplay.read(steps.get(), registry, access, options.settings(), store.path()),
                out,
                spec.commandLine().getErr(),
                json)
            .replay();
      }
      checkArguments();
      OptionalInt followedUp = followUp(out);
      if (followedUp.isPresent()) {
        return followedUp.getAsInt();
      }
      Repetition again = repetition();
      // The new run may take over the link "latest".
      Optional<Path> recorded =
          Files.isDirectory(Path.of(what)) || Files.isRegularFile(Path.of(what))
              ? Optional.of(Path.of(what).toRealPath())
              : Optional.empty();
      if (!json && again.note().isPresent()) {
        out.println(again.note().get());
      }
      sayChanges(again.plan());
      TrialListener listener = json ? TrialListener.NONE : ProgressLine.on(out);
      TrialResult result = again.replay().run(listener);
      TrialSummary summary = TrialSummary.of(again.plan(), result);
      out.print(
          json
              ? JsonLine.of(summary.json())
              : summary.text() + (until == null ? compared(again, result) : ""));
      if (!json) {
        if (recorded.isPresent()) {
          changedBinaries(recorded.get(), result).ifPresent(out::println);
          if (BinaryHashes.exist(result.run().nodes())) {
            MachineDifferences.ofArchitecture(recorded.get(), trialJson(recorded.get()))
                .ifPresent(out::println);
          }
          if (until == null && result.trace().isPresent() && hasMissed(again, result)) {
            MachineDifferences.between(trialJson(recorded.get()), result.run().trial())
                .forEach(out::println);
          }
        }
        unconfirmed.ifPresent(
            why -> out.println("this was one plain trial, which clears nothing: " + why));
      }
      out.flush();
      return ExitCode.of(result.verdict().status());
    } catch (TrialException e) {
      String plain =
          unconfirmed
              .filter(why -> !why.contains(e.getMessage()))
              .map(why -> "; this was one plain trial, since " + why)
              .orElse("");
      throw new CommandFailure(ExitCode.of(e.kind()), e.getMessage() + plain, e);
    } catch (IOException | ScenarioException | IllegalArgumentException e) {
      throw new CommandFailure(
          ExitCode.BAD_ARGUMENTS, "cannot replay " + what + ": " + e.getMessage(), e);
    }
  }

  private void sayChanges(TrialPlan plan) throws IOException {
    PrintWriter writer = json ? spec.commandLine().getErr() : spec.commandLine().getOut();
    TargetChanges.since(Path.of(what), plan.target()).forEach(writer::println);
  }

  private static String compared(Repetition again, TrialResult result) {
    StringBuilder text = new StringBuilder();
    ComposeTarget.differences(again.plan().target())
        .forEach(line -> text.append(line).append('\n'));

    if (again.trace().isPresent() && result.trace().isPresent()) {
      text.append(
          again.trace().equals(result.trace())
              ? "same trace as recorded, event by event\n"
              : "NOT the same trace as recorded (" + again.trace().get().hash() + ")\n");
    }
    if (again.expected().isPresent()) {
      Failure expected = again.expected().get();
      Optional<Failure> found = Failure.of(result.violations(), result.verdict());
      text.append(
          found.filter(each -> each.meets(expected)).isPresent()
              ? "failed as expected: "
                  + found.filter(expected::isWorseThan).orElse(expected).expectation()
                  + "\n"
              : "did NOT fail as expected: expected "
                  + expected.expectation()
                  + ", found "
                  + found.map(Failure::expectation).orElse("no failure")
                  + "\n");
    }
    return text.toString();
  }

  private static boolean hasMissed(Repetition again, TrialResult result) {
    Optional<Failure> found = Failure.of(result.violations(), result.verdict());
    return (again.trace().isPresent() && !again.trace().equals(result.trace()))
        || again
            .expected()
            .filter(expected -> found.filter(each -> each.meets(expected)).isEmpty())
            .isPresent();
  }

  private static Path trialJson(Path recorded) {
    return (Files.isDirectory(recorded) ? recorded : recorded.getParent()).resolve("trial.json");
  }

  /** Compares with the run that was named, or in which the named file lies. */
  private Optional<String> changedBinaries(Path recorded, TrialResult result) throws IOException {
    Path run = Files.isDirectory(recorded) ? recorded : recorded.getParent();
    Path nodes = result.run().nodes();
    List<String> changed = BinaryHashes.changed(run.resolve(nodes.getFileName()), nodes);
    return changed.isEmpty()
        ? Optional.empty()
        : Optional.of("NOT the same binaries as recorded: " + String.join(", ", changed));
  }

  private void checkArguments() throws IOException {
    if (tries < 1 || seeds < 1) {
      throw new IllegalArgumentException("--tries and --seeds must be at least 1");
    }
    if (versions != null && (isReal() || until != null)) {
      throw new IllegalArgumentException("--versions cannot be combined with --on or --until");
    }
    if (SeedPath.isOne(what)) {
      return;
    }
    if (options.date().isPresent() && (isReal() || versions != null)) {
      throw new IllegalArgumentException(
          "--date cannot be combined with real nodes or --versions: set date in the scenario's line 'world'");
    }
    if (!Files.exists(Path.of(what))) {
      throw new IOException("no such file or run, and not a seed such as 4711.3");
    }
    for (String option : OF_SEEDS) {
      if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
        throw new IllegalArgumentException(
            option + " applies only to a seed; the trial has its own");
      }
    }
  }

  private boolean isReal() {
    return on != null && !(elsewhere() instanceof SimEnvironment);
  }

  /**
   * Confirms a simulated failure or sweeps its versions, and returns the exit code; empty if the
   * trial is only to be repeated.
   */
  private OptionalInt followUp(PrintWriter out)
      throws IOException, ScenarioException, TrialException {
    if (versions != null) {
      SimulatedFailure failure =
          failure()
              .orElseThrow(
                  () -> new IllegalArgumentException("--versions needs a simulated trial"));
      sayChanges(failure.scenario().plan());
      return OptionalInt.of(new FollowUp(failure, simulator, out, json).versions(versions, seeds));
    }
    Optional<SimulatedFailure> failure;
    Optional<Confirming> confirming;
    try {
      failure = isReal() && until == null ? failure() : Optional.empty();
      if (failure.isEmpty()) {
        return OptionalInt.empty();
      }
      if (failure.get().scenario().isOfTest()) {
        throw new IllegalArgumentException("a test runs only in the simulation: leave out --on");
      }
      confirming =
          Confirming.of(failure.get().scenario(), elsewhere(), registry.faults(), simulator);
    } catch (TrialException e) {
      if (e.kind() == TrialException.Kind.INTERRUPTED) {
        throw e;
      }
      unconfirmed = Optional.of("the simulation cannot show the way (" + e.getMessage() + ")");
      return OptionalInt.empty();
    }
    if (confirming.isEmpty()) {
      unconfirmed = Optional.of("the simulation has no failure to confirm");
      return OptionalInt.empty();
    }
    sayChanges(failure.get().scenario().plan());
    return OptionalInt.of(
        new FollowUp(failure.get(), simulator, out, json)
            .confirm(
                confirming.get(),
                on,
                tries,
                on.equals("docker")
                    && !spec.commandLine().getParseResult().hasMatchedOption("--tries")));
  }

  private Optional<SimulatedFailure> failure()
      throws IOException, ScenarioException, TrialException {
    if (!SeedPath.isOne(what)) {
      return SimulatedFailure.read(
          Path.of(what), options.compose(), registry, store.path(), simulator);
    }
    FailureStore failures = new FailureStore(options.space(registry, plant), store.path(), 0);
    return Optional.of(SimulatedFailure.of(failures.plan(SeedPath.parse(what)), simulator));
  }

  private Repetition repetition() throws IOException, ScenarioException, TrialException {
    if (SeedPath.isOne(what)) {
      return seed(SeedPath.parse(what));
    }
    Path path = Path.of(what);
    Path steps = path.resolve(ScenarioTrial.STEPS);
    if (path.endsWith("trial.json")) {
      steps = path.resolveSibling(ScenarioTrial.STEPS);
    }
    if (Files.isRegularFile(steps)) {
      return scenario(ScenarioSource.read(steps, options.compose()));
    }
    if (Files.isDirectory(path)) {
      return trial(path.resolve("trial.json"));
    }
    return path.getFileName().toString().endsWith(".json")
        ? trial(path)
        : scenario(ScenarioSource.read(path, options.compose()));
  }

  private Repetition seed(SeedPath path) throws TrialException {
    ExplorationSpace space = options.space(registry, plant);
    FailureStore failures = new FailureStore(space, store.path(), 0);
    TrialPlan plan = failures.plan(path);
    if (!isElsewhere(plan)) {
      return drawn(plan, Optional.empty(), Optional.empty());
    }
    if (until != null) {
      throw new IllegalArgumentException("--until with --on needs a run or a scenario, not a seed");
    }
    SimulatedTrial run = simulator.run(plan);
    simulator.close(); // Real nodes need no worker.
    TrialPlan there = plan.with(elsewhere());
    TrialScript script =
        path.walks()
            ? Scenario.ofWalk(there, run.course(), Optional.empty()).script()
            : withFaults(there, run.history(), registry).script();
    return recorded(there, listener -> Trial.run(there, script, listener));
  }

  private Repetition drawn(TrialPlan plan, Optional<Trace> trace, Optional<String> note) {
    return new Repetition(
        plan, listener -> stopping().store(plan, listener), trace, Optional.empty(), note);
  }

  private static Repetition recorded(TrialPlan plan, Replay replay) {
    return new Repetition(plan, replay, Optional.empty(), Optional.empty(), Optional.empty());
  }

  /** Reads a trial.json, which may have been copied without the other files of its run. */
  private Repetition trial(Path file) throws IOException {
    if (!Files.exists(file)) {
      throw new IOException("the directory contains no trial.json");
    }
    if (options.compose().isPresent()) {
      throw new IOException("--compose applies only to a seed or a scenario");
    }
    TrialPlan recorded = TrialJson.read(Files.readString(file), registry);
    TrialPlan plan = here(recorded);
    Path folder = file.toAbsolutePath().getParent();
    if (plan.environment() instanceof SimEnvironment && !isElsewhere(plan)) {
      Optional<Trace> trace = TraceJson.read(folder);
      Optional<String> note =
          trace.isPresent()
              ? Optional.empty()
              : Optional.of("no trace.json beside " + file + ": the trace cannot be compared");
      return drawn(plan, trace, note);
    }
    Path history = folder.resolve("history.jsonl");
    TrialPlan there = isElsewhere(plan) ? plan.with(elsewhere()) : plan;
    if (NemesisText.walks(plan)) {
      return drawn(there, Optional.empty(), Optional.of("the walk is drawn from its seed again"));
    }
    if (Files.exists(history)) {
      TrialSimulator.Scripted trial = withFaults(there, JsonlHistory.read(history), registry);
      return recorded(
          there, listener -> stopping().store(trial, RunReader.class, file::toString, listener));
    }
    return drawn(
        there,
        Optional.empty(),
        Optional.of(
            "no history.jsonl beside "
                + file
                + ": the faults are drawn from the seed again, not repeated as recorded"));
  }

  private Repetition scenario(String text) throws ScenarioException {
    Scenario scenario = ScenarioReader.read(text, registry, new SimEnvironment());
    TrialPlan plan = here(scenario.plan());
    Scenario there = scenario.with(isElsewhere(plan) ? plan.with(elsewhere()) : plan);
    return new Repetition(
        there.plan(),
        listener -> ScenarioTrial.store(there, stopping(), listener),
        Optional.empty(),
        scenario.expectedFailure(),
        scenario.late() == 0
            ? Optional.empty()
            : Optional.of(
                "lines after 'until': %s; only operations can still run, while faults are healed"
                    .formatted(scenario.late())));
  }

  private TrialPlan here(TrialPlan recorded) {
    Trial trial = recorded.change().store(store.path());
    return options
        .date()
        .map(date -> trial.environmentSettings(Map.of(StartDate.SETTING, date)))
        .orElse(trial)
        .plan();
  }

  private TrialSimulator stopping() {
    return until == null ? simulator : simulator.with(Inspection.NONE.until(TimeText.nanos(until)));
  }

  private boolean isElsewhere(TrialPlan plan) {
    return on != null && !on.equals(plan.environment().name());
  }

  private Environment elsewhere() {
    return registry.environment(on);
  }

  /** Returns the trial of a plan with the recorded faults at the recorded times. */
  private static TrialSimulator.Scripted withFaults(
      TrialPlan plan, History recorded, Registry registry) {
    TimedSchedule faults =
        TimedSchedule.of(
            Scenario.injections(recorded, plan.timeLimit().toNanos(), registry.faults()));
    return new TrialSimulator.Scripted(
        plan, new TrialScript(TrialScript.of(plan).workload(), faults, TrialScript.heal(plan)));
  }
}
