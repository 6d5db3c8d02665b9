package dev.ordeal.harness.nightly;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.FailureMessage;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.report.Availability;
import dev.ordeal.report.secret.Secrets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the trials of a nightly run one by one until the budget is used up. Every planned trial gets
 * an outcome, whether it ran or not; one without a verdict never counts as passed.
 */
final class NightRunner {
  private static final Logger LOG = LoggerFactory.getLogger(NightRunner.class);

  /** Runs one trial. */
  interface Runner {
    TrialResult run(TrialPlan plan, TrialListener listener) throws TrialException;
  }

  /** Receives each trial's start and outcome. */
  interface Listener {
    void begins(NightTrial trial, int number);

    void ended(TrialOutcome outcome);
  }

  private final NightPlan plan;
  private final Runner runner;
  private final LongSupplier nanoTime;
  private final BooleanSupplier interrupted;
  private final Listener listener;
  private final Map<String, Long> longest = new HashMap<>();

  /**
   * Prepares a run.
   *
   * @param nanoTime the clock that measures the budget
   * @param interrupted whether to stop before the next trial
   */
  NightRunner(
      NightPlan plan,
      Runner runner,
      LongSupplier nanoTime,
      BooleanSupplier interrupted,
      Listener listener) {
    this.plan = plan;
    this.runner = runner;
    this.nanoTime = nanoTime;
    this.interrupted = interrupted;
    this.listener = listener;
  }

  /** Runs the trials and returns the outcome of each, in order. */
  List<TrialOutcome> run() {
    // Searches take any time that they get, so they come last and have at least half.
    long end =
        nanoTime.getAsLong()
            + plan.file().budget().toNanos() / (plan.file().searches().isEmpty() ? 1 : 2);
    List<TrialOutcome> outcomes = new ArrayList<>();
    boolean ended = false;
    for (NightTrial trial : plan.trials()) {
      TrialOutcome outcome;
      // A trial may notice the end of the JVM before the nightly run does.
      ended |= interrupted.getAsBoolean();
      if (ended) {
        outcome = TrialOutcome.notReached(trial, "the nightly run was interrupted");
      } else if (end - nanoTime.getAsLong() < Math.max(1, expectedNanos(trial))) {
        outcome = TrialOutcome.notReached(trial, "the budget is used up");
      } else {
        listener.begins(trial, outcomes.size() + 1);
        outcome = outcome(trial);
        ended = outcome.kind() == TrialOutcome.Kind.INTERRUPTED;
        longest.merge(trial.configuration().settings(), outcome.wallNanos(), Math::max);
      }
      outcomes.add(outcome);
      listener.ended(outcome);
    }
    return List.copyOf(outcomes);
  }

  /**
   * Estimates the time of a trial: the longest of its configuration so far. For the first one it is
   * the time limit, or zero in simulated time.
   */
  private long expectedNanos(NightTrial trial) {
    boolean virtual = trial.configuration().plan().environment() instanceof SimEnvironment;
    long least = virtual ? 0 : trial.configuration().plan().timeLimit().toNanos();
    return longest.getOrDefault(trial.configuration().settings(), least);
  }

  private TrialOutcome outcome(NightTrial trial) {
    AtomicReference<Path> directory = new AtomicReference<>();
    TrialListener listener =
        new TrialListener() {
          @Override
          public void planned(TrialPlan planned, Path path) {
            directory.set(path);
          }
        };
    long start = nanoTime.getAsLong();
    TrialOutcome.Kind kind;
    String reason;
    String detail = "";
    TrialMetrics metrics = TrialMetrics.NONE;
    try {
      TrialResult result = runner.run(trial.plan(), listener);
      Verdict verdict = result.verdict();
      kind = kind(verdict.status());
      List<String> lines = FailureMessage.lines(verdict);
      reason = lines.get(0);
      detail = String.join("\n", lines.subList(1, lines.size()));
      metrics = TrialMetrics.of(Availability.of(result.times()), verdict.findings().millis());
    } catch (TrialException e) {
      kind =
          e.kind() == TrialException.Kind.INTERRUPTED
              ? TrialOutcome.Kind.INTERRUPTED
              : TrialOutcome.Kind.ERROR;
      reason = e.getMessage();
    } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
      // A trial cannot start while the JVM shuts down; that is no harness error.
      kind = interrupted.getAsBoolean() ? TrialOutcome.Kind.INTERRUPTED : TrialOutcome.Kind.ERROR;
      reason = Secrets.masked("the harness failed: " + e);
      LOG.error("{}", trial.words(), e);
    }
    return new TrialOutcome(
        trial,
        kind,
        oneLine(reason),
        detail,
        Optional.ofNullable(directory.get()),
        nanoTime.getAsLong() - start,
        metrics);
  }

  private static TrialOutcome.Kind kind(Verdict.Status status) {
    return switch (status) {
      case VALID -> TrialOutcome.Kind.VALID;
      case INVALID -> TrialOutcome.Kind.INVALID;
      case UNKNOWN -> TrialOutcome.Kind.UNKNOWN;
    };
  }

  private static String oneLine(String text) {
    return text == null ? "" : text.lines().findFirst().orElse("");
  }
}
