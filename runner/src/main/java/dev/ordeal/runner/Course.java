package dev.ordeal.runner;

import dev.ordeal.environments.Liveness;
import dev.ordeal.environments.ObservedViolation;
import dev.ordeal.report.search.Connection;
import dev.ordeal.runner.phases.Doubt;
import dev.ordeal.runner.phases.LivenessFailure;
import dev.ordeal.runner.phases.StoppedNodes;
import dev.ordeal.runner.walk.RoleEvent;
import dev.ordeal.runner.walk.StepText;
import dev.ordeal.runner.walker.TakenStep;
import dev.ordeal.simulator.race.RaceReport;
import java.util.ArrayList;
import java.util.List;

/**
 * What the runner saw of a trial besides its history. It holds only text and numbers, since it
 * comes from another JVM.
 *
 * @param violations the first violation of each invariant, in the trial's time
 * @param typedDoubts why a history without a wrong answer proves nothing
 * @param steps the steps of a walk; traps only if they have sprung
 * @param eventKinds the kinds of events that the nodes of a walk had, in words
 * @param struckKinds those at which a fault landed
 * @param lateRecoveries each stall that ended by itself, in words
 * @param serving which nodes answered clients
 * @param warnings what a user should know although it is no failure, such as a stall that broke no
 *     promise
 * @param events what the nodes of a walk did in each role, and the faults there
 * @param stoppedNodes the details of each liveness failure
 * @param suspectedGaps gaps of the simulation that may have made a program fail, in words
 * @param refusedShortcuts why containers got no kept disks, or kept their own JVM, in words
 */
public record Course(
    List<ObservedViolation> violations,
    List<Doubt> typedDoubts,
    List<Taken> steps,
    List<String> eventKinds,
    List<String> struckKinds,
    List<String> lateRecoveries,
    Liveness.Serving serving,
    RaceReport races,
    List<String> warnings,
    List<RoleEvent.Seen> events,
    List<StoppedNodes> stoppedNodes,
    List<String> suspectedGaps,
    List<Connection> connections,
    List<String> refusedShortcuts) {
  /** Creates the course of a trial without a late recovery. */
  public Course(
      List<ObservedViolation> violations,
      List<String> doubts,
      List<Taken> steps,
      List<String> eventKinds,
      List<String> struckKinds) {
    this(
        violations,
        doubts.stream().map(Doubt::of).toList(),
        steps,
        eventKinds,
        struckKinds,
        List.of(),
        Liveness.Serving.ALL,
        RaceReport.NONE,
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of());
  }

  /** A line of a scenario, with the time and the cost of the trial when its step began. */
  public record Taken(String line, long atNanos, long cost) {
    /** Creates a step of a trial that counts no cost. */
    public Taken(String line, long atNanos) {
      this(line, atNanos, 0);
    }

    /** Returns a step as text. */
    public static Taken of(TakenStep taken) {
      return new Taken(StepText.of(taken.step()), taken.atNanos(), taken.cost());
    }
  }

  /** Returns the course of a trial without a walk and without doubts. */
  static Course of(List<ObservedViolation> violations) {
    return new Course(violations, List.of(), List.of(), List.of(), List.of());
  }

  Course with(List<RoleEvent.Seen> seen) {
    return with(violations, typedDoubts, seen);
  }

  /** Turns a stall into a doubt if the trial did not wait for a late recovery. */
  Course withConfirmedStalls(Liveness liveness) {
    List<ObservedViolation> confirmed = new ArrayList<>();
    List<Doubt> more = new ArrayList<>(typedDoubts);
    for (ObservedViolation each : violations) {
      if (liveness.onStall() != Liveness.OnStall.DOUBT
          || !LivenessFailure.isStall(each.violation().invariant())) {
        confirmed.add(each);
      } else {
        more.add(
            0,
            Doubt.of(
                "The cluster stalled, and with onStall=doubt the trial did not wait: "
                    + each.violation().observed()
                    + "."));
      }
    }
    return with(confirmed, more, events);
  }

  /** Returns the sentence of each doubt. */
  public List<String> doubts() {
    return typedDoubts.stream().map(Doubt::words).toList();
  }

  Course withDoubts(List<Doubt> all) {
    return with(violations, all, events);
  }

  private Course with(
      List<ObservedViolation> confirmed, List<Doubt> doubts, List<RoleEvent.Seen> seen) {
    return new Course(
        confirmed,
        doubts,
        steps,
        eventKinds,
        struckKinds,
        lateRecoveries,
        serving,
        races,
        warnings,
        seen,
        stoppedNodes,
        suspectedGaps,
        connections,
        refusedShortcuts);
  }
}
