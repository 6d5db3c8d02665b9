package dev.ordeal.harness.world.run;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.ordeal.check.Findings;
import dev.ordeal.check.Verdict;
import dev.ordeal.check.anomaly.Anomaly;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.environment.jvm.ProgramWorld;
import dev.ordeal.harness.environment.jvm.TestBed;
import dev.ordeal.harness.environment.sim.SimEnvironment;
import dev.ordeal.harness.registry.Registry;
import dev.ordeal.harness.runner.Course;
import dev.ordeal.harness.runner.SelfDriven;
import dev.ordeal.harness.runner.SimulatedTrial;
import dev.ordeal.harness.runner.TestStage;
import dev.ordeal.harness.runner.TrialScript;
import dev.ordeal.harness.runner.TrialSimulator;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.nemesis.NemesisPlan;
import dev.ordeal.workload.Generators;
import dev.ordeal.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One run of a test as the target of a trial, which gives it a history, logs and a report.
 *
 * @param run how many runs the search has had before this one
 * @param limitNanos how much simulated time it may take
 * @param faults the lines of the faults that it is given
 * @param calm the moments to draw more faults from, in words; none for a run that draws nothing
 * @param troubled more such moments, which only runs with faults have had
 * @param nodes the nodes that an earlier run with the same seed started; the report needs their
 *     names
 */
record TestTrial(
    TestMethod test,
    long seed,
    int run,
    long limitNanos,
    List<String> faults,
    List<String> calm,
    List<String> troubled,
    List<String> nodes)
    implements SelfDriven {
  /** The cause of the failure of a run that was given up. */
  static final String NO_VERDICT = "no verdict";

  private static final JsonMapper JSON = new JsonMapper();
  private static final String WORKLOAD = "test";

  /** Reads it in the JVM that simulates. */
  static final class Reader implements TrialSimulator.Reader {
    @Override
    public TrialSimulator.Scripted read(String text, Registry registry) {
      try {
        TestTrial trial = JSON.readValue(text, TestTrial.class);
        return trial.scripted(Trial.named(WORKLOAD));
      } catch (JsonProcessingException e) {
        throw new IllegalArgumentException("not a test: " + e.getOriginalMessage(), e);
      }
    }
  }

  String text() {
    return JSON.valueToTree(this).toString();
  }

  /** Returns the run with these faults and no others. */
  TestTrial with(List<String> lines, List<String> started) {
    return new TestTrial(test, seed, run, limitNanos, lines, List.of(), List.of(), started);
  }

  /**
   * Returns the trial for this run. The asserts of a dependency say nothing about the application,
   * so they are off.
   *
   * @param named has the name, the store and the command
   */
  TrialSimulator.Scripted scripted(Trial named) {
    Map<String, Object> fixed =
        Map.of("asserts", false, "shortcuts", false, "steps", ProgramWorld.DEFAULT.steps());
    TrialPlan plan =
        named
            .target(this)
            .on(SimEnvironment.drawnForPrograms(new SplittableRandom(seed)).with(fixed))
            .workload(
                any ->
                    new Workload(
                        WORKLOAD,
                        Set.of(),
                        Generators.each(List.of()),
                        Generators.each(List.of()),
                        new TestOutcome()))
            .nemesis(NemesisPlan.random("as the test allows", List.of()))
            .clients(1)
            .timeLimit(Duration.ofNanos(limitNanos))
            .seed(seed)
            .plan();
    return new TrialSimulator.Scripted(plan, TrialScript.of(plan));
  }

  /**
   * Runs it. Any run that neither passes nor is skipped fails the test, and has its cause as its
   * anomaly.
   */
  SimulatedTrial run(Trial named, TrialSimulator simulator) throws TrialException {
    SimulatedTrial ran = simulator.run(scripted(named), Reader.class, this::text);
    if (ran.verdict().status() == Verdict.Status.VALID || TestSkipped.of(ran).isPresent()) {
      return ran;
    }
    String cause =
        TestOutcome.texts(ran.history(), TestOutcome.END).stream()
            .findFirst()
            .or(() -> ran.violations().stream().map(each -> each.violation().rule()).findFirst())
            .orElse(NO_VERDICT);
    String reason = ran.verdict().reason();
    return ran.judged(
        new Verdict.Invalid(reason, Findings.NONE, null, new Anomaly(cause, reason, List.of())));
  }

  @Override
  public Supplier<Course> drive(TestStage stage, Runnable done) {
    return new RunningTest(this, stage, done).begin();
  }

  @Override
  public List<String> assertions() {
    return test.assertions();
  }

  @Override
  public String name() {
    return test.type().substring(test.type().lastIndexOf('.') + 1);
  }

  @Override
  public String description() {
    return test.method();
  }

  @Override
  public List<String> nodeNames(int any) {
    return Stream.concat(nodes.stream(), Stream.of(TestBed.HOST)).toList();
  }

  @Override
  public List<Port> ports() {
    return List.of();
  }

  @Override
  public Launch launch(NodeView view) {
    throw new IllegalStateException("a test starts its nodes itself");
  }
}
