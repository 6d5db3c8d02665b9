package dev.ordeal.harness.cli;

import dev.ordeal.harness.shell.Shell;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;

/**
 * The command line's root: {@code ordeal test | explore | replay | nightly | experiment | findings
 * | check | report | verify | generate | serve | bench | list | clean | completion}.
 */
@Command(
    name = "ordeal",
    description = "Puts a replicated system on trial.",
    mixinStandardHelpOptions = true,
    versionProvider = OrdealVersion.class,
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "Examples:",
      "  ordeal test                      five Paxos nodes, all faults, 60 s",
      "  ordeal test --on local --nemesis kill:all --time-limit 20s",
      "  ordeal check results/runs/latest/history.jsonl",
      "  ordeal report store/latest       a page about a history of any tool",
      "  ordeal nightly nightly.yml       a matrix of trials under a time budget",
      "  ordeal experiment leader.yml     test a hypothesis",
      "  ordeal findings                  published defects of real systems, shown again",
      "  ordeal serve                     the run store in a browser",
      "  ordeal list                      what there is to choose from",
      "",
      "Exit codes: 0 valid, 1 invalid, 2 unknown, 254 bad arguments, 255 the harness failed."
    })
public final class Ordeal implements Runnable {
  private static final String HELP = "help";
  private static final List<String> COMMANDS =
      List.of(
          "test",
          "explore",
          "replay",
          "nightly",
          "experiment",
          "findings",
          "check",
          "report",
          "verify",
          "generate",
          "serve",
          "bench",
          "list",
          "clean",
          "completion",
          HELP);

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;

  /** Runs the command and ends the JVM with its exit code. */
  public static void main(String[] arguments) {
    // JSON is for programs, even in a terminal.
    if (!List.of(arguments).contains("--json")) {
      Terminal.detect();
    }
    rememberJar();
    System.exit(execute(arguments));
  }

  /** The script and the image say how they are started; {@code java -jar} does not. */
  private static void rememberJar() {
    String jar = System.getProperty("java.class.path", "");
    if (System.getProperty(Shell.LAUNCHER) == null
        && jar.endsWith(".jar")
        && System.getProperty("sun.java.command", "").startsWith(jar)) {
      System.setProperty(Shell.LAUNCHER, "java -jar " + Shell.quoted(jar));
    }
  }

  static int execute(String... arguments) {
    PrintWriter out = printer(System.out, "sun.stdout.encoding");
    PrintWriter err = printer(System.err, "sun.stderr.encoding");
    try {
      return commandLine(arguments).setOut(out).setErr(err).execute(arguments);
    } catch (OutOfMemoryError e) {
      return failed(
          err,
          ExitCode.HARNESS_FAILED,
          "out of memory, no verdict: give the JVM more, as in ORDEAL_JAVA_OPTIONS=-Xmx8g");
    } catch (RuntimeException e) {
      return failed(e, err);
    } catch (StackOverflowError | LinkageError | AssertionError e) {
      // Left alone, it would end the JVM with exit code 1, which says invalid.
      return failed(err, ExitCode.HARNESS_FAILED, "the harness failed, no verdict: " + e);
    }
  }

  /** Prints in the terminal's encoding, as picocli would. */
  private static PrintWriter printer(PrintStream stream, String encoding) {
    return new PrintWriter(
        new OutputStreamWriter(stream, charset(System.getProperty(encoding))), true);
  }

  private static Charset charset(String name) {
    try {
      return name == null ? Charset.defaultCharset() : Charset.forName(name);
    } catch (IllegalArgumentException e) {
      return Charset.defaultCharset();
    }
  }

  private static int failed(PrintWriter err, int code, String line) {
    err.println(Terminal.err().red("ordeal: " + firstLine(line)));
    err.flush();
    return code;
  }

  /** Returns the command line with all its commands. */
  static CommandLine commandLine() {
    return with(COMMANDS.stream().map(Ordeal::command).toArray());
  }

  /** Returns it with the only command that these arguments can be about, which is much quicker. */
  private static CommandLine commandLine(String[] arguments) {
    return arguments.length > 0 && COMMANDS.contains(arguments[0]) && !arguments[0].equals(HELP)
        ? with(command(arguments[0]))
        : commandLine();
  }

  /** Makes a command without loading the classes of the others. */
  private static Object command(String name) {
    return switch (name) {
      case "test" -> TestCommand.commandLine();
      case "explore" -> new ExploreCommand();
      case "replay" -> new ReplayCommand();
      case "nightly" -> new NightlyCommand();
      case "experiment" -> new ExperimentCommand();
      case "findings" -> new FindingsCommand();
      case "check" -> new CheckCommand();
      case "report" -> ReportCommand.commandLine();
      case "verify" -> new VerifyCommand();
      case "generate" -> new GenerateCommand();
      case "serve" -> new ServeCommand();
      case "bench" -> new BenchCommand();
      case "list" -> new ListCommand();
      case "clean" -> new CleanCommand();
      case "completion" -> new CompletionCommand();
      case HELP -> new CommandLine.HelpCommand();
      default -> throw new IllegalArgumentException("there is no command " + name);
    };
  }

  private static CommandLine with(Object... commands) {
    CommandLine commandLine = new CommandLine(new Ordeal());
    for (Object command : commands) {
      commandLine.addSubcommand(command);
    }
    commandLine.setCaseInsensitiveEnumValuesAllowed(true);
    commandLine.setColorScheme(
        CommandLine.Help.defaultColorScheme(
            Terminal.out().coloured() ? CommandLine.Help.Ansi.ON : CommandLine.Help.Ansi.OFF));
    commandLine.setParameterExceptionHandler(Ordeal::badArguments);
    commandLine.setExecutionExceptionHandler(Ordeal::failed);
    return commandLine;
  }

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(),
        "a command is missing: test, explore, replay, nightly, experiment, findings, check, report,"
            + " verify, generate, serve, bench, list, clean");
  }

  private static int badArguments(ParameterException e, String[] arguments) {
    String command = e.getCommandLine().getCommandSpec().qualifiedName();
    String line =
        drawn(e, command).orElse(firstLine(e.getMessage())) + " (see " + command + " --help)";
    return failed(e.getCommandLine().getErr(), ExitCode.BAD_ARGUMENTS, line);
  }

  /** Explains an option that only a single trial has, since commands are easily copied. */
  private static Optional<String> drawn(ParameterException e, String command) {
    return command.endsWith("explore") && e instanceof CommandLine.UnmatchedArgumentException more
        ? more.getUnmatched().stream()
            .filter(each -> TestCommand.commandLine().getCommandSpec().findOption(each) != null)
            .findFirst()
            .map(each -> each + " is drawn anew for each trial: leave it out")
        : Optional.empty();
  }

  private static int failed(
      Exception e, CommandLine commandLine, CommandLine.ParseResult parseResult) {
    LiveLine.on(commandLine.getOut()).clear();
    return failed(e, commandLine.getErr());
  }

  private static int failed(Exception e, PrintWriter err) {
    String line = e.getMessage() == null ? e.toString() : e.getMessage();
    int code = ExitCode.HARNESS_FAILED;
    if (e instanceof CommandFailure failure) {
      code = failure.exitCode();
    } else {
      line = "the harness failed: " + e;
    }
    return failed(err, code, line);
  }

  /** Returns the first line of a text. */
  static String firstLine(String text) {
    return text.lines().findFirst().orElse(text);
  }
}
