package dev.ordeal.harness.explore;

import dev.ordeal.check.Verdict;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.runner.SimulatedTrial;
import dev.ordeal.harness.runner.TrialSimulator;
import dev.ordeal.harness.scenario.Failure;
import dev.ordeal.workload.settings.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Searches for failures: runs simulated trials with different parameters on all cores until enough
 * kinds of failure are found or a limit is reached.
 */
public final class Explorer {
  private static final long PROGRESS_MILLIS = 1_000;

  /** Among this many first walks, those of three nodes run first: they cost half as much. */
  private static final long SORTED_WALKS = 24;

  private static final long OTHER_KIND_NANOS = 15_000_000_000L;

  /**
   * The limits of an exploration.
   *
   * @param firstSeed the first fresh seed; the others follow it
   * @param seeds the maximum number of trials
   * @param time the maximum duration, in real time
   * @param stopAfter the number of kinds of failure after which to stop
   * @param threads the number of concurrent trials
   */
  public record Bounds(long firstSeed, long seeds, Duration time, int stopAfter, int threads) {
    /** Rejects limits that allow no trial, and durations beyond the longest one. */
    public Bounds {
      if (seeds < 1 || stopAfter < 1 || threads < 1 || time.isNegative() || time.isZero()) {
        throw new IllegalArgumentException(
            "an exploration needs at least one seed, one thread, one failure to stop after and some time");
      }
      if (time.compareTo(Durations.LONGEST) > 0) {
        throw new IllegalArgumentException(
            "an exploration takes at most %s, not %s"
                .formatted(Durations.text(Durations.LONGEST), time));
      }
    }
  }

  private final ExplorationSpace space;
  private final Bounds bounds;
  private final Corpus corpus;
  private final ShortCut simulator;
  private final long startNanos = System.nanoTime();
  private final List<Finding> findings = new ArrayList<>();
  private Coverage coverage = Coverage.NONE;
  private final AtomicLong chosen = new AtomicLong();
  private Predicate<ExplorationProgress> isEnough = progress -> false;
  private BiPredicate<SeedPath, Failure> isWanted = (path, failure) -> true;
  private boolean isCutOff;
  private long started;
  private long finished;
  private long failed;
  private long simulatedNanos;
  private long events;
  private TrialException harnessFailure;
  private IllegalStateException crash;

  /** Prepares an exploration that runs its trials with this simulator. */
  public Explorer(ExplorationSpace space, Bounds bounds, Corpus corpus, TrialSimulator simulator) {
    this.space = space;
    this.bounds = bounds;
    this.simulator = new ShortCut(space, simulator);
    this.corpus = corpus;
  }

  /**
   * Explores in threads of its own and waits for them.
   *
   * @param listener receives the progress about once a second
   * @throws TrialException if the harness failed in one of the trials
   * @throws InterruptedException if the calling thread is interrupted; the others end soon after
   */
  public static ExplorationProgress run(
      ExplorationSpace space, Bounds bounds, Consumer<ExplorationProgress> listener)
      throws TrialException, InterruptedException {
    return run(space, bounds, new Corpus(bounds.firstSeed()), listener);
  }

  /**
   * Does the same with a corpus of the caller, which selects the trials and learns from them.
   *
   * @throws TrialException if the harness failed in one of the trials
   * @throws InterruptedException if the calling thread is interrupted; the others end soon after
   */
  public static ExplorationProgress run(
      ExplorationSpace space, Bounds bounds, Corpus corpus, Consumer<ExplorationProgress> listener)
      throws TrialException, InterruptedException {
    try (TrialSimulator simulator = new TrialSimulator()) {
      return new Explorer(space, bounds, corpus, simulator).run(listener);
    }
  }

  /**
   * Explores the register workload.
   *
   * @deprecated use {@link #run(ExplorationSpace, Bounds, Consumer)}
   */
  @Deprecated
  public static Tally run(Choices choices, Bounds bounds, Consumer<Tally> listener)
      throws TrialException, InterruptedException {
    return Tally.of(run(choices.space(), bounds, progress -> listener.accept(Tally.of(progress))));
  }

  /**
   * Also stops the exploration 15 s after it finds a lost write. It stops sooner if it has also
   * found a failure other than a wrong answer, such as a node that cannot start.
   */
  public Explorer untilBothKinds() {
    return until(Explorer::hasBothKinds);
  }

  /** Also stops the exploration if a condition holds between two trials. */
  public Explorer until(Predicate<ExplorationProgress> condition) {
    isEnough = isEnough.or(condition);
    return this;
  }

  /** Reports only failures that match {@code wanted} as findings. */
  public Explorer onlyFor(BiPredicate<SeedPath, Failure> wanted) {
    isWanted = wanted;
    return this;
  }

