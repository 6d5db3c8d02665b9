package dev.ordeal.search.explorer;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.TrialException;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.RunOutcome;
import dev.ordeal.workload.settings.Durations;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Searches for failures: runs simulated trials with different parameters on all cores until enough
 * kinds of failure are found or a limit is reached.
 */
public final class Explorer {
  private static final long PROGRESS_MILLIS = 1_000;

  private static final long OTHER_KIND_NANOS = 15_000_000_000L;

  /**
   * The limits of an exploration.
   *
   * @param firstSeed decides the fresh seeds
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

  private final Strategy strategy;
  private final Bounds bounds;
  private final TrialSimulator simulator;
  private final long startNanos = System.nanoTime();
  private final List<Finding> findings = new ArrayList<>();
  private Coverage coverage = Coverage.NONE;

  /** The new failures that are being repeated. */
  private final List<Failure> pending = new ArrayList<>();

  private final PostponedStalls stalls = new PostponedStalls();

  /** The trials whose failure may be another bug than the finding that it looks like. */
  private final Set<SeedPath> lookAlikes = new HashSet<>();

  /** The trials that the strategy has learned from, and that have not been counted yet. */
  private final Set<SeedPath> learned = new HashSet<>();

  private SearchListener trialListener = SearchListener.NONE;
  private Predicate<ExplorationProgress> isEnough = progress -> false;
  private BiPredicate<SeedPath, Failure> isWanted = (path, failure) -> true;
  private Shortcuts shortcuts = new Shortcuts();
  private BooleanSupplier concludes = () -> true;
  private Optional<Duration> cutOff = Optional.empty();
  private SearchRunner runner;
  private BooleanSupplier isOver = () -> false;
  private Confirmations waits = new Confirmations(Durations.LONGEST);

  /** When all postponed stalls are due; empty if none is postponed. */
  private Optional<Duration> lastPart = Optional.empty();

  private int working;
  private boolean isStopped;

  private int openComparisons;
  private volatile long longestTrialNanos;
  private long started;
  private long finished;
  private long failed;
  private long simulatedNanos;
  private long events;
  private TrialException harnessFailure;
  private IllegalStateException crash;

  /** Prepares an exploration that runs its trials with this simulator. */
  public Explorer(ExplorationSpace space, Bounds bounds, Corpus corpus, TrialSimulator simulator) {
    this(
        RecoveryStrategy.hasOnlyTable(space)
            ? new RecoveryStrategy(space, corpus, bounds.firstSeed())
            : new ClusterStrategy(space, corpus, bounds),
        bounds,
        simulator);
  }

