package dev.ordeal.recovery.check;

import dev.ordeal.environments.Containers;
import dev.ordeal.environments.TrialLoop;
import dev.ordeal.environments.egress.Egress;
import dev.ordeal.environments.egress.EgressPolicy;
import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.harness.target.ServicesTarget.Service;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TestSuite;
import dev.ordeal.history.HistoryWriter;
import dev.ordeal.nemesis.Faults;
import dev.ordeal.nemesis.Scheduler;
import dev.ordeal.recovery.RunningCopy;
import dev.ordeal.recovery.TrafficClock;
import dev.ordeal.recovery.table.CopyWork;
import dev.ordeal.runner.phases.Recorder;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.workload.settings.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/** Has the real {@link RecoveryCheck} judge a {@link MadeUpApplication}, and injects its faults. */
public final class MadeUpCopy implements RunningCopy, RunningCopy.Faults, TrafficClock {
  private static final long SECOND = 1_000_000_000L;

  private final TrialLoop loop;
  private final Target target;
  private final List<Service> services;
  private final MadeUpApplication application;
  private final Containers containers;

  private final List<WalkStep> steps = new ArrayList<>();
  private final NavigableSet<Long> changes = new TreeSet<>(Set.of(0L));

  private RecoveryCheck check;
  private int effective;

  /**
   * Launches a copy.
   *
   * @param hasStateOnHost whether what the tests keep on the host belongs to this copy
   */
  public MadeUpCopy(
      MadeUpStack stack,
      TrialLoop loop,
      Target target,
      EgressPolicy policy,
      boolean hasKeptData,
      AtomicBoolean hasLostWrite,
      BooleanSupplier hasStateOnHost) {

    this.loop = loop;
    this.target = target;

    services = ServicesTarget.servicesOf(target);

    Egress egress = new Egress(policy, loop::now);
    application =
        new MadeUpApplication(
            stack, loop, egress, stack.seed() + loop.now(), hasKeptData, hasLostWrite);
    containers = new MadeUpContainers(stack, loop, services, application, egress, hasStateOnHost);
  }

  /** Takes the steps of a copy's work until its trial ends. */
  public void run(CopyWork work, Settings settings, HistoryWriter history) {
    boolean interruptsStart = work.launch().firstStart().isPresent();
    check =
        new RecoveryCheck(
            this,
            new Recorder(history, loop),
            TestSuite.of(target).orElseThrow(),
            settings,
            work,
            interruptsStart);
    boolean goesOn = interruptsStart || check.survives(check::start);
    while (goesOn) {
      Optional<WalkStep> step = work.nextStep();
      step.ifPresent(steps::add);
      goesOn = step.isPresent() && check.survives(() -> take(step.get()));
    }
  }

  @Override
  public void take(List<WalkStep> some) {
    some.forEach(this::take);
  }

  private void take(WalkStep step) {
    check.taking(step);
    if (step.nodes().size() == 1
        && services.stream().noneMatch(each -> each.nodes().equals(step.nodes()))) {
      takeOnOneReplica(step);
    } else if (step instanceof WalkStep.Out out) {
      check.moments().beforeFault();
      application.takeOut(serviceOf(step), Optional.of(out.way()));
      change(1);
    } else if (step instanceof WalkStep.Back) {
      application.bringBack(serviceOf(step));
      change(0);
    } else if (step instanceof WalkStep.Wait wait) {
      sleepUntil(now() + wait.nanos() - check.lateNanos());
    } else if (step instanceof WalkStep.RunSuite run) {
      this.<Boolean>await(then -> check.runInFault(run, () -> then.accept(true)));
    } else if (step instanceof WalkStep.InterruptStart start) {
      check.interruptStart(start, killed -> change(1));
    } else if (step instanceof WalkStep.AtCall) {
      if (!step.startsStack()) {
        check.take(new WalkStep.LearnCalls());
      }
      change(0);
      check.take(step);
      change(Math.min(1, check.brokenCalls()));
    } else if (step instanceof WalkStep.Act) {
      check.moments().beforeFault();
      change(0);
      check.take(step);
      change(1);
    } else if (step instanceof WalkStep.RefuseHost host) {
      check.moments().beforeFault();
      containers.egress().orElseThrow().beginOutage(host.address());
      change(0);
    } else if (step instanceof WalkStep.Fast) {
      Egress egress = containers.egress().orElseThrow();
      egress.endOutage();
      change(Long.signum(egress.refusedInOutage()));
    } else if (step instanceof WalkStep.OfSuite) {
      check.take(step);
    } else if (!application.isDown(serviceOf(step))) {
      restart(step);
    }
  }

  /** The other replica does all the work meanwhile. */
  private void takeOnOneReplica(WalkStep step) {
    if (step instanceof WalkStep.Out out) {
      check.moments().beforeFault();
      application
          .office()
          .filter(any -> out.way() == WalkStep.Way.PAUSE)
          .ifPresent(MadeUpOffice::onePaused);
    }
    change(step instanceof WalkStep.Out ? 1 : 0);
  }

  private void restart(WalkStep step) {
    check.moments().beforeStop(step.nodes().get(0));
    application.takeOut(serviceOf(step), Optional.empty());
    change(1);
    check.moments().stopped(step.nodes().get(0));
    application.bringBack(serviceOf(step));
    change(0);
  }

  private String serviceOf(WalkStep step) {
    return services.stream()
        .filter(each -> each.nodes().equals(step.nodes()))
        .findFirst()
        .orElseThrow()
        .name();
  }

  /** Notes that a fault begins or ends, which takes a moment. */
  private void change(int newFaults) {
    effective += newFaults;
    changes.add(now());
    sleepUntil(now() + SECOND / 5);
  }

  @Override
  public Containers containers() {
    return containers;
  }

  @Override
  public Target target() {
    return target;
  }

  @Override
  public Faults faults() {
    return this;
  }

  @Override
  public Scheduler scheduler() {
    return loop;
  }

  @Override
  public TrafficClock trafficClock() {
    return this;
  }

  @Override
  public long now() {
    return loop.now();
  }

  @Override
  public void after(long nanos, Runnable task) {
    loop.schedule(now() + nanos, task);
  }

  @Override
  public void awaitTask(BooleanSupplier isDone) {
    if (!loop.runUntil(isDone)) {
      throw new RunningCopy.Ended();
    }
  }

  /** Looks less often than a real copy does, which would cost most of a made-up search's time. */
  @Override
  public void poll(BooleanSupplier condition, long untilNanos) {
    while (!condition.getAsBoolean() && now() < untilNanos) {
      sleepUntil(now() + SECOND / 3);
    }
  }

  @Override
  public void end() {
    loop.stop();
  }

  @Override
  public List<WalkStep> steps() {
    return steps;
  }

  @Override
  public long changedAtNanos() {
    return changes.last();
  }

  @Override
  public long firstChangeSince(long nanos) {
    return Objects.requireNonNullElse(changes.ceiling(nanos), nanos);
  }

  @Override
  public boolean isAnyInForce() {
    return services.stream().anyMatch(each -> application.isDown(each.name()));
  }

  @Override
  public int effective() {
    return effective;
  }

  /**
   * What the tests have met on a copy.
   *
   * @param longestHang how long a run has lasted that had to be killed
   * @param hasForeignWrite whether Ordeal has written during a run, while the stack worked
   */
  public record TestRecord(int runs, Duration longestHang, boolean hasForeignWrite) {}

  public TestRecord testRecord() {
    return new TestRecord(
        application.runs(),
        Duration.ofNanos(application.longestHangNanos()),
        application.hasForeignWrite());
  }
}
