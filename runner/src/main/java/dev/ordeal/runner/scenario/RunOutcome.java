package dev.ordeal.runner.scenario;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.Liveness;
import dev.ordeal.environments.Liveness.OnStall;
import dev.ordeal.environments.simulated.jvm.Races;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.runner.SelfDriven;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.StartSwitches;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.phases.LivenessFailure;
import dev.ordeal.runner.plan.NemesisText;
import dev.ordeal.simulator.race.Switch;
import java.util.List;
import java.util.Optional;

/**
 * How a simulated trial ended.
 *
 * @param plan the plan with which to repeat it
 * @param run empty if it has no history, as when the cluster never became ready
 */
public record RunOutcome(TrialPlan plan, Optional<SimulatedTrial> run, Optional<Failure> failure) {
  /** Runs one trial under a plan. */
  public interface Runner {
    SimulatedTrial run(TrialPlan plan) throws TrialException;

    /** Returns the runner of a scenario's lines. */
    static Runner of(Scenario scenario, TrialSimulator simulator) {
      return plan -> ScenarioTrial.run(scenario.with(plan), simulator);
    }
  }

  public static RunOutcome of(TrialPlan plan, SimulatedTrial run) {
    return new RunOutcome(plan, Optional.of(run), Failure.of(run));
  }

  /**
   * Runs a trial.
   *
   * @throws TrialException if the harness failed
   */
  public static RunOutcome of(TrialPlan plan, Runner runner) throws TrialException {
    try {
      return of(plan, runner.run(plan));
    } catch (TrialException e) {
      Races landed = Races.replaying(StartSwitches.of(e).stream().map(Switch::parse).toList());
      return new RunOutcome(
          landed.equals(Races.NONE) ? plan : plan.with(plan.environment().with(landed.settings())),
          Optional.empty(),
          Optional.of(Failure.of(e).orElseThrow(() -> e)));
    }
  }

  /**
   * Runs a trial without waiting for a late recovery, so a stall is only a suspicion. The outcome's
   * plan does wait, unless that would change the way to another failure.
   */
  public static RunOutcome unconfirmed(TrialPlan plan, Runner runner) throws TrialException {
    RunOutcome seen = of(plan.with(Liveness.onStall(plan.environment(), OnStall.DOUBT)), runner);
    boolean stalled =
        seen.run.stream()
            .flatMap(each -> each.violations().stream())
            .anyMatch(each -> LivenessFailure.isStall(each.violation().invariant()));
    return stalled && !seen.isStall() ? seen : seen.onStall(OnStall.WAIT);
  }

  /** Returns the same outcome, with a plan that treats a stall in this way. */
  public RunOutcome onStall(OnStall what) {
    return new RunOutcome(plan.with(Liveness.onStall(plan.environment(), what)), run, failure);
  }

  /** Returns whether the system got as far as the first step of its walk. */
  public boolean hasSteps() {
    return run.filter(each -> !each.course().steps().isEmpty()).isPresent();
  }

  public List<Diagnosis> diagnoses() {
    return run.flatMap(each -> RecoveryResult.in(each.history()))
        .map(result -> result.details().diagnoses())
        .orElse(List.of());
  }

  public boolean isStall() {
    return failure.filter(Failure::isStall).isPresent();
  }

  public boolean shows(Failure wanted) {
    return failure.filter(wanted::isShownBy).isPresent();
  }

  /** Returns what the trial did, line by line. */
  public Scenario scenario() {
    Scenario lines =
        run.map(done ->
                Scenario.of(repeating(done), done).withSwitches(done.course().races().lines()))
            .orElseGet(this::start);
    return failure.map(lines::expecting).orElse(lines);
  }

  /** A walk must stay one: other trials ask who leads while the nodes start, which shifts them. */
  private Scenario start() {
    Scenario empty = new Scenario(plan, List.of(), List.of(), Optional.empty());
    return NemesisText.walks(plan) ? empty.withSteps(StepForm.atLeastOne(List.of())) : empty;
  }

  private TrialPlan repeating(SimulatedTrial done) {
    return SelfDriven.of(plan)
        .map(test -> test.repeating(done.history()))
        .map(target -> plan.change().target(target).nodes(target.nodeNames(1).size()).plan())
        .orElse(plan);
  }

  public boolean isValid() {
    return run().filter(each -> each.verdict().status() == Verdict.Status.VALID).isPresent();
  }
}
