package dev.ordeal.harness.target;

import dev.ordeal.nemesis.ActionFault;
import dev.ordeal.report.secret.Secrets;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The ordinary tests of a Compose file, which know nothing of faults.
 *
 * @param checks made one after the other; the tests pass if all do
 * @param ownService the service that exists only to run them
 * @param isOfHealth whether they are health checks and ports, which must tolerate being interrupted
 * @param note tells the user which tests these are
 * @param setup must succeed once after each fresh start, before the first run
 * @param actions the faults of the user, by their names
 */
public record TestSuite(
    List<Check> checks,
    Optional<String> ownService,
    boolean isOfHealth,
    String note,
    Optional<Check> setup,
    Optional<Items> items,
    SortedMap<String, Check> actions) {
  public TestSuite(
      List<Check> checks, Optional<String> ownService, boolean isOfHealth, String note) {
    this(checks, ownService, isOfHealth, note, Optional.empty(), Optional.empty(), new TreeMap<>());
  }

  /**
   * The commands that hand in the item {@code $ID}, and look for finished ones.
   *
   * @param isList whether {@code lookUp} prints all finished items; otherwise it succeeds if {@code
   *     $ID} is one
   */
  public record Items(Check write, Check lookUp, boolean isList) {}

  /** A part of the tests. */
  public sealed interface Check {}

  /** A check of each container of a service. */
  public sealed interface InService extends Check {
    String service();
  }

  /**
   * A command on this machine that must exit with 0. It has no words until the user has named them.
   */
  public record OnHost(List<String> words) implements Check {
    private Optional<String> missingProgram() {
      String program = words.get(0);
      // The command goes to env, which takes variables and options first. Ordeal supplies Compose.
      if (program.matches("-.*|\\w+=.*|docker|docker-compose") || isInstalled(program)) {
        return Optional.empty();
      }
      return Optional.of(
          "the tests cannot run, since '%s' is %s: %s"
              .formatted(
                  Secrets.masked(program),
                  program.contains("/") ? "not an executable file" : "not on the PATH",
                  program.contains(" ")
                      ? "after --, give the program and its arguments as separate words, or use sh -c"
                      : "after --, give a command that works in this folder"));
    }

    private static boolean isInstalled(String program) {
      String folders = program.contains("/") ? "" : Objects.toString(System.getenv("PATH"), "");
      return Stream.of(folders.split(File.pathSeparator, -1))
          .map(folder -> Path.of(folder).resolve(program))
          .anyMatch(file -> Files.isRegularFile(file) && Files.isExecutable(file));
    }
  }

  /** A command that must exit with 0. */
  public record Command(String service, List<String> words) implements InService {}

  /**
   * One of these ports must be open. Files often publish others that are not, as for a debugger.
   */
  public record OpenPort(String service, List<Integer> ports) implements InService {}

  /** Returns the tests of a target that has neither clients nor test commands. */
  public static Optional<TestSuite> of(Target target) {
    return TargetAbilities.of(target).find(ServicesTarget.class).flatMap(ServicesTarget::suite);
  }

  public boolean runsIn(String service) {
    return checks.stream()
        .anyMatch(check -> check instanceof InService in && in.service().equals(service));
  }

  public TestSuite with(Optional<Check> first, Optional<Items> work) {
    return new TestSuite(checks, ownService, isOfHealth, note, first, work, actions);
  }

  public TestSuite withActions(SortedMap<String, Check> commands) {
    return new TestSuite(checks, ownService, isOfHealth, note, setup, items, commands);
  }

  private Stream<Check> commands() {
    return Stream.of(
            checks.stream(),
            setup.stream(),
            actions.values().stream(),
            items.stream().flatMap(each -> Stream.of(each.write(), each.lookUp())))
        .flatMap(Function.identity());
  }

  /** Returns whether there are no tests besides handing in an item. */
  public boolean onlyWrites() {
    return items.filter(each -> checks.contains(each.write())).isPresent();
  }

  public boolean usesHost() {
    return commands().anyMatch(OnHost.class::isInstance);
  }

  /** Says which command on the host the user must name again. */
  public Optional<String> unnamed() {
    Check missing = new OnHost(List.of());
    if (items.filter(each -> List.of(each.write(), each.lookUp()).contains(missing)).isPresent()) {
      return Optional.of(
          "it handed in or looked for items on the host, and a scenario runs nothing there by itself: give those commands again with --set");
    }
    if (checks.contains(missing)) {
      return Optional.of(
          "its tests ran on the host, and a scenario runs nothing there by itself: end the command with '-- COMMAND'");
    }
    for (Map.Entry<String, Check> action : actions.entrySet()) {
      if (action.getValue().equals(missing)) {
        return Optional.of(
            "its action ran on the host, and a scenario runs nothing there by itself: add --set %s=COMMAND"
                .formatted(ActionFault.word(action.getKey())));
      }
    }
    return setup
        .filter(missing::equals)
        .map(any ->
            "its set-up ran on the host, and a scenario runs nothing there by itself: add --set setup=COMMAND");
  }

  /** Returns whether tests on the host judge the stack, and not only its items. */
  public boolean runsOnHost() {
    return !onlyWrites() && checks.stream().anyMatch(OnHost.class::isInstance);
  }

  /** Says so if the tests' program is not on this machine, and no set-up may still install it. */
  public Optional<String> missingProgram() {
    return checks.stream()
        .filter(any -> setup.isEmpty())
        .flatMap(
            check -> check instanceof OnHost host ? host.missingProgram().stream() : Stream.empty())
        .findFirst();
  }

  /** Changes the keys of a service so that the tests' own container only waits for commands. */
  public void makeIdle(String name, ObjectNode service) {
    if (ownService.equals(Optional.of(name))) {
      IdleProgram.replaceCommandOf(service);
    }
  }
}
