package dev.ordeal.harness.cli;

import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_OPTION_LIST;

import dev.ordeal.targetapi.shell.Shell;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/**
 * The command line's root: {@code ordeal test | explore | replay | explain | nightly | experiment |
 * findings | init | check | report | verify | generate | serve | bench | list | clean |
 * completion}.
 */
@Command(
    name = "ordeal",
    description = {
      "Ordeal injects faults to find out whether your application recovers from them, and whether your replicated system stays correct. The system runs in a simulator, as local processes, on Docker or on Kubernetes.",
      ""
    },
    mixinStandardHelpOptions = true,
    versionProvider = OrdealVersion.class,
    synopsisSubcommandLabel = "COMMAND",
    commandListHeading = "",
    footer = {
      "",
      "Examples:",
      "  ordeal test                                            one trial of the built-in store",
      "  ordeal explore --compose compose.yml -- npm test       does my application recover?",
      "  ordeal explore --target zookeeper --set version=3.9.3  is my replicated system correct?",
      "  ordeal test --on local --target etcd --time-limit 20s  one trial, on real processes",
      "  ordeal check history.edn                               is this history linearizable?",
      "",
      Ordeal.EXIT_CODES,
      "  0    The command did its work and found no new failure.",
      "  1    It found a failure, such as an invalid history or a stack that does not recover.",
      "  2    The result is unknown: neither a failure nor a pass was shown. The output says why.",
      "  130  It was interrupted with Ctrl-C. SIGTERM gives 143.",
      "  254  An argument or a file is wrong, or asks for something that Ordeal cannot do.",
      "  255  Ordeal itself failed, or could not run the system under test."
    })
