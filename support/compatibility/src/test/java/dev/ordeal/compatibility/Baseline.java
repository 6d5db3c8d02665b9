package dev.ordeal.compatibility;

import dev.ordeal.check.transaction.IsolationLevel;
import dev.ordeal.harness.cli.OrdealAccess;
import dev.ordeal.harness.file.Yaml;
import dev.ordeal.harness.plan.TrialOption;
import dev.ordeal.harness.plan.TrialOptions;
import dev.ordeal.harness.registry.Registry;
import dev.ordeal.harness.target.Target;
import dev.ordeal.model.Models;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.workload.WorkloadPlan;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Writes down what the Ordeal on the class path offers; {@code .ci/baseline} runs it. */
final class Baseline {
  private static final String SIGNATURES = "signatures.jar.gz";

  private static final Pattern WORD = Pattern.compile("\\w([\\w.-]*\\w)?");
  private static final String ANY_TEXT = "x";

  private Baseline() {}

  /** Takes the directory to write to, and the release's source tree and jars. */
  public static void main(String[] arguments) throws IOException {
    List<Path> paths = Stream.of(arguments).map(Path::of).toList();
    Path directory = paths.get(0);
    Path tree = paths.get(1);
    Signatures offered =
        Signatures.of(paths.subList(2, paths.size()))
            .offered(signatures(directory), marks(tree)::isApi);
    try (OutputStream file =
        new GZIPOutputStream(Files.newOutputStream(directory.resolve(SIGNATURES)))) {
      file.write(offered.jar());
    }
    Registry registry = Registry.load();
    grow(directory.resolve("commands.txt"), commands());
    grow(directory.resolve("settings.txt"), settings(registry));
    grow(directory.resolve("names.txt"), names(registry, tree.resolve("action.yml")));
  }

  static Signatures signatures(Path directory) throws IOException {
    try (InputStream file = Files.newInputStream(directory.resolve(SIGNATURES))) {
      return Signatures.ofJar(new GZIPInputStream(file));
    }
  }

  private static Marks marks(Path tree) throws IOException {
    try (Stream<Path> modules = Files.list(tree)) {
      return new Marks(modules.map(module -> module.resolve("src/main/java")).toList());
    }
  }

  /** Keeps the lines that are there, so that a list never shrinks. */
  private static void grow(Path list, List<String> lines) throws IOException {
    SortedSet<String> all = new TreeSet<>(lines);
    all.addAll(Files.readAllLines(list));
    Files.writeString(list, String.join("\n", all) + "\n");
  }

  private static List<String> commands() {
    CommandLine ordeal = OrdealAccess.commandLine();
    Predicate<String> parses = line -> works(() -> parse(ordeal, line));
    List<String> lines = new ArrayList<>(flags("ordeal", ordeal.getCommandSpec(), parses));
    ordeal
        .getSubcommands()
        .forEach((name, command) -> {
          List<String> calls =
              Stream.of("", " x", " x x", " x x x")
                  .map(files -> "ordeal " + name + files)
                  .filter(parses)
                  .toList();
          lines.addAll(calls);
          lines.addAll(flags(calls.get(0), command.getCommandSpec(), parses));
        });
    return lines;
  }

  /** Parses a line of {@code commands.txt} without running it. */
  static void parse(CommandLine ordeal, String line) {
    ordeal.parseArgs(Stream.of(line.split(" ", -1)).skip(1).toArray(String[]::new));
  }

  private static List<String> flags(String call, CommandSpec command, Predicate<String> parses) {
    List<String> lines = new ArrayList<>();
    command.negatedOptionsMap().keySet().forEach(name -> lines.add(call + " " + name));
    for (OptionSpec option : command.options()) {
      for (String name : option.names()) {
        if (option.arity().min() == 0) {
          lines.add(call + " " + name);
        }
        if (option.arity().max() > 0) {
          String help = option.paramLabel() + " " + String.join(" ", option.description());
          for (String value :
              values(words(help), each -> parses.test(call + " " + name + "=" + each))) {
            lines.add(call + (" " + name + "=" + value).repeat(option.isMultiValue() ? 2 : 1));
          }
        }
      }
    }
    return lines;
  }

  /** Returns the words of a type, or the ends of its range, and an example. */
  private static List<String> values(ValueType<?> type, String example) {
    // The type of isolation levels does not list its words.
    String levels = String.join(" ", IsolationLevel.words());
    Stream<String> named = words(type.label() + " " + type.expected() + " " + levels);
    return values(Stream.concat(named, Stream.of(example)), each -> works(() -> type.parse(each)));
  }

  /** Returns the candidates that are accepted, or else any value that is. */
  private static List<String> values(Stream<String> candidates, Predicate<String> accepts) {
    if (accepts.test(ANY_TEXT)) {
      return List.of(ANY_TEXT);
    }
    List<String> named = candidates.distinct().filter(accepts).toList();
    return named.isEmpty()
        ? List.of(Stream.of("1", "1s", "1/2", "x=1").filter(accepts).findFirst().orElseThrow())
        : named;
  }

  private static List<String> settings(Registry registry) {
    List<String> lines = new ArrayList<>();
    for (TrialOption<?> option : TrialOptions.ALL) {
      lines.add("option " + option.name() + "=" + String.join("|", values(option.type(), "")));
    }
    for (Target target : registry.targets()) {
      lines.addAll(settings("target " + target.name(), target.settings()));
    }
    for (WorkloadPlan workload : registry.workloads()) {
      lines.addAll(settings("workload " + workload.name(), workload.settings()));
    }
    return lines;
  }

  private static List<String> settings(String owner, Settings settings) {
    return settings.declared().stream().map(each -> owner + " " + setting(each)).toList();
  }

  private static <T> String setting(Setting<T> setting) {
    String standard = setting.type().text().apply(setting.standard());
    return setting.name() + "=" + String.join("|", values(setting.type(), standard));
  }

  private static List<String> names(Registry registry, Path action) {
    List<String> lines = new ArrayList<>();
    registry.environments().forEach(each -> lines.add("environment " + each.name()));
    registry.workloads().forEach(each -> lines.add("workload " + each.name()));
    for (Target target : registry.targets()) {
      lines.add("target " + target.name());
      target.plants().forEach(bug -> lines.add("bug " + bug.id()));
    }
    lines.addAll(List.of("fault all", "fault none"));
    for (Fault fault : registry.faults().known()) {
      lines.add("fault " + fault.family());
      variants(fault).forEach(each -> lines.add("fault " + fault.family() + ":" + each));
    }
    OrdealAccess.run("list", "checkers")
        .lines()
        .forEach(line -> lines.add("checker " + line.substring(0, line.indexOf(' '))));
    IsolationLevel.words().forEach(each -> lines.add("level " + each));
    Models.names().forEach(each -> lines.add("model " + each));
    Yaml.read(action)
        .entries()
        .get("inputs")
        .entries()
        .keySet()
        .forEach(each -> lines.add("action-input " + each));
    return lines;
  }

  /** A fault lists its variants when it refuses one. */
  private static Stream<String> variants(Fault fault) {
    try {
      fault.only(ANY_TEXT);
      return Stream.of(ANY_TEXT);
    } catch (IllegalArgumentException e) {
      return words(e.getMessage()).filter(word -> works(() -> fault.only(word)));
    }
  }

  private static Stream<String> words(String text) {
    return WORD.matcher(text).results().map(MatchResult::group);
  }

  private static boolean works(Runnable attempt) {
    try {
      attempt.run();
      return true;
    } catch (IllegalArgumentException | CommandLine.ParameterException e) {
      return false;
    }
  }
}
