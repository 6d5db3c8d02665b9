package dev.ordeal.runner.owntests;

import dev.ordeal.runner.walk.TestCommand;
import dev.ordeal.runner.walk.TestCommand.Kind;
import dev.ordeal.runner.walk.WalkStep;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Draws the test commands of one trial, all from one template. */
public final class CommandDraw {
  private static final int RUNNING_MAX = 6;
  private static final long SHORTEST_PAUSE_NANOS = 50_000_000L;

  /** Separates these draws from the others of the trial's seed. */
  private static final long SALT = 0x636f_6d6dL;

  private final CommandRunner runner;
  private final SplittableRandom random;
  private final List<TestCommand> template;
  private final Optional<TestCommand> first;
  private final boolean hasSingleton;

  CommandDraw(CommandRunner runner, List<TestCommand> all, List<TestCommand> listed, long seed) {
    this.runner = runner;
    this.random = new SplittableRandom(seed ^ SALT);
    Stream<TestCommand> usable =
        listed.isEmpty() ? only(all, Kind::runsUnderFaults) : listed.stream();
    String name = any(usable.map(TestCommand::template).distinct()).orElseThrow();
    this.template = all.stream().filter(command -> command.template().equals(name)).toList();
    this.first =
        only(listed, Kind.FIRST::equals)
            .findFirst()
            .or(() -> any(only(template, Kind.FIRST::equals)));
    this.hasSingleton =
        any(only(template, Kind::isDriver))
            .filter(driver -> driver.kind() == Kind.SINGLETON_DRIVER)
            .isPresent();
  }

  Optional<TestCommand> first() {
    return first;
  }

  /**
   * Draws a command that may start now. The first one is a driver, if the template has any.
   *
   * @param in the nodes in which a command can start
   */
  public Optional<WalkStep.Run> next(List<String> in, boolean waits) {
    if (runner.runningKinds().size() >= RUNNING_MAX) {
      return Optional.empty();
    }
    List<TestCommand> possible =
        only(
                template,
                kind ->
                    kind == Kind.ANYTIME
                        || (kind.isDriver() && hasSingleton == (kind == Kind.SINGLETON_DRIVER)))
            .filter(command ->
                runner.mayStart(command) && runner.nodeOf(command).map(in::contains).orElse(true))
            .toList();
    return any(only(possible, kind -> kind.isDriver() || runner.hasStarted(Kind::isDriver)))
        .or(() -> any(possible.stream()))
        .map(
            command -> new WalkStep.Run(command, waits && command.kind() != Kind.SINGLETON_DRIVER));
  }

  /** Returns whether the trial's only driver has ended. */
  boolean isUsedUp() {
    return runner.hasStarted(Kind.SINGLETON_DRIVER::equals)
        && !runner.runningKinds().contains(Kind.SINGLETON_DRIVER);
  }

  /** Draws the command that ends the trial. */
  public Optional<WalkStep.Run> last() {
    List<TestCommand> possible = only(template, Kind::isLast).filter(runner::mayStart).toList();
    // If every trial killed the drivers, the checks at the end of a long one would never run.
    boolean letsDriversEnd =
        only(possible, Kind.FINALLY::equals).findAny().isEmpty()
            && runner.runningKinds().stream().anyMatch(Kind::isDriver)
            && oneIn(4);
    return letsDriversEnd
        ? Optional.empty()
        : any(possible.stream()).map(command -> new WalkStep.Run(command, true));
  }

  /** Returns 50 ms, doubled between 0 and {@code lengths - 1} times. */
  public long pauseNanos(int lengths) {
    return SHORTEST_PAUSE_NANOS << random.nextInt(lengths);
  }

  boolean oneIn(int cases) {
    return random.nextInt(cases) == 0;
  }

  private static Stream<TestCommand> only(List<TestCommand> commands, Predicate<Kind> kind) {
    return commands.stream().filter(command -> kind.test(command.kind()));
  }

  private <T> Optional<T> any(Stream<T> options) {
    List<T> all = options.toList();
    return all.isEmpty() ? Optional.empty() : Optional.of(all.get(random.nextInt(all.size())));
  }
}