  /** Prepares a search with any strategy. */
  public Explorer(Strategy strategy, Bounds bounds, TrialSimulator simulator) {
    this.strategy = strategy;
    this.bounds = bounds;
    this.simulator = simulator;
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

  /** Tells a listener of each failure when it is seen. */
  public Explorer telling(SearchListener listener) {
    trialListener = listener;
    return this;
  }

  /**
   * Makes the exploration a part of a search with these shortcuts. If one is turned off before
   * there is a finding, the exploration stops, and the caller {@link Shortcuts#beginsAgain}.
   *
   * @param concludes asked at the end whether the search would pass now, and so needs a comparison
   */
  public Explorer taking(Shortcuts shared, BooleanSupplier concludes) {
    this.shortcuts = shared;
    this.concludes = concludes;
    return until(now -> now.findings().isEmpty() && shared.isOutdated());
  }

  /**
   * Aborts even the first trial, and the comparisons that a pass needs, after this time. Without it
   * they run to their end. The caller must then ask {@link #hasCheckedShortcuts}.
   */
  public Explorer endingWithin(Duration time) {
    cutOff = Optional.of(time);
    return this;
  }

  /**
   * Leaves stalls unconfirmed once waiting for them has taken this time of each thread. Other
   * failures are always repeated.
   */
  public Explorer confirmingWithin(Duration time) {
    waits = new Confirmations(time.multipliedBy(bounds.threads()));
    return this;
  }

  /**
   * Spends at most a third of a search of this length on waiting out stalls. A stall waits until
   * the search has run long enough to afford it, or until that last third.
   */
  public Explorer postponingStallsWithin(Duration time) {
    Duration part = time.dividedBy(PostponedStalls.PARTS);
    lastPart = Optional.of(time.minus(part));
    return confirmingWithin(part);
  }

  /** Aborts the running trials once this holds, as at the time limit. */
  public Explorer abortingOnce(BooleanSupplier isOver) {
    this.isOver = isOver;
    return this;
  }

  /** Returns how long an average thread has repeated suspects. */
  public Duration timeOfRepeats() {
    return runner.timeOfRepeats().dividedBy(bounds.threads());
  }

  /** Returns whether each shortcut that the trials used was compared with a run without it. */
  public synchronized boolean hasCheckedShortcuts() {
    return openComparisons == 0 && !shortcuts.hasUnchecked();
  }

  static boolean hasBothKinds(ExplorationProgress progress) {
    boolean other = progress.findings().stream().anyMatch(each -> !each.failure().isWrongAnswer());
    return progress.findings().stream()
        .filter(each -> each.failure().isLasting())
        .anyMatch(each -> other || progress.nanos() - each.afterNanos() > OTHER_KIND_NANOS);
  }

  /** Explores, as {@link #run(ExplorationSpace, Bounds, Consumer)} does. */
  public ExplorationProgress run(Consumer<ExplorationProgress> listener)
      throws TrialException, InterruptedException {
    runner =
        new SearchRunner(
            new ShortcutCheck(shortcuts, simulator, strategy::isFixed, strategy::isAbandoned),
            waits);
    working = bounds.threads();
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
          if (isOverdue()) {
            runner.abortAll();
          } else if (cutsOff()) {
            runner.abort();
          } else if (hasEnough() || !waits.hasTimeLeft()) {
            runner.abortWaiting();
          }
        }
      }
    } catch (InterruptedException e) {
      stop();
      runner.abortAll();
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

  /** The first trial may go on after the time is up, or the exploration would have no result. */
  private synchronized boolean cutsOff() {
    return isOverdue()
        || isOver.getAsBoolean()
        || (finished > 0 && elapsedNanos() > bounds.time().toNanos());
  }

  private boolean isOverdue() {
    return cutOff.filter(time -> elapsedNanos() > time.toNanos()).isPresent();
  }

  /** A comparison takes as long as several trials, so it should begin in the first half. */
  private synchronized boolean mustCompareNow() {
    return cutOff
        .filter(time -> elapsedNanos() + longestTrialNanos > time.toNanos() / 2)
        .isPresent();
  }

  private long elapsedNanos() {
    return System.nanoTime() - startNanos;
  }

  private synchronized void stop() {
    isStopped = true;
  }

  private void work() {
    SeedPath path = null;
    try {
      while (more()) {
        path = strategy.next();
        Strategy.Choice trial = strategy.trial(path);
        attempt(() -> runTrial(trial));
        attempt(() -> waitOut(this::isDue));
        attempt(() -> compare(shortcuts::due));
      }
      attempt(() -> waitOut(any -> true));
      if (isLastWithoutFinding() && concludes.getAsBoolean()) {
        attempt(this::compareLast);
      }
    } catch (RuntimeException | Error e) {
      // If the thread just ended, the exploration would report "nothing found".
      crashed(path, e);
    }
  }

  private void runTrial(Strategy.Choice trial)
      throws TrialException, IOException, InterruptedException {
    if (strategy.isTentative(trial) && !runner.serves(trial.plan())) {
      trialListener.note(trial.path(), strategy.giveUp());
      synchronized (this) {
        started--;
      }
      return;
    }
    SeedPath path = trial.path();
    FirstRun first = runner.run(trial, seen -> isToReport(trial, seen), trialListener);
    if (SimEnvironment.runsJavaPrograms(trial.plan().target())) {
      took(path, first.time());
    }
    if (first.seen().failure().isPresent() && trialListener.mayBeAnotherBug(path, first.seen())) {
      synchronized (this) {
        lookAlikes.add(path);
      }
    }
    if (canPostpone(first)) {
      postpone(first);
    } else {
      settle(trial, first.confirmation().run());
    }
  }

  private void took(SeedPath path, Duration time) {
    strategy.took(path, time);
    synchronized (this) {
      longestTrialNanos = Math.max(longestTrialNanos, time.toNanos());
    }
  }

  /** A probe or a cell that stalls decides how the search goes on. */
  private boolean canPostpone(FirstRun first) {
    SeedPath.Kind kind = first.trial().path().kind();
    return lastPart.isPresent()
        && first.seen().isStall()
        && kind != SeedPath.Kind.PROBE
        && kind != SeedPath.Kind.CELL
        && SimEnvironment.runsJavaPrograms(first.trial().plan().target())
        && !runner.isExcused(first.trial(), first.seen());
  }

  /** The strategy learns at once, so that its choices do not depend on when the wait is due. */
  private void postpone(FirstRun stalled) {
    SeedPath path = stalled.trial().path();
    if (isToReport(stalled.trial(), stalled.seen())) {
      trialListener.suspected(path, stalled.seen());
    }
    synchronized (this) {
      strategy.learn(path, stalled.seen().run().orElseThrow());
      learned.add(path);
    }
    stalls.add(stalled);
  }

  private boolean isDue(FirstRun stalled) {
    Duration elapsed = Duration.ofNanos(elapsedNanos());
    return elapsed.plusNanos(longestTrialNanos).compareTo(lastPart.orElseThrow()) >= 0
        || !isToReport(stalled.trial(), stalled.seen())
        || PostponedStalls.isEarned(stalled, waits.spent(), elapsed.multipliedBy(bounds.threads()));
  }

  private void waitOut(Predicate<FirstRun> isDue)
      throws TrialException, IOException, InterruptedException {
    for (Optional<FirstRun> next = stalls.take(isDue);
        next.isPresent();
        next = stalls.take(isDue)) {
      FirstRun stalled = next.get();
      boolean isTooLate =
          (isBroken() || hasEnough() || cutsOff()) && isToReport(stalled.trial(), stalled.seen());
      settle(
          stalled.trial(),
          isTooLate ? SearchRunner.notAwaited(stalled.seen()) : stalled.confirmation().run());
    }
  }

  private synchronized boolean isLastWithoutFinding() {
    return --working == 0 && findings.isEmpty();
  }

  private boolean isToReport(Strategy.Choice trial, RunOutcome seen) {
    return seen.failure().filter(failure -> isNew(trial.path(), failure)).isPresent()
        && !trialListener.isKnown(seen);
  }

  /** Counts a trial, and reports its failure if that is new. */
  private void settle(Strategy.Choice trial, RunOutcome unconfirmed)
      throws TrialException, IOException, InterruptedException {
    SeedPath path = trial.path();
    RunOutcome seen =
        unconfirmed.failure().filter(failure -> isNew(path, failure)).isPresent()
            ? runner.waitedOut(trial, unconfirmed, trialListener)
            : unconfirmed;
    if (!isToReport(trial, seen) || !claim(path, seen.failure().orElseThrow())) {
      done(path, seen, /* isRepeated= */ false);
      return;
    }
    try {
      if (trialListener
          .seen(path, seen)
          .filter(stored -> stored.verdict().status() == Verdict.Status.VALID)
          .isPresent()) {
        trialListener.note(path, "the trial does not repeat from its seed");
      }
      done(path, seen, /* isRepeated= */ true);
    } finally {
      release(seen.failure().orElseThrow());
    }
  }

  private void compareLast() throws TrialException, IOException, InterruptedException {
    if (compare(shortcuts::last) && progress().findings().isEmpty()) {
      compareLast();
    }
  }

  /** Runs an earlier trial without shortcuts, and returns whether there was one. */
  private boolean compare(Supplier<Optional<Sample>> choice)
      throws TrialException, IOException, InterruptedException {
    boolean isNeeded;
    Optional<Sample> sample;
    synchronized (this) {
      isNeeded = shortcuts.hasUnchecked() && findings.isEmpty();
      if (isBroken() || (isNeeded ? isOverdue() : cutsOff())) {
        return false;
      }
      sample = isNeeded && mustCompareNow() ? shortcuts.cheapest() : choice.get();
      if (sample.isEmpty()) {
        return false;
      }
      openComparisons += isNeeded ? 1 : 0;
    }
    RunOutcome exact = runner.compare(sample.get(), isNeeded, trialListener);
    synchronized (this) {
      openComparisons -= isNeeded ? 1 : 0;
    }
    if (exact.failure().filter(each -> !sample.get().outcome().shows(each)).isPresent()) {
      if (exact.isStall() && isToReport(sample.get().trial(), exact)) {
        trialListener.suspected(sample.get().trial().path(), exact);
      }
      settle(sample.get().trial(), exact);
    }
    return true;
  }

  private interface Step {
    void take() throws TrialException, IOException, InterruptedException;
  }

  private void attempt(Step step) {
    try {
      step.take();
    } catch (TrialException e) {
      brokeOff(e);
    } catch (IOException | InterruptedException e) {
      brokeOff(new TrialException(TrialException.Kind.FAILED, e.getMessage(), e));
    }
  }

  private synchronized boolean hasEnough() {
    return findings.size() >= bounds.stopAfter() || isEnough.test(progress());
  }

  private synchronized boolean isBroken() {
    return harnessFailure != null || crash != null || isStopped;
  }

  private synchronized boolean more() {
    boolean more =
        !isBroken()
            && started < bounds.seeds()
            && !hasEnough()
            && elapsedNanos() < bounds.time().toNanos();
    started += more ? 1 : 0;
    return more;
  }

  private synchronized void done(SeedPath path, RunOutcome outcome, boolean isRepeated) {
    finished++;
    trialListener.ended(path, outcome);
    outcome
        .run()
        .ifPresent(run -> {
          if (!learned.remove(path)) {
            strategy.learn(path, run);
          }
          events += run.trace().events();
          simulatedNanos += run.endedAtNanos();
          coverage = coverage.with(path, outcome.plan(), run);
        });

    if (outcome.failure().isPresent()) {
      failed++;
      Failure failure = outcome.failure().get();
      if (isRepeated && isNew(path, failure)) {
        Finding.Catcher catcher =
            outcome.run().map(Finding.Catcher::of).orElse(Finding.Catcher.INVARIANT);
        findings.add(
            new Finding(
                path,
                failure,
                catcher,
                finished,
                elapsedNanos(),
                shortcuts.newClassesSince().isEmpty()));
      }
    }
  }

  private synchronized void brokeOff(TrialException e) {
    if (!cutsOff() || e.kind() != TrialException.Kind.INTERRUPTED) {
      harnessFailure = e;
    }
  }

  private synchronized void crashed(SeedPath path, Throwable e) {
    String where = path == null ? "before its first seed" : "at seed " + path;
    crash = new IllegalStateException("the harness failed " + where + ": " + e, e);
  }

  /**
   * Returns whether this thread is to repeat a failure. If another one is repeating its like, this
   * waits for the result.
   */
  private synchronized boolean claim(SeedPath path, Failure failure) throws InterruptedException {
    while (pending.stream().anyMatch(failure::isLike)) {
      wait();
    }
    return isNew(path, failure) && pending.add(failure);
  }

  private synchronized void release(Failure failure) {
    pending.remove(failure);
    notifyAll();
  }

  private synchronized boolean isNew(SeedPath path, Failure failure) {
    return isWanted.test(path, failure)
        && findings.stream()
            .noneMatch(each -> failure.isLike(each.failure()) && !areApart(path, each.path()));
  }

  private boolean areApart(SeedPath path, SeedPath found) {
    return strategy.areApart(path, found) || (lookAlikes.contains(path) && !path.equals(found));
  }

  private synchronized ExplorationProgress progress() {
    return new ExplorationProgress(
        finished,
        simulatedNanos,
        events,
        elapsedNanos(),
        strategy.states(),
        failed,
        findings,
        coverage,
        shortcuts.newClassesSince());
  }
}
