package dev.ordeal.runner;

import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.SimulatedPrograms;
import dev.ordeal.environments.TrialLoop;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.history.HistoryWriter;
import dev.ordeal.runner.phases.Doubt;
import dev.ordeal.runner.plan.RealCheck;
import dev.ordeal.simulator.race.RaceReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * Runs a {@link TrialRunner} in the calling thread. The runner itself uses no threads, so that the
 * simulation can run it too.
 */
final class RunLoop {
  private static final long GLANCE_NANOS = 100_000_000L;

  private RunLoop() {}

  /**
   * Runs a trial in the deployment's loop and the calling thread, and returns when it is over.
   *
   * @param beforehand called with the runner before it begins
   * @throws TrialException if the trial gives up
   */
  static TrialRunner run(
      TrialPlan plan,
      TrialScript script,
      Deployment deployment,
      HistoryWriter history,
      TrialListener listener,
      Consumer<TrialRunner> beforehand)
      throws TrialException {
    AtomicReference<TrialException> why = new AtomicReference<>();
    TrialLoop loop = deployment.loop();
    TrialRunner run =
        new TrialRunner(
            plan,
            script,
            deployment,
            history,
            listener,
            reason -> {
              why.set(reason);
              loop.stop();
            });
    beforehand.accept(run);
    loop.execute(run::begin);
    glance(loop, run);
    try {
      loop.run();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new TrialException(TrialException.Kind.INTERRUPTED, "interrupted", e);
    }
    if (deployment instanceof SimulatedPrograms programs && programs.setUpError().isPresent()) {
      throw new TrialException(TrialException.Kind.REFUSED, programs.setUpError().get());
    }
    Optional<String> failure = deployment.failure();
    if (deployment instanceof SimulatedPrograms programs && programs.isOverBudget()) {
      Doubt.Kind other = programs.races().stuck() ? Doubt.Kind.SWITCH_STUCK : Doubt.Kind.GIVEN_UP;
      run.cutShort(
          programs.isOutOfSteps() ? Doubt.Kind.OUT_OF_STEPS : other, failure.orElseThrow());
    } else if (failure.isPresent()) {
      throw new TrialException(TrialException.Kind.FAILED, failure.get());
    }
    if (why.get() != null) {
      TrialException explained = explained(why.get(), plan, deployment.warnings());
      throw deployment instanceof SimulatedPrograms programs
          ? withSwitches(explained, programs.races())
          : explained;
    }
    return run;
  }

  /** A cluster that never gets ready and a client that fails its check have met no fault. */
  private static TrialException explained(
      TrialException why, TrialPlan plan, List<String> warnings) {
    if (why.kind() != TrialException.Kind.NEVER_READY
        && why.kind() != TrialException.Kind.REFUSED) {
      return why;
    }
    List<String> parts = new ArrayList<>(List.of(why.getMessage()));
    parts.addAll(warnings);
    parts.replaceAll(ServicesTarget.namesOf(plan.target())::in);
    RealCheck.ofStart(plan).ifPresent(parts::add);
    return parts.equals(List.of(why.getMessage()))
        ? why
        : new TrialException(why.kind(), String.join("; ", parts), why);
  }

  private static TrialException withSwitches(TrialException why, RaceReport races) {
    return why.kind() != TrialException.Kind.NEVER_READY || races.switches().isEmpty()
        ? why
        : StartSwitches.within(
            why.kind(),
            why.getMessage() + "; " + String.join("; ", races.inWords()),
            races.switches().stream().map(RaceReport.Landed::line).toList());
  }

  /**
   * Checks every 100 ms whether the thread was interrupted. A loop that never waits would not
   * notice it otherwise.
   */
  private static void glance(TrialLoop loop, TrialRunner run) {
    if (Thread.currentThread().isInterrupted()) {
      run.interrupt();
    } else {
      loop.schedule(loop.now() + GLANCE_NANOS, () -> glance(loop, run));
    }
  }
}
