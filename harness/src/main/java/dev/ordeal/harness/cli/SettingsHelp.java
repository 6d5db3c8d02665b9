package dev.ordeal.harness.cli;

import dev.ordeal.environments.Liveness;
import dev.ordeal.harness.target.ChosenImage;
import dev.ordeal.harness.target.StackSettings;
import dev.ordeal.harness.target.UpgradableTarget;
import dev.ordeal.runner.owntests.CommandWorkload;
import dev.ordeal.workload.settings.Setting;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The settings in the help of {@code explore}. Most belong to no named target or workload, so
 * {@code ordeal list} cannot show them.
 */
final class SettingsHelp {
  private record Row(String name, String label, String words) {
    static Row of(Setting<?> setting) {
      return new Row(setting.name(), setting.type().label(), setting.description());
    }

    static <T> Row withDefault(Setting<T> setting) {
      String standard = setting.type().text().apply(setting.standard());
      String words = "%s (default: %s)".formatted(setting.description(), standard);
      return new Row(setting.name(), setting.type().label(), words);
    }

    /** Lets picocli align and wrap the row as it does an option. */
    OptionSpec asOption() {
      return OptionSpec.builder(name)
          .type(String.class)
          .paramLabel(label)
          .description(words + ".")
          .build();
    }
  }

  /** The {@code rare} rows appear only in {@code --help-all}. */
  private record Group(String heading, List<Row> common, List<Row> rare) {}

  private static final Group OF_STACK =
      new Group(
          "Settings of a stack, each as --set NAME=VALUE",
          List.of(
              new Row(
                  "tests",
                  "TESTS",
                  "The service or Job that runs the tests, or 'SERVICE: COMMAND'"),
              Row.of(StackSettings.SETUP),
              Row.withDefault(CommandWorkload.SETUP_LIMIT),
              Row.withDefault(CommandWorkload.RECOVERY_LIMIT),
              Row.of(CommandWorkload.TRAFFIC),
              Row.withDefault(ofTests("no-downtime")),
              Row.of(StackSettings.WRITE),
              Row.of(StackSettings.LIST),
              Row.of(StackSettings.READ),
              Row.of(StackSettings.ACTION),
              Row.withDefault(ofTests("allow-doubles")),
              new Row(
                  "jobs", "NAMES", "Compose services that run once and exit, such as migrations"),
              new Row("values", "FILES", "The values files of a Helm chart")),
          List.of(
              new Row(
                  "relay-image",
                  "IMAGE",
                  "On Kubernetes: an image with Perl, for the pod that forwards --port"),
              Row.withDefault(ofTests("command-limit")),
              Row.of(CommandWorkload.STRICT)));

  private static final Group OF_CLUSTER =
      new Group(
          "Settings of a cluster; `ordeal list NAME` shows more for each target and workload",
          List.of(
              new Row("version", "VERSION", "The release to test, if Ordeal downloads the target"),
              Row.of(UpgradableTarget.UPGRADE_TO)),
          List.of(
              Row.of(ChosenImage.SETTING),
              new Row(
                  "actions",
                  "true|false",
                  "Whether the search also acts as an operator, who runs maintenance and changes the members (default: true)"),
              new Row(
                  "races",
                  "on|off",
                  "Preempt threads in all trials, or in none (default: in some trials)"),
              Row.of(Liveness.SERVING),
              Row.of(Liveness.SURVIVES),
              Row.of(Liveness.FAILOVER),
              Row.of(Liveness.PATIENCE),
              new Row(
                  "steps", "N", "How many scheduling steps of the simulator a trial may take")));

  private SettingsHelp() {}

  private static Setting<?> ofTests(String name) {
    return new CommandWorkload().settings().find(name).orElseThrow();
  }

  static String text(Help help, boolean isShort) {
    StringBuilder text = new StringBuilder();
    for (Group group : List.of(OF_STACK, OF_CLUSTER)) {
      List<OptionSpec> rows =
          Stream.concat(group.common().stream(), group.rare().stream().filter(any -> !isShort))
              .map(Row::asOption)
              .toList();
      text.append(String.format(Locale.ROOT, "%n%s:%n", group.heading()))
          .append(
              help.optionListExcludingGroups(
                  rows, help.createDefaultLayout(), null, help.parameterLabelRenderer()));
    }
    if (!isShort) {
      text.append(
          String.format(
              Locale.ROOT,
              "%ndocs/reference/simulator.md has the other settings of the simulator.%n"));
    }
    return text.toString();
  }
}
