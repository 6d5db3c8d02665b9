package dev.ordeal.harness.cli;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.OptionSpec;

/** Groups the commands and options in a help text by task. */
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
          new Group("Judge a recorded history", "check", "report", "verify", "generate"),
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
    return grouped(
        COMMANDS,
        List.copyOf(all.keySet()),
        List::of,
        names -> {
          Map<String, Help> some = new LinkedHashMap<>(all);
          some.keySet().retainAll(names);
          return help.commandList(some);
        });
  }

  /** Only the help of {@code ordeal} itself lists {@code --help} and {@code --version}. */
  static String options(Help help) {
    if (help.commandSpec().parent() == null) {
      return help.optionList();
    }
    List<OptionSpec> options = new ArrayList<>(help.commandSpec().options());
    options.removeIf(option -> option.hidden() || option.usageHelp() || option.versionHelp());
    Function<List<OptionSpec>, String> list = help::optionListExcludingGroups;
    return switch (help.commandSpec().name()) {
      case "test", "explore", "replay" -> grouped(OF_TRIALS, options, HelpGroups::names, list);
      case "check" -> grouped(OF_CHECK, options, HelpGroups::names, list);
      // Their texts refer to check for the options that they share with it.
      case "report", "verify" ->
          list.apply(options.stream().filter(each -> isLeftOver(OF_CHECK, names(each))).toList());
      default -> list.apply(options);
    };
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
              .filter(
                  each ->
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
