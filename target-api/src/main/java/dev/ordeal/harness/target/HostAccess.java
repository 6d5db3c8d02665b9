package dev.ordeal.harness.target;

import dev.ordeal.report.secret.Secrets;
import dev.ordeal.targetapi.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * What a real stack may run and use on this machine. No scenario or run stores it, so a file from
 * somebody else cannot run a command here, or choose a cluster.
 *
 * @param tests a program and its arguments; none if the tests run in a container
 * @param lines for the shell, by the names of their {@link #SETTINGS} or actions
 * @param shared the value of {@code --share}
 * @param context the value of {@code --context}, if the stack runs in a cluster and not on Docker
 */
public record HostAccess(
    List<String> tests,
    Map<String, String> lines,
    Optional<String> shared,
    Optional<String> context) {
  /** The settings whose value is a command, on this machine or in a service. */
  public static final List<String> SETTINGS = List.of("setup", "write", "list", "read");

  public static final HostAccess NONE =
      new HostAccess(List.of(), Map.of(), Optional.empty(), Optional.empty());

  /** What a setting has in place of such a command. */
  public static final String ON_HOST = "on-host";

  private static final String PLACEHOLDER = "COMMAND";

  /** Takes any settings, and keeps the commands for this machine. */
  public HostAccess {
    if (context.filter(String::isBlank).isPresent()) {
      throw new IllegalArgumentException(
          "--context is empty, and Ordeal never assumes the current one");
    }
    lines = new TreeMap<>(lines);
    lines
        .entrySet()
        .removeIf(each ->
            !(SETTINGS.contains(each.getKey()) || StackSettings.isAction(each.getKey()))
                || isInService(each.getValue()));
    // The tests may print their own command line.
    Secrets.learn(tests);
    lines.values().forEach(line -> Secrets.learn(List.of(line)));
  }

  /** Returns whether a line has the form {@code SERVICE: COMMAND}. */
  public static boolean isInService(String line) {
    return line.matches("(?s)[\\w.-]+ *:.*");
  }

  /** Returns the end of a command line that gives it again. It is only for the terminal. */
  public String options() {
    return options(UnaryOperator.identity(), tests);
  }

  /**
   * Returns the {@link #options} with a word in place of each command, since a command can hold a
   * password that nothing marks as one.
   */
  public String storedOptions() {
    return options(line -> PLACEHOLDER, tests.isEmpty() ? tests : List.of(PLACEHOLDER));
  }

  private String options(UnaryOperator<String> shown, List<String> command) {
    List<String> words =
        new ArrayList<>(
            context.map(name -> List.of("--context", name)).orElse(List.of("--on", "docker")));
    shared.ifPresent(names -> words.addAll(List.of("--share", names)));
    lines.forEach((name, line) -> words.addAll(List.of("--set", name + "=" + shown.apply(line))));
    if (!command.isEmpty()) {
      words.add("--");
      words.addAll(command);
    }
    return Secrets.masked(
        words.stream().map(word -> " " + Shell.quoted(word)).collect(Collectors.joining()));
  }
}
