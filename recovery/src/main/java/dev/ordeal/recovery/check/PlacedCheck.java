package dev.ordeal.recovery.check;

import dev.ordeal.environments.Containers;
import dev.ordeal.environments.ErrorLines;
import dev.ordeal.harness.target.TestSuite;
import dev.ordeal.nemesis.Scheduler;
import dev.ordeal.recovery.RunningCopy;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.runner.owntests.NamedContainers;
import dev.ordeal.workload.settings.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** A check in one container, or on the host. */
record PlacedCheck(
    RunningCopy copy,
    String name,
    Optional<Containers.Container> container,
    TestSuite.Check check) {

  /**
   * The exit codes of curl and of {@code timeout} when their time is up, and of a killed command.
   */
  private static final Set<Integer> CUT_OFF = Set.of(28, 124, 137, 143);

  /**
   * How it ended. The output may hold secrets.
   *
   * @param wasCutOff whether it timed out or was killed, and so has given no answer
   */
  record Ended(String output, Optional<String> problem, boolean wasCutOff) {
    String shown() {
      return Secrets.masked(output).strip();
    }

    Optional<String> error() {
      return problem.map(words -> words + ErrorLines.cause(shown()).map(": "::concat).orElse(""));
    }
  }

  /** Returns the check for each replica of its service. */
  static List<PlacedCheck> of(RunningCopy copy, TestSuite.Check check) {
    if (!(check instanceof TestSuite.InService in)) {
      return List.of(new PlacedCheck(copy, "host", Optional.empty(), check));
    }
    return new NamedContainers(copy.containers())
        .byName().entrySet().stream()
            .filter(each -> each.getValue().service().equals(in.service()))
            .map(each -> new PlacedCheck(copy, each.getKey(), Optional.of(each.getValue()), check))
            .toList();
  }

  /**
   * Runs it, and kills a command that exceeds the limit.
   *
   * @param id the value of {@code $ID}, for a command whose last word is a line for the shell
   * @return kills the command, which then never ends
   */
  Runnable run(OptionalInt id, Duration limit, Consumer<Ended> then) {
    if (check instanceof TestSuite.OpenPort open) {
      Optional<String> problem =
          open.ports().stream().anyMatch(container.orElseThrow()::listens)
              ? Optional.empty()
              : Optional.of(
                  name
                      + " does not listen on port "
                      + open.ports().stream()
                          .map(String::valueOf)
                          .collect(Collectors.joining(" or ")));
      copy.scheduler().execute(() -> then.accept(new Ended("", problem, /* wasCutOff= */ false)));
      return () -> {};
    }
    List<String> words =
        new ArrayList<>(
            check instanceof TestSuite.OnHost host
                ? host.words()
                : ((TestSuite.Command) check).words());
    id.ifPresent(
        number -> words.add("export ID=" + number + "; " + words.remove(words.size() - 1)));
    return await(
        container.isPresent() ? container.get().run(words) : copy.containers().runOnHost(words),
        limit,
        then);
  }

  private Runnable await(Containers.Execution execution, Duration limit, Consumer<Ended> then) {
    Scheduler scheduler = copy.scheduler();
    String subject = "the command " + (container.isPresent() ? "in " + name : "on the host") + " ";
    AtomicBoolean isKilled = new AtomicBoolean();
    // A command in a paused container does not end when it is killed, so the timer ends the run.
    Scheduler.Timer timer =
        scheduler.schedule(
            scheduler.now() + limit.toNanos(),
            () -> {
              isKilled.set(true);
              String output = execution.outputSoFar();
              execution.kill();
              then.accept(
                  new Ended(
                      output,
                      Optional.of(subject + "did not end within " + Durations.text(limit)),
                      /* wasCutOff= */ true));
            });
    execution
        .exit()
        .whenComplete((exit, failure) ->
            scheduler.execute(() -> {
              if (isKilled.get()) {
                return;
              }
              timer.cancel();
              if (failure != null) {
                throw new IllegalStateException(
                    "the tests could not be run: " + failure.getMessage(), failure);
              }
              then.accept(
                  new Ended(
                      exit.output(),
                      problem(exit).map(subject::concat),
                      exit.code().stream().allMatch(CUT_OFF::contains)));
            }));
    return () -> {
      timer.cancel();
      isKilled.set(true);
      execution.kill();
    };
  }

  private static Optional<String> problem(Containers.Exit exit) {
    if (exit.code().isEmpty()) {
      return Optional.of("found its container stopped");
    }
    return Optional.of(exit.code().getAsInt())
        .filter(code -> code != 0)
        .map(code -> "exited with code " + code);
  }

  boolean runsOn(String node) {
    return container.flatMap(Containers.Container::node).equals(Optional.of(node));
  }
}
