package dev.ordeal.harness.recovery.real;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.harness.drive.commands.CommandWorkload;
import dev.ordeal.harness.environment.ErrorLines;
import dev.ordeal.harness.environment.RealStack;
import dev.ordeal.harness.environment.sim.SimEnvironment;
import dev.ordeal.harness.recovery.Baseline;
import dev.ordeal.harness.recovery.Coordinator;
import dev.ordeal.harness.recovery.Observation;
import dev.ordeal.harness.recovery.Patience;
import dev.ordeal.harness.recovery.RecoveryListener;
import dev.ordeal.harness.recovery.RecoveryResult;
import dev.ordeal.harness.recovery.calls.CallMap;
import dev.ordeal.harness.recovery.calls.TrafficMode;
import dev.ordeal.harness.registry.Registry;
import dev.ordeal.harness.runner.TrialLifecycle;
import dev.ordeal.harness.runner.TrialScript;
import dev.ordeal.harness.scenario.Failure;
import dev.ordeal.harness.scenario.Scenario;
import dev.ordeal.harness.scenario.ScenarioException;
import dev.ordeal.harness.scenario.ScenarioReader;
import dev.ordeal.harness.scenario.ScenarioSource;
import dev.ordeal.harness.scenario.ScenarioText;
import dev.ordeal.harness.scenario.ScenarioTrial;
import dev.ordeal.harness.target.HostAccess;
import dev.ordeal.harness.target.Judge;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TestSuite;
import dev.ordeal.harness.walk.Walk;
import dev.ordeal.harness.walk.WalkStep;
import dev.ordeal.nemesis.ActionFault;
import dev.ordeal.nemesis.NemesisPlan;
import dev.ordeal.workload.WorkloadPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** One real start of a stack, in which it takes the steps of a scenario. Its own tests judge it. */
public final class RealTrial implements Walk, TrialListener, RecoveryListener {
  /** The file of a run with the output of the tests that its verdict quotes. */
  static final String TESTS_LOG = "tests.log";

  /** Hears where a trial is, and may choose its steps. */
  public interface Guide extends RecoveryListener {
    void say(String words);

    /** Hears what the trial waits for. */
    void working(String activity);

    /** Returns the steps to take. They must need no other faults than the scenario's. */
    default Walk.Steps steps(Scenario scenario) {
      Deque<WalkStep> rest = new ArrayDeque<>(scenario.steps());
      return () -> Optional.ofNullable(rest.poll());
    }
  }

  /**
   * How a trial ended.
   *
   * @param run empty if the stack has not started
   */
  public record Ended(RecoveryResult result, boolean tookEffect, Optional<TrialResult> run) {
    public Optional<Failure> failure() {
      return run.flatMap(each -> Failure.of(each.violations(), each.verdict()));
    }
  }

  private final Scenario scenario;
  private final Guide guide;
  private final RealStack.Copies copies;
  private final List<RecoveryResult> results = new ArrayList<>();

  private Optional<Path> directory = Optional.empty();

  private boolean tookEffect;

  private RealTrial(Scenario scenario, Guide guide, RealStack.Copies copies) {
    this.copies = copies;
    this.scenario = scenario;
    this.guide = guide;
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

  private static boolean beginsWithCalls(Scenario scenario) {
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

  static Ended run(Scenario scenario, Guide guide, RealStack.Copies copies)
      throws TrialException, IOException {
    TestSuite.of(scenario.plan().target())
        .flatMap(suite -> suite.unnamed().or(suite::missingProgram))
        .ifPresent(
            why -> {
              throw new IllegalArgumentException(why);
            });
    return new RealTrial(scenario, guide, copies).run();
  }

  private Ended run() throws TrialException, IOException {
    TrialScript listed = scenario.script();
    TrialPlan plan =
        scenario
            .plan()
            .change()
            .on(
                copies.environment(
                    interruptsStart(),
                    scenario.plan().workload().settings().get(CommandWorkload.SETUP_LIMIT)))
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
      results.add(
          RecoveryResult.of(
              RecoveryResult.Outcome.UNUSABLE_TESTS,
              Phrases.capitalized(e.getMessage()) + ". See " + directory.orElseThrow() + "."));
    }
    RecoveryResult last = results.get(results.size() - 1);
    if (!last.details().output().isEmpty()) {
      keepOutput(
          last.details().output(),
          last.outcome() == RecoveryResult.Outcome.UNUSABLE_TESTS
              && last.details().jobs().isEmpty());
    }
    return new Ended(last, tookEffect, run);
  }

  /** Names what the steps need of the containers. A restart needs no more than a kill. */
  private NemesisPlan nemesis() {
    return NemesisPlan.random(
        scenario.plan().nemesis().text(),
        scenario.plan().nemesis().faults().stream()
            .filter(fault -> !(fault instanceof ActionFault))
            .toList());
  }

  private void keepOutput(String output, boolean shows) throws IOException {
    Path file = Files.writeString(directory.orElseThrow().resolve(TESTS_LOG), output + "\n");
    if (shows) {
      guide.say(
          "from the output of the tests, which is in %s:\n%s"
              .formatted(file, String.join("\n", ErrorLines.of(output)).indent(2).stripTrailing()));
    }
  }

  @Override
  public void planned(TrialPlan plan, Path run) {
    directory = Optional.of(run);
  }

  @Override
  public void preparing(String step, String detail) {
    guide.working(step + (detail.isBlank() ? "" : ": " + detail));
  }

  @Override
  public void began(long environmentNanos) {
    guide.working("running the tests");
  }

  @Override
  public Walk.Steps begin(Walk.Position position) {
    Walk.Steps steps = guide.steps(scenario);
    return () -> {
      Optional<WalkStep> step = steps.next();
      if (step.filter(each -> !(each instanceof WalkStep.OfSuite)).isPresent()) {
        guide.working("injecting a fault");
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
  public void observed(Observation run) {

    guide.working(
        run.isGood()
            ? "watching whether the tests keep passing"
            : "waiting for the tests to pass: %.200s".formatted(run.problem()));
    guide.observed(run);
  }

  @Override
  public void decided(RecoveryResult result, boolean effective) {
    results.add(result);

    tookEffect |= effective;
    guide.decided(result, effective);
  }

  @Override
  public void started(Baseline baseline) {
    guide.started(baseline);
  }

  @Override
  public void learned(CallMap calls) {
    guide.learned(calls);
  }

  @Override
  public Patience patience() {
    return guide.patience();
  }

  @Override
  public boolean wantsTraffic() {
    return guide.wantsTraffic() && !beginsWithCalls(scenario);
  }

  @Override
  public Coordinator coordinator() {
    return guide.coordinator();
  }
}
