package dev.ordeal.runner;

import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.SentMessage;
import dev.ordeal.environments.Trace;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.history.Event;
import dev.ordeal.history.HistoryWriter;
import dev.ordeal.history.Operation;
import dev.ordeal.report.secret.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The second run of a simulated trial, which shows whether its seed repeats it. It also records the
 * messages between the nodes, which the first run did not need.
 *
 * @param difference where it differs from the first run, in one line; empty if it does not
 * @param messages the messages about the operations that prove the violation, in the trial's time
 */
record SecondRun(Optional<String> difference, List<SentMessage> messages) {
  static final SecondRun SAME = new SecondRun(Optional.empty(), List.of());

  private static final Pattern POOL = Pattern.compile("(?i)(?<=pool-)\\d+");

  /** Forgets the events; the trace covers them. */
  private static final class NoHistory implements HistoryWriter {
    @Override
    public void append(Event event) {}

    @Override
    public void close() {}
  }

  /**
   * Runs the trial again.
   *
   * @param operations those that prove the violation; may be empty
   * @param trace the trace of the first run
   * @param steps its steps, as {@link Deployment#steps} returns them
   * @param folder gets the steps of both runs, if they differ
   * @throws TrialException if the second run is interrupted
   */
  static SecondRun of(
      TrialPlan plan,
      TrialScript script,
      Trace trace,
      List<String> steps,
      List<Operation> operations,
      Path folder)
      throws TrialException {
    try (Deployment deployment = plan.environment().launch(plan.target(), plan.cluster("again"))) {
      deployment.recordMessages();
      TrialRunner run =
          RunLoop.run(plan, script, deployment, new NoHistory(), TrialListener.NONE, ready -> {});
      if (!deployment.trace().equals(Optional.of(trace))) {
        keep(steps, folder.resolve("steps-1.txt"));
        keep(deployment.steps(), folder.resolve("steps-2.txt"));
        return different(
            deployment.differentAnswer(steps).orElseGet(() -> parting(steps, deployment.steps())));
      }
      List<SentMessage> messages =
          operations.isEmpty() ? List.of() : deployment.messages(operations);
      return new SecondRun(
          Optional.empty(), messages.stream().map(each -> each.since(run.begunAtNanos())).toList());
    } catch (EnvironmentException e) {
      throw TrialException.of(e);
    } catch (TrialException e) {
      if (e.kind() == TrialException.Kind.INTERRUPTED) {
        throw e;
      }
      return different("a second run failed: " + e.getMessage());
    }
  }

  private static void keep(List<String> steps, Path file) throws TrialException {
    try {
      if (!steps.isEmpty()) {
        Files.writeString(file, Secrets.masked(String.join("\n", steps)) + "\n");
      }
    } catch (IOException e) {
      throw new TrialException(
          TrialException.Kind.FAILED, "its steps differed, and cannot be written to " + file, e);
    }
  }

  /** Lets a worker run its last trial again. Java programs have no messages to record. */
  static SecondRun by(SimulatorWorker worker) throws TrialException {
    WorkerChannel.RanAgain answer =
        worker.call(new WorkerChannel.RunAgain(), WorkerChannel.RanAgain.class, TrialListener.NONE);
    return new SecondRun(answer.differences().stream().findFirst(), List.of());
  }

  private static SecondRun different(String how) {
    return new SecondRun(Optional.of("not repeatable from its seed: " + how), List.of());
  }

  /** Names the first step that differs, and the one before, which is the likely cause. */
  static String parting(List<String> first, List<String> second) {
    int common = 0;
    int most = Math.min(first.size(), second.size());
    while (common < most && isSame(first.get(common), second.get(common))) {
      common++;
    }
    if (common == first.size() && common == second.size()) {
      return "a second run had another trace";
    }
    return "a second run parted at step %d, %s instead of %s%s"
        .formatted(
            common + 1,
            step(second, common),
            step(first, common),
            common == 0 ? "" : "; the step before was " + first.get(common - 1));
  }

  /** The JDK numbers the pools of a JVM, so the same thread has another name in the second run. */
  private static boolean isSame(String first, String second) {
    return first.equals(second)
        || POOL.matcher(first).replaceAll("").equals(POOL.matcher(second).replaceAll(""));
  }

  private static String step(List<String> steps, int index) {
    return index < steps.size() ? steps.get(index) : "the end";
  }
}
