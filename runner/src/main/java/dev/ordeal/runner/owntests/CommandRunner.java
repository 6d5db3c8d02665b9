package dev.ordeal.runner.owntests;

import dev.ordeal.environments.Containers;
import dev.ordeal.environments.simulated.jvm.SdkAssertions;
import dev.ordeal.harness.target.TestCommandsTarget;
import dev.ordeal.runner.owntests.CommandHistory.Begun;
import dev.ordeal.runner.phases.RunningTrial;
import dev.ordeal.runner.walk.TestCommand;
import dev.ordeal.runner.walk.TestCommand.Kind;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.workload.settings.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Runs the test commands of a trial, and ends the trial at their first failure. It keeps the rules
 * of the prefixes whatever the steps ask for, so that shrinking cannot make a correct system fail.
 */
public final class CommandRunner {
  /** Nothing tells when a restarted node serves again, so the last command gives it this time. */
  private static final long RECOVERY_NANOS = 5_000_000_000L;

  private record Waiter(BooleanSupplier condition, long deadlineNanos, Runnable then) {}

  private final RunningTrial trial;
  private final SdkOutput sdk;
  private final CommandHistory history;
  private final Runnable endTrial;
  private final List<TestCommand> all;
  private final Map<Begun, Containers.Execution> running = new LinkedHashMap<>();
  private final List<Begun> killed = new ArrayList<>();
  private final List<Waiter> waiters = new ArrayList<>();
  private final Set<TestCommand> started = new LinkedHashSet<>();
  private final Set<TestCommand> passed = new LinkedHashSet<>();
  private Optional<TestCommand> last = Optional.empty();
  private boolean anyKilled;
  private boolean anyFailed;
  private boolean isOver;

  public CommandRunner(RunningTrial trial, SdkOutput sdk, Runnable endTrial) {
    this.trial = trial;
    this.sdk = sdk;
    this.history = new CommandHistory(trial.recorder());
    this.endTrial = endTrial;
    this.all = sdk.containers().commands();
  }

  /**
   * Chooses a template, runs its {@code first_} command, and passes on the choice.
   *
   * @param listed the commands of a scenario; the seed decides what they leave open
   */
  public void begin(List<TestCommand> listed, long seed, Consumer<CommandDraw> then) {
    sdk.containers().doubts().forEach(history::doubt);
    poll();
    obstacle(listed).ifPresent(why -> giveUp("No test command ran: " + why + "."));
    if (!isOver) {
      CommandDraw draw = new CommandDraw(this, all, listed, seed);
      Runnable next = () -> then.accept(draw);
      draw.first().ifPresentOrElse(first -> runAlone(first, next), next);
    }
  }

  private Optional<String> obstacle(List<TestCommand> listed) {
    if (all.stream().noneMatch(command -> command.kind().runsUnderFaults())) {
      return Optional.of(
          "no folder in %s has an executable driver or anytime_ command"
              .formatted(TestCommandsTarget.TEMPLATES));
    }
    if (!sdk.isSetUp()) {
      return Optional.of(
          "no service reported setup_complete in time; if the system is only slow, raise setup-limit");
    }
    return listed.stream()
        .filter(command -> !all.contains(command))
        .findFirst()
        .map(command -> "%s has no executable %s".formatted(command.container(), command.name()));
  }

  /** Takes a step. The first and last commands run before and after all steps. */
  public void take(WalkStep.Run step, Runnable then) {
    TestCommand command = step.command();
    if (!command.kind().runsUnderFaults()) {
      last = Optional.of(command).filter(any -> command.kind().isLast());
      then.run();
      return;
    }
    // A command may retry until a fault ends, which only a later step does.
    long patience = trial.liveness().failoverNanos();
    await(
        () -> mayStart(command),
        patience,
        () -> {
          if (mayStart(command)) {
            Begun begun = start(command);
            await(() -> !step.waits() || !running.containsKey(begun), patience, then);
          } else {
            history.doubt(command.name() + " was left out, since another driver still ran.");
            then.run();
          }
        });
  }

  /** Returns whether the rules allow a command now; the last one once all faults have ended. */
  boolean mayStart(TestCommand command) {
    Kind kind = command.kind();
    if (kind.isLast()) {
      boolean hasDrivers =
          all.stream()
              .anyMatch(
                  each -> each.template().equals(command.template()) && each.kind().isDriver());
      return hasStarted(hasDrivers ? Kind::isDriver : Kind::runsUnderFaults)
          && (kind == Kind.EVENTUALLY || !anyKilled);
    }
    return !(kind == Kind.SINGLETON_DRIVER && hasStarted(Kind::isDriver))
        && runningKinds().stream().allMatch(kind::runsBeside);
  }

  boolean hasStarted(Predicate<Kind> kind) {
    return started.stream().map(TestCommand::kind).anyMatch(kind);
  }

  List<Kind> runningKinds() {
    return running.keySet().stream().map(begun -> begun.command().kind()).toList();
  }

  /** Returns the node that a command runs in; empty if faults spare its container. */
  Optional<String> nodeOf(TestCommand command) {
    return sdk.containers().of(command).node();
  }

