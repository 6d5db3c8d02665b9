package dev.ordeal.runner;

import dev.ordeal.check.Budget;
import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.Shortcut;
import dev.ordeal.environments.SimulatedPrograms;
import dev.ordeal.environments.Trace;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.history.Event;
import dev.ordeal.history.History;
import dev.ordeal.history.HistoryWriter;
import dev.ordeal.report.secret.SecretFiles;
import dev.ordeal.runner.phases.Doubt;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;

/**
 * A simulated trial whose history is not checked yet. {@link SimulatedTrial} has the same parts.
 */
record Recording(
    History history,
    Course course,
    Trace trace,
    BitSet footprint,
    long begunAtNanos,
    long endedAtNanos,
    Set<Shortcut> used) {

  /** Keeps the events in memory. */
  static final class Memory implements HistoryWriter {
    private final List<Event> events = new ArrayList<>();

    @Override
    public void append(Event event) {
      events.add(event);
    }

    @Override
    public void close() {}
  }

  /** Runs a trial in the calling thread. */
  static Recording of(TrialPlan plan, TrialScript script, TrialListener listener)
      throws TrialException {
    Memory memory = new Memory();
    try (Deployment deployment =
        plan.environment().launch(plan.target(), plan.cluster("rehearsal"))) {
      TrialRunner run = RunLoop.run(plan, script, deployment, memory, listener, ready -> {});
      if (!script.inspection().folder().isEmpty()) {
        Path nodes = Path.of(script.inspection().folder());
        script.inspection().collect(deployment, nodes);
        run.journal().write(nodes);
        SecretFiles.maskNodes(nodes);
      }
      Trace trace =
          deployment
              .trace()
              .orElseThrow(() ->
                  new IllegalArgumentException(
                      "only the simulation can run this, not " + plan.environment().name()));
      return new Recording(
          new History(memory.events),
          run.course(),
          trace,
          deployment.footprint(),
          run.begunAtNanos(),
          deployment.loop().now(),
          deployment instanceof SimulatedPrograms programs ? programs.usedShortcuts() : Set.of());
    } catch (EnvironmentException e) {
      throw TrialException.of(e);
    } catch (IOException e) {
      throw new TrialException(TrialException.Kind.FAILED, "cannot keep the nodes' files: " + e, e);
    }
  }

  /** Returns a trial of which nothing is left but the reason. */
  static Recording lost(Doubt.Kind kind, String why) {
    Course course = Course.of(List.of()).withDoubts(List.of(Doubt.givenUp(kind, why)));
    return new Recording(
        new History(List.of()), course, new Trace("0".repeat(16), 0), new BitSet(), 0, 0, Set.of());
  }

  /** Checks the history. */
  SimulatedTrial judged(TrialPlan plan, TrialScript script) {
    return new SimulatedTrial(
        history,
        course.violations(),
        trace,
        footprint,
        begunAtNanos,
        endedAtNanos,
        ServicesTarget.namesOf(plan.target())
            .in(TrialVerdicts.of(script, history, course, new Budget(plan.checkTimeout()))),
        course);
  }
}
