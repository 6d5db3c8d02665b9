package dev.ordeal.harness.cli;

import dev.ordeal.environments.compose.ComposeTarget;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.target.HostAccess;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.registry.UserClassPath;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioException;
import dev.ordeal.runner.scenario.ScenarioSource;
import dev.ordeal.runner.scenario.ScenarioTrial;
import dev.ordeal.search.Deadline;
import dev.ordeal.search.Recheck;
import dev.ordeal.search.ScenarioFile;
import dev.ordeal.search.explorer.Heartbeat;
import dev.ordeal.targetapi.shell.Shell;
import dev.ordeal.workload.settings.Durations;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordeal recheck}: says whether the failure of a scenario is fixed. */
@Command(
    name = "recheck",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    customSynopsis = "ordeal recheck [OPTIONS] FILE [-- COMMAND...]",
    description = "Find out whether a failure is fixed, by running its scenario repeatedly.",
    footer = {
      "",
      "In the simulator, the runs differ in their seeds, timing and node order. The exit code is 0 only if they show that the failure is fixed.",
      "",
      "Examples:",
      "  ordeal recheck known/lost-write.scenario",
      "  ordeal recheck known/lost-write.scenario --set version=3.9.4"
    })
final class RecheckCommand implements Callable<Integer> {
  private static final int RUNS_MAX = 100_000;

  @Parameters(index = "0", paramLabel = "FILE", description = "The scenario.")
  private Path path;

  @Option(
      names = "--runs",
      paramLabel = "N",
      description =
          "Number of runs (default: as when it was saved, and at least 40; on Docker, 3 to 10).")
  private Integer runs;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Seed from which the runs are drawn (default: 1).")
  private long seed = 1;

  @Option(
      names = "--threads",
      paramLabel = "N",
      description =
          "Number of concurrent runs (default: one per core, or fewer in a worker's container).")
  private Integer threads;

  @Option(
      names = "--save",
      description = "If it fails, write the count into FILE for later comparisons.")
  private boolean save;

  @Option(names = "--on", paramLabel = "sim|docker", description = HostOptions.ON)
  private String on;

  @CommandLine.Parameters(index = "1..*", paramLabel = "COMMAND", description = HostOptions.TESTS)
  private List<String> tests = new ArrayList<>();

  @Mixin private HostOptions host;

  @Mixin private SettingsOption settings;
  @Mixin private ClassPathOption classPath;
  @Mixin private StoreOption store;

  @Option(names = "--json", description = "Print one JSON object instead of text.")
  private boolean json;

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;

  @Override
  public Integer call() throws InterruptedException {
    try (TrialSimulator simulator = new TrialSimulator();
        Heartbeat heartbeat =
            Heartbeat.start(
                "still running variants of the scenario", spec.commandLine().getErr()::println)) {
      if ((threads != null && threads < 1) || (runs != null && (runs < 1 || runs > RUNS_MAX))) {
        throw new IllegalArgumentException(
            "--threads must be at least 1, and --runs from 1 to " + RUNS_MAX);
      }
      if (save && !settings.isEmpty()) {
        throw new IllegalArgumentException("--save counts for the file as it is: leave out --set");
      }
      Optional<StackReplay> real = onDocker();
      if (real.isPresent()) {
        heartbeat.setStatus("still running the scenario on " + real.get().place());
        int usual = StackReplay.rechecksOf(StackReplay.text(path, Optional.empty()).orElseThrow());
        return real.get().recheck(Objects.requireNonNullElse(runs, usual));
      }
      ScenarioFile known = read();
      int atOnce =
          Objects.requireNonNullElse(
              threads, SimEnvironment.threads(known.scenario().plan().target()));
      Recheck result =
          recheck(
              known,
              new Recheck.Runner(
                  seed, atOnce, Deadline.after(Durations.LONGEST, () -> false), simulator));
      if (save && !result.same().isEmpty()) {
        ScenarioFile.save(path, result);
      }
      heartbeat.setStatus("still writing the report");
      print(result, simulator);
      return switch (result.answer()) {
        case STILL_FAILS, FAILS_IN_ANOTHER_WAY -> ExitCode.INVALID;
        case CANNOT_TELL, NOT_SEEN -> ExitCode.UNKNOWN;
        case FIXED -> ExitCode.VALID;
      };
    } catch (IllegalArgumentException e) {
      throw new CommandFailure(ExitCode.BAD_ARGUMENTS, e.getMessage(), e);
    } catch (TrialException e) {
      throw new CommandFailure(ExitCode.of(e.kind()), e.getMessage(), e);
    } catch (IOException e) {
      throw new CommandFailure(ExitCode.HARNESS_FAILED, Reason.of(e), e);
    }
  }

