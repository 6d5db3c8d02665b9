package dev.ordeal.runner.walker;

import dev.ordeal.environments.SimulatedPrograms;
import dev.ordeal.nemesis.ProcessFault;
import dev.ordeal.runner.phases.RunningTrial;
import dev.ordeal.runner.phases.Victims;
import dev.ordeal.runner.walk.StepText;
import dev.ordeal.runner.walk.Trigger;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.runner.walk.WalkStep.Scheduled;
import dev.ordeal.simulator.event.ProgramEvent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Injects the faults of a walk or a test at their triggers, and ends them after their length. Time
 * and events count only while it is open.
 */
public final class ScheduledFaults {
  private static final class Waiting {
    private final Scheduled line;
    private final Trigger trigger;
    private final boolean isDrawn;
    private long seen;

    Waiting(Scheduled line, boolean isDrawn, long seen) {
      this.line = line;
      this.isDrawn = isDrawn;
      this.trigger = line.trigger().orElse(new Trigger.AtTime(0));
      this.seen = seen;
    }
  }

  private final RunningTrial trial;
  private final FaultInjector faults;
  private final List<Waiting> waiting = new ArrayList<>();
  private final List<WalkStep> inForce = new ArrayList<>();
  private final List<TakenStep> landed = new ArrayList<>();
  private Consumer<Scheduled> beforeLanding = line -> {};
  private Runnable whenLanded = () -> {};
  private Runnable whenEnded = () -> {};
  private boolean open;
  private long openedAt;

  /** How long it was open before {@link #openedAt}. */
  private long earlierNanos;

  public ScheduledFaults(RunningTrial trial, FaultInjector faults) {
    this.trial = trial;
    this.faults = faults;
  }

  /** Sets the listener that is told of each fault just before it is injected. */
  public void beforeLanding(Consumer<Scheduled> listener) {
    beforeLanding = listener;
  }

  void onLanding(Runnable listener) {
    whenLanded = listener;
  }

  /** Adds a line of a scenario. As in the nemesis' schedule, its fault may overlap with others. */
  public void add(Scheduled line) {
    add(new Waiting(line, false, 0));
  }

  /**
   * Adds a fault that a search has drawn. It is dropped if a victim has another fault by then.
   *
   * @param seen how many events of its trigger the node has had already
   */
  public void addDrawn(Scheduled line, long seen) {
    add(new Waiting(line, true, seen));
  }

  private void add(Waiting each) {
    waiting.add(each);
    if (open) {
      setTimer(each);
    }
  }

  public void open() {
    earlierNanos = elapsed();
    openedAt = trial.recorder().now();
    open = true;
    waiting.forEach(this::setTimer);
  }

  public boolean isOpen() {
    return open;
  }

  private void setTimer(Waiting each) {
    if (each.trigger instanceof Trigger.AtTime time) {
      after(
          Math.max(0, time.nanos() - elapsed()),
          () -> {
            if (open && elapsed() >= time.nanos() && waiting.remove(each)) {
              land(each);
            }
          });
    }
  }

  /**
   * Drops the waiting faults except {@code kept}, and calls back when those in force have ended.
   */
  public void close(List<Scheduled> kept, Runnable then) {
    waiting.removeIf(each -> !kept.contains(each.line));
    earlierNanos = elapsed();
    open = false;
    whenEnded(then);
  }

  /** Calls back when all faults with a length have ended. */
  void whenEnded(Runnable then) {
    if (inForce.isEmpty()) {
      then.run();
    } else {
      whenEnded = then;
    }
  }

  /** Returns how long it has been open. */
  public long elapsed() {
    return earlierNanos + (open ? trial.recorder().now() - openedAt : 0);
  }

  /** Hears an event of a node, and returns whether a fault begins before any thread goes on. */
  public boolean hear(ProgramEvent event) {
    if (!open || waiting.isEmpty()) {
      return false;
    }
    boolean any = false;
    for (Waiting each : List.copyOf(waiting)) {
      if (each.trigger instanceof Trigger.AtEvent at
          && at.counts(event)
          && ++each.seen == at.count()) {
        waiting.remove(each);
        // A dropped fault must not end the thread's step, because a replay omits it.
        if (canLand(each)) {
          trial.scheduler().execute(() -> land(each));
          any = true;
        }
      }
    }
    return any;
  }

  /** A fault must have an effect, and must not cut another one of its family short. */
  private boolean canLand(Waiting due) {
    WalkStep fault = due.line.action();
    List<String> nodes = victims(fault);
    boolean hitsOnlyHealthyNodes =
        faults.in().containsAll(nodes)
            && inForce.stream().allMatch(other -> Collections.disjoint(victims(other), nodes));
    return (hitsOnlyHealthyNodes || !due.isDrawn)
        && inForce.stream().noneMatch(other -> replaces(fault, other))
        && (!(fault instanceof WalkStep.Out out)
            || nodes.stream().allMatch(node -> faults.adds(out.way(), node)))
        && (!(fault instanceof WalkStep.Reset)
            || nodes.stream().anyMatch(((SimulatedPrograms) trial.deployment())::hasConnections));
  }

  private static boolean replaces(WalkStep fault, WalkStep other) {
    return (fault instanceof WalkStep.Slow && other instanceof WalkStep.Slow)
        || (fault instanceof WalkStep.Inject one
            && other instanceof WalkStep.Inject two
            && one.injection().family().equals(two.injection().family()));
  }

  public static List<String> victims(WalkStep fault) {
    return fault instanceof WalkStep.Inject any ? Victims.of(any.injection()) : fault.nodes();
  }

  private void land(Waiting due) {
    Scheduled line = due.line;
    WalkStep fault = line.action();
    if (canLand(due)) {
      beforeLanding.accept(line);
      landed.add(new TakenStep(line, trial.recorder().now()));
      Runnable lasting = () -> line.nanos().ifPresent(nanos -> after(nanos, () -> end(fault)));
      // A process takes its time to shut down, and cannot start again before.
      boolean endsSlowly = fault.fault().equals(Optional.of(ProcessFault.Kind.SHUTDOWN.word()));
      faults.inject(fault, endsSlowly ? lasting : () -> {});
      if (line.nanos().isPresent()) {
        inForce.add(fault);
      }
      if (!endsSlowly) {
        lasting.run();
      }
      whenLanded.run();
    }
  }

  private void end(WalkStep fault) {
    inForce.remove(fault);
    faults.heal(fault, () -> {});
    if (inForce.isEmpty()) {
      Runnable then = whenEnded;
      whenEnded = () -> {};
      then.run();
    }
  }

  private void after(long nanos, Runnable task) {
    trial.scheduler().schedule(trial.scheduler().now() + Math.min(nanos, Long.MAX_VALUE / 2), task);
  }

  public List<TakenStep> landed() {
    return List.copyOf(landed);
  }

  /** Returns a sentence for each of these faults that was never injected. */
  public List<String> missed(List<Scheduled> lines) {
    List<WalkStep> missed = new ArrayList<>(lines);
    landed.forEach(taken -> missed.remove(taken.step()));
    return missed.stream()
        .map(line -> "The fault '" + StepText.of(line) + "' was never injected.")
        .toList();
  }
}
