package dev.ordeal.runner.phases;

import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.Liveness;
import dev.ordeal.environments.ObservedViolation;
import dev.ordeal.environments.SimulatedPrograms;
import dev.ordeal.environments.Trace;
import dev.ordeal.harness.target.Survives;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.harness.target.Violation;
import dev.ordeal.targetapi.file.TargetFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** Decides whether a cluster that is silent for long has stopped, or only recovers late. */
public final class Stalls {
  private final Liveness liveness;
  private final Deployment deployment;
  private final List<String> lateRecoveries = new ArrayList<>();
  private Optional<String> unpromised = Optional.empty();
  private final List<String> doubts = new ArrayList<>();
  private final List<StoppedNodes> stoppedNodes = new CopyOnWriteArrayList<>();
  private Optional<ObservedViolation> failure = Optional.empty();

  public Stalls(Liveness liveness, Deployment deployment) {
    this.liveness = liveness;
    this.deployment = deployment;
  }

  /** Returns whether to keep waiting after this much silence; if so, extends the step budget. */
  public boolean waitsOn(long silentNanos) {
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
  public void recovered(List<String> nodes, long silentNanos) {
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
  public StoppedNodes stopped(List<String> silent, boolean othersServe, String what) {
    long nanos = liveness.stoppedAfterNanos();
    return othersServe
        ? LivenessFailure.leftBehind(silent, nanos, deployment)
        : LivenessFailure.noAnswer(silent, what, nanos, deployment);
  }

  /**
   * Notes that the cluster has stopped. In real time that cannot be told from a slow machine, so it
   * only leaves the verdict unknown.
   */
  public void stoppedForGood(StoppedNodes nodes) {
    stoppedNodes.add(nodes);
    Violation how = nodes.violation();
    Optional<Trace> trace = deployment.trace();
    if (trace.isEmpty()) {
      doubts.add("The cluster did not recover: " + how.observed() + ".");
    } else if (deployment instanceof SimulatedPrograms programs && !programs.damaged().isEmpty()) {
      doubts.add(
          "The cluster did not recover: %s. That is no failure, since %s may refuse to serve with damaged files."
              .formatted(how.observed(), String.join(" ", programs.damaged())));
    } else if (failure.isEmpty()) {
      failure =
          Optional.of(new ObservedViolation(how, deployment.loop().now(), trace.get().events()));
    }
  }

  /** Notes a silent majority, unless the target says that it needs more nodes. */
  public void unpromised(Target target, List<String> in, String what) {
    TargetAbilities abilities = TargetAbilities.of(target);
    if (unpromised.isEmpty()
        && target.messageProgram().isEmpty()
        && abilities.survives().orElse(Survives.ONE) == Survives.ONE) {
      unpromised =
          Optional.of(
              "%s were a majority, but served no %s for %s s. This is not a failure, because the target does not promise it. To promise it, add %s"
                  .formatted(
                      String.join(" ", in),
                      what,
                      TimeUnit.NANOSECONDS.toSeconds(liveness.failoverNanos()),
                      TargetFile.describes(target)
                          ? "to the target file: survives: {nodes: minority}"
                          : "to your SearchableTarget: servesWithMajority() { return true; }"));
    }
  }

  /** Returns the first stall that broke no promise, with the line that would promise more. */
  public Optional<String> unpromised() {
    return unpromised;
  }

  public List<String> lateRecoveries() {
    return List.copyOf(lateRecoveries);
  }

  /** Returns the first failure that {@link #stoppedForGood} has noted in a simulation. */
  public Optional<ObservedViolation> failure() {
    return failure;
  }

  /** Returns a sentence for each time that real or damaged nodes did not recover. */
  public List<String> doubts() {
    return List.copyOf(doubts);
  }

  /** Returns all that {@link #stoppedForGood} was told. Any thread may ask. */
  public List<StoppedNodes> stoppedNodes() {
    return List.copyOf(stoppedNodes);
  }
}