  static boolean hasBothKinds(ExplorationProgress progress) {
    boolean other = progress.findings().stream().anyMatch(each -> !each.failure().isWrongAnswer());
    return progress.findings().stream()
        .filter(each -> each.failure().isLoss())
        .anyMatch(each -> other || progress.nanos() - each.afterNanos() > OTHER_KIND_NANOS);
  }

  /** Explores, as {@link #run(ExplorationSpace, Bounds, Consumer)} does. */
  public ExplorationProgress run(Consumer<ExplorationProgress> listener)
      throws TrialException, InterruptedException {
    corpus.sortFirstWalks(Math.min(SORTED_WALKS, bounds.seeds()), WalkParameters.smallFirst(space));
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < bounds.threads(); i++) {
      Thread thread = new Thread(this::work, "ordeal-explore-" + i);
      thread.setDaemon(true);
      thread.start();
      threads.add(thread);
    }
    try {
      for (Thread thread : threads) {
        while (thread.isAlive()) {
          TimeUnit.MILLISECONDS.timedJoin(thread, PROGRESS_MILLIS);
          listener.accept(progress());
          if (cutsOff()) {
            threads.forEach(Thread::interrupt);
          }
        }
      }
    } catch (InterruptedException e) {
      stop();
      throw e;
    }
    if (crash != null) {
      throw crash;
    }
    if (harnessFailure != null) {
      throw harnessFailure;
    }
    return progress();
  }

  /**
   * Returns whether to abort the running trials, since a trial of a Java program can take a minute.
   * At least one trial must finish first, or the exploration would have no result; and a failure
   * that is being repeated must not get lost.
   */
  private synchronized boolean cutsOff() {
    boolean isLate = System.nanoTime() - startNanos > bounds.time().toNanos();
    boolean now =
        isLate && !isCutOff && finished > 0 && space.isOfJavaPrograms() && !simulator.isRepeating();
    isCutOff |= now;
    return now;
  }

  private synchronized void stop() {
    started = bounds.seeds();
  }

  private void work() {
    SeedPath path = null;
    try {
      while (more()) {
        path = space.walksAt(chosen.incrementAndGet()) ? corpus.nextWalk() : corpus.next();
        explore(path);
      }
    } catch (RuntimeException | Error e) {
      // If the thread just ended, the exploration would report "nothing found".
      crashed(path, e);
    }
  }

  private void explore(SeedPath path) {
    try {
      SimulatedTrial run = simulator.run(path, path.plan(space), failure -> isNew(path, failure));
      corpus.add(path, run.footprint());
      done(path, run);
    } catch (TrialException e) {
      done(path, e);
    }
  }

  private synchronized boolean more() {
    boolean more =
        harnessFailure == null
            && crash == null
            && started < bounds.seeds()
            && findings.size() < bounds.stopAfter()
            && !isEnough.test(progress())
            && System.nanoTime() - startNanos < bounds.time().toNanos();
    started += more ? 1 : 0;
    return more;
  }

  private synchronized void done(SeedPath path, SimulatedTrial run) {
    finished++;
    events += run.trace().events();
    simulatedNanos += run.endedAtNanos();
    coverage = path.walks() ? coverage.with(run.course()) : coverage;
    if (run.verdict().status() == Verdict.Status.UNKNOWN) {
      coverage = coverage.withUndecided(path);
    }
    Failure.of(run).ifPresent(failure -> found(path, failure, Finding.Catcher.of(run)));
  }

  private synchronized void done(SeedPath path, TrialException e) {
    if (isCutOff) {
      return;
    }
    finished++;
    Optional<Failure> failure = Failure.of(e);
    if (failure.isPresent()) {
      found(path, failure.get(), Finding.Catcher.INVARIANT);
    } else {
      harnessFailure = e;
    }
  }

  private synchronized void crashed(SeedPath path, Throwable e) {
    String where = path == null ? "before its first seed" : "at seed " + path;
    crash = new IllegalStateException("the harness failed " + where + ": " + e, e);
  }

  private void found(SeedPath path, Failure failure, Finding.Catcher catcher) {
    failed++;
    if (isNew(path, failure)) {
      long nanos = System.nanoTime() - startNanos;
      findings.add(
          new Finding(path, failure, catcher, finished, nanos, simulator.givenUpAt().isEmpty()));
    }
  }

  private synchronized boolean isNew(SeedPath path, Failure failure) {
    return isWanted.test(path, failure)
        && findings.stream().map(Finding::failure).noneMatch(failure::isLike);
  }

  private synchronized ExplorationProgress progress() {
    return new ExplorationProgress(
        finished,
        simulatedNanos,
        events,
        System.nanoTime() - startNanos,
        corpus.states(),
        failed,
        findings,
        coverage,
        simulator.givenUpAt());
  }
}
