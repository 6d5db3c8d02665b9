package dev.ordeal.harness.runner;

import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.environment.HarnessId;
import dev.ordeal.harness.environment.WorkDirectory;
import dev.ordeal.harness.environment.sim.SimEnvironment;
import dev.ordeal.harness.plan.TrialJson;
import dev.ordeal.harness.registry.Registry;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;

/**
 * Runs the simulated trials of a search. Java programs are simulated by other JVMs, one for each
 * thread that asks, since a JVM can simulate only one world at a time. They are used again for
 * later trials. Thread-safe.
 */
public final class TrialSimulator implements AutoCloseable {
  /** Programs can leave memory in the JDK, so JVMs are replaced now and then. */
  private static final int TRIALS_MAX = 100;

  private final Deque<SimulatorWorker> idle = new ArrayDeque<>();
  private boolean closed;

  /** A trial to run. */
  public record Scripted(TrialPlan plan, TrialScript script) {}

  /** Reads a trial in the other JVM. Its class has a constructor without parameters. */
  public interface Reader {
    /** Reads the text that {@link #run(Scripted, Class, Supplier)} was given. */
    Scripted read(String text, Registry registry);
  }

  /** Reads a {@code trial.json}. */
  static final class PlanReader implements Reader {
    @Override
    public Scripted read(String text, Registry registry) {
      TrialPlan plan = TrialJson.read(text, registry);
      return new Scripted(plan, TrialScript.of(plan));
    }
  }

  /** Runs a plan with the operations and faults that its seed draws. */
  public SimulatedTrial run(TrialPlan plan) throws TrialException {
    return run(
        new Scripted(plan, TrialScript.of(plan)),
        PlanReader.class,
        () -> TrialJson.of(plan, Instant.EPOCH));
  }

  /**
   * Runs a trial with given operations and faults.
   *
   * @param reader reads the text
   * @param text describes the trial to another JVM
   * @throws TrialException if the trial cannot run or gives up
   */
  public SimulatedTrial run(Scripted trial, Class<? extends Reader> reader, Supplier<String> text)
      throws TrialException {
    TrialPlan plan = trial.plan();
    if (!SimEnvironment.needsOtherJvm(plan.environment(), plan.target())) {
      return SimulatedTrial.of(plan, trial.script());
    }
    try {
      WorkDirectory directory = WorkDirectory.create("trial", HarnessId.own());
      Path history = directory.path().resolve("history.jsonl");
      try {
        String target = plan.target().getClass().getName();
        RemoteTrial.Request request =
            new RemoteTrial.Request(reader.getName(), text.get(), target, history.toString());
        return run(request).judged(plan, trial.script());
      } finally {
        directory.delete();
      }
    } catch (IOException | IllegalStateException e) {
      throw new TrialException(TrialException.Kind.FAILED, e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new TrialException(TrialException.Kind.INTERRUPTED, "interrupted", e);
    }
  }

  private Recording run(RemoteTrial.Request request)
      throws TrialException, IOException, InterruptedException {
    SimulatorWorker jvm = take();
    try {
      return RemoteTrial.run(jvm, request);
    } finally {
      giveBack(jvm);
    }
  }

  private SimulatorWorker take() throws IOException {
    synchronized (idle) {
      if (!idle.isEmpty()) {
        return idle.pop();
      }
    }
    return SimulatorWorker.start(Redirect.INHERIT);
  }

  private void giveBack(SimulatorWorker jvm) {
    synchronized (idle) {
      if (!closed && jvm.isAlive() && jvm.calls() < TRIALS_MAX) {
        idle.push(jvm);
        return;
      }
    }
    jvm.close();
  }

  /** Ends the other JVMs; those that run a trial end after it. */
  @Override
  public void close() {
    synchronized (idle) {
      closed = true;
      idle.forEach(SimulatorWorker::close);
      idle.clear();
    }
  }
}
