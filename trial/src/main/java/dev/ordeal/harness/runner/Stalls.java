package dev.ordeal.harness.runner;

import dev.ordeal.harness.environment.Deployment;
import dev.ordeal.harness.environment.Liveness;
import dev.ordeal.harness.environment.ObservedViolation;
import dev.ordeal.harness.environment.SimulatedPrograms;
import dev.ordeal.harness.target.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Decides whether a cluster that is silent for long has stopped, or only recovers late. */
final class Stalls {
  private final Liveness liveness;
  private final Deployment deployment;
  private final List<String> lateRecoveries = new ArrayList<>();

  Stalls(Liveness liveness, Deployment deployment) {
    this.liveness = liveness;
    this.deployment = deployment;
  }

  /** Returns whether to wait on after this much silence, and provides the steps for that. */
  boolean waitsOn(long silentNanos) {
    boolean waits = silentNanos < liveness.stoppedAfterNanos();
    if (waits && isLong(silentNanos) && deployment instanceof SimulatedPrograms programs) {
      programs.extendBudget(Liveness.CONFIRMING_FACTOR);
    }
    return waits;
  }

  boolean isLong(long silentNanos) {
    return silentNanos >= liveness.patienceNanos();
  }

  /** Notes that a silence has ended. */
  void recovered(List<String> nodes, long silentNanos) {
    if (isLong(silentNanos)) {
      lateRecoveries.add(
          "late recovery: %s served again only after %s s"
              .formatted(String.join(" ", nodes), TimeUnit.NANOSECONDS.toSeconds(silentNanos)));
    }
  }

  void startedLate(long nanos) {
    lateRecoveries.add(
        "late start: the cluster became ready only after %s s"
            .formatted(TimeUnit.NANOSECONDS.toSeconds(nanos)));
  }

  /** Returns the failure of nodes that never served again, while the others did or did not. */
  Violation stopped(List<String> silent, boolean othersServe, String what) {
    long nanos = liveness.stoppedAfterNanos();
    return othersServe
        ? Standstill.leftBehind(silent, nanos)
        : Standstill.noAnswer(silent, what, nanos);
  }

  List<String> lateRecoveries() {
    return List.copyOf(lateRecoveries);
  }

  /** Turns a stall into a doubt if the trial did not wait for a late recovery. */
  static Course confirmedOnly(Course course, Liveness liveness) {
    List<ObservedViolation> violations = new ArrayList<>();
    List<String> doubts = new ArrayList<>(course.doubts());
    for (ObservedViolation each : course.violations()) {
      if (liveness.onStall() != Liveness.OnStall.DOUBT
          || !Standstill.isStall(each.violation().invariant())) {
        violations.add(each);
      } else {
        doubts.add(
            0,
            "The cluster stalled, and with onStall=doubt the trial did not wait: "
                + each.violation().observed()
                + ".");
      }
    }
    return new Course(
        violations,
        doubts,
        course.steps(),
        course.eventKinds(),
        course.struckKinds(),
        course.lateRecoveries(),
        course.serving(),
        course.races());
  }
}
