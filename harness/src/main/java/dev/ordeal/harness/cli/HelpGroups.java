package dev.ordeal.harness.cli;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * Groups the commands and options in a help text by task. {@code --help} shows the common ones, and
 * {@code --help-all} all of them.
 */
final class HelpGroups {
  /**
   * A heading with its commands or options. A group without names takes those that no other group
   * lists.
   */
  private record Group(String heading, List<String> names) {
    Group(String heading, String... names) {
      this(heading, List.of(names));
    }
  }

  static final String HELP_ALL = "--help-all";

  private static final Set<String> COMMON_COMMANDS =
      Set.of("test", "explore", "replay", "recheck", "init", "check", "list");

  /** A command that is not named here has few options, and always shows all of them. */
  private static final Map<String, Set<String>> COMMON_OPTIONS =
      Map.of(
          "test",
          Set.of(
              "on",
              "target",
              "nodes",
              "set",
              "classpath",
              "workload",
              "nemesis",
              "time-limit",
              "seed",
              "compose",
              "services"),
          "explore",
          Set.of(
              "target",
              "nodes",
              "set",
              "classpath",
              "workload",
              "nemesis",
              "time-limit",
              "stop-after",
              "seed",
              "known",
              "strict",
              "on",
              "compose",
              "services",
              "kubernetes",
              "context",
              "port"),
          "replay",
          Set.of("on", "context", "set", "classpath", "tries", "versions", "until"),
          "check",
          Set.of("model", "checker", "level", "initial", "witness", "report"));

  private static final List<Group> COMMANDS =
      List.of(
          new Group(
              "Test a system",
              "test",
              "explore",
              "replay",
              "recheck",
              "explain",
              "findings",
              "init"),
          new Group("Check a recorded history", "check", "report", "verify", "generate"),
          new Group("Run and compare many trials", "nightly", "experiment", "serve", "bench"),
          new Group("Other commands"));

  private static final List<Group> OF_TRIALS =
      List.of(
          new Group("The system", "target", "set", "nodes", "on", "engines", "classpath", "plant"),
          new Group(
              "The clients",
              "workload",
              "clients",
              "rate",
              "keys",
              "ops-per-key",
              "values",
              "client-timeout"),
          new Group("The faults", "nemesis", "interval", "heal"),
          new Group("The run"),
          new Group("Services of Compose", "compose", "project", "services", "share"),
          new Group("Kubernetes", "kubernetes", "context", "port"),
          new Group(
              "Nodes on standard input and output, as for Maelstrom",
              "node",
              "concurrency",
              "latency",
              "latency-dist",
              "topology",
              "availability",
              "consistency-models",
              "log-stderr"));

  private static final List<Group> OF_EXPLORE =
      List.of(
          new Group(
              "A stack",
              "compose",
              "on",
              "kubernetes",
              "context",
              "port",
              "services",
              "share",
              "strict"),
          new Group(
              "A cluster", "target", "node", "nodes", "workload", "classpath", "plant", "coverage"),
          new Group("The search"));

  private static final List<Group> OF_CHECK =
      List.of(
          new Group("What to ask", "checker", "model", "level", "failed-cas", "classpath"),
          new Group(
              "How to read the file",
              "format",
              "keyed",
              "initial",
              "unknown",
              "map",
              "as-text",
              "time-unit"),
          new Group(
              "How to decide",
              "engine",
              "timeout",
              "memory",
              "knossos-algorithm",
              "knossos-classpath"),
          new Group("What to write"));

  private HelpGroups() {}

  static String commands(Help help) {
    if (help.commandSpec().parent() != null) {
      return help.commandList();
    }
    Map<String, Help> all = help.subcommands();
    List<String> shown = new ArrayList<>(all.keySet());
    if (isShort(help)) {
      shown.retainAll(COMMON_COMMANDS);
    }
    return grouped(
            COMMANDS,
            shown,
            List::of,
            names -> {
              Map<String, Help> some = new LinkedHashMap<>(all);
              some.keySet().retainAll(names);
              return help.commandList(some);
            })
        + more(help, all.size() - shown.size(), "commands");
  }

  /** Only the help of {@code ordeal} itself lists {@code --help} and {@code --version}. */
  static String options(Help help) {
    if (help.commandSpec().parent() == null) {
      return help.optionList();
    }
    List<OptionSpec> options = new ArrayList<>(help.commandSpec().options());
    options.removeIf(option -> option.hidden() || option.usageHelp() || option.versionHelp());
    int all = options.size();
    Set<String> common = COMMON_OPTIONS.get(help.commandSpec().name());
    if (common != null && isShort(help)) {
      options.removeIf(option -> names(option).stream().noneMatch(common::contains));
    }
    boolean hasSettings = help.commandSpec().name().equals("explore");
    return listed(help, options)
        + more(help, all - options.size(), hasSettings ? "options, and more settings" : "options");
  }

  private static boolean isShort(Help help) {
    ParseResult parsed = help.commandSpec().root().commandLine().getParseResult();
    return parsed != null && !parsed.expandedArgs().contains(HELP_ALL);
  }

  private static String more(Help help, int hidden, String what) {
    return hidden == 0
        ? ""
        : String.format(
            Locale.ROOT,
            "%n`%s %s` shows %d more %s.%n",
            help.commandSpec().qualifiedName(),
            HELP_ALL,
            hidden,
            what);
  }

  private static String listed(Help help, List<OptionSpec> options) {
    Function<List<OptionSpec>, String> list = help::optionListExcludingGroups;
    return switch (help.commandSpec().name()) {
      case "test", "replay" -> grouped(OF_TRIALS, options, HelpGroups::names, list);
      case "explore" ->
          grouped(OF_EXPLORE, inOrder(OF_EXPLORE, options), HelpGroups::names, list)
              + SettingsHelp.text(help, isShort(help));
      case "check" -> grouped(OF_CHECK, options, HelpGroups::names, list);
      // Their texts refer to check for the options that they share with it.
      case "report", "verify" ->
          list.apply(options.stream().filter(each -> isLeftOver(OF_CHECK, names(each))).toList());
      default -> list.apply(options);
    };
  }

  /** Sorts options as the groups name them. The other options keep their order. */
  private static List<OptionSpec> inOrder(List<Group> groups, List<OptionSpec> options) {
    List<String> order = groups.stream().flatMap(group -> group.names().stream()).toList();
    return options.stream()
        .sorted(
            Comparator.comparingInt(
                option -> names(option).stream().mapToInt(order::indexOf).max().orElseThrow()))
        .toList();
  }

  private static <T> String grouped(
      List<Group> groups,
      List<T> all,
      Function<T, List<String>> names,
      Function<List<T>, String> list) {
    StringBuilder text = new StringBuilder();
    for (Group group : groups) {
      List<T> members =
          all.stream()
              .filter(each ->
                  group.names().isEmpty()
                      ? isLeftOver(groups, names.apply(each))
                      : names.apply(each).stream().anyMatch(group.names()::contains))
              .toList();
      if (!members.isEmpty()) {
        text.append(String.format(Locale.ROOT, "%n%s:%n", group.heading()))
            .append(list.apply(members));
      }
    }
    return text.toString();
  }

  private static boolean isLeftOver(List<Group> groups, List<String> names) {
    return groups.stream().flatMap(group -> group.names().stream()).noneMatch(names::contains);
  }

  private static List<String> names(OptionSpec option) {
    return List.of(option.names()).stream().map(name -> name.replaceFirst("^--", "")).toList();
  }
}
