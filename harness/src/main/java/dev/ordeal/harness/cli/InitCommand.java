package dev.ordeal.harness.cli;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.docker.compose.ResolvedCompose;
import dev.ordeal.environments.stack.Stack;
import dev.ordeal.harness.TrialException;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.targetapi.file.TargetFile;
import dev.ordeal.targetapi.shell.Shell;
import dev.ordeal.workload.settings.Nearest;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordeal init}: writes a target file for the services of a Compose file. */
@Command(
    name = "init",
    mixinStandardHelpOptions = true,
    description = "Write a commented target file for a Compose file.")
final class InitCommand implements Callable<Integer> {
  @Parameters(
      arity = "0..1",
      paramLabel = "COMPOSE",
      description = "The Compose file (default: the one in this folder).")
  private Path compose;

  @Option(
      names = "--target",
      paramLabel = "FILE",
      defaultValue = "target.yml",
      description = "The file to create (${DEFAULT-VALUE}).")
  private Path target;

  @Option(
      names = "--services",
      paramLabel = "NAME",
      split = ",",
      description = "The services that are nodes (default: a guess).")
  private List<String> nodes = new ArrayList<>();

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;

  @Override
  public Integer call() {
    if (!TargetFile.isPath(target.toString())) {
      throw new CommandFailure(ExitCode.BAD_ARGUMENTS, "--target: the name must end in .yml");
    }
    Path file = compose == null ? usualFile() : compose;
    try {
      Stack stack = ResolvedCompose.of(List.of(file)).stack();
      for (String node : nodes) {
        if (!stack.names().contains(node)) {
          throw new CommandFailure(
              ExitCode.BAD_ARGUMENTS,
              file + ": " + Nearest.unknown("service", node, stack.names()));
        }
      }
      TargetDraft draft = TargetDraft.of(stack, nodes, Registry.load().targets());
      String command = draft.command("explore", file, target);
      Files.writeString(target, draft.text(command), StandardOpenOption.CREATE_NEW);
      PrintWriter out = spec.commandLine().getOut();
      draft.application().ifPresent(application -> printRecovery(application, file, out));
      out.println("wrote " + target);
      draft.notes().forEach(note -> out.println("to do: " + note));
      out.println("then run one trial on Docker with");
      out.println("  " + draft.command("test", file, target));
      out.println("or search for failures in the simulation with");
      out.println("  " + command);
      out.flush();
      return ExitCode.VALID;
    } catch (EnvironmentException e) {
      throw new CommandFailure(ExitCode.of(TrialException.of(e).kind()), e.getMessage(), e);
    } catch (FileAlreadyExistsException e) {
      throw new CommandFailure(
          ExitCode.BAD_ARGUMENTS, target + " exists already: name another file with --target", e);
    } catch (IOException e) {
      throw new CommandFailure(
          ExitCode.BAD_ARGUMENTS, "cannot write " + target + ": " + Reason.of(e), e);
    }
  }

  private static void printRecovery(DraftApplication application, Path file, PrintWriter out) {
    out.println("to see whether the application recovers from faults, run");
    out.println("  " + Shell.ordeal("explore", "--compose", file));
    if (!application.hasTests()) {
      out.println(
          "  and add your tests, as in --set 'tests=" + application.entry().name() + ": COMMAND'");
    }
    out.println("to see whether it loses data, it needs a target file:");
  }

  private static Path usualFile() {
    return Stream.of("compose.yaml", "compose.yml", "docker-compose.yaml", "docker-compose.yml")
        .map(Path::of)
        .filter(Files::isRegularFile)
        .findFirst()
        .orElseThrow(() ->
            new CommandFailure(
                ExitCode.BAD_ARGUMENTS, "this folder has no compose.yml: name a Compose file"));
  }
}
