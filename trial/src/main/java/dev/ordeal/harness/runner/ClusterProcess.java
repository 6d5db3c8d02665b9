package dev.ordeal.harness.runner;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.harness.environment.Trace;
import dev.ordeal.harness.plan.TrialJson;
import dev.ordeal.harness.registry.Registry;
import dev.ordeal.harness.target.Target;
import dev.ordeal.report.RunDirectory;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Runs a trial in a JVM that can simulate Java programs, for a harness in one that cannot. The two
 * share the directory of the run; the plan goes there as {@code trial.json}.
 */
final class ClusterProcess {
  private static final JsonMapper JSON = JsonMapper.builder().build();

  /**
   * What the other JVM tells besides the files of the run.
   *
   * @param remarks what weakens the verdict
   * @param trace identifies the course of the trial; null if there is none
   * @param failure why there is no verdict; null if there is one
   * @param message the same in one line
   */
  record Outcome(List<String> remarks, Trace trace, TrialException.Kind failure, String message) {}

  /** What the other JVM is asked: the directory of the run and the class of its target. */
  record Request(String directory, String target) {}

  /** Runs the trial in the other JVM. */
  static final class RunTrial implements SimulatorWorker.Task {
    @Override
    public String run(String request) throws IOException {
      Request asked = JSON.readValue(request, Request.class);
      return JSON.writeValueAsString(outcome(Path.of(asked.directory()), asked.target()));
    }
  }

  private ClusterProcess() {}

  /**
   * Runs the trial whose directory and {@code trial.json} exist.
   *
   * @param interruption is given what ends the other JVM early
   * @throws TrialException if there is no verdict
   */
  static Outcome run(RunDirectory run, Target target, Consumer<Runnable> interruption)
      throws TrialException, IOException {
    AtomicBoolean interrupted = new AtomicBoolean();
    Outcome outcome;
    try (SimulatorWorker jvm =
        SimulatorWorker.start(Redirect.appendTo(run.harnessLog().toFile()))) {
      interruption.accept(
          () -> {
            interrupted.set(true);
            jvm.interrupt();
          });
      Request request = new Request(run.path().toString(), target.getClass().getName());
      outcome =
          JSON.readValue(jvm.call(RunTrial.class, JSON.writeValueAsString(request)), Outcome.class);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new TrialException(TrialException.Kind.INTERRUPTED, "interrupted", e);
    } catch (IOException e) {
      throw interrupted.get()
          ? new TrialException(TrialException.Kind.INTERRUPTED, "interrupted", e)
          : new TrialException(
              TrialException.Kind.FAILED, e.getMessage() + "; see " + run.harnessLog(), e);
    }
    if (outcome.failure() != null) {
      throw new TrialException(outcome.failure(), outcome.message());
    }
    return outcome;
  }

  private static Outcome outcome(Path directory, String target) throws IOException {
    RunDirectory run = RunDirectory.open(directory);
    try {
      TrialPlan plan = TrialJson.read(Files.readString(run.trial()), Registry.including(target));
      TrialResult result = TrialLifecycle.of(plan, TrialListener.NONE).resume(run);
      return new Outcome(result.remarks(), result.trace().orElse(null), null, null);
    } catch (IllegalArgumentException e) {
      return new Outcome(List.of(), null, TrialException.Kind.REFUSED, e.getMessage());
    } catch (TrialException e) {
      return new Outcome(List.of(), null, e.kind(), e.getMessage());
    }
  }
}
