package dev.ordeal.harness.cli;

import dev.ordeal.check.Checker;
import dev.ordeal.check.FailedCas;
import dev.ordeal.check.invariant.Invariants;
import dev.ordeal.check.weaker.SequentialConsistency;
import dev.ordeal.check.weaker.Staleness;
import dev.ordeal.environments.Environment;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.harness.target.PlantedBug;
import dev.ordeal.harness.target.Server;
import dev.ordeal.harness.target.Target;
import dev.ordeal.model.Model;
import dev.ordeal.model.Models;
import dev.ordeal.model.Register;
import dev.ordeal.nemesis.Capability;
import dev.ordeal.nemesis.ClockFault;
import dev.ordeal.nemesis.DiskFault;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Skew;
import dev.ordeal.runner.FittingWorkloads;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.walk.WalkText;
import dev.ordeal.targetapi.maven.FetchedLibraries;
import dev.ordeal.workload.RegisterWorkload;
import dev.ordeal.workload.WorkloadPlan;
import dev.ordeal.workload.settings.Nearest;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code ordeal list}: everything that can be named on a command line. */
@Command(
    name = "list",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "List environments, targets, workloads, faults, checkers and models.",
    footer = {
      "",
      "Examples:",
      "  ordeal list                  all names, on one screen",
      "  ordeal list faults           each fault, its variants and where it works",
      "  ordeal list bugs             the bugs that --plant can plant",
      "  ordeal list targets --classpath my.jar"
    })
final class ListCommand implements Callable<Integer> {
  private static final Model<?> ANY_MODEL = new Register();
  private static final String LINEARIZABILITY = "linearizability";
  private static final int COLUMN = 12;
  private static final int WIDTH = 62;

  /** A kind of things to list. */
  private enum Topic {
    ENVIRONMENTS,
    TARGETS,
    WORKLOADS,
    FAULTS,
    CHECKERS,
    MODELS,
    BUGS;

    private String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** A name and what it is, with more lines below it. */
  private record Row(String name, String words, List<String> more) {
    private Row(String name, String words) {
      this(name, words, List.of());
    }
  }

  @Parameters(
      arity = "0..1",
      paramLabel = "TOPIC",
      description =
          "Explain one of environments, targets, workloads, faults, checkers, models or bugs; or a single one of them, such as zookeeper.")
  private String topic;

  @Mixin private ClassPathOption classPath;

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;

  @Override
  public Integer call() {
    PrintWriter out = spec.commandLine().getOut();
    Registry registry = classPath.registry();
    if (topic == null) {
      overview(out, registry);
    } else {
      explain(out, chosen(registry));
    }
    out.flush();
    return ExitCode.VALID;
  }

  /** Returns the rows of the topic, or those of the things with that name. */
  private List<Row> chosen(Registry registry) {
    List<String> words = Arrays.stream(Topic.values()).map(Topic::word).toList();
    if (words.contains(topic)) {
      return rows(Topic.values()[words.indexOf(topic)], registry);
    }
    List<Row> things =
        Stream.of(Topic.TARGETS, Topic.WORKLOADS, Topic.FAULTS, Topic.CHECKERS, Topic.MODELS)
            .flatMap(each -> rows(each, registry).stream())
            .toList();
    List<Row> named = things.stream().filter(row -> row.name().equals(topic)).toList();
    if (named.isEmpty()) {
      List<String> all = Stream.concat(words.stream(), things.stream().map(Row::name)).toList();
      throw new CommandFailure(
          ExitCode.BAD_ARGUMENTS,
          "unknown topic '%s'%s (available: %s)"
              .formatted(
                  topic,
                  Nearest.of(topic, all).map(near -> "; did you mean " + near + "?").orElse(""),
                  String.join(", ", words)));
    }
    return named;
  }

  private static void overview(PrintWriter out, Registry registry) {
    for (Topic each : Topic.values()) {
      if (each != Topic.BUGS) {
        // The rows of environments contain their state, and finding that out takes a while.
        List<String> names =
            each == Topic.ENVIRONMENTS
                ? registry.environments().stream().map(Environment::name).toList()
                : rows(each, registry).stream().map(Row::name).toList();
        List<String> lines = lines(names);
        row(out, COLUMN, each.word(), lines.get(0));
        lines.subList(1, lines.size()).forEach(line -> row(out, COLUMN, "", line));
      }
    }
    out.println();
    out.println("`ordeal list TOPIC` explains a topic or a name, such as faults or zookeeper.");
    out.println("`ordeal list bugs` shows the bugs that --plant can plant.");
    out.println("`ordeal explore --help-all` shows the settings of a stack and of a search.");
  }

  /** Breaks a list of names into lines that fit a terminal of 80 columns. */
  private static List<String> lines(List<String> names) {
    List<String> lines = new ArrayList<>();
    StringBuilder line = new StringBuilder();
    for (String name : names) {
      if (line.length() + name.length() > WIDTH) {
        lines.add(line.toString());
        line.setLength(0);
      }
      line.append(name).append(name.equals(names.get(names.size() - 1)) ? "" : ", ");
    }
    lines.add(line.toString());
    return lines;
  }

  private static void explain(PrintWriter out, List<Row> rows) {
    int width = rows.stream().mapToInt(row -> row.name().length()).max().orElse(0);
    for (Row row : rows) {
      row(out, width, row.name(), row.words());
      row.more().forEach(line -> out.println("    " + line));
    }
  }

