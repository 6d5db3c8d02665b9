package dev.ordeal.harness.recovery.table;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.environment.ShutdownHook;
import dev.ordeal.harness.environment.Threads;
import dev.ordeal.harness.recovery.Baseline;
import dev.ordeal.harness.recovery.Observation;
import dev.ordeal.harness.recovery.RecoveryResult;
import dev.ordeal.harness.recovery.RecoveryTrials.Cell;
import dev.ordeal.harness.recovery.TrafficNote;
import dev.ordeal.harness.recovery.Urgency;
import dev.ordeal.harness.recovery.calls.CallMap;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Carries out what a {@link TablePlanner} decides, with a thread for each copy in a {@link Place}.
 * The planner and the host are only called under this object's lock.
 */
public final class TableRun {
  private static final long TICK_MILLIS = 100;

  /** A further copy shares the machine, and so gets this many times as long as the first. */
  private static final int SLOWER_START = 4;

  private static final long SLOW_START_NANOS = 5_000_000_000L;

  /** A first copy with less time to start is not slowed down by others. */
  private static final long LEAST_HALF_NANOS = 60_000_000_000L;

  /** The search that a table belongs to. */
  public interface Host {
    void say(String words);

    /** Says something that its page must have too. */
    void note(String words);

    void working(String activity);

    void endsIn(Duration time);

    /** Hears that the table or the suspicions may have changed. */
    void changed();

    /** Hears that the tests have passed on a copy for the first time, before any fault. */
    void started(Baseline baseline);

    /** Hears which traffic a copy has begun. */
    void sends(TrafficNote traffic);

    boolean takesCells();

    /** Returns whether the user has set a time, in which the cells then come before the calls. */
    boolean hasTimeLimit();

    /** Returns whether the search is to end now, without finishing the cells that have begun. */
    boolean hasEnough();
  }

  /**
   * Why the tests can judge no fault.
   *
   * @param cell the one that was being decided; empty if the stack has not started
   * @param wasAmongCopies whether another copy may be the cause
   */
  public record Unfit(RecoveryResult result, Optional<Cell> cell, boolean wasAmongCopies) {}

  private final TablePlanner planner;
  private final Place place;
  private final Host host;
  private final CallBudget budget;
  private final Turns turns = new Turns();
  private final List<Worker> workers = new ArrayList<>();
  private Optional<Baseline> baseline = Optional.empty();

  /** How long the set-up and the tests of the first copy took to pass. */
  private long firstStartNanos;

  /** How long the latest copy took from its launch until its tests passed. */
  private long lastLaunchNanos;

  private long failingAtStartNanos;
  private boolean takesTurns;
  private int mostStarting = 1;
  private boolean hasAnyStarted;
  private boolean hasBegunFault;
  private Optional<Unfit> unfit = Optional.empty();
  private Optional<Throwable> error = Optional.empty();

  public TableRun(TablePlanner planner, Place place, Host host) {
    this.planner = planner;
    this.place = place;
    this.host = host;
    budget = new CallBudget(planner.calls());
  }

  /** Runs until the planner has no more work. All copies are removed when it returns or throws. */
  public Optional<Unfit> run() throws TrialException, IOException {
    try (ShutdownHook hook = new ShutdownHook(this::interrupt)) {
      hook.install();
      startBesideSlowFirst();
      Optional<Baseline> first = runUntil(() -> baseline.isPresent());
      first.ifPresent(started -> measure(place::room, room -> use(room, started)));
      runUntil(() -> false);
    }
    return outcome();
  }

  /**
   * Lets further copies start while the first is slow to. They run nothing on the host before it
   * has started, and leave it the machine for the second half of its time.
   */
  private void startBesideSlowFirst() {
    long half = place.startLimit().toNanos() / 2;
    if (half < LEAST_HALF_NANOS
        || runUntil(() -> baseline.isPresent() || failingAtStartNanos > SLOW_START_NANOS)
            .isPresent()) {
      return;
    }
    measure(
        place::roomAtStart,
        room -> {
          planner.setCapacity(room);
          mostStarting = room;
        });
    if (runUntil(() -> baseline.isPresent() || failingAtStartNanos > half).isEmpty()) {
      change(() -> planner.setCapacity(1));
    }
  }

