package dev.ordeal.harness.recovery.real;

import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.drive.commands.CommandWorkload;
import dev.ordeal.harness.environment.RealStack;
import dev.ordeal.harness.environment.egress.Destination;
import dev.ordeal.harness.environment.egress.EgressPolicy;
import dev.ordeal.harness.recovery.Baseline;
import dev.ordeal.harness.recovery.RecoveryResult;
import dev.ordeal.harness.recovery.calls.TrafficMode;
import dev.ordeal.harness.scenario.Scenario;
import dev.ordeal.harness.walk.WalkStep;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs one scenario of a real stack by itself, with the same care for the outside as a search. */
public final class ScenarioRun implements RealTrial.Guide {
  private final Scenario scenario;
  private final RealStack.Copies copies;
  private final EgressNotes notes;
  private final Consumer<String> output;
  private final Consumer<String> activities;

  private ScenarioRun(
      Scenario scenario,
      RealStack.Copies copies,
      Consumer<String> output,
      Consumer<String> activities) {
    this.scenario = scenario;
    this.copies = copies;
    this.output = output;
    this.activities = activities;
    notes = new EgressNotes(copies.egress());
  }

  /**
   * Runs a scenario whose target was made to run really.
   *
   * @param activities hears what the trial waits for
   * @throws TrialException if it is refused or interrupted, or the harness fails
   */
  public static RealTrial.Ended run(
      Scenario scenario, Consumer<String> output, Consumer<String> activities)
      throws TrialException, IOException {
    try (RealStack.Copies copies =
        RealStack.of(scenario.plan().target()).orElseThrow().copies(/* isAlone= */ true)) {
      ScenarioRun run = new ScenarioRun(scenario, copies, output, activities);
      RealTrial.Ended ended =
          scenario.interruptsStart() ? run.interruptStart() : run.untilDecided(scenario);
      if (ended.result().outcome() == RecoveryResult.Outcome.UNUSABLE_TESTS) {
        copies.hindrances().forEach(run::note);
      }
      if (!copies.egress().wanted().isEmpty() || run.notes.left() > 0) {
        run.notes.tally().ifPresent(run::note);
      }
      copies.leftBehind().forEach(run::note);
      return ended;
    }
  }

  private RealTrial.Ended untilDecided(Scenario steps) throws TrialException, IOException {
    while (true) {
      RealTrial.Ended ended = RealTrial.run(steps, this, copies);
      Optional<EgressPolicy.Retry> retry =
          ended.result().outcome().isUnfit() ? copies.egress().retry() : Optional.empty();
      if (retry.isEmpty()) {
        return ended;
      }
      note(notes.of(retry.get()));
    }
  }

  /** Only a start that is left alone can show whether a refused connection matters. */
  private RealTrial.Ended interruptStart() throws TrialException, IOException {
    RealTrial.Ended closed = RealTrial.run(scenario, this, copies);
    if (closed.result().outcome().isPass() || copies.egress().wanted().isEmpty()) {
      return closed;
    }
    RealTrial.Ended plain = untilDecided(scenario.withSteps(List.of(new WalkStep.AwaitSuite())));
    Optional<Destination> call = copies.egress().unaskedCall();
    if (call.isPresent()) {
      return new RealTrial.Ended(
          RecoveryResult.of(
              RecoveryResult.Outcome.UNCLEAR,
              "The first start is not interrupted, since it may call the outside, from %s. To allow that, add %s."
                  .formatted(
                      call.get().words(), Destination.shareOption(copies.egress().wanted()))),
          /* tookEffect= */ false,
          Optional.empty());
    }
    return plain.result().outcome().isPass() ? RealTrial.run(scenario, this, copies) : plain;
  }

  private void note(String words) {
    say("note: " + words);
  }

  @Override
  public void started(Baseline baseline) {
    TrafficMode asked = scenario.plan().workload().settings().get(CommandWorkload.TRAFFIC);
    EgressPolicy.State state = copies.egress().state();
    if (state == EgressPolicy.State.OPEN
        || (state == EgressPolicy.State.UNSEEN && asked.repeatsRequests())) {
      note(notes.beforeFaults(asked, "about " + baseline.runsOfCell() + " times"));
    }
  }

  @Override
  public void say(String words) {
    output.accept(words);
  }

  @Override
  public void working(String activity) {
    activities.accept(activity);
  }
}
