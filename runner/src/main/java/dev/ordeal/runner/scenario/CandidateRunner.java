package dev.ordeal.runner.scenario;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.Threads;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.runner.SimulatedTrial;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * Runs the candidates of a {@link Shrinker} within its limits, several at a time, and none twice.
 */
final class CandidateRunner implements AutoCloseable {
  private static final long SPARE_NANOS = 100_000_000L;

  /** A candidate that reproduces the failure, and when in the trial it did. */
  record Failing(Scenario scenario, RunOutcome outcome, long atNanos) {
    static Failing of(Scenario scenario, RunOutcome outcome) {
      return new Failing(
          scenario, outcome, outcome.run().map(CandidateRunner::failedAt).orElse(0L));
    }

    Failure failure() {
      return outcome.failure().orElseThrow();
    }
  }

  private final Shrinker.Limits limits;
  private final Function<Scenario, RunOutcome.Runner> runners;
  private final ExecutorService workers;
  private final AtomicInteger runs = new AtomicInteger();

  /** Digests of the candidates that did not fail. */
  private final Set<UUID> passed = ConcurrentHashMap.newKeySet();

  private volatile boolean interrupted;
  private boolean stopsAtTimeLimit;

  CandidateRunner(Shrinker.Limits limits, Function<Scenario, RunOutcome.Runner> runners) {
    this.limits = limits;
    this.runners = runners;
    this.workers = Executors.newFixedThreadPool(limits.threads(), Threads.daemons("ordeal-shrink"));
  }

  /** However late it is, the first candidate runs: it drops the lines after the failure. */
  boolean isExhausted() {
    return interrupted
        || runs.get() >= limits.runs()
        || (runs.get() > 0 && limits.enough().getAsBoolean());
  }

  boolean wasInterrupted() {
    return interrupted;
  }

  /** Sets whether the failure comes before the final phase, so that runs can leave that out. */
  void stopAtTimeLimit(boolean inTime) {
    stopsAtTimeLimit = inTime;
    passed.clear();
  }

  /** Returns whether runs end without the final phase. */
  boolean stopsEarly(Failing best) {
    return stopsAtTimeLimit && endsAtViolation(best.scenario(), best.failure());
  }

  /** A timed trial that runs in this JVM can end at its first violation, without the checker. */
  private static boolean endsAtViolation(Scenario scenario, Failure failure) {
    return !SimEnvironment.runsJavaPrograms(scenario.plan().target())
        && scenario.isTimed()
        && !failure.isWrongAnswer();
  }

  /** Returns the first variant that fails, whatever the number of threads. */
  Optional<Failing> first(int count, IntFunction<Scenario> variants, Failure failure) {
    try {
      for (int first = 0; first < count && !isExhausted(); first += limits.threads()) {
        List<Callable<Optional<Failing>>> batch = new ArrayList<>();
        for (int i = first; i < Math.min(count, first + limits.threads()); i++) {
          Scenario candidate = variants.apply(i);
          batch.add(() -> once(candidate, failure));
        }
        for (Future<Optional<Failing>> each : workers.invokeAll(batch)) {
          if (each.get().isPresent()) {
            return each.get();
          }
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      interrupted = true;
    } catch (ExecutionException e) {
      throw new IllegalStateException("a candidate could not be run: " + e.getCause(), e);
    }
    return Optional.empty();
  }

  private Optional<Failing> once(Scenario candidate, Failure failure) {
    UUID digest =
        UUID.nameUUIDFromBytes(
            ScenarioText.of(candidate, List.of()).getBytes(StandardCharsets.UTF_8));
    if (passed.contains(digest)) {
      return Optional.empty();
    }
    runs.incrementAndGet();
    Optional<Failing> failing = Optional.empty();
    try {
      failing = run(candidate, failure);
    } catch (TrialException e) {
      // Any other candidate that cannot run just does not reproduce the failure.
      if (e.kind() == TrialException.Kind.INTERRUPTED) {
        interrupted = true;
      }
    }
    if (failing.isEmpty()) {
      passed.add(digest);
    }
    return failing;
  }

  private Optional<Failing> run(Scenario candidate, Failure failure) throws TrialException {
    TrialPlan plan = candidate.plan();
    if (endsAtViolation(candidate, failure)) {
      long until = stopsAtTimeLimit ? plan.timeLimit().toNanos() + SPARE_NANOS : Long.MAX_VALUE;
      RunOutcome same = new RunOutcome(plan, Optional.empty(), Optional.of(failure));
      return SimulatedTrial.firstViolation(plan, candidate.script(), until)
          .filter(first -> first.violation().invariant().equals(failure.kind()))
          .map(first -> new Failing(candidate, same, first.timeNanos()));
    }
    RunOutcome outcome = RunOutcome.unconfirmed(plan, runners.apply(candidate));
    if (!outcome.shows(failure)) {
      return Optional.empty();
    }
    // A walk keeps only the steps that it took.
    Scenario taken =
        !candidate.isTimed() && !candidate.hasTimedOperations() && outcome.run().isPresent()
            ? outcome.scenario()
            : candidate.with(outcome.plan()).expecting(outcome.failure().orElseThrow());
    return Optional.of(Failing.of(taken, outcome));
  }

  /** Returns when an invariant failed or a client saw the failure; else the end of the run. */
  private static long failedAt(SimulatedTrial run) {
    if (!Failure.of(run).orElseThrow().isWrongAnswer()) {
      return run.violations().get(0).timeNanos();
    }
    return run.verdict() instanceof Verdict.Invalid invalid && invalid.counterexample() != null
        ? invalid.counterexample().unplaced().returnTime()
        : run.endedAtNanos();
  }

  @Override
  public void close() {
    workers.shutdownNow();
  }
}
