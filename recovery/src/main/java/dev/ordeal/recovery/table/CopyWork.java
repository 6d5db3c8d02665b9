package dev.ordeal.recovery.table;

import dev.ordeal.harness.TrialResult;
import dev.ordeal.recovery.Baseline;
import dev.ordeal.recovery.Coordinator;
import dev.ordeal.recovery.CopyEvent;
import dev.ordeal.recovery.Patience;
import dev.ordeal.recovery.RunningCopy;
import dev.ordeal.recovery.Urgency;
import dev.ordeal.recovery.flows.Lessons;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.RecoveryResult.Outcome;
import dev.ordeal.runner.walk.WalkStep;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The work of one copy: it turns the machine's jobs into the steps of the copy's trial, and what
 * the check tells into events. Only {@link #obey} and {@link #isUnfit} are called outside of the
 * copy's thread.
 */
public final class CopyWork implements Coordinator {
  private final Command.Launch launch;
  private final Consumer<Event> events;
  private final List<Command.ToCopy> early = new ArrayList<>();
  private final Deque<WalkStep> rest = new ArrayDeque<>();
  private final List<WalkStep> taken = new ArrayList<>();
  private Optional<RunningCopy> running = Optional.empty();
  private Runnable endEarly = () -> {};
  private Runnable turn = () -> {};
  private Optional<String> knownStuck = Optional.empty();
  private Optional<Job> job = Optional.empty();
  private List<RecoveryResult> results = new ArrayList<>();
  private boolean tookEffect;
  private boolean runsTestsLater;
  private boolean awaitsTests;
  private boolean hasStarted;
  private boolean hasRunTests;
  private volatile boolean isUnfit;

  CopyWork(Command.Launch launch, Consumer<Event> events) {
    this.launch = launch;
    this.events = events;

    launch.firstStart().ifPresent(this::begin);
  }

  public Command.Launch launch() {
    return launch;
  }

  synchronized void obey(Command.ToCopy command) {
    running.ifPresentOrElse(
        copy -> copy.scheduler().execute(() -> carryOut(command)), () -> early.add(command));
  }

  @Override
  public synchronized void began(RunningCopy copy, Runnable end) {
    running = Optional.of(copy);
    endEarly = end;
    early.forEach(this::obey);
  }

  private void carryOut(Command.ToCopy command) {
    switch (command) {
      case Command.Run run -> {
        runsTestsLater = run.runsTestsLater();
        begin(run.job());
      }
      case Command.GrantTurn _ -> turn.run();
      case Command.Hint hint -> knownStuck = hint.stuck();
      default -> endEarly.run();
    }
  }

  private void begin(Job next) {
    job = Optional.of(next);
    rest.addAll(next.steps());
    if (next instanceof Job.Trial) {
      rest.add(new WalkStep.AwaitSuite());
    }
  }

  /**
   * Returns the next step, and waits for another job if need be. Without one, the trial has ended.
   */
  public Optional<WalkStep> nextStep() {
    if (rest.isEmpty()) {
      if (job.filter(done -> done instanceof Job.Trial && done.patience() != Patience.LIMIT)
          .isPresent()) {
        taken.add(new WalkStep.AwaitSuite());
      }
      report(Optional.empty());
      events.accept(new Event.WantsJob(launch.copy()));
      try {
        running.orElseThrow().awaitTask(() -> !rest.isEmpty());
      } catch (RunningCopy.Ended e) {
        return Optional.empty();
      }
    }
    WalkStep step = rest.remove();
    // A scenario that ends with a fault waits with full patience, and an await would not.
    if (!(step instanceof WalkStep.AwaitSuite) || !rest.isEmpty() || patience() == Patience.LIMIT) {
      taken.add(step);
    }
    return Optional.of(step);
  }

  /** Returns the steps that it has taken, as a scenario needs them. */
  public List<WalkStep> taken() {
    return List.copyOf(taken);
  }

  private void report(Optional<TrialResult> run) {
    if (job.isPresent() && !results.isEmpty()) {
      events.accept(
          new Event.Finished(
              launch.copy(), new Report(job.get(), results, tookEffect, run), awaitsTests));
    }
    job = Optional.empty();
    results = new ArrayList<>();
    tookEffect = false;
    awaitsTests = false;
  }

  /** Returns the result of the present job's last check, or of a start that has failed. */
  public Optional<RecoveryResult> lastResult() {
    return results.stream().reduce((earlier, later) -> later);
  }

  /** Returns whether its tests have proved unfit. The machine hears that only after its removal. */
  boolean isUnfit() {
    return isUnfit;
  }

  boolean hasRunTests() {
    return hasRunTests;
  }

  /** Hears that the copy's trial has ended, with its stored run unless the stack never came up. */
  void ended(Optional<TrialResult> run) {
    if (!hasStarted) {
      lastResult().ifPresent(why -> events.accept(new Event.FailedToStart(launch.copy(), why)));
    }
    report(run);
  }

  @Override
  public void tell(CopyEvent event) {
    if (event instanceof CopyEvent.Decided decided) {
      results.add(decided.result());
      tookEffect |= decided.tookEffect();
      isUnfit = decided.result().outcome().isUnfit();
      return;
    }
    awaitsTests |= event instanceof CopyEvent.AwaitsTests;
    hasStarted |= event instanceof CopyEvent.Started;
    hasRunTests |= event instanceof CopyEvent.Observed;
    if (event instanceof CopyEvent.Learned
        && job.filter(Job.LearnCalls.class::isInstance).isPresent()) {
      results.add(RecoveryResult.of(Outcome.RECOVERED, "The calls are known."));
    }
    events.accept(new Event.Told(launch.copy(), event));
  }

  @Override
  public Patience patience() {
    return job.filter(present -> rest.isEmpty() || present.isOfCalls())
        .map(Job::patience)
        .orElse(Patience.LIMIT);
  }

  @Override
  public boolean sparesTests() {
    return job.orElse(null) instanceof Job.Trial trial && trial.sparesTests();
  }

  @Override
  public boolean runsTestsLater() {
    return runsTestsLater;
  }

  @Override
  public Optional<Lessons> lessons() {
    return launch.lessons();
  }

  @Override
  public boolean hasKeptData() {
    return launch.copy().hasKeptData;
  }

  @Override
  public Optional<String> knownStuck() {
    return knownStuck;
  }

  @Override
  public Optional<Baseline> firstBaseline() {
    return launch.first();
  }

  @Override
  public void awaitTurn(Urgency urgency, Runnable then) {
    turn = then;
    events.accept(new Event.WantsTurn(launch.copy(), urgency));
  }
}