  private synchronized Optional<Baseline> runUntil(BooleanSupplier isDone) {
    boolean wasInterrupted = false;
    while (!planner.isOver() && !isDone.getAsBoolean()) {
      try {
        tick();
        wait(TICK_MILLIS);
      } catch (InterruptedException e) {
        wasInterrupted = true;
        interrupt();
      } catch (RuntimeException e) {
        fail(e);
      }
    }
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
    return baseline;
  }

  private void tick() {
    if (error.isPresent()) {
      return;
    }
    applyLimits();
    // A start slows the other copies down, and must leave its own the time for a cell.
    boolean savesTime =
        baseline
            .map(first -> timeLeft(first, planner.workers()).minus(first.watchLength()))
            .map(left -> left.toNanos() > 2 * lastLaunchNanos)
            .orElse(true);
    planner.addCopy(mostStarting, savesTime).ifPresent(this::launch);
    turns.grant(System.nanoTime());
    host.working(status());
    baseline.map(this::timeToEnd).ifPresent(host::endsIn);
  }

  private Duration timeToEnd(Baseline first) {
    List<Duration> times = new ArrayList<>();
    times.add(timeLeft(first, planner.capacity() - 1));
    times.add(budget.timeLeft(first));
    for (Worker each : workers) {
      if (each.copy.job().orElse(null) instanceof Job.OfCall trial) {
        Duration length = planner.calls().lengthOf(trial, planner.cells().limit(), first);
        times.add(length.minusNanos(System.nanoTime() - each.sinceNanos));
      }
    }
    return Collections.max(times);
  }

  private void applyLimits() {
    if (host.hasEnough()) {
      planner.stop();
    } else if (!host.takesCells() && hasBegunFault) {
      planner.cells().takeNoMore();
      planner.calls().takeNoMore(/* keepsHolds= */ false);
    } else if (!host.hasTimeLimit()) {
      budget.apply(planner.takesFirstLooks());
    }
  }

  private interface Measurement<T> {
    T take() throws IOException;
  }

  /** Measures without the lock, since that takes seconds. The search may have ended by then. */
  private <T> void measure(Measurement<T> measurement, Consumer<T> use) {
    try {
      if (!hasEnded()) {
        T measured = measurement.take();
        change(() -> Optional.of(measured).filter(any -> !hasEnded()).ifPresent(use));
      }
    } catch (IOException | RuntimeException e) {
      if (!hasEnded()) {
        fail(e);
      }
    }
  }

  private synchronized boolean hasEnded() {
    return unfit.isPresent() || error.isPresent() || planner.isOver();
  }

  private void use(Place.Room room, Baseline first) {
    planner.setCapacity(room.copies());
    mostStarting = room.starts();
    turns.open();
    room.limit().ifPresent(host::note);
    if (planner.hasAllCells()) {
      host.say("the tests pass in " + Phrases.seconds(first.runNanos()));
      return;
    }
    host.say(
        "the tests pass in %s; with %s of the stack, the table needs about %s for %s, plus the time that services take to come back"
            .formatted(
                Phrases.seconds(first.runNanos()),
                planner.capacity() == 1 ? "one copy" : "up to " + planner.capacity() + " copies",
                Phrases.count(timeLeft(first, planner.capacity() - 1).toMinutes() + 1, "minute"),
                Phrases.count(planner.cells().outlook().size(), "cell")));
  }

  private Duration timeLeft(Baseline first, int copies) {
    List<TimeLeft.Running> running = new ArrayList<>();
    for (Worker each : workers) {
      Duration elapsed = Duration.ofNanos(System.nanoTime() - each.sinceNanos);
      each.copy.trial().ifPresent(job -> running.add(new TimeLeft.Running(job, elapsed)));
    }
    return new TimeLeft(planner.cells(), first, takesTurns).of(running, Math.max(1, copies));
  }

  private String status() {
    List<String> cells =
        workers.stream()
            .flatMap(each -> each.copy.job().stream())
            .flatMap(job -> planner.nameOf(job).stream())
            .distinct()
            .toList();
    if (workers.size() == 1 || (baseline.isEmpty() && !workers.isEmpty())) {
      return cells.stream().map(name -> name + ": ").collect(Collectors.joining())
          + workers.get(0).activity;
    }
    return cells.isEmpty()
        ? "starting and checking copies of the stack"
        : "trying " + String.join("; ", cells);
  }