  /**
   * Ends the commands that still run, runs the last one, and ends the trial. All must be healed.
   */
  public void finish() {
    waiters.clear();
    if (last.filter(command -> command.kind() == Kind.EVENTUALLY).isPresent()) {
      killed.addAll(running.keySet());
      List.copyOf(running.values()).forEach(Containers.Execution::kill);
    }
    awaitAll(() -> last.ifPresentOrElse(this::runLast, this::end));
  }

  private void runLast(TestCommand command) {
    if (mayStart(command)) {
      await(() -> false, RECOVERY_NANOS, () -> runAlone(command, this::end));
    } else {
      giveUp(
          "%s did not run, since %s."
              .formatted(
                  command.name(),
                  anyKilled && command.kind() == Kind.FINALLY
                      ? "a fault had killed a command"
                      : "no driver had run"));
    }
  }

  private void runAlone(TestCommand command, Runnable then) {
    start(command);
    awaitAll(then);
  }

  private void awaitAll(Runnable then) {
    Duration limit = trial.workload().timeouts().get(TestCommandsTarget.RUN);
    await(
        running::isEmpty,
        limit.toNanos(),
        () ->
            running.keySet().stream()
                .findFirst()
                .ifPresentOrElse(
                    late ->
                        giveUp(
                            "%s did not end within %s without faults; if it is only slow, raise %s."
                                .formatted(
                                    late.command().name(),
                                    Durations.text(limit),
                                    CommandWorkload.LIMIT.name())),
                    then));
  }

  private Begun start(TestCommand command) {
    Begun begun = history.begin(command);
    Containers.Execution execution =
        sdk.containers()
            .of(command)
            .run(List.of(TestCommandsTarget.TEMPLATES + "/" + command.name()));
    started.add(command);
    running.put(begun, execution);
    execution
        .exit()
        .whenComplete((exit, failure) ->
            trial
                .scheduler()
                .execute(() -> {
                  if (failure != null) {
                    giveUp(
                        "%s could not be run: %s".formatted(command.name(), failure.getMessage()));
                  } else if (!isOver) {
                    ended(begun, exit);
                  }
                }));
    return begun;
  }

  private void ended(Begun begun, Containers.Exit exit) {
    TestCommand command = begun.command();
    running.remove(begun);
    if (killed.remove(begun)) {
      history.killed(begun, "killed for the eventually_ command");
    } else if (exit.code().isEmpty()) {
      anyKilled = true;
      history.killed(begun, "its container has stopped");
      if (nodeOf(command).isEmpty() || !command.kind().runsUnderFaults()) {
        giveUp(
            "%s has stopped by itself, but %s needs it to keep running."
                .formatted(command.container(), command.name()));
      }
    } else {
      history.exited(begun, exit.code().getAsInt(), exit.output());
      if (exit.code().getAsInt() == 0) {
        passed.add(command);
      } else {
        anyFailed = true;
        end();
      }
    }
    update();
  }

  private void await(BooleanSupplier condition, long nanos, Runnable then) {
    waiters.add(new Waiter(condition, trial.scheduler().now() + nanos, then));
    wake();
  }

  private void wake() {
    for (Waiter each : List.copyOf(waiters)) {
      boolean isDue =
          each.condition.getAsBoolean() || trial.scheduler().now() >= each.deadlineNanos;
      if (isDue && !isOver && waiters.remove(each)) {
        each.then.run();
      }
    }
  }

  private void poll() {
    if (!isOver) {
      trial.scheduler().schedule(trial.scheduler().now() + SdkOutput.POLL_NANOS, this::poll);
      update();
    }
  }

  private void update() {
    sdk.read();
    if (sdk.assertions().violations().isEmpty()) {
      wake();
    } else {
      end();
    }
  }

  private void giveUp(String why) {
    if (!isOver) {
      history.doubt(why);
      end();
    }
  }

  private void end() {
    if (isOver) {
      return;
    }
    isOver = true;
    sdk.read();
    sdk.assertions().violations().stream().findFirst().ifPresent(history::violated);
    sdk.doubt().ifPresent(history::doubt);
    // A first_ command proves nothing about the others, unless a scenario has no others.
    boolean hasOthers = hasStarted(kind -> kind != Kind.FIRST);
    if (passed.stream().allMatch(command -> hasOthers && command.kind() == Kind.FIRST)) {
      history.doubt("No test command ran to its end.");
    }
    history.reached(reached());
    endTrial.run();
  }

  /** Returns a line for each {@code sometimes} that has not held; none after a failure. */
  public List<String> neverReached() {
    return anyFailed || !sdk.assertions().violations().isEmpty()
        ? List.of()
        : SdkAssertions.neverReached(sdk.assertions().reached());
  }

  /** Returns for each {@code sometimes} whether it held, and for each command whether it passed. */
  private SortedMap<String, Boolean> reached() {
    SortedMap<String, Boolean> reached = new TreeMap<>(sdk.assertions().reached());
    all.forEach(command ->
        reached.merge(command.name() + " passes", passed.contains(command), Boolean::logicalOr));
    return reached;
  }
}
