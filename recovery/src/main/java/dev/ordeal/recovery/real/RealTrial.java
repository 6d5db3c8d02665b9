package dev.ordeal.recovery.real;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.environments.ErrorLines;
import dev.ordeal.environments.RealStack;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.harness.target.HostAccess;
import dev.ordeal.harness.target.Judge;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TestSuite;
import dev.ordeal.nemesis.ActionFault;
import dev.ordeal.nemesis.NemesisPlan;
import dev.ordeal.recovery.Coordinator;
import dev.ordeal.recovery.CopyEvent;
import dev.ordeal.runner.TrialLifecycle;
import dev.ordeal.runner.TrialScript;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.RecoveryResult.Outcome;
import dev.ordeal.runner.cells.TrafficMode;
import dev.ordeal.runner.owntests.CommandWorkload;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioException;
import dev.ordeal.runner.scenario.ScenarioReader;
import dev.ordeal.runner.scenario.ScenarioSource;
import dev.ordeal.runner.scenario.ScenarioText;
import dev.ordeal.runner.scenario.ScenarioTrial;
import dev.ordeal.runner.walk.Walk;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.workload.WorkloadPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** One real start of a stack, in which it takes the steps of a scenario. Its own tests judge it. */
public final class RealTrial implements Walk, TrialListener, Coordinator.OfWalk {
  /** The file of a run with the output of the tests that its verdict quotes. */
  static final String TESTS_LOG = "tests.log";

  private final Scenario scenario;
  private final Walk.Steps steps;
  private final Coordinator coordinator;
  private Optional<Path> directory = Optional.empty();

  private RealTrial(Scenario scenario, Walk.Steps steps, Coordinator coordinator) {
    this.scenario = scenario;
    this.steps = steps;
    this.coordinator = coordinator;
  }

  /** Reads a scenario of a stack with tests, wherever it was recorded. */
  public static Scenario read(String text, Registry registry, HostAccess host)
      throws ScenarioException {
    Scenario scenario =
        ScenarioReader.read(ScenarioSource.forDocker(text), registry, new SimEnvironment());
    Target target = scenario.plan().target();
    if (Judge.of(target) != Judge.TESTS || !scenario.isWalk()) {
      throw new IllegalArgumentException(
          "this needs a scenario from a recovery search, in which a stack is judged by its own tests");
    }
    Scenario real =
        scenario.with(scenario.plan().with(RealStack.of(target).orElseThrow().with(host)));
    // The broken calls of 57a0fc03 repeated requests, although their scenarios name no traffic.
    return beginsWithCalls(real)
            && !real.plan().workload().settings().isGiven(CommandWorkload.TRAFFIC)
        ? withTraffic(real, TrafficMode.AUTO)
        : real;
  }

  static boolean beginsWithCalls(Scenario scenario) {
    return scenario.steps().stream().limit(1).anyMatch(WalkStep.OfCalls.class::isInstance);
  }

  static Scenario withTraffic(Scenario scenario, TrafficMode mode) {
    WorkloadPlan workload = scenario.plan().workload();
    return scenario.with(
        scenario
            .plan()
            .change()
            .workload(workload.with(workload.settings().with(CommandWorkload.TRAFFIC, mode)))
            .plan());
  }

  /**
   * Runs one, and returns its stored run unless the services never came up.
   *
   * @param steps they must need no other faults than the scenario's
   * @param last returns the last result that the coordinator has heard
   */
  static Optional<TrialResult> run(
      Scenario scenario,
      Walk.Steps steps,
      Coordinator coordinator,
      Supplier<Optional<RecoveryResult>> last,
      RealStack.Copies copies)
      throws TrialException, IOException {
    TestSuite.of(scenario.plan().target())
        .flatMap(suite -> suite.unnamed().or(suite::missingProgram))
        .ifPresent(why -> {
          throw new IllegalArgumentException(why);
        });
    RealTrial trial = new RealTrial(scenario, steps, coordinator);
    Optional<TrialResult> run = trial.run(copies);
    if (last.get().isPresent()) {
      trial.keepOutput(last.get().get());
    }
    return run;
  }

  private Optional<TrialResult> run(RealStack.Copies copies) throws TrialException, IOException {
    TrialScript listed = scenario.script();
    Duration limit = scenario.plan().workload().settings().get(CommandWorkload.SETUP_LIMIT);
    TrialPlan plan =
        scenario
            .plan()
            .change()
            .on(
                coordinator.hasKeptData()
                    ? copies.environmentOnKeptData(limit)
                    : copies.environment(interruptsStart(), limit))
            .nemesis(nemesis())
            .plan();
    Optional<String> refusal = TrialLifecycle.refusal(plan, listed);
    if (refusal.isPresent()) {
      throw new TrialException(TrialException.Kind.REFUSED, refusal.get());
    }
    Optional<TrialResult> run = Optional.empty();
    try {
      run =
          Optional.of(
              Trial.run(
                  plan,
                  new TrialScript(
                      listed.workload(), listed.schedule(), listed.heal(), Optional.of(this)),
                  ScenarioTrial.keeper(Optional.of(ScenarioText.of(scenario, List.of())))
                      .and(this)));
      if (RecoveryResult.in(run.get().history()).isEmpty()) {
        throw new TrialException(TrialException.Kind.FAILED, run.get().verdict().reason());
      }
    } catch (TrialException e) {
      if (e.kind() != TrialException.Kind.NEVER_READY) {
        throw e;
      }
      String words = Phrases.capitalized(e.getMessage()) + ". See " + directory.orElseThrow() + ".";
      coordinator.tell(
          new CopyEvent.Decided(RecoveryResult.of(Outcome.UNUSABLE_TESTS, words), false));
    }
    return run;
  }

  /** Names what the steps need of the containers. A restart needs no more than a kill. */
  private NemesisPlan nemesis() {
    return NemesisPlan.random(
        scenario.plan().nemesis().text(),
        scenario.plan().nemesis().faults().stream()
            .filter(fault -> !(fault instanceof ActionFault))
            .toList());
  }

  private void keepOutput(RecoveryResult last) throws IOException {
    String output = last.details().output();
    if (output.isEmpty()) {
      return;
    }
    Path file = Files.writeString(directory.orElseThrow().resolve(TESTS_LOG), output + "\n");
    if (last.outcome() == Outcome.UNUSABLE_TESTS && last.details().jobs().isEmpty()) {
      coordinator.tell(
          new CopyEvent.Says(
              "from the output of the tests, which is in %s:\n%s"
                  .formatted(
                      file, String.join("\n", ErrorLines.of(output)).indent(2).stripTrailing())));
    }
  }

  private void working(String activity) {
    coordinator.tell(new CopyEvent.Working(activity));
  }

  @Override
  public void planned(TrialPlan plan, Path run) {
    directory = Optional.of(run);
  }

  @Override
  public void preparing(String step, String detail) {
    working(step + (detail.isBlank() ? "" : ": " + detail));
  }

  @Override
  public void began(long environmentNanos) {
    working("running the tests");
  }

  @Override
  public Walk.Steps begin(Walk.Position position) {

    return () -> {
      Optional<WalkStep> step = steps.next();
      if (step.filter(each -> !(each instanceof WalkStep.OfSuite)).isPresent()) {
        working("injecting a fault");
      }
      return step;
    };
  }

  /** Each check says for itself whether its fault took effect. */
  @Override
  public boolean hasFaults() {
    return false;
  }

  @Override
  public boolean interruptsStart() {
    return scenario.interruptsStart();
  }

  @Override
  public Coordinator coordinator() {
    return coordinator;
  }
}