  private void launch(Copy copy) {
    Worker worker = new Worker(copy, !workers.isEmpty());
    if (baseline.isEmpty() && !worker.isFurther) {
      turns.reserveFor(copy);
    }
    workers.add(worker);
    hasBegunFault |= copy.isOfFirstStart();
    Threads.startDaemon("ordeal-copy", worker);
  }

  private void interrupt() {
    fail(new TrialException(TrialException.Kind.INTERRUPTED, "interrupted"));
  }

  private synchronized void fail(Throwable cause) {
    error = error.or(() -> Optional.of(cause));
    planner.stop();
    notifyAll();
  }

  private synchronized Optional<Unfit> outcome() throws TrialException, IOException {
    if (error.isEmpty()) {
      return unfit;
    } else if (error.get() instanceof TrialException trial) {
      throw trial;
    } else if (error.get() instanceof IOException io) {
      throw io;
    } else if (error.get() instanceof UncheckedIOException io) {
      throw io.getCause();
    } else if (error.get() instanceof RuntimeException other) {
      throw other;
    }
    throw new IllegalStateException("the harness failed: " + error.get(), error.get());
  }

  private synchronized void change(Runnable change) {
    change.run();
  }

  /** The thread of one copy. */
  private final class Worker implements Place.Work, Runnable {
    private final Copy copy;
    private final boolean isFurther;
    private final Optional<Job.OfCell> firstStart;
    private final long launchNanos = System.nanoTime();
    private String activity = "starting the stack";

    /** When its job began; before the first, when the tests first ran. */
    private long sinceNanos;

    private boolean hasRunTests;

    Worker(Copy copy, boolean isFurther) {
      this.copy = copy;
      this.isFurther = isFurther;
      firstStart = copy.trial();
      sinceNanos = launchNanos;
    }

    @Override
    public Optional<Job.OfCell> firstStart() {
      return firstStart;
    }

    @Override
    public void sends(TrafficNote traffic) {
      change(() -> host.sends(traffic));
    }

    @Override
    public void run() {
      try {
        place.run(this);
      } catch (TrialException e) {
        change(() -> failed(e));
      } catch (IOException | RuntimeException | Error e) {
        fail(e);
      } finally {
        change(
            () -> {
              workers.remove(this);
              turns.remove(copy, System.nanoTime());
              planner.removed(copy);
            });
      }
    }

    private void failed(TrialException e) {
      boolean isOfLaunch = isFurther && !hasRunTests && e.kind() != TrialException.Kind.INTERRUPTED;
      if (!isOfLaunch) {
        fail(e);
      } else if (firstStart.isPresent()) {
        learn(
            Report.of(
                firstStart.get(),
                RecoveryResult.of(RecoveryResult.Outcome.UNUSABLE_TESTS, e.getMessage())));
      } else if (copy.state() == Copy.State.STARTING) {
        doWithout(e.getMessage());
      }
    }

    private void doWithout(String why) {
      planner.doWithout(copy);
      // Those that are still starting are likely to fail alike.
      if (workers.stream()
          .noneMatch(each -> each.isFurther && each.copy.state() == Copy.State.STARTING)) {
        host.note(
            "Ordeal uses %s of the stack, since another copy did not start: %s"
                .formatted(
                    planner.capacity() == 1 ? "one copy" : planner.capacity() + " copies", why));
      }
    }

    private void endUnfit(RecoveryResult why, Optional<Cell> cell) {
      boolean wasAmongCopies = copy.job().isPresent() ? planner.hadSeveral() : workers.size() > 1;
      unfit = unfit.or(() -> Optional.of(new Unfit(why, cell, wasAmongCopies)));
      planner.stop();
    }

    @Override
    public void failedToStart(RecoveryResult why) {
      change(
          () -> {
            if (copy.state() != Copy.State.STARTING) {
              return;
            }
            if (isFurther) {
              doWithout(why.words());
            } else {
              endUnfit(why, Optional.empty());
            }
          });
    }

