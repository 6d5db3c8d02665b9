package dev.ordeal.recovery;

import dev.ordeal.harness.target.Target;
import dev.ordeal.report.search.CallFault;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.report.search.Diagnosis.Line;
import dev.ordeal.report.search.Diagnosis.Symptom;
import dev.ordeal.runner.cells.ServiceFault;
import dev.ordeal.runner.walk.Call;
import dev.ordeal.runner.walk.WalkStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds what a stack has done wrong on its way to a recovery. The group of a warning leaves out the
 * kind of fault, so that one bug is one warning.
 *
 * @param steps those since the stack was last sound
 * @param doubts say why the same may not happen on Docker
 */
public record Warnings(
    Target target, List<WalkStep> steps, Optional<BrokenCall> call, List<String> doubts) {
  /**
   * Returns the warnings of a check that has passed by this rule.
   *
   * @param loss what shows that earlier data is gone, if it is
   */
  public List<Diagnosis> of(RecoveryRule rule, GracefulStops stops, List<Line> loss) {
    String fault = ServiceFault.describe(target, steps);
    List<Diagnosis> all = new ArrayList<>();
    for (Observation.Exit exit : rule.firstCrashes()) {
      all.add(
          warning(
              "crash of " + exit.service(),
              exit.service() + " crashes " + whenOf(exit.service()).orElse("after " + fault),
              List.of(new Line(exit.service() + " log", exit.how())),
              Symptom.CRASHES));
    }
    call.filter(BrokenCall::waitedWithoutLimit)
        .map(each -> each.step().call())
        .map(this::withoutLimit)
        .ifPresent(all::add);
    for (BrokenCall.Harm harm : call.map(BrokenCall::harms).orElse(List.of())) {
      all.add(
          warning(
              harm.symptom().heading() + " in " + call.get().step().call().caller(),
              harm.title(),
              List.of(new Line("then", harm.then())),
              harm.symptom()));
    }
    if (stops.hasDropped()) {
      all.add(
          warning(
              "dropped requests",
              "requests are dropped when " + fault,
              stops.harms().stream().map(harm -> new Line("stop", harm)).toList(),
              Symptom.DROPPED_REQUESTS));
    }
    if (!loss.isEmpty()) {
      all.add(
          warning(
              "lost data",
              "earlier data is gone after " + fault,
              loss,
              Symptom.LOSES_EARLIER_DATA));
    }
    rule.lateness()
        .map(words ->
            warning(
                "late recovery",
                "the stack recovers late after " + fault,
                List.of(new Line("tests", words)),
                Symptom.RECOVERS_LATE))
        .ifPresent(all::add);
    return all;
  }

  private Optional<String> whenOf(String crashed) {
    return call.map(BrokenCall::step)
        .filter(step -> step.way() != CallFault.KILL_CALLER)
        .map(WalkStep.BreakCall::call)
        .filter(broken -> broken.caller().equals(crashed))
        .map(broken ->
            "when a call to %s fails (%s)".formatted(broken.dependency(), broken.words()));
  }

  private Diagnosis withoutLimit(Call held) {
    return warning(
        "no time-out in " + held.caller(),
        "%s waits for %s without a time-out (no answer after %s s)"
            .formatted(held.caller(), held.dependency(), BrokenCall.HOLD.toSeconds()),
        List.of(),
        Symptom.WAITS_WITHOUT_A_LIMIT);
  }

  private Diagnosis warning(String kind, String title, List<Line> lines, Symptom symptom) {
    return new Diagnosis(
        title,
        kind + " at a fault of " + String.join(" and ", ServiceFault.places(target, steps)),
        Stream.of(
                call.map(BrokenCall::lines).orElse(List.of()),
                lines,
                doubts.stream().map(doubt -> new Line("caveat", doubt)).toList())
            .flatMap(List::stream)
            .toList(),
        symptom);
  }
}
