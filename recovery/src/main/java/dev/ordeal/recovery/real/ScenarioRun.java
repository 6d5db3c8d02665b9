package dev.ordeal.recovery.real;

import dev.ordeal.environments.RealStack;
import dev.ordeal.environments.egress.EgressPolicy;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.recovery.Coordinator;
import dev.ordeal.recovery.CopyEvent;
import dev.ordeal.recovery.EgressNotes;
import dev.ordeal.recovery.flows.Lessons;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.TrafficMode;
import dev.ordeal.runner.owntests.CommandWorkload;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.walk.WalkStep;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs one scenario of a real stack by itself, with the same care for the outside as a search. */
public final class ScenarioRun implements Coordinator {
  /**
   * How a scenario ended.
   *
   * @param run empty if the stack has not started
   */
  public record Ended(RecoveryResult result, boolean tookEffect, Optional<TrialResult> run) {
    public Optional<Failure> failure() {
      return run.flatMap(each -> Failure.of(each.violations(), each.verdict()));
    }
  }

  private final Scenario scenario;
  private final RealStack.Copies copies;
  private final EgressNotes notes;
  private final Consumer<String> output;
  private final Consumer<String> activities;
  private final List<CopyEvent.Decided> decisions = new ArrayList<>();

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
  public static Ended run(Scenario scenario, Consumer<String> output, Consumer<String> activities)
      throws TrialException, IOException {
    try (RealStack.Copies copies =
        RealStack.of(scenario.plan().target()).orElseThrow().copies(/* isAlone= */ true)) {
      ScenarioRun run = new ScenarioRun(scenario, copies, output, activities);
      Ended ended =
          run.controlled(scenario.interruptsStart() ? run.interruptStart() : run.runOnce(scenario));
      if (ended.result().outcome() == RecoveryResult.Outcome.UNUSABLE_TESTS) {
        copies.hindrances().forEach(run::note);
      }
      if (!copies.egress().refused().isEmpty() || run.notes.left() > 0) {
        run.notes.tally().ifPresent(run::note);
      }
      copies.leftBehind().forEach(run::note);
      return ended;
    }
  }

  private Ended runOnce(Scenario steps) throws TrialException, IOException {
    decisions.clear();
    Deque<WalkStep> rest = new ArrayDeque<>(steps.steps());
    Optional<TrialResult> run =
        RealTrial.run(
            steps, () -> Optional.ofNullable(rest.poll()), this, this::lastResult, copies);
    return new Ended(
        lastResult().orElseThrow(),
        decisions.stream().anyMatch(CopyEvent.Decided::tookEffect),
        run);
  }

  /**
   * Believes failing tests, or missing items, only if a copy without the fault passes as often and
   * as long. Any other failure has had its control on its own copy.
   */
  private Ended controlled(Ended ended) throws TrialException, IOException {
    RecoveryResult result = ended.result();
    if (result.outcome() != RecoveryResult.Outcome.BROKEN && result.wrongItems() == 0) {
      return ended;
    }
    output.accept("checking that the tests pass without the fault");
    WalkStep watch =
        new WalkStep.WatchSuite(
            result.runs(), Duration.ofMillis(result.settledMillis()).toNanos(), result.items());
    Ended control = runOnce(scenario.withSteps(List.of(watch)));
    return control.result().outcome().isPass() ? ended : control;
  }

  private Optional<RecoveryResult> lastResult() {
    return decisions.stream().map(CopyEvent.Decided::result).reduce((earlier, later) -> later);
  }

  /** Only a start that is left alone can show whether a refused connection matters. */
  private Ended interruptStart() throws TrialException, IOException {
    Ended interrupted = runOnce(scenario);
    if (interrupted.result().outcome().isPass() || copies.egress().refused().isEmpty()) {
      return interrupted;
    }
    Ended plain = runOnce(scenario.withSteps(List.of(new WalkStep.AwaitSuite())));
    return plain.result().outcome().isPass() ? runOnce(scenario) : plain;
  }

  private void note(String words) {
    output.accept("note: " + words);
  }

  private void started() {
    TrafficMode asked = scenario.plan().workload().settings().get(CommandWorkload.TRAFFIC);
    if (copies.egress().state() == EgressPolicy.State.OPEN && asked.repeatsRequests()) {
      note(notes.beforeFaults(asked));
    }
  }

  @Override
  public void tell(CopyEvent event) {
    if (event instanceof CopyEvent.Decided decided) {
      decisions.add(decided);
    } else if (event instanceof CopyEvent.Started) {
      started();
    } else if (event instanceof CopyEvent.Taught taught && taught.lessons().spoilsTests()) {
      note(Lessons.OF_SPOILED_TESTS);
    } else if (event instanceof CopyEvent.Says says) {
      output.accept(says.words());
    } else if (event instanceof CopyEvent.Working working) {
      activities.accept(working.activity());
    } else if (event instanceof CopyEvent.Observed observed) {
      activities.accept(observed.activity());
    }
  }

  @Override
  public boolean wantsTraffic() {
    return !RealTrial.beginsWithCalls(scenario);
  }
}
