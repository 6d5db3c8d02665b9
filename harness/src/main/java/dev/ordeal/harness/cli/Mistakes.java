package dev.ordeal.harness.cli;

import dev.ordeal.runner.registry.Registry;
import dev.ordeal.workload.settings.Nearest;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Says what a wrong command line may have meant. */
final class Mistakes {
  /** Words of other tools, and ours for the same thing. */
  private static final Map<String, List<String>> SYNONYMS =
      Map.ofEntries(
          Map.entry("test", List.of("run", "start", "trial", "simulate")),
          Map.entry("explore", List.of("search", "fuzz")),
          Map.entry("check", List.of("analyze", "analyse", "validate")),
          Map.entry("list", List.of("ls", "targets", "workloads", "faults")),
          Map.entry("--nemesis", List.of("--fault", "--faults", "--chaos")),
          Map.entry("--time-limit", List.of("--duration", "--time", "--timeout", "--seconds")),
          Map.entry("--timeout", List.of("--time-limit")),
          Map.entry("--on", List.of("--env", "--environment", "--sim", "--local", "--docker")),
          Map.entry("--target", List.of("--system", "--db", "--database")),
          Map.entry("--store", List.of("--out", "--output", "--dir")));

  /** The options of a single trial that an exploration chooses by itself. */
  private static final Set<String> DRAWN =
      Set.of("--clients", "--interval", "--nemesis-interval", "--heal");

  private static final String COMPOSE =
      "a Compose file is tested with: test --compose FILE --target NAME";

  private static final Pattern ABOUT_COMPOSE =
      Pattern.compile("environment 'compose'|compose\\.ya?ml('|:\\d)");
  private static final Pattern QUOTED = Pattern.compile("['\"]([\\w.-]{2,60})['\"]");
  private static final Pattern CHOICES =
      Pattern.compile(
          "(?:there are|available:|one of|expected) \\[?((?:[\\w.-]++(?:, | or | and ))++[\\w.-]+)");

  private Mistakes() {}

  /** Returns the line for arguments that could not be parsed. */
  static String explain(ParameterException e) {
    String plain = Ordeal.firstLine(e.getMessage());
    if (plain.startsWith("Unknown subcommand")) {
      Matcher asked = QUOTED.matcher(plain);
      return asked.find() ? unknownCommand(asked.group(1)) : plain;
    }
    if (!(e instanceof UnmatchedArgumentException more) || more.getUnmatched().isEmpty()) {
      return withNearest(plain);
    }
    CommandSpec command = e.getCommandLine().getCommandSpec();
    String word = more.getUnmatched().get(0).replaceFirst("=.*", "");
    if (command.parent() == null) {
      return word.startsWith("-") ? plain + "; a command comes first" : unknownCommand(word);
    }
    if (!word.startsWith("-")) {
      return plain;
    }

    if (command.name().equals("explore") && DRAWN.contains(word)) {
      return word + " is drawn anew for each trial: leave it out";
    }
    return plain
        + asSetting(word, command)
            .or(() -> meant(word, command.optionsMap().keySet()))
            .or(() -> elsewhere(word))
            .orElse("");
  }

  private static String unknownCommand(String word) {
    return "unknown command '" + word + "'" + meant(word, Ordeal.COMMANDS).orElse("");
  }

  private static Optional<String> meant(String word, Collection<String> available) {
    return available.stream()
        .filter(each -> SYNONYMS.getOrDefault(each, List.of()).contains(word))
        .findFirst()
        .or(() -> nearest(word, available))
        .map(near -> "; did you mean " + near + "?");
  }

  /** The hyphens that all options share would make short ones seem near. */
  private static Optional<String> nearest(String word, Collection<String> available) {
    List<String> bare = available.stream().map(Mistakes::bare).toList();
    return Nearest.of(bare(word), bare).map(near -> List.copyOf(available).get(bare.indexOf(near)));
  }

  private static String bare(String option) {
    return option.replaceFirst("^-+", "");
  }

  private static Optional<String> asSetting(String option, CommandSpec command) {
    if (command.findOption("--set") == null) {
      return Optional.empty();
    }
    Registry registry = Registry.load();
    return Stream.concat(
            registry.targets().stream().map(each -> each.settings()),
            registry.workloads().stream().map(each -> each.settings()))
        .filter(settings -> settings.find(bare(option)).isPresent())
        .findAny()
        .map(settings -> "; did you mean --set " + bare(option) + "=VALUE?");
  }

  private static Optional<String> elsewhere(String option) {
    List<String> commands =
        Ordeal.commandLine().getSubcommands().values().stream()
            .filter(each -> each.getCommandSpec().optionsMap().containsKey(option))
            .map(CommandLine::getCommandName)
            .toList();
    return commands.isEmpty()
        ? Optional.empty()
        : Optional.of("; it is an option of " + String.join(", ", commands));
  }

  /**
   * Adds the nearest choice to a refusal that quotes a word and lists the right ones. The modules
   * that refuse models, formats or variants of faults do not know {@link Nearest}.
   */
  static String withNearest(String refusal) {
    if (ABOUT_COMPOSE.matcher(refusal).find()) {
      return refusal + "; " + COMPOSE;
    }
    Matcher wrong = QUOTED.matcher(refusal);
    Matcher choices = CHOICES.matcher(refusal);
    if (refusal.contains("did you mean") || !choices.find()) {
      return refusal;
    }
    List<String> right = List.of(choices.group(1).split(", | or | and ", -1));
    return wrong
        .results()
        .map(word -> word.group(1))
        .filter(word -> !right.contains(word))
        .flatMap(word -> Nearest.of(word, right).stream())
        .findFirst()
        .map(near -> refusal + "; did you mean " + near + "?")
        .orElse(refusal);
  }
}
