package dev.ordeal.harness.runner;

import dev.ordeal.harness.drive.LivenessFailure;
import dev.ordeal.harness.drive.walk.TakenStep;
import dev.ordeal.harness.environment.Liveness;
import dev.ordeal.harness.environment.ObservedViolation;
import dev.ordeal.harness.walk.RoleEvent;
import dev.ordeal.harness.walk.StepText;
import dev.ordeal.simulator.race.RaceReport;
import java.util.ArrayList;
import java.util.List;

/**
 * What the runner saw of a trial besides its history. It holds only text and numbers, since it
 * comes from another JVM.
 *
 * @param violations the first violation of each invariant, in the trial's time
 * @param doubts why a history without a wrong answer proves nothing, each in a sentence
 * @param steps the steps of a walk; traps only if they have sprung
 * @param eventKinds the kinds of events that the nodes of a walk had, in words
 * @param struckKinds those at which a fault landed
 * @param lateRecoveries each stall that ended by itself, in words
 * @param serving which nodes answered clients
 * @param warnings what a user should know although it is no failure, such as a stall that broke no
 *     promise
 * @param events what the nodes of a walk did in each role, and the faults there
 */
public record Course(
    List<ObservedViolation> violations,
    List<String> doubts,
    List<Taken> steps,
    List<String> eventKinds,
    List<String> struckKinds,
    List<String> lateRecoveries,
    Liveness.Serving serving,
    RaceReport races,
    List<String> warnings,
    List<RoleEvent.Seen> events) {
  /** Creates the course of a trial without a late recovery. */
  public Course(
      List<ObservedViolation> violations,
      List<String> doubts,
      List<Taken> steps,
      List<String> eventKinds,
      List<String> struckKinds) {
    this(
        violations,
        doubts,
        steps,
        eventKinds,
        struckKinds,
        List.of(),
        Liveness.Serving.ALL,
        RaceReport.NONE,
        List.of(),
        List.of());
  }

  /** A line of a scenario, and when its step began. */
  public record Taken(String line, long atNanos) {
    /** Returns a step as text. */
    public static Taken of(TakenStep taken) {
      return new Taken(StepText.of(taken.step()), taken.atNanos());
    }
  }

  /** Returns the course of a trial without a walk and without doubts. */
  static Course of(List<ObservedViolation> violations) {
    return new Course(violations, List.of(), List.of(), List.of(), List.of());
  }

  Course with(List<RoleEvent.Seen> seen) {
    return new Course(
        violations,
        doubts,
        steps,
        eventKinds,
        struckKinds,
        lateRecoveries,
        serving,
        races,
        warnings,
        seen);
  }

  /** Turns a stall into a doubt if the trial did not wait for a late recovery. */
  Course withConfirmedStalls(Liveness liveness) {
    List<ObservedViolation> confirmed = new ArrayList<>();
    List<String> more = new ArrayList<>(doubts);
    for (ObservedViolation each : violations) {
      if (liveness.onStall() != Liveness.OnStall.DOUBT
          || !LivenessFailure.isStall(each.violation().invariant())) {
        confirmed.add(each);
      } else {
        more.add(
            0,
            "The cluster stalled, and with onStall=doubt the trial did not wait: "
                + each.violation().observed()
                + ".");
      }
    }
    return new Course(
        confirmed,
        more,
        steps,
        eventKinds,
        struckKinds,
        lateRecoveries,
        serving,
        races,
        warnings,
        events);
  }
}
