package dev.ordeal.harness.cli;

import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.experiment.ConditionResult;
import dev.ordeal.harness.experiment.Experiment;
import dev.ordeal.harness.experiment.ExperimentFile;
import dev.ordeal.harness.experiment.ExperimentRecord;
import dev.ordeal.harness.experiment.ExperimentResult;
import dev.ordeal.harness.experiment.Repetition;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.registry.UserClassPath;
import dev.ordeal.targetapi.shell.Shell;
import dev.ordeal.targetapi.yaml.FileException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordeal experiment}: tests a hypothesis about a system with repeated trials. */
@Command(
    name = "experiment",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Test a hypothesis: repeat a trial with faults at fixed times.",
    footer = {
      "",
      "docs/guides/experiments.md describes FILE and the results.",
      "",
      "Example:",
      "  ordeal experiment leader-loss.yml --seed 4711"
    })
final class ExperimentCommand implements Callable<Integer> {
  @Parameters(index = "0", paramLabel = "FILE", description = "The experiment, as YAML.")
  private Path file;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description =
          "Seed from which the repetitions derive theirs (default: as in FILE, or random).")
  private Long seed;

  @Mixin private ClassPathOption classPath;

  @Mixin private StoreOption store;

  @Option(names = "--json", description = "Print one JSON object instead of text.")
  private boolean json;

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;

  @Override
  public Integer call() {
    PrintWriter out = spec.commandLine().getOut();
    try {
      ExperimentFile experiment = ExperimentFile.read(file);
      long chosen =
          seed == null
              ? experiment
                  .seed()
                  .orElseGet(() -> new SplittableRandom().nextInt(1, Integer.MAX_VALUE))
              : seed;
      Registry registry = classPath.registry();
      String command = Shell.ordeal("experiment", file, "--seed", chosen) + UserClassPath.option();
      ExperimentResult result =
          Experiment.run(
              experiment,
              registry,
              new Experiment.Options(store.path(), chosen, command),
              new Lines(out, json));
      out.print(json ? JsonLine.of(ExperimentRecord.of(result)) : text(result));
      out.flush();
      return exitCode(result);
    } catch (FileException e) {
      throw new CommandFailure(ExitCode.BAD_ARGUMENTS, e.getMessage(), e);
    } catch (TrialException e) {
      throw new CommandFailure(ExitCode.of(e.kind()), e.getMessage(), e);
    } catch (IOException e) {
      throw new CommandFailure(ExitCode.HARNESS_FAILED, Reason.of(e), e);
    }
  }

  private static int exitCode(ExperimentResult result) {
    if (result.failed()) {
      return ExitCode.HARNESS_FAILED;
    }
    return switch (result.outcome()) {
      case PASSED -> ExitCode.VALID;
      case FAILED -> ExitCode.INVALID;
      case UNKNOWN -> ExitCode.UNKNOWN;
    };
  }

  private static String text(ExperimentResult result) {
    StringBuilder text = new StringBuilder("\n");
    if (result.control() != null) {
      text.append("control group: ").append(result.control()).append('\n');
    }
    for (ConditionResult each : result.conditions()) {
      text.append(
          "%-8s%s%n          %s%n".formatted(each.outcome().word(), each.condition(), each.why()));
      if (!each.advice().isEmpty()) {
        text.append("          ").append(each.advice()).append('\n');
      }
    }
    result.doubts().forEach(doubt -> text.append("doubt: ").append(doubt).append('\n'));
    text.append(coloured(result.outcome())).append(": ").append(result.file().hypothesis());
    text.append("\npage: ").append(result.directory().path().resolve("index.html")).append('\n');
    return text.toString();
  }

  private static String coloured(ConditionResult.Outcome outcome) {
    Terminal terminal = Terminal.out();
    return switch (outcome) {
      case PASSED -> terminal.green(outcome.word());
      case FAILED -> terminal.red(outcome.word());
      case UNKNOWN -> terminal.yellow(outcome.word());
    };
  }

  /** Prints one line per repetition. */
  private record Lines(PrintWriter out, boolean json) implements Experiment.Listener {
    @Override
    public void begins(ExperimentFile file, String faults, Path directory) {
      text(
          "experiment %s: %d repetitions, faults %s"
              .formatted(file.name(), file.repetitions(), faults));
      text("in " + directory);
    }

    @Override
    public void ended(Repetition each) {
      text(
          "%4d  seed %d: %s%s"
              .formatted(
                  each.number(),
                  each.seed(),
                  verdict(each),
                  each.control().map(control -> ", control " + verdict(control)).orElse("")));
    }

    private static String verdict(Repetition trial) {
      return trial
          .verdict()
          .map(Terminal.out()::verdict)
          .orElse("harness error: " + trial.reason());
    }

    private void text(String line) {
      if (!json) {
        out.println(line);
        out.flush();
      }
    }
  }
}