  private Optional<StackReplay> onDocker() {
    Optional<HostAccess> access = host.access(HostOptions.simOrDocker(on), tests, settings.all());
    if (access.isPresent() && save) {
      throw new IllegalArgumentException("--save counts simulated runs: leave it out on Docker");
    }
    try {
      Optional<String> text =
          StackReplay.text(path, Optional.empty())
              .filter(steps -> access.isPresent() || ScenarioSource.isReal(steps));
      return text.isEmpty()
          ? Optional.empty()
          : Optional.of(
              new StackReplay(
                  StackReplay.read(
                      text.get(), classPath.registry(), access, settings, store.path()),
                  spec.commandLine().getOut(),
                  spec.commandLine().getErr(),
                  json));
    } catch (IOException | ScenarioException | IllegalArgumentException e) {
      throw new CommandFailure(
          ExitCode.BAD_ARGUMENTS, "cannot read " + path + ": " + e.getMessage(), e);
    }
  }

  private ScenarioFile read() {
    try {
      ScenarioFile file = ScenarioFile.read(path, classPath.registry());
      ComposeTarget.differences(file.scenario().plan().target())
          .forEach(spec.commandLine().getErr()::println);
      TargetChanges.since(path, file.scenario().plan().target())
          .forEach(spec.commandLine().getErr()::println);
      return file;
    } catch (IOException e) {
      throw new CommandFailure(ExitCode.BAD_ARGUMENTS, e.getMessage(), e);
    }
  }

  private Recheck recheck(ScenarioFile file, Recheck.Runner runner)
      throws TrialException, InterruptedException {
    Scenario saved =
        save || !settings.isEmpty() ? runner.withExpectation(file.scenario()) : file.scenario();
    if (save && runs == null) {
      return runner.toSave(saved);
    }
    Scenario now =
        settings.isEmpty() ? saved : saved.with(settings.apply(Trial.of(saved.plan())).plan());
    Optional<Recheck.Count> before = file.saved();
    int count = runs == null ? Recheck.runsAfter(before) : runs;
    // A search may have had time for too few runs to show a fix.
    if (before.filter(old -> old.runs() >= count || old.failed() > Recheck.FAILURES).isEmpty()
        && !settings.isEmpty()) {
      before = Optional.of(runner.all(saved, count, before).count());
    }
    return runner.all(now, count, before);
  }

  private void print(Recheck result, TrialSimulator simulator) throws TrialException, IOException {
    List<String> lines = new ArrayList<>();
    lines.add(
        save
            ? result.count().words()
                + " runs fail now; "
                + (result.same().isEmpty() ? "nothing was saved" : "saved in " + path)
            : result.words());
    Optional<Path> report = Optional.empty();
    if (result.example().isPresent()) {
      Function<Path, String> replay = file -> Shell.ordeal("replay", file) + UserClassPath.option();
      RunDirectory run = result.example().get().store(store.path(), simulator, replay);
      report = Optional.of(run.report());
      lines.add(result.example().get().words());
      lines.add("again:  " + replay.apply(run.path().resolve(ScenarioTrial.STEPS)));
    }
    new RecheckOutput(
            result.answer(),
            result.count(),
            result.before(),
            result.others().size(),
            result.doubts().size(),
            lines,
            report)
        .print(spec.commandLine().getOut(), json);
  }
}
