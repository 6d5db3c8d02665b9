package dev.ordeal.runner.scenario;

import dev.ordeal.harness.TrialPlan;
import dev.ordeal.runner.TrialScript;
import dev.ordeal.runner.shrink.DeltaDebugging;
import dev.ordeal.runner.walk.StepText;
import dev.ordeal.runner.walk.WalkStep;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;

/** A scenario that lists the steps of a walk, or the faults of a simulation test. */
record StepForm(Scenario scenario) implements ScenarioForm {
  /** Returns the steps, or an empty wait in place of none: a walk needs at least one step. */
  static List<WalkStep> atLeastOne(List<WalkStep> steps) {
    return steps.isEmpty() ? List.of(new WalkStep.Wait(0)) : steps;
  }

  @Override
  public TrialScript script() {
    return TrialScript.walked(scenario.plan(), scenario.operations(), scenario.steps());
  }

  /** Returns whether some line is tied to its nodes, so that they cannot be renamed or dropped. */
  boolean isPinned() {
    return !scenario.operations().isEmpty()
        || scenario.steps().stream().anyMatch(WalkStep.Pinned.class::isInstance);
  }

  @Override
  public Scenario renamed(List<String> names) {
    return isPinned()
        ? scenario
        : scenario.withSteps(FewerSteps.on(scenario.steps(), scenario.plan().nodeNames(), names));
  }

  @Override
  public Scenario retimed(SplittableRandom random) {
    return scenario.withSteps(
        scenario.steps().stream().map(step -> retimed(step, random)).toList());
  }

  private static WalkStep retimed(WalkStep step, SplittableRandom random) {
    if (step instanceof WalkStep.Slow slow) {
      return new WalkStep.Slow(
          slow.part(), slow.nodes(), ScenarioForm.varied(slow.nanos(), random));
    }
    if (step instanceof WalkStep.PauseClients pause) {
      return new WalkStep.PauseClients(ScenarioForm.varied(pause.nanos(), random));
    }
    return step instanceof WalkStep.Wait wait
        ? new WalkStep.Wait(ScenarioForm.varied(wait.nanos(), random))
        : step;
  }

  @Override
  public List<Scenario.Shorter> withoutEachLine() {
    List<WalkStep> steps = scenario.steps();
    List<Scenario.Shorter> all = new ArrayList<>();
    for (int i = 0; i < steps.size(); i++) {
      List<WalkStep> left = atLeastOne(ScenarioForm.without(steps, i));
      if (!left.equals(steps)) {
        // The plan keeps its faults, since they decide how the simulated disks are set up.
        all.add(
            new Scenario.Shorter(
                StepText.of(steps.get(i)), scenario.withSteps(left).with(scenario.plan())));
      }
    }
    all.addAll(new TimedForm(scenario).withoutEachLine());
    return all;
  }

  @Override
  public Scenario restricted(ScenarioNeeds needs) {
    List<WalkStep> steps = needs.stepsWithin(scenario.steps());
    TrialPlan plan = scenario.plan();
    if (needs.hasTooManyNodes(scenario)) {
      plan =
          plan.change().nodes(ScenarioNeeds.FEW_NODES).clients(2 * ScenarioNeeds.FEW_NODES).plan();
      steps = FewerSteps.on(steps, plan.nodeNames(), plan.nodeNames());
    }
    return scenario.with(plan).withSteps(atLeastOne(steps));
  }

  @Override
  public void shrink(Shrinker shrinker, CandidateRunner runner) {
    if (!scenario.isOfTest()) {
      new StepPasses(shrinker, runner).run();
      return;
    }
    // The seed of a test decides its world, and each of its faults stands by itself.
    Predicate<Scenario> isKept = candidate -> shrinker.keepIfFailing(1, any -> candidate);
    DeltaDebugging.fewest(
        scenario.steps().stream().filter(WalkStep.Scheduled.class::isInstance).toList(),
        some -> isKept.test(shrinker.best().scenario().withSteps(some)));
    shrinker.simplifyTarget(isKept);
  }
}
