package dev.ordeal.harness.cli;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.report.Quantities;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.RunState;
import dev.ordeal.report.RunSummary;
import dev.ordeal.report.confirmed.Suspects;
import dev.ordeal.report.log.LogLine;
import dev.ordeal.report.page.HtmlReport;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.plan.NemesisText;
import dev.ordeal.runner.plan.TrialJson;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.RunOutcome;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioException;
import dev.ordeal.runner.scenario.ScenarioReader;
import dev.ordeal.runner.scenario.ScenarioSource;
import dev.ordeal.runner.scenario.ScenarioText;
import dev.ordeal.runner.scenario.ScenarioTrial;
import dev.ordeal.runner.scenario.Shrinker;
import dev.ordeal.search.explain.Explainer;
import dev.ordeal.search.explorer.FailureStore;
import dev.ordeal.targetapi.shell.Shell;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordeal explain}: adds suspects and evidence to the report of a simulated failure. */
@Command(
    name = "explain",
    mixinStandardHelpOptions = true,
    description = "Point at the log lines and steps that a simulated failure depends on.",
    sortOptions = false,
    footer = {
      "",
      "Ordeal shrinks a run to a scenario, and then leaves out one line at a time to see what changes.",
      "The exit code is 0 once the failure is explained. A trial that does not fail, or was not simulated, is refused.",
      "",
      "Examples:",
      "  ordeal explain results/runs/register/latest",
      "  ordeal explain lost-write.scenario"
    })
final class ExplainCommand implements Callable<Integer> {
  private static final int LINE_MAX = 200;

  @Parameters(index = "0", paramLabel = "RUN|FILE", description = "A failed run, or a scenario.")
  private Path what;

  @Option(
      names = "--time-limit",
      paramLabel = "DURATION",
      defaultValue = "2m",
      converter = DurationConverter.class,
      description = "How long to shrink, and then to compare (${DEFAULT-VALUE} each).")
  private Duration limit;

  @Option(names = "--shrink", description = "Shrink a scenario first, as a run always is.")
  private boolean shrinks;

  @Mixin private StoreOption store;

  @Mixin private ClassPathOption classPath;

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;

  private final TrialSimulator simulator = new TrialSimulator();

  @Override
  public Integer call() {
    try (simulator) {
      if (Files.isDirectory(what)) {
        explainRun(RunDirectory.open(what));
      } else {
        explainFile();
      }
      return ExitCode.VALID;
    } catch (TrialException e) {
      throw new CommandFailure(ExitCode.of(e.kind()), cannot(e.getMessage()), e);
    } catch (IOException | ScenarioException | IllegalArgumentException e) {
      throw new CommandFailure(ExitCode.BAD_ARGUMENTS, cannot(e.getMessage()), e);
    }
  }

  private String cannot(String why) {
    return "cannot explain " + what + ": " + why;
  }

  private void explainFile() throws IOException, ScenarioException, TrialException {
    if (!Files.exists(what)) {
      throw new IOException("no such file or run");
    }
    Scenario read = scenario(what);
    Scenario scenario = read.with(read.plan().change().store(store.path()).plan());
    TrialResult result = ScenarioTrial.store(scenario, simulator, TrialListener.NONE);
    if (result.verdict().status() != Verdict.Status.INVALID) {
      throw new IOException("it does not fail: " + result.verdict().reason());
    }
    explainRun(result.run());
  }

  private void explainRun(RunDirectory run) throws IOException, ScenarioException, TrialException {
    RunSummary summary = RunSummary.read(run);
    if (summary.state() != RunState.INVALID) {
      throw new IOException(
          "only an invalid run has a failure, and this one is " + summary.state().word());
    }
    if (!summary.environment().equals("sim")) {
      throw new IOException(
          "it is not simulated; try " + Shell.ordeal("replay", what, "--on", "sim") + " first");
    }
    Path shrunk = run.path().resolve(FailureStore.SCENARIO);
    Path own = run.path().resolve(ScenarioTrial.STEPS);
    Suspects suspects;
    if (Files.exists(own) && Files.notExists(shrunk) && !shrinks) {
      suspects = explainer(run, scenario(own)).explain(limit);
    } else {
      if (Files.notExists(shrunk)) {
        run.write(shrunk, ScenarioText.of(shrink(run), List.of()));
      }
      suspects = explainer(run, scenario(shrunk)).explainShrunk(limit);
    }
    print(suspects, run, spec.commandLine().getOut());
  }

  private Explainer explainer(RunDirectory run, Scenario scenario) throws IOException {
    if (scenario.length() > Explainer.LINES_MAX) {
      throw new IOException(
          "its scenario has %d lines, and at most %d are compared"
              .formatted(scenario.length(), Explainer.LINES_MAX));
    }
    return new Explainer(run, scenario, simulator);
  }

  private Scenario scenario(Path file) throws IOException, ScenarioException {
    String text = ScenarioSource.read(file, Optional.empty());
    return ScenarioReader.read(text, classPath.registry(), new SimEnvironment());
  }

  private Scenario shrink(RunDirectory run) throws IOException, ScenarioException, TrialException {
    Path steps = run.path().resolve(ScenarioTrial.STEPS);
    Optional<Scenario> own = Files.exists(steps) ? Optional.of(scenario(steps)) : Optional.empty();
    TrialPlan plan =
        own.isPresent()
            ? own.get().plan()
            : TrialJson.read(Files.readString(run.trial()), classPath.registry());
    Function<TrialSimulator, RunOutcome.Runner> runner =
        way -> own.map(lines -> RunOutcome.Runner.of(lines, way)).orElse(way::run);
    RunOutcome failed = RunOutcome.of(plan, runner.apply(simulator));
    Failure failure =
        failed.failure().orElseThrow(() -> new IOException("its seed does not repeat it"));
    TrialSimulator warm = simulator.keepingClasses();
    TrialSimulator quick =
        RunOutcome.unconfirmed(plan, runner.apply(warm)).shows(failure) ? warm : simulator;
    Shrinker.Limits limits =
        Shrinker.Limits.of(
            limit, NemesisText.walks(plan) ? 1 : SimEnvironment.threads(plan.target()));
    return Shrinker.shrink(failed, limits, quick, simulator, each -> {})
        .orElseThrow(() -> new IOException("only the trial as a whole shows the failure"))
        .scenario();
  }

  private static void print(Suspects suspects, RunDirectory run, PrintWriter out) {
    for (Suspects.Neighbour each : suspects.neighbours()) {
      out.println(each.change() + ": " + each.outcome().words());
    }
    out.println();
    for (int i = 0; i < suspects.first().size(); i++) {
      LogLine line = suspects.lines().get(i).line();
      String text =
          line.text().length() > LINE_MAX ? line.text().substring(0, LINE_MAX) + "…" : line.text();
      out.printf("suspect %d: %s %s %s%n", i + 1, Quantities.time(line.nanos()), line.node(), text);
    }
    out.println("report: " + run.report());
    out.println("to send: " + HtmlReport.markdown(run));
    out.flush();
  }
}
