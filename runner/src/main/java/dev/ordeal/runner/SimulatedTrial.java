package dev.ordeal.runner;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.ObservedViolation;
import dev.ordeal.environments.Trace;
import dev.ordeal.environments.TrialLoop;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.history.History;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.phases.Doubt;
import dev.ordeal.runner.phases.FaultEffects;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A simulated trial without a directory or report: only its history and verdict. The same plan
 * gives the same events as {@link Trial} does.
 *
 * @param history the recorded history
 * @param violations the first violation of each of the target's invariants
 * @param trace identifies the whole course of the trial
 * @param footprint the states of the target that were reached
 * @param begunAtNanos when clients and nemesis began, in simulated time
 * @param endedAtNanos when the trial ended, in simulated time
 * @param verdict the verdict
 * @param course what else was seen, such as the steps of a walk
 */
public record SimulatedTrial(
    History history,
    List<ObservedViolation> violations,
    Trace trace,
    BitSet footprint,
    long begunAtNanos,
    long endedAtNanos,
    Verdict verdict,
    Course course) {
  private static final long GLANCE_NANOS = 10_000_000L;

  /** Creates a trial without a walk. */
  public SimulatedTrial(
      History history,
      List<ObservedViolation> violations,
      Trace trace,
      BitSet footprint,
      long begunAtNanos,
      long endedAtNanos,
      Verdict verdict) {
    this(
        history,
        violations,
        trace,
        footprint,
        begunAtNanos,
        endedAtNanos,
        verdict,
        Course.of(violations));
  }

  /** Returns the same run with another verdict, and without its violations. */
  public SimulatedTrial judged(Verdict other) {
    return new SimulatedTrial(
        history, List.of(), trace, footprint, begunAtNanos, endedAtNanos, other, course);
  }

  /** Returns the same run without a verdict, and without its violations. */
  public SimulatedTrial doubted(Doubt why) {
    List<Doubt> all = Stream.concat(Stream.of(why), course.typedDoubts().stream()).toList();
    return new SimulatedTrial(
        history,
        List.of(),
        trace,
        footprint,
        begunAtNanos,
        endedAtNanos,
        new Verdict.Unknown(why.words()),
        course.withDoubts(all));
  }

  /** Returns the main reason why this run of a plan has no verdict. */
  public Doubt.Kind whyUnknown(TrialPlan plan) {
    if (RecoveryResult.in(history)
            .filter(result -> result.outcome() == RecoveryResult.Outcome.RECOVERED)
            .isPresent()
        && !FaultEffects.anyIn(history)) {
      return Doubt.Kind.NO_EFFECT;
    }
    Doubt.Kind first =
        course.typedDoubts().stream().map(Doubt::kind).findFirst().orElse(Doubt.Kind.OTHER);
    boolean leadsVerdict = first.endsTrial() || first == Doubt.Kind.STALL_NOT_AWAITED;
    return !leadsVerdict && TrialVerdicts.hasFewSuccesses(TrialScript.of(plan).workload(), history)
        ? Doubt.Kind.FEW_SUCCESSES
        : first;
  }

  /** Returns the verdict on the history alone, without violated invariants. */
  public Verdict.Status clientsSaw() {
    List<Verdict> parts = verdict.findings().parts();
    return violations.isEmpty() ? verdict.status() : parts.get(parts.size() - 1).status();
  }

  /**
   * Runs the plan in the calling thread.
   *
   * @throws TrialException if the trial cannot run or gives up
   * @throws IllegalArgumentException if the plan is not for a simulated world
   */
  public static SimulatedTrial of(TrialPlan plan) throws TrialException {
    return of(plan, TrialScript.of(plan));
  }

  /**
   * Runs the plan in the calling thread until an invariant is violated or a time is reached,
   * without checking the history. Up to then the trial is the same as with {@link #of}.
   *
   * @param untilNanos counted from when clients and nemesis begin
   * @return the first violation, in the trial's time; empty if none occurred
   * @throws TrialException if the trial cannot run or gives up
   */
  public static Optional<ObservedViolation> firstViolation(
      TrialPlan plan, TrialScript script, long untilNanos) throws TrialException {
    try (Deployment deployment =
        plan.environment().launch(plan.target(), plan.cluster("rehearsal"))) {
      TrialRunner[] begun = new TrialRunner[1];
      try {
        RunLoop.run(
            plan,
            script,
            deployment,
            new Recording.Memory(),
            TrialListener.NONE,
            run -> {
              begun[0] = run;
              watch(deployment, run, untilNanos);
            });
      } catch (TrialException e) {
        if (e.kind() != TrialException.Kind.INTERRUPTED || Thread.currentThread().isInterrupted()) {
          throw e;
        }
      }
      long origin = begun[0].begunAtNanos();
      return deployment.violations().stream().findFirst().map(each -> each.since(origin));
    } catch (EnvironmentException e) {
      throw TrialException.of(e);
    }
  }

  private static void watch(Deployment deployment, TrialRunner run, long untilNanos) {
    TrialLoop loop = deployment.loop();
    boolean late = run.isBegun() && loop.now() - run.begunAtNanos() > untilNanos;
    if (late || !deployment.violations().isEmpty()) {
      run.interrupt();
    } else {
      loop.schedule(loop.now() + GLANCE_NANOS, () -> watch(deployment, run, untilNanos));
    }
  }

  /** Runs the plan with a given script. */
  public static SimulatedTrial of(TrialPlan plan, TrialScript script) throws TrialException {
    return Recording.of(plan, script, TrialListener.NONE).judged(plan, script);
  }
}