    @Override
    public void say(String words) {
      change(
          () -> {
            if (!isFurther && workers.size() == 1) {
              host.say(words);
            }
          });
    }

    @Override
    public void working(String doing) {
      change(() -> activity = doing);
    }

    @Override
    public void started(Baseline own) {
      change(
          () -> {
            if (!hasAnyStarted) {
              hasAnyStarted = true;
              host.started(own);
            }
            if (firstStart.isEmpty()) {
              lastLaunchNanos = System.nanoTime() - launchNanos;
            }
            if (baseline.isEmpty() && !isFurther) {
              baseline = Optional.of(own);
              firstStartNanos = System.nanoTime() - sinceNanos;
            }
          });
    }

    @Override
    public void observed(Observation run) {
      change(
          () -> {
            if (copy.state() == Copy.State.STARTING) {
              observedAtStart(run);
            } else {
              hasRunTests = true;
              planner.observed(copy, run);
            }
          });
    }

    /** Tests that fit only the first copy would otherwise be tried until the set-up limit. */
    private void observedAtStart(Observation run) {
      long now = System.nanoTime();
      sinceNanos =
          hasRunTests ? sinceNanos + run.waitedNanos() : now - run.endedNanos() + run.beganNanos();
      hasRunTests = true;
      if (!isFurther && !run.isGood()) {
        failingAtStartNanos = now - sinceNanos;
      } else if (baseline.isPresent()
          && !run.isGood()
          && now - sinceNanos > Baseline.SLACK.toNanos() + SLOWER_START * firstStartNanos) {
        doWithout(
            "its tests keep failing, perhaps because they keep state on this machine that belongs to the first copy: "
                + run.problem()
                + ".");
      }
    }

    @Override
    public Optional<Job> next() {
      synchronized (TableRun.this) {
        while (true) {
          applyLimits();
          Optional<Job> job = planner.next(copy);
          if (job.isPresent() || copy.state() == Copy.State.ENDING) {
            sinceNanos = System.nanoTime();
            hasBegunFault |= job.filter(Job.OfFault.class::isInstance).isPresent();
            return job;
          }
          try {
            TableRun.this.wait(TICK_MILLIS);
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            interrupt();
          }
        }
      }
    }

    @Override
    public void learn(Report report) {
      change(
          () -> {
            if (copy.job().isPresent()
                && report.result().outcome().isUnfit()
                && firstStart.isEmpty()) {
              endUnfit(report.result(), planner.cells().presentCell());
            } else {
              planner.learn(copy, report);
              host.changed();
            }
          });
    }

    @Override
    public void suspected(List<String> evidence) {
      change(
          () -> {
            planner.suspect(copy, evidence);
            host.changed();
          });
    }

    @Override
    public void learned(CallMap calls) {
      change(() -> planner.calls().learned(calls));
    }

    @Override
    public void foundStuck(String service) {
      change(() -> planner.foundStuck(copy, service));
    }

    @Override
    public Optional<String> knownStuck() {
      synchronized (TableRun.this) {
        return planner.knownStuck(copy);
      }
    }

    @Override
    public Optional<Baseline> firstBaseline() {
      synchronized (TableRun.this) {
        return baseline;
      }
    }

    @Override
    public void awaitTurn(Urgency asked, Runnable then) {
      change(
          () -> {
            takesTurns = true;
            Urgency urgency = asked;
            if (copy.job().filter(Job.OneRun.class::isInstance).isPresent()) {
              urgency = planner.awaitsControl() ? Urgency.USUAL : Urgency.LOW;
            } else if (copy.hasHadCalls() && host.hasTimeLimit() && !planner.hasAllCells()) {
              urgency = Urgency.LOW;
            } else if (copy.hasHadCalls() && asked == Urgency.USUAL) {
              urgency = Urgency.HIGH; // A suspected call is not to wait behind the cells that pass.
            }
            turns.request(
                copy, workers.size() == 1 ? Urgency.USUAL : urgency, then, System.nanoTime());
          });
    }

    @Override
    public void endTurn() {
      change(() -> turns.release(copy, System.nanoTime()));
    }

    @Override
    public boolean isWanted() {
      synchronized (TableRun.this) {
        return copy.state() != Copy.State.ENDING;
      }
    }
  }
}