  private static void row(PrintWriter out, int width, String name, String words) {
    out.println(("%-" + Math.max(1, width) + "s  %s").formatted(name, words).stripTrailing());
  }

  private static List<Row> rows(Topic topic, Registry registry) {
    return switch (topic) {
      case ENVIRONMENTS ->
          registry.environments().stream()
              .map(each -> new Row(each.name(), state(each, registry)))
              .toList();
      case TARGETS -> registry.targets().stream().map(ListCommand::target).toList();
      case WORKLOADS -> registry.workloads().stream().map(ListCommand::workload).toList();
      case FAULTS ->
          Stream.concat(
                  registry.faults().known().stream().map(each -> fault(each, registry)),
                  Stream.of(walk(registry)))
              .toList();
      case CHECKERS -> {
        List<Row> rows = new ArrayList<>();
        rows.add(
            new Row(
                LINEARIZABILITY,
                "each operation appears to take effect atomically between call and return"));
        for (Checker weaker :
            List.of(
                new SequentialConsistency(ANY_MODEL, FailedCas.IGNORE),
                new Staleness(ANY_MODEL, FailedCas.IGNORE, null))) {
          rows.add(new Row(weaker.name(), weaker.description()));
        }
        Invariants.names().forEach(each -> rows.add(new Row(each, Invariants.words(each))));
        yield rows;
      }
      case MODELS ->
          Models.names().stream().map(each -> new Row(each, Models.operations(each))).toList();
      case BUGS -> registry.targets().stream().flatMap(each -> bugs(each).stream()).toList();
    };
  }

  private static Row target(Target target) {
    List<String> more = new ArrayList<>();
    more.add("workloads: " + FetchedLibraries.assumed(() -> FittingWorkloads.names(target)));
    more.addAll(settings(target.settings()));
    return new Row(target.name(), target.description(), more);
  }

  private static Row workload(WorkloadPlan workload) {
    return new Row(workload.name(), workload.description(), settings(workload.settings()));
  }

  private static List<String> settings(Settings settings) {
    return settings.declared().stream()
        .map(each ->
            "--set %s=%s  %s (default: %s)"
                .formatted(each.name(), each.type().label(), each.description(), standard(each)))
        .toList();
  }

  private static <T> String standard(Setting<T> setting) {
    return setting.type().text().apply(setting.standard());
  }

  private static Row walk(Registry registry) {
    return new Row(
        WalkText.WALK,
        "go from majority to majority and wait for the cluster, by kill and partition; or as in walk,power,delay by any of "
            + String.join(", ", WalkText.FAULTS),
        List.of("on " + supporters(Set.of(Capability.KILL, Capability.PARTITION), registry)));
  }

  private static String supporters(Set<Capability> needs, Registry registry) {
    return registry.environments().stream()
        .filter(environment -> capabilities(environment).containsAll(needs))
        .map(Environment::name)
        .collect(Collectors.joining(", "));
  }

  /** Returns what it can do to some target. A simulation can do other things to programs. */
  private static Set<Capability> capabilities(Environment environment) {
    Set<Capability> all = new HashSet<>(environment.capabilities());
    all.addAll(environment.capabilities(Server.command("any")));
    return all;
  }

  /**
   * Names the environments that support a fault, by variant if the variants have different needs.
   */
  private static String where(Fault fault, Registry registry) {
    List<String> variants = List.of();
    if (fault instanceof DiskFault) {
      variants = Arrays.stream(DiskFault.Kind.values()).map(DiskFault.Kind::word).toList();
    } else if (fault instanceof ClockFault) {
      variants = Arrays.stream(Skew.Kind.values()).map(Skew.Kind::word).toList();
    }
    Map<String, List<String>> byPlace = new LinkedHashMap<>();
    for (String variant : variants) {
      String place = supporters(fault.only(variant).needs(), registry);
      byPlace.computeIfAbsent(place, first -> new ArrayList<>()).add(variant);
    }
    return variants.isEmpty()
        ? "on " + supporters(fault.needs(), registry)
        : byPlace.entrySet().stream()
            .map(each -> String.join(", ", each.getValue()) + " on " + each.getKey())
            .collect(Collectors.joining("; "));
  }

  private static Row fault(Fault fault, Registry registry) {
    return new Row(
        fault.family(),
        fault.description(),
        List.of(
            where(fault, registry)
                + (fault.isTolerable() ? "" : "; `test` injects it only if it is named")));
  }

  private static List<Row> bugs(Target target) {
    List<Row> rows = new ArrayList<>();
    for (PlantedBug bug : target.plants()) {
      rows.add(new Row(bug.id(), bug.sentence() + " (try " + arguments(bug) + ")"));
    }
    return rows;
  }

  private static String arguments(PlantedBug bug) {
    String faults = "--nemesis " + bug.faults();
    boolean isUsual = bug.workload().equals(RegisterWorkload.NAME);
    return isUsual ? faults : "--workload " + bug.workload() + " " + faults;
  }

  private static String state(Environment environment, Registry registry) {
    String faults =
        capabilities(environment).stream()
            .sorted()
            .map(Capability::word)
            .collect(Collectors.joining(", "));
    try {
      environment.check(registry.targets().get(0));
      return "ready; supports " + faults;
    } catch (EnvironmentException e) {
      return "not available: " + e.getMessage();
    }
  }
}
