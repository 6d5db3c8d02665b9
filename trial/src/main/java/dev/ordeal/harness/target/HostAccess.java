package dev.ordeal.harness.target;

import dev.ordeal.harness.shell.Shell;
import dev.ordeal.report.secret.Secrets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What a stack on Docker may run and use on this machine. No scenario or run stores it, so a file
 * from somebody else cannot run a command here.
 *
 * <p>This type is internal.
 *
 * @param tests a program and its arguments; none if the tests run in a container
 * @param setup a line for the shell
 * @param shared the value of {@code --share}
 */
public record HostAccess(List<String> tests, Optional<String> setup, Optional<String> shared) {
  public static final HostAccess NONE =
      new HostAccess(List.of(), Optional.empty(), Optional.empty());

  /** What the settings {@code tests} and {@code setup} have in place of such a command. */
  public static final String ON_HOST = "on-host";

  /** Leaves out a set-up command that runs in a service. */
  public HostAccess {
    setup = setup.filter(line -> !isInService(line));
  }

  /** Returns whether a line has the form {@code SERVICE: COMMAND}. */
  public static boolean isInService(String line) {
    return line.matches("(?s)[\\w.-]+ *:.*");
  }

  /** Returns the end of a command line that gives it again. */
  public String options() {
    List<String> words = new ArrayList<>(List.of("--on", "docker"));
    shared.ifPresent(names -> words.addAll(List.of("--share", names)));
    setup.ifPresent(line -> words.addAll(List.of("--set", "setup=" + line)));
    if (!tests.isEmpty()) {
      words.add("--");
      words.addAll(tests);
    }
    return Secrets.masked(
        words.stream().map(word -> " " + Shell.quoted(word)).collect(Collectors.joining()));
  }
}
