package dev.ordeal.harness.cli;

import dev.ordeal.environments.simulated.jvm.ProgramWorld;
import dev.ordeal.harness.Environments;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.paxos.PaxosTarget;
import dev.ordeal.runner.plan.TrialOption;
import dev.ordeal.runner.plan.TrialOptions;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.targetapi.shell.Shell;
import dev.ordeal.workload.settings.ValueType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Offers the trial options of {@link TrialOptions} on a command line. */
final class TrialArguments {
  /** Other names of options, most of them those of Maelstrom. */
  private static final Map<String, List<String>> ALIASES =
      Map.of(
          "workload", List.of("-w"),
          "node", List.of("--bin"),
          "nodes", List.of("--node-count"),
          "interval", List.of("--nemesis-interval"));

  /** What Maelstrom calls some workloads. */
  private static final Map<String, String> WORKLOADS =
      Map.of("txn-list-append", "append-txn", "txn-rw-register", "register-txn");

  private TrialArguments() {}

  /** Adds a flag for each trial option to a command. */
  static void addTo(CommandSpec command) {
    TrialPlan defaults =
        Trial.named("defaults").target(new PaxosTarget()).on(Environments.sim()).seed(1).plan();
    int order = 0;
    for (TrialOption<?> option : TrialOptions.ALL) {
      command.addOption(
          OptionSpec.builder(names(option))
              .type(String.class)
              .arity(isFlag(option) ? "0..1" : "1")
              .fallbackValue("true")
              .paramLabel(option.type().label())
              .description(option.description() + standard(option, defaults) + ".")
              .order(order++)
              .build());
    }
  }

  private static boolean isFlag(TrialOption<?> option) {
    return option.type().label().equals(ValueType.flag().label());
  }

  private static String[] names(TrialOption<?> option) {
    List<String> names = new ArrayList<>(ALIASES.getOrDefault(option.name(), List.of()));
    names.add("--" + option.name());
    return names.toArray(new String[0]);
  }

  /** Returns the default as help texts show it. */
  private static String standard(TrialOption<?> option, TrialPlan defaults) {
    return switch (option.name()) {
      case "on" -> " (default: docker if it is running, else local)";
      case "plant" -> "; `" + Shell.ordeal("list", "bugs") + "` has them";
      case "node", "compose", "project", "share", "twice" -> "";
      case "services" -> " (default: all)";
      case "engines" -> " (default: the one of this machine)";
      case "date" ->
          " (default: "
              + ProgramWorld.DEFAULT.date()
              + ", or the day after their newest certificate)";
      case "latency" -> " (default: 0)";
      case "latency-dist" -> " (default: constant)";
      case "topology" -> " (default: grid)";
      case "availability" -> " (default: 0)";
      case "nodes" -> " (default: 5, or 1 if the target does not replicate)";
      case "interval" -> " (default: a twelfth of the time limit, 1s to 5s)";
      case "seed" -> " (default: a new one, which is printed)";
      case "name" -> " (default: the workload's name)";
      default -> " (default: " + option.text(defaults) + ")";
    };
  }

  /**
   * Chooses the options that were given.
   *
   * @throws IllegalArgumentException with one line that names the option and what is right
   */
  static Trial apply(CommandSpec command, Trial trial, Registry registry) {
    Trial changed = trial;
    // A simulated Compose file wraps the target.
    Comparator<TrialOption<?>> targetFirst =
        Comparator.comparing(option -> !option.name().equals("target"));
    for (TrialOption<?> option : TrialOptions.ALL.stream().sorted(targetFirst).toList()) {
      String text = given(command, option.name());
      if (text != null) {
        try {
          changed = option.parse(changed, translated(command, option, text), registry);
          changed = namesNodes(command, option, text) ? changed.set("names", text) : changed;
        } catch (IllegalArgumentException e) {
          throw new IllegalArgumentException("--" + option.name() + ": " + e.getMessage(), e);
        }
      }
    }
    return changed;
  }

  /**
   * Translates a value from a command for Maelstrom, where durations are seconds without a unit.
   */
  private static String translated(CommandSpec command, TrialOption<?> option, String text) {
    if (given(command, "node") == null) {
      return text;
    }
    if (option.name().equals("workload")) {
      return workload(text);
    }
    if (namesNodes(command, option, text)) {
      return String.valueOf(text.split(",", -1).length);
    }
    boolean isDuration = option.type().label().equals(ValueType.duration().label());
    return isDuration && text.matches("\\d+") ? text + "s" : text;
  }

  /** Returns whether this is Maelstrom's {@code --nodes n1,n2}. */
  private static boolean namesNodes(CommandSpec command, TrialOption<?> option, String text) {
    return option.name().equals("nodes")
        && given(command, "node") != null
        && text.matches("\\p{Alpha}.*");
  }

  /** Returns our name of a workload that may have Maelstrom's. */
  static String workload(String name) {
    return WORKLOADS.getOrDefault(name, name);
  }

  /** Returns the value of an option as it was given, or null. */
  static String given(CommandSpec command, String option) {
    return command.findOption("--" + option).getValue();
  }
}
