package dev.ordeal.recovery.table;

import dev.ordeal.environments.ShutdownHook;
import dev.ordeal.environments.TrialLoop;
import dev.ordeal.harness.TrialException;
import dev.ordeal.recovery.CopyEvent;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.RecoveryResult.Outcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Carries out the commands of a {@link TableMachine} in a {@link Place}, and brings it the events.
 */
public final class TableRun {
  private final TableMachine machine;
  private final Place place;
  private final TrialLoop loop;
  private final Consumer<Command> search;
  private final Map<Copy, CopyWork> works = new LinkedHashMap<>();
  private Optional<Throwable> error = Optional.empty();

  /**
   * Prepares a run. The search gets the commands that are not about copies, in the calling thread.
   */
  public TableRun(TableMachine machine, Place place, Consumer<Command> search) {
    this.machine = machine;
    this.place = place;
    this.search = search;
    loop = place.loop();
  }

  /**
   * Runs until the machine has no more work. All copies are removed when it returns or throws.
   *
   * @param glance runs at each {@link Place#glance}
   */
  public void run(Runnable glance) throws TrialException, IOException {
    boolean wasInterrupted = false;
    try (ShutdownHook hook = new ShutdownHook(() -> loop.execute(this::interrupt))) {
      hook.install();
      loop.execute(() -> tick(glance));
      for (boolean isOver = false; !isOver; ) {
        try {
          loop.run();
          isOver = true;
        } catch (InterruptedException e) {
          wasInterrupted = true;
          interrupt();
        }
      }
    }
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
    if (error.isPresent()) {
      rethrow(error.get());
    }
  }

  private void tick(Runnable glance) {
    hear(new Event.Tick());
    attempt(glance);
    loop.schedule(loop.now() + place.glance().toNanos(), () -> tick(glance));
  }

  /** Tells the machine of an event. Any thread may call it. */
  public void send(Event event) {
    loop.execute(() -> hear(event));
  }

  private void hear(Event event) {
    attempt(() -> machine.on(event, loop.now()).forEach(this::carryOut));
  }

  private void attempt(Runnable work) {
    try {
      if (error.isEmpty()) {
        work.run();
      }
    } catch (RuntimeException e) {
      fail(e);
    }
  }

  private void carryOut(Command command) {
    switch (command) {
      case Command.ToCopy order -> works.get(order.copy()).obey(order);
      case Command.Launch launch -> {
        CopyWork work = new CopyWork(launch, this::send);
        works.put(launch.copy(), work);
        place.inThread(() -> runCopy(work));
      }
      case Command.Measure asked ->
          askFirstCopy(() -> new Event.Measured(Room.measure(asked, place.copies())));
      case Command.KeepData _ -> askFirstCopy(() -> new Event.Kept(place.copies().keepData()));
      case Command.Finish _ -> loop.stop();
      default -> search.accept(command);
    }
  }

  private void runCopy(CopyWork work) {
    Copy copy = work.launch().copy();
    try {
      work.ended(place.run(work));
    } catch (TrialException e) {
      if (copy.isFurther && !work.hasRunTests() && e.kind() != TrialException.Kind.INTERRUPTED) {
        work.tell(
            new CopyEvent.Decided(
                RecoveryResult.of(Outcome.UNUSABLE_TESTS, e.getMessage()), false));
        work.ended(Optional.empty());
      } else {
        loop.execute(() -> fail(e));
      }
    } catch (IOException | RuntimeException | Error e) {
      loop.execute(() -> fail(e));
    } finally {
      loop.execute(() -> removed(copy));
    }
  }

  private void removed(Copy copy) {
    works.remove(copy);
    hear(new Event.Removed(copy));
    if (error.isPresent() && works.isEmpty()) {
      loop.stop();
    }
  }

  private interface SlowAnswer {
    Event get() throws IOException;
  }

  /** The first copy may end meanwhile, and the answer then matters no more. */
  private void askFirstCopy(SlowAnswer answer) {
    CopyWork first = works.values().iterator().next();
    place.inThread(() -> {
      try {
        Event event = answer.get();
        whileRuns(first, () -> hear(event));
      } catch (IOException | RuntimeException e) {
        whileRuns(first, () -> fail(e));
      }
    });
  }

  private void whileRuns(CopyWork work, Runnable task) {
    loop.execute(() -> {
      if (work.launch().copy().state() != Copy.State.ENDING && !work.isUnfit()) {
        task.run();
      }
    });
  }

  private void interrupt() {
    fail(new TrialException(TrialException.Kind.INTERRUPTED, "interrupted"));
  }

  /** Ends all copies without asking the machine, which may be what has failed. */
  private void fail(Throwable cause) {
    error = error.or(() -> Optional.of(cause));
    works.forEach((copy, work) -> work.obey(new Command.End(copy)));
    if (works.isEmpty()) {
      loop.stop();
    }
  }

  private static void rethrow(Throwable cause) throws TrialException, IOException {
    switch (cause) {
      case TrialException trial -> throw trial;
      case IOException io -> throw io;
      case UncheckedIOException io -> throw io.getCause();
      case RuntimeException other -> throw other;
      default -> throw new IllegalStateException("the harness failed: " + cause, cause);
    }
  }
}
