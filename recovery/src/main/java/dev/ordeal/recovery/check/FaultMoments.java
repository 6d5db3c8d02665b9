package dev.ordeal.recovery.check;

import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.harness.target.ServicesTarget.Service;
import dev.ordeal.harness.target.TestSuite;
import dev.ordeal.recovery.Coordinator;
import dev.ordeal.recovery.CopyEvent;
import dev.ordeal.recovery.Observation;
import dev.ordeal.recovery.RunningCopy;
import dev.ordeal.recovery.Urgency;
import dev.ordeal.runner.cells.TrafficMode;
import dev.ordeal.runner.walk.WalkStep;
import java.util.Collections;
import java.util.List;

/**
 * Gets repeated requests or a run of the tests under way just before each fault of a walk, and adds
 * the fault to the timeline.
 */
final class FaultMoments {
  private final RunningCopy copy;
  private final TestSuite suite;
  private final TrafficMode mode;
  private final RecoveryEvidence evidence;
  private final FaultTraffic traffic;
  private final TestRuns runs;
  private final Coordinator coordinator;
  private WalkStep present = new WalkStep.Wait(0);
  private boolean isRepairing;
  private boolean hasHadFault;

  FaultMoments(
      RunningCopy copy,
      TestSuite suite,
      TrafficMode mode,
      RecoveryEvidence evidence,
      FaultTraffic traffic,
      TestRuns runs,
      Coordinator coordinator) {
    this.copy = copy;
    this.suite = suite;
    this.mode = mode;
    this.evidence = evidence;
    this.traffic = traffic;
    this.runs = runs;
    this.coordinator = coordinator;
  }

  /** Hears a step before it is taken. */
  void taking(WalkStep step) {
    present = step;
    if (!coordinator.wantsTraffic()) {
      traffic.stop();
    }
    boolean endsFault = step instanceof WalkStep.Back || step instanceof WalkStep.Fast;
    if (endsFault) {
      ServicesTarget.servicesOf(copy.target()).stream()
          .flatMap(each -> each.nodes().stream())
          .filter(node -> step instanceof WalkStep.Fast || step.nodes().contains(node))
          .forEach(node -> copy.containers().hinderHost(node, false, 0));
    }
    if ((endsFault || step instanceof WalkStep.BreakCall) && !isRepairing) {
      evidence.timeline().add(copy.now(), step);
    }
  }

  /** Restarts a service, to see whether that helps. That restart is not a fault. */
  void repair(String service) {
    evidence
        .timeline()
        .add(copy.now(), "Ordeal restarts " + service + ", to see whether that helps");
    restart(service, () -> {});
  }

  /** Kills a service at once, and starts it again after some work. */
  void restart(String service, Runnable whileDown) {
    List<String> nodes = ServicesTarget.nodesOf(copy.target(), service);
    isRepairing = true;
    copy.take(List.of(new WalkStep.Out(WalkStep.Way.KILL, nodes)));
    whileDown.run();
    copy.take(List.of(new WalkStep.Back(nodes)));
    isRepairing = false;
  }

  /**
   * Injects faults again. A trigger counts from the start of the trial, so it would not come again.
   */
  void repeat(List<WalkStep> steps) {
    copy.take(
        steps.stream()
            .filter(step -> !(step instanceof WalkStep.FailSuite))
            .filter(step -> !(step instanceof WalkStep.AwaitSuite))
            .filter(step -> !step.startsStack())
            .map(WalkStep::action)
            .toList());
  }

  /** Waits for the moment at which the present step is to inject its fault. */
  void beforeFault() {
    if (isRepairing) {
      return;
    }
    WalkStep step = present;
    boolean isFirst = prepare();
    if (isFirst && step instanceof WalkStep.Out out && out.way() == WalkStep.Way.KILL) {
      evidence.beforeFault();
    }
    if (isFirst && needsTests(step.nodes())) {
      awaitMiddleOfRun();
    }
    traffic.surge();
    evidence.timeline().add(copy.now(), step);
    // The faults of a node's links also hit the tests that reach it from the host.
    if (step instanceof WalkStep.Out out && out.way() == WalkStep.Way.CUT) {
      out.nodes().forEach(node -> copy.containers().hinderHost(node, true, 0));
    } else if (step instanceof WalkStep.Slow slow && slow.part() == WalkStep.Part.LINKS) {
      slow.nodes().forEach(node -> copy.containers().hinderHost(node, false, slow.nanos()));
    }
  }

  /** Waits for the moment at which a node is to get its stop signal. */
  void beforeStop(String node) {
    boolean isFirst = prepare();
    if (isFirst && suite.items().isPresent()) {
      evidence
          .beforeFault(); // The connections show whether the node is the database of the writes.
    }
    // Where downtime is forbidden and no clients write, a run of the tests must meet the stop.
    if (suite.items().isEmpty() && evidence.forbidsDowntime() && runs.tests().isIdle()) {
      evidence.aimedAtStop(runs.baseline().runNanos());
      awaitMiddleOfRun();
    } else if (isFirst && needsTests(List.of(node))) {
      awaitMiddleOfRun();
    }
    traffic.meetStop(servicesOf(List.of(node)).get(0));
    evidence.stops().began(node, copy.now());
    evidence.timeline().stopping(copy.now(), node);
  }

  /** The tests stand in if no repeated request reaches the service. */
  private boolean needsTests(List<String> nodes) {
    return mode != TrafficMode.OFF
        && suite.items().isEmpty()
        && coordinator.wantsTraffic()
        && !coordinator.sparesTests()
        && runs.tests().isIdle()
        && (nodes.isEmpty()
            ? !traffic.isSending()
            : servicesOf(nodes).stream().noneMatch(traffic::reaches));
  }

  private void awaitMiddleOfRun() {
    long beganNanos =
        copy.await(
            then -> runs.begin(Urgency.HIGH, () -> then.accept(copy.now()), this::ranInFault));
    copy.sleepUntil(beganNanos + runs.baseline().runNanos() / 2);
  }

  void ranInFault(Observation run) {
    coordinator.tell(new CopyEvent.Observed(run));
    evidence.ranInFault(run);
    // A run that merely stands in for traffic makes further requests while the service is away.
    if (!suite.isOfHealth() && (mode == TrafficMode.OFF || evidence.forbidsDowntime())) {
      evidence.commandEnded(run.beganNanos(), runs.tests()::runsOn, run.testError());
    }
  }

  private List<String> servicesOf(List<String> nodes) {
    return ServicesTarget.servicesOf(copy.target()).stream()
        .filter(each -> !Collections.disjoint(each.nodes(), nodes))
        .map(Service::name)
        .toList();
  }

  /** Readies the traffic, and returns whether this is the first fault of its check. */
  private boolean prepare() {
    boolean isFirst = !hasHadFault;
    hasHadFault = true;
    traffic.prepare(servicesOf(present.nodes()));
    return isFirst;
  }

  void stopped(String node) {
    evidence.stopped(node);
    evidence.timeline().stopped(copy.now(), node, present);
  }

  /** Hears that the stack has been judged, so that the next fault begins another check. */
  void judged() {
    hasHadFault = false;
  }
}
