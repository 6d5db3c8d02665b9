package dev.ordeal.harness.scenario;

import dev.ordeal.check.Verdict;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.environment.ObservedViolation;
import dev.ordeal.harness.runner.SimulatedTrial;
import dev.ordeal.harness.runner.TrialSimulator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * Runs candidates of the shrinking on all cores to find out whether they still fail in the same
 * way. If a candidate passes with its own seed, other seeds are tried, because removing an event
 * shifts the remaining random choices, such as link delays and election timers.
 *
 * <p>If the failure is an invariant violation, a run ends with the first violation and the history
 * is not checked.
 */
final class CandidateRunner implements AutoCloseable {
  /** The time limit of the checker; a short history needs milliseconds. */
  private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(2);

  private static final long SPARE_NANOS = 100_000_000L;

  private final String kind;

  /** Whether trials run in this JVM, where they can end at their first violation. */
  private final boolean ofModels;

  private final int runsMax;
  private final BooleanSupplier enough;
  private final TrialSimulator simulator;
  private final int threads = Runtime.getRuntime().availableProcessors();
  private final ExecutorService workers =
      Executors.newFixedThreadPool(
          threads,
          work -> {
            Thread thread = new Thread(work, "ordeal-shrink");
            thread.setDaemon(true);
            return thread;
          });
  private final AtomicInteger runs = new AtomicInteger();
  private boolean stopsAtTimeLimit;

  CandidateRunner(
      String kind,
      boolean ofModels,
      int runsMax,
      BooleanSupplier enough,
      TrialSimulator simulator) {
    this.ofModels = ofModels;
    this.kind = kind;
    this.runsMax = runsMax;
    this.enough = enough;
    this.simulator = simulator;
  }

  boolean isExhausted() {
    return runs.get() >= runsMax || enough.getAsBoolean();
  }

  /**
   * Sets whether the failure happens before the final phase, so that runs can end at the time
   * limit.
   */
  void stopAtTimeLimit(boolean inTime) {
    stopsAtTimeLimit = inTime;
  }

  /** Returns whether runs end without the final phase. */
  boolean stopsEarly() {
    return stopsAtTimeLimit && isInvariant();
  }

  /**
   * Returns the scenario with a seed for which it fails, or nothing if there is none. The result
   * does not depend on the number of cores.
   *
   * @param seeds the number of seeds to try, starting with the scenario's own
   */
  Optional<Scenario> findFailing(Scenario scenario, int seeds) {
    for (int first = 0; first < seeds && !isExhausted(); first += threads) {
      List<Callable<Optional<Scenario>>> batch = new ArrayList<>();
      for (int i = first; i < Math.min(seeds, first + threads); i++) {
        Scenario candidate = seeded(scenario, i == 0 ? scenario.plan().seed() : i);
        batch.add(() -> stillFails(candidate) ? Optional.of(candidate) : Optional.empty());
      }
      for (Optional<Scenario> each : all(batch)) {
        if (each.isPresent()) {
          return each;
        }
      }
    }
    return Optional.empty();
  }

  private static Scenario seeded(Scenario scenario, long seed) {
    return scenario.with(scenario.plan().change().seed(seed).checkTimeout(CHECK_TIMEOUT).plan());
  }

  private List<Optional<Scenario>> all(List<Callable<Optional<Scenario>>> batch) {
    try {
      List<Optional<Scenario>> results = new ArrayList<>();
      for (Future<Optional<Scenario>> each : workers.invokeAll(batch)) {
        results.add(each.get());
      }
      return results;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return List.of();
    } catch (ExecutionException e) {
      throw new IllegalStateException("a candidate could not be run: " + e.getCause(), e);
    }
  }

  /**
   * Returns the time of the failure since the beginning of the trial; empty if it does not fail.
   */
  OptionalLong failedAt(Scenario scenario) {
    runs.incrementAndGet();
    try {
      if (isInvariant()) {
        return SimulatedTrial.firstViolation(scenario.plan(), scenario.script(), Long.MAX_VALUE)
            .filter(this::matches)
            .map(each -> OptionalLong.of(each.timeNanos()))
            .orElse(OptionalLong.empty());
      }
      SimulatedTrial run = ScenarioTrial.run(scenario, simulator);
      return Failure.of(run).filter(each -> each.kind().equals(kind)).isPresent()
          ? OptionalLong.of(failedAt(run))
          : OptionalLong.empty();
    } catch (TrialException e) {
      // For example because the cluster never became ready, which is another failure.
      return OptionalLong.empty();
    }
  }

  /** Returns when a client saw the failure of a run; else when it was seen inside, or its end. */
  static long failedAt(SimulatedTrial run) {
    if (run.clientsSaw() != Verdict.Status.INVALID && !run.violations().isEmpty()) {
      return run.violations().get(0).timeNanos();
    }
    return run.verdict() instanceof Verdict.Invalid invalid && invalid.counterexample() != null
        ? invalid.counterexample().unplaced().returnTime()
        : run.endedAtNanos();
  }

  private boolean isInvariant() {
    return ofModels && !Failure.isOfClients(kind);
  }

  private boolean matches(ObservedViolation observed) {
    return observed.violation().invariant().equals(kind);
  }

  private boolean stillFails(Scenario scenario) {
    runs.incrementAndGet();
    try {
      if (isInvariant()) {
        long until =
            stopsAtTimeLimit ? scenario.plan().timeLimit().toNanos() + SPARE_NANOS : Long.MAX_VALUE;
        return SimulatedTrial.firstViolation(scenario.plan(), scenario.script(), until)
            .filter(this::matches)
            .isPresent();
      }
      return Failure.of(ScenarioTrial.run(scenario, simulator))
          .filter(each -> each.kind().equals(kind))
          .isPresent();
    } catch (TrialException e) {
      return false;
    }
  }

  @Override
  public void close() {
    workers.shutdownNow();
  }
}