public final class Ordeal implements Runnable {
  static final String EXIT_CODES = "Exit codes, for every command:";
  private static final String HELP = "help";
  private static final int HELP_WIDTH = 100;
  private static final int HELP_OPTION_WIDTH = 26;
  static final List<String> COMMANDS =
      List.of(
          "test",
          "explore",
          "replay",
          "recheck",
          "explain",
          "nightly",
          "experiment",
          "findings",
          "init",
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
    // To look for Groovy, picocli would open every jar of the class path.
    System.setProperty("picocli.disable.closures", "true");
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
    Optional<String> garbled = LocaleCheck.refusal(arguments);
    if (garbled.isPresent()) {
      return failed(err, ExitCode.BAD_ARGUMENTS, garbled.get());
    }
    try {
      if (isCheckWithoutOptions(arguments)) {
        return CheckCommand.withDefaults(List.of(arguments).subList(1, arguments.length), out, err);
      }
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

  /** There is nothing to parse then, and starting picocli would be much of a short check. */
  private static boolean isCheckWithoutOptions(String[] arguments) {
    return arguments.length > 1
        && arguments[0].equals("check")
        && Arrays.stream(arguments).noneMatch(each -> each.startsWith("-") || each.startsWith("@"));
  }

  /** Prints in the terminal's encoding. Without a locale that is ASCII, which would lose text. */
  private static PrintWriter printer(PrintStream stream, String encoding) {
    Charset ofTerminal = charset(System.getProperty(encoding));
    Charset charset =
        ofTerminal.equals(StandardCharsets.US_ASCII) ? StandardCharsets.UTF_8 : ofTerminal;
    return new PrintWriter(
        new TextOnly(new OutputStreamWriter(stream, charset), Terminal.MARK), true);
  }

  private static Charset charset(String name) {
    try {
      return name == null ? Charset.defaultCharset() : Charset.forName(name);
    } catch (IllegalArgumentException e) {
      return Charset.defaultCharset();
    }
  }

  private static int failed(PrintWriter err, int code, String line) {
    Optional<String> refusal =
        LocaleCheck.explanation(firstLine(line)).or(() -> LaterJava.explanation(line));
    err.println(Terminal.err().red("ordeal: " + firstLine(refusal.orElse(line))));
    err.flush();
    return refusal.isPresent() ? ExitCode.BAD_ARGUMENTS : code;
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
      case "recheck" -> new RecheckCommand();
      case "explain" -> new ExplainCommand();
      case "nightly" -> new NightlyCommand();
      case "experiment" -> new ExperimentCommand();
      case "findings" -> new FindingsCommand();
      case "init" -> new InitCommand();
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
    Map<String, CommandLine.IHelpSectionRenderer> sections = new HashMap<>();
    commandLine.getHelpSectionMap().put(SECTION_KEY_OPTION_LIST, HelpGroups::options);
    commandLine.getHelpSectionMap().put(SECTION_KEY_COMMAND_LIST, HelpGroups::commands);
    commandLine
        .getHelpSectionMap()
        .forEach((name, section) -> sections.put(name, help -> Terminal.own(section.render(help))));
    commandLine.setHelpSectionMap(sections);
    commandLine.setUsageHelpWidth(HELP_WIDTH).setUsageHelpLongOptionsMaxWidth(HELP_OPTION_WIDTH);
    commandLine.getSubcommands().values().forEach(Ordeal::abbreviateSynopsis);
    addHelpAll(commandLine);
    commandLine.setExecutionStrategy(Ordeal::runOrTellVersion);
    commandLine.setParameterExceptionHandler(Ordeal::badArguments);
    commandLine.setExecutionExceptionHandler(Ordeal::failed);
    return commandLine;
  }

  /** picocli allows one option for help, so {@code --help-all} becomes a further name of it. */
  private static void addHelpAll(CommandLine command) {
    OptionSpec help = command.getCommandSpec().findOption("--help");
    command
        .getCommandSpec()
        .remove(help)
        .addOption(
            help.toBuilder()
                .names("-h", "--help", HelpGroups.HELP_ALL)
                .description("Show the common commands and options, or all of them.")
                .build());
    command.getSubcommands().values().forEach(Ordeal::addHelpAll);
  }

  private static void abbreviateSynopsis(CommandLine command) {
    command.getCommandSpec().usageMessage().abbreviateSynopsis(true);
    command.getSubcommands().values().forEach(Ordeal::abbreviateSynopsis);
  }

  /**
   * Beside other arguments, {@code --version} or {@code -h HOST} would end with 0 and without their
   * work.
   */
  private static int runOrTellVersion(CommandLine.ParseResult parsed) {
    List<CommandLine> commands = parsed.asCommandLineList();
    CommandLine last = commands.get(commands.size() - 1);
    List<String> given = parsed.expandedArgs();
    int afterHelp = given.indexOf("-h") + 1;
    if (last.isUsageHelpRequested()
        && afterHelp > 1
        && afterHelp < given.size()
        && !given.get(afterHelp).startsWith("-")) {
      throw new ParameterException(
          last, "-h prints help, and takes no value: found '" + given.get(afterHelp) + "'");
    }
    if (commands.stream().noneMatch(CommandLine::isVersionHelpRequested)) {
      return new CommandLine.RunLast().execute(parsed);
    }
    if (given.size() > commands.size()
        || !Set.of("-V", "--version").contains(given.get(given.size() - 1))) {
      throw new ParameterException(
          last,
          "--version prints the version of Ordeal, and must stand alone"
              + (last.getCommandSpec().findOption("--set") == null
                  ? ""
                  : "; that of a target is --set version=VERSION"));
    }
    commands.get(0).printVersionHelp(last.getOut());
    return ExitCode.VALID;
  }

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(), "a command is missing: " + String.join(", ", COMMANDS));
  }

  private static int badArguments(ParameterException e, String[] arguments) {
    String command = e.getCommandLine().getCommandSpec().qualifiedName();
    String line = Mistakes.explain(e) + " (see " + command + " --help)";
    return failed(e.getCommandLine().getErr(), ExitCode.BAD_ARGUMENTS, line);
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
      line = code == ExitCode.BAD_ARGUMENTS ? Mistakes.withNearest(firstLine(line)) : line;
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
