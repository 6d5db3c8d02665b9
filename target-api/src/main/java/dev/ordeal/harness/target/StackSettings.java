package dev.ordeal.harness.target;

import dev.ordeal.nemesis.ActionFault;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;

/** The settings that every kind of stack has: the commands that run beside its tests. */
public final class StackSettings {
  private static final ValueType<String> COMMAND =
      ValueType.of("COMMAND", same -> same, same -> same);

  public static final Setting<String> SETUP =
      text(
          "setup",
          "COMMAND",
          "Prepares each fresh stack, in a service as in 'api: npm run seed', or on the host");
  public static final Setting<String> WRITE =
      text(
          "write",
          "COMMAND",
          "To look for lost work: submits the item $ID, such as an order. Exit code 0 means that it was accepted");
  public static final Setting<String> LIST = text("list", "COMMAND", "Prints the finished items");
  public static final Setting<String> READ =
      text("read", "COMMAND", "In place of list: succeeds if the item $ID is finished");

  /** Stands in the help for the settings of all actions. */
  public static final Setting<String> ACTION = action(ActionFault.word("NAME"));

  private static final String OF_ACTIONS = ActionFault.word("");

  private StackSettings() {}

  private static Setting<String> action(String setting) {
    return new Setting<>(
        setting,
        COMMAND,
        "",
        "On Docker or Kubernetes: a fault of your own, such as a switchover, in a service or on the host. It becomes the column NAME");
  }

  /** Returns whether a setting names a fault of the user. */
  public static boolean isAction(String setting) {
    return setting.startsWith(OF_ACTIONS);
  }

  /** Declares a setting for each action among some values, and gives all of these values. */
  public static Settings withActions(Settings declared, Map<String, Object> values) {
    Stream<Setting<?>> actions =
        values.keySet().stream().filter(StackSettings::isAction).map(StackSettings::action);
    return Settings.of(
            Stream.concat(declared.declared().stream(), actions).toArray(Setting<?>[]::new))
        .with(values);
  }

  private static SortedMap<String, TestSuite.Check> actions(
      Settings own, HostAccess host, BiPredicate<String, String> keepsRunning) {
    SortedMap<String, TestSuite.Check> actions = new TreeMap<>();
    own.toJson()
        .forEach((setting, line) -> {
          if (isAction(setting)) {
            String name = setting.substring(OF_ACTIONS.length());
            if (!name.matches("[a-z][a-z0-9-]{0,29}")
                || line.toString().isBlank()
                || host.lines().getOrDefault(setting, name).isBlank()) {
              throw new IllegalArgumentException(
                  setting
                      + ": expected a name in lower case and a command, as in --set 'action:switchover=db: sh /switch.sh'");
            }
            actions.put(name, command(action(setting), line.toString(), host, keepsRunning));
          }
        });
    return actions;
  }

  /** Declares a setting that is empty by default. */
  public static Setting<String> text(String name, String label, String description) {
    return new Setting<>(name, ValueType.of(label, same -> same, same -> same), "", description);
  }

  public static Optional<String> given(Settings own, Setting<String> setting) {
    return Optional.of(own.get(setting)).filter(value -> !value.equals(setting.standard()));
  }

  /** Returns the parts of a setting that commas separate. */
  public static List<String> names(Settings own, Setting<String> setting) {
    return given(own, setting).stream()
        .flatMap(names -> Stream.of(names.split(" *, *", -1)))
        .distinct()
        .toList();
  }

  /** Keeps the commands of this machine out of the settings, which are stored. */
  public static Settings withoutHostCommands(Settings own, HostAccess host) {
    Map<String, Object> onHost = new TreeMap<>(host.lines());
    onHost.replaceAll((name, line) -> HostAccess.ON_HOST);
    return own.with(onHost);
  }

  /**
   * Adds the commands of these settings to the tests. Without tests, {@code write} takes their
   * place.
   *
   * @param keepsRunning takes a service and the setting that names it, and throws if it is unknown
   */
  public static TestSuite withCommands(
      Optional<TestSuite> tests,
      Settings own,
      HostAccess host,
      BiPredicate<String, String> keepsRunning) {
    Function<Setting<String>, Optional<TestSuite.Check>> command =
        setting -> given(own, setting).map(line -> command(setting, line, host, keepsRunning));
    Optional<TestSuite.Check> write = command.apply(WRITE);
    List<TestSuite.Check> lookUps =
        Stream.of(LIST, READ).flatMap(each -> command.apply(each).stream()).toList();
    if (lookUps.size() != (write.isPresent() ? 1 : 0) || (tests.isEmpty() && write.isEmpty())) {
      throw new IllegalArgumentException(
          "to look for lost work, set write, and either list or read");
    }
    return tests
        .orElseGet(() ->
            new TestSuite(
                List.of(write.orElseThrow()),
                Optional.empty(),
                false,
                "there are no tests, so the stack counts as recovered once it accepts items again"))
        .with(
            command.apply(SETUP),
            write.map(
                each -> new TestSuite.Items(each, lookUps.get(0), given(own, LIST).isPresent())))
        .withActions(actions(own, host, keepsRunning));
  }

  /** Reads a command for this machine, or one of the form {@code SERVICE: COMMAND}. */
  public static TestSuite.Check command(
      Setting<String> setting,
      String value,
      HostAccess host,
      BiPredicate<String, String> keepsRunning) {
    if (!HostAccess.isInService(value)) {
      return new TestSuite.OnHost(
          Optional.ofNullable(host.lines().get(setting.name()))
              .map(line -> List.of("sh", "-c", line))
              .orElse(List.of()));
    }
    String[] parts = value.split(":", 2);
    String name = parts[0].strip();
    if (!keepsRunning.test(name, setting.name()) || parts[1].isBlank()) {
      throw new IllegalArgumentException(
          setting.name()
              + ": expected 'SERVICE: COMMAND' with a service that keeps running, found '%s'"
                  .formatted(Secrets.masked(value)));
    }
    return new TestSuite.Command(name, List.of("sh", "-c", parts[1].strip()));
  }
}
