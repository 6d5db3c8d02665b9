package dev.ordeal.runner;

import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.Uninterrupted;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.targetapi.log.Log;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A deployment whose logs are collected before it is closed. A failure there is reported but does
 * not fail the trial: the history is complete by then.
 */
record LaunchedCluster(
    Deployment deployment,
    Path logs,
    Inspection inspection,
    String cleanCommand,
    TrialListener listener)
    implements AutoCloseable {
  private static final Log LOG = Log.of(LaunchedCluster.class);

  @Override
  public void close() {
    Uninterrupted.get(this::remove).forEach(listener::said);
  }

  /** Returns what could not be done. */
  private List<String> remove() {
    List<String> problems = new ArrayList<>();
    attempt("cannot stop the nodes to collect their logs", deployment::freeze, problems);
    attempt("cannot collect the nodes' logs", () -> inspection.collect(deployment, logs), problems);
    try {
      deployment.close();
    } catch (EnvironmentException | RuntimeException e) {
      LOG.warn("cannot tear the cluster down", e);
      problems.add(e.getMessage() + "; run " + cleanCommand + " to remove the rest");
    }
    return problems;
  }

  private interface Step {
    void run() throws IOException;
  }

  private static void attempt(String failure, Step step, List<String> problems) {
    try {
      step.run();
    } catch (IOException | RuntimeException e) {
      LOG.warn(failure, e);
      problems.add(failure + ": " + e.getMessage());
    }
  }
}
