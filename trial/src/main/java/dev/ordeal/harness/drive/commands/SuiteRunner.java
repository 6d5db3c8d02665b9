package dev.ordeal.harness.drive.commands;

import dev.ordeal.harness.drive.RunningTrial;
import dev.ordeal.harness.environment.Containers;
import dev.ordeal.harness.recovery.Observation;
import dev.ordeal.harness.target.TestSuite;
import dev.ordeal.nemesis.Scheduler;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.workload.settings.Durations;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Runs ordinary tests, one run at a time, and records each of their commands. */
final class SuiteRunner {
  private static final int LINES_OF_ERROR = 3;
  private static final int ERROR_CHARS = 300;

  /** A check, and its container unless it runs on the host. */
  private record Part(
      String name, Optional<Containers.Container> container, TestSuite.Check check) {}

  private final Scheduler scheduler;
  private final Containers containers;
  private final CommandHistory history;
  private final List<Part> parts = new ArrayList<>();
  private final Deque<Runnable> queue = new ArrayDeque<>();

  SuiteRunner(RunningTrial trial, CommandHistory history, List<TestSuite.Check> checks) {
    this.scheduler = trial.scheduler();
    this.history = history;
    containers = (Containers) trial.deployment();
    for (TestSuite.Check check : checks) {
      if (check instanceof TestSuite.InService in) {
        new TestContainers(containers)
            .byName()
            .forEach(
                (name, container) -> {
                  if (container.service().equals(in.service())) {
                    parts.add(new Part(name, Optional.of(container), check));
                  }
                });
      } else {
        parts.add(new Part("host", Optional.empty(), check));
      }
    }
  }

  /** Makes it run in only one replica. */
  SuiteRunner once() {
    parts.subList(1, parts.size()).clear();
    return this;
  }

  /** Runs the tests once earlier runs have ended. A command that exceeds the limit is killed. */
  void run(Duration limit, Consumer<Observation> then) {
    enqueue(
        () -> {
          long began = scheduler.now();
          runFrom(
              0,
              limit,
              (output, error) -> {
                next();
                then.accept(new Observation(began, scheduler.now(), error, output, List.of()));
              });
        });
  }

  /** Calls back once earlier runs have ended, and their callers have heard so. */
  void whenIdle(Runnable then) {
    enqueue(
        () -> {
          next();
          scheduler.execute(then);
        });
  }

  private void enqueue(Runnable work) {
    queue.add(work);
    if (queue.size() == 1) {
      work.run();
    }
  }

  private void next() {
    queue.remove();
    Optional.ofNullable(queue.peek()).ifPresent(Runnable::run);
  }

  private void runFrom(int index, Duration limit, BiConsumer<String, Optional<String>> then) {
    Part part = parts.get(index);
    int process = history.beginSuite(part.name);

    AtomicBoolean hasEnded = new AtomicBoolean();
    BiConsumer<String, Optional<String>> end =
        (output, problem) -> {
          if (hasEnded.getAndSet(true)) {
            return;
          }
          String shown = Secrets.masked(output).strip();
          Optional<String> error = problem.map(words -> words + lastLines(shown));
          history.endSuite(process, part.name, shown, error);
          if (error.isPresent() || index + 1 == parts.size()) {
            then.accept(shown, error);
          } else {
            runFrom(index + 1, limit, then);
          }
        };
    if (part.check instanceof TestSuite.OpenPort open) {
      Optional<String> problem =
          open.ports().stream().anyMatch(part.container.orElseThrow()::listens)
              ? Optional.empty()
              : Optional.of(
                  part.name
                      + " does not listen on port "
                      + open.ports().stream()
                          .map(String::valueOf)
                          .collect(Collectors.joining(" or ")));
      scheduler.execute(() -> end.accept("", problem));
    } else {
      String place = part.container.isPresent() ? "in " + part.name : "on the host";
      await(
          part.check instanceof TestSuite.OnHost command
              ? containers.runOnHost(command.words())
              : part.container.orElseThrow().run(((TestSuite.Command) part.check).words()),
          limit,
          (output, problem) ->
              end.accept(output, problem.map(words -> "the command " + place + " " + words)),
          hasEnded);
    }
  }

  private void await(
      Containers.Execution execution,
      Duration limit,
      BiConsumer<String, Optional<String>> end,
      AtomicBoolean hasEnded) {
    // A command in a paused container does not end when it is killed, so the timer ends the run.
    Scheduler.Timer timer =
        scheduler.schedule(
            scheduler.now() + limit.toNanos(),
            () -> {
              execution.kill();
              end.accept(
                  execution.outputSoFar(),
                  Optional.of("did not end within " + Durations.text(limit)));
            });
    execution
        .exit()
        .whenComplete(
            (exit, failure) ->
                scheduler.execute(
                    () -> {
                      timer.cancel();
                      if (failure == null) {
                        end.accept(exit.output(), problem(exit));
                      } else if (!hasEnded.get()) {
                        throw new IllegalStateException(
                            "the tests could not be run: " + failure.getMessage(), failure);
                      }
                    }));
  }

  private static Optional<String> problem(Containers.Exit exit) {
    if (exit.code().isEmpty()) {
      return Optional.of("found its container stopped");
    }
    return Optional.of(exit.code().getAsInt())
        .filter(code -> code != 0)
        .map(code -> "exited with code " + code);
  }

  private static String lastLines(String output) {
    List<String> lines = output.lines().filter(line -> !line.isBlank()).toList();
    String text =
        String.join(" | ", lines.subList(Math.max(0, lines.size() - LINES_OF_ERROR), lines.size()))
            .replaceAll("[\\s\\p{Cntrl}]+", " ");
    return text.isEmpty() ? "" : ": " + text.substring(Math.max(0, text.length() - ERROR_CHARS));
  }
}
