package dev.ordeal.harness.cli;

import java.nio.file.Path;
import java.util.Locale;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ordeal report}: judges recorded histories like {@code ordeal check}, and draws them. */
@Command(
    name = "report",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Draw recorded histories, of any tool, with the verdict and its counterexample.",
      "The page is one file, which opens without network. It is written beside the history."
    },
    footer = {
      "",
      "FILE, the exit code and all further options are those of 'ordeal check'.",
      "",
      "Examples:",
      "  ordeal report store/latest                         a page: history.edn.html",
      "  ordeal report --as text history.jsonl              for a terminal, an issue or a chat",
      "  ordeal report --as svg --output bug.svg history.jsonl"
    })
final class ReportCommand extends CheckCommand {
  @Option(
      names = "--as",
      paramLabel = "KIND",
      defaultValue = "html",
      description =
          "html: a page; svg: the counterexample as a picture; text: the counterexample in"
              + " characters, printed (${DEFAULT-VALUE}).")
  private Drawing.Kind kind = Drawing.Kind.HTML;

  @Option(
      names = "--output",
      paramLabel = "FILE",
      description = "Write the page or picture to this file instead of beside the history.")
  private Path output;

  private ReportCommand() {}

  /** Returns the command without the option that it makes superfluous. */
  static CommandLine commandLine() {
    CommandLine commandLine = new CommandLine(new ReportCommand());
    CommandLine.Model.CommandSpec spec = commandLine.getCommandSpec();
    spec.remove(spec.findOption(REPORT));
    return commandLine;
  }

  @Override
  Drawing drawing(int histories) {
    if (output != null && kind == Drawing.Kind.TEXT) {
      throw new CommandFailure(
          ExitCode.BAD_ARGUMENTS, "--output: a drawing as text is printed; redirect it instead");
    }
    if (output != null && histories != 1) {
      throw new CommandFailure(
          ExitCode.BAD_ARGUMENTS,
          String.format(
              Locale.ROOT, "--output takes the report of one history, not of %d", histories));
    }
    return new Drawing(kind, output);
  }
}
