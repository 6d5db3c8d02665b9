package dev.ordeal.recovery.check;

import dev.ordeal.nemesis.Scheduler;
import dev.ordeal.recovery.Coordinator;
import dev.ordeal.recovery.CopyEvent;
import dev.ordeal.recovery.Observation;
import dev.ordeal.recovery.Urgency;
import dev.ordeal.runner.owntests.CommandHistory;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs ordinary tests, one run at a time, and records each of their commands. */
final class SuiteRunner {
  /** Every run stays in memory until the verdict. */
  private static final int KEPT_CHARS = 1 << 20;

  private final Scheduler scheduler;
  private final CommandHistory history;
  private final List<PlacedCheck> parts;
  private final Supplier<OptionalInt> ids;
  private final Coordinator turns;
  private final Deque<Runnable> queue = new ArrayDeque<>();
  private int runs;
  private Optional<Runnable> killer = Optional.empty();

  /** Creates a runner; {@code ids} gives each command its {@code $ID}, if it needs one. */
  SuiteRunner(
      Scheduler scheduler,
      CommandHistory history,
      List<PlacedCheck> parts,
      Supplier<OptionalInt> ids,
      Coordinator turns) {
    this.turns = turns;
    this.scheduler = scheduler;
    this.history = history;
    this.parts = parts;
    this.ids = ids;
  }

  /**
   * Runs the tests once earlier runs have ended, and kills a command that exceeds the limit.
   *
   * @param beginning is called when the run is due, and calls back to let it begin
   */
  void run(
      Duration limit, Urgency urgency, Consumer<Runnable> beginning, Consumer<Observation> then) {
    enqueue(() -> {
      long due = scheduler.now();
      Runnable run = () -> beginning.accept(() -> runNow(due, limit, then));
      if (usesHost()) {
        turns.awaitTurn(urgency, () -> scheduler.execute(run));
      } else {
        run.run();
      }
    });
  }

  private boolean usesHost() {
    return parts.stream().anyMatch(part -> part.container().isEmpty());
  }

  private void runNow(long dueNanos, Duration limit, Consumer<Observation> then) {
    long began = scheduler.now();
    runs++;

    runFrom(
        0,
        limit,
        (output, error) -> {
          killer = Optional.empty();
          if (usesHost()) {
            turns.tell(new CopyEvent.EndsTurn());
          }
          next();
          then.accept(
              new Observation(
                  began,
                  scheduler.now(),
                  began - dueNanos,
                  error,
                  output.substring(Math.max(0, output.length() - KEPT_CHARS)),
                  List.of()));
        });
  }

  /** Calls back once earlier runs have ended, and their callers have heard so. */
  void whenIdle(Runnable then) {
    enqueue(() -> {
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
    PlacedCheck part = parts.get(index);
    int process = history.beginSuite(part.name());
    killer =
        Optional.of(
            part.run(
                ids.get(),
                limit,
                ended -> {
                  String shown = ended.shown();
                  Optional<String> error = ended.error();
                  history.endSuite(process, part.name(), shown, error);
                  if (error.isPresent() || index + 1 == parts.size()) {
                    then.accept(shown, error);
                  } else {
                    runFrom(index + 1, limit, then);
                  }
                }));
  }

  /**
   * Kills a run on the host whose trial has ended, so that other copies need not wait for the
   * removal of this one.
   */
  void abandon() {
    if (usesHost() && killer.isPresent()) {
      killer.get().run();
      killer = Optional.empty();
      turns.tell(new CopyEvent.EndsTurn());
    }
  }

  boolean runsOn(String node) {
    return parts.stream().anyMatch(part -> part.runsOn(node));
  }

  boolean isIdle() {
    return queue.isEmpty();
  }

  /** Returns how many runs have begun. */
  int runs() {
    return runs;
  }
}
