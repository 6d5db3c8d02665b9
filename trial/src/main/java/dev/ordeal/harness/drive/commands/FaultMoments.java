package dev.ordeal.harness.drive.commands;

import dev.ordeal.harness.drive.RunningTrial;
import dev.ordeal.harness.environment.Containers;
import dev.ordeal.harness.recovery.Observation;
import dev.ordeal.harness.recovery.Urgency;
import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.harness.walk.WalkStep;
import java.util.function.Consumer;

/**
 * Gets repeated requests or a run of the tests under way just before each fault of a walk, and adds
 * the fault to the timeline.
 */
final class FaultMoments {
  /** When a run of the tests must be under way. */
  enum AmidTests {
    NEVER,
    /** At the first fault of each check, unless requests are being repeated. */
    WITHOUT_REQUESTS,
    ALWAYS
  }

  private final RunningTrial trial;
  private final RecoveryEvidence evidence;
  private final FaultTraffic traffic;
  private final TestRuns runs;
  private final Consumer<Observation> ranInFault;
  private WalkStep present = new WalkStep.Wait(0);
  private boolean isRepairing;
  private boolean hasHadFault;

  /**
   * Creates one for a trial.
   *
   * @param ranInFault hears each run of the tests that it has started
   */
  FaultMoments(
      RunningTrial trial,
      RecoveryEvidence evidence,
      FaultTraffic traffic,
      TestRuns runs,
      Consumer<Observation> ranInFault) {
    this.trial = trial;
    this.evidence = evidence;
    this.traffic = traffic;
    this.runs = runs;
    this.ranInFault = ranInFault;
  }

  private long now() {
    return trial.scheduler().now();
  }

  /** Hears a step before it is taken. */
  void taking(WalkStep step) {
    present = step;
    releaseHost(step);
    boolean beginsOrEnds =
        step instanceof WalkStep.Back
            || step instanceof WalkStep.Fast
            || step instanceof WalkStep.BreakCall;
    if (beginsOrEnds && !isRepairing) {
      evidence.timeline().add(now(), step);
    }
    isRepairing &= !(step instanceof WalkStep.Back);
  }

  /** The faults of a node's links also hit the tests that reach it from the host. */
  private void hinderHost(WalkStep step) {
    Containers containers = (Containers) trial.deployment();
    if (step instanceof WalkStep.Out out && out.way() == WalkStep.Way.CUT) {
      out.nodes().forEach(node -> containers.hinderHost(node, true, 0));
    } else if (step instanceof WalkStep.Slow slow && slow.part() == WalkStep.Part.LINKS) {
      slow.nodes().forEach(node -> containers.hinderHost(node, false, slow.nanos()));
    }
  }

  private void releaseHost(WalkStep step) {
    Containers containers = (Containers) trial.deployment();
    if (step instanceof WalkStep.Back || step instanceof WalkStep.Fast) {
      (step instanceof WalkStep.Back ? step.nodes() : trial.deployment().cluster().nodes())
          .forEach(node -> containers.hinderHost(node, false, 0));
    }
  }

  void repairing(String service) {
    isRepairing = true;
    evidence.timeline().add(now(), "Ordeal restarts " + service + ", to see whether that helps");
  }

  void injecting(AmidTests amid, Runnable inject) {
    if (isRepairing) {
      inject.run();
      return;
    }
    WalkStep step = present;
    Runnable noted =
        () -> {
          evidence.timeline().add(now(), step);
          hinderHost(step);
          inject.run();
        };
    prepare(
        isFirst -> {
          if (isFirst && step instanceof WalkStep.Out out && out.way() == WalkStep.Way.KILL) {
            evidence.beforeFault();
          }
          if (needsTests(amid, isFirst)) {
            amidTests(noted);
          } else {
            traffic.surge(noted);
          }
        });
  }

  void stopping(String node, AmidTests amid, Runnable stop) {
    Runnable noted =
        () -> {
          evidence.stops().began(node, now());
          evidence.timeline().stopping(now(), node);
          stop.run();
        };
    prepare(
        isFirst -> {
          Runnable amidRequests = () -> traffic.meetStop(serviceOf(node), noted);
          if (needsTests(amid, isFirst)) {
            amidTests(amidRequests);
          } else {
            amidRequests.run();
          }
        });
  }

  private boolean needsTests(AmidTests amid, boolean isFirstFault) {
    return runs.tests().isIdle()
        && (amid == AmidTests.ALWAYS
            || (amid == AmidTests.WITHOUT_REQUESTS && isFirstFault && !traffic.isSending()));
  }

  private void amidTests(Runnable fault) {
    runs.run(
        Urgency.HIGH,
        () -> trial.scheduler().schedule(now() + runs.baseline().runNanos() / 2, fault),
        ranInFault);
  }

  private String serviceOf(String node) {
    return ServicesTarget.servicesOf(trial.target()).stream()
        .filter(each -> each.nodes().contains(node))
        .findFirst()
        .orElseThrow()
        .name();
  }

  /** Calls back with whether this is the first fault of its check. */
  private void prepare(Consumer<Boolean> then) {
    boolean isFirst = !hasHadFault;
    hasHadFault = true;
    traffic.prepare(() -> then.accept(isFirst));
  }

  void stopped(String node) {
    evidence.stopped(node);
    evidence.timeline().stopped(now(), node, present);
  }

  /** Hears that the stack has been judged, so that the next fault begins another check. */
  void judged() {
    hasHadFault = false;
  }
}
