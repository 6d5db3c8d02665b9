package dev.ordeal.runner.scenario;

import dev.ordeal.harness.TrialPlan;
import dev.ordeal.nemesis.TimedSchedule;
import dev.ordeal.runner.shrink.DeltaDebugging;
import dev.ordeal.workload.TimedOperation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Proposes simpler timed scenarios: with fewer operations, faults, nodes, partitions and clients,
 * less noise and less time.
 *
 * <p>Large parts are removed first: everything after the failure, all operations, whole families of
 * faults, partitions, clients, everything long before the failure; then smaller and smaller parts.
 * A step that would remove more is tried with more seeds, since it makes all later steps cheaper.
 */
final class TimedPasses {
  private static final long MILLI = 1_000_000;
  private static final long SECOND = 1_000 * MILLI;
  private static final List<Long> GRAINS =
      List.of(500 * MILLI, 100 * MILLI, 50 * MILLI, 10 * MILLI, MILLI);
  private static final List<Long> GAPS =
      List.of(0L, 100 * MILLI, 500 * MILLI, SECOND, 2 * SECOND, 5 * SECOND);

  /** The time before the failure to keep, shortest first. */
  private static final List<Long> WINDOWS =
      List.of(SECOND / 2, SECOND, 2 * SECOND, 4 * SECOND, 8 * SECOND);

  /** The number of seeds to try for a step that removes little. */
  private static final int SEEDS = 4;

  private static final int SEEDS_FOR_SOME = 16;
  private static final int SEEDS_FOR_MUCH = 64;
  private static final int SEEDS_FOR_PROGRAMS = 2;

  /** The number of seeds to try for a program in the end, if its scenario is still long. */
  private static final int SEEDS_FOR_PROGRAMS_MAX = 32;

  /** A scenario up to this length can be understood at a glance. */
  private static final int GLANCE_LENGTH = 10;

  private static final Duration SPARE = Duration.ofMillis(500);

  /** A scenario up to this length runs in a millisecond or two, so many more seeds can be tried. */
  private static final int SHORT_LENGTH = 40;

  private static final Duration SHORT_TIME = Duration.ofSeconds(3);
  private static final int SEEDS_FACTOR_IF_SHORT = 16;

  /** The time limit of the checker; a short history needs milliseconds. */
  private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(2);

  private final Shrinker shrinker;
  private final CandidateRunner runner;
  private int seedsForPrograms = SEEDS_FOR_PROGRAMS;

  TimedPasses(Shrinker shrinker, CandidateRunner runner) {
    this.shrinker = shrinker;
    this.runner = runner;
  }

  private Scenario best() {
    return shrinker.best().scenario();
  }

  void run() {
    dropAfterFailure();
    startLater();
    dropEverything();
    int before;
    do {
      before = size();
      shortenEnd();
      dropFaults();
      shrinkCluster();
      dropWholeClients();
      dropEarly();
      dropOperations();
      shrinker.simplifyWorld(each -> keepIfFailing(each, SEEDS_FOR_MUCH));
      dropIdleClients();
      tightenTiming();
    } while ((size() < before || triesMoreSeeds()) && !runner.isExhausted());
    simplifyNames();
    shortenEnd();
  }

  /**
   * Tries more seeds from now on, if the scenario is still long. That helps if the program draws
   * random numbers. It is worth the time only for programs that start in a fraction of a second.
   */
  private boolean triesMoreSeeds() {
    if (best().plan().target().messageProgram().isEmpty()
        || best().length() <= GLANCE_LENGTH
        || seedsForPrograms == SEEDS_FOR_PROGRAMS_MAX) {
      return false;
    }
    seedsForPrograms *= 4;
    return true;
  }

  private int size() {
    TrialPlan plan = best().plan();
    return best().length() * 100
        + plan.nodes()
        + plan.clients()
        + plan.heal().lost().size()
        + plan.environment().settings().size()
        + plan.target().settings().changes().size();
  }

  /** Keeps the candidate if it still fails; tries more seeds the shorter it is. */
  private boolean keepIfFailing(Scenario candidate) {
    double left = (1.0 + candidate.length()) / (1 + best().length());
    return keepIfFailing(
        candidate, left <= 0.5 ? SEEDS_FOR_MUCH : left < 0.9 ? SEEDS_FOR_SOME : SEEDS);
  }

  private boolean keepIfFailing(Scenario candidate, int seeds) {
    if (TimedSchedule.of(candidate.injections()).overlap().isPresent()) {
      // Invalid: without the end of the first fault, two of the same family would overlap.
      return false;
    }
    TrialPlan plan = candidate.plan();
    return shrinker.keepIfFailing(
        affordable(candidate, seeds),
        i ->
            candidate
                .inLineOrder()
                .with(
                    plan.change()
                        .seed(i == 0 ? plan.seed() : i)
                        .checkTimeout(CHECK_TIMEOUT)
                        .plan()));
  }

  private int affordable(Scenario candidate, int seeds) {
    if (candidate.plan().target().simulated().isEmpty()) {
      // A whole program takes a second or more, so rather try more candidates.
      return best().length() > GLANCE_LENGTH && seedsForPrograms > SEEDS_FOR_PROGRAMS
          ? seedsForPrograms
          : Math.min(seeds, SEEDS_FOR_PROGRAMS);
    }
    // A run that includes the final phase takes many times as long.
    return !runner.stopsEarly(shrinker.best())
        ? Math.min(seeds, SEEDS_FOR_SOME)
        : isShort(candidate) ? seeds * SEEDS_FACTOR_IF_SHORT : seeds;
  }

  private static boolean isShort(Scenario scenario) {
    return scenario.length() <= SHORT_LENGTH
        && scenario.plan().timeLimit().compareTo(SHORT_TIME) <= 0;
  }

  /** Keeps the candidate if it is a valid plan and still fails. */
  private boolean keepIfFailing(Supplier<Scenario> supplier, int seeds) {
    Scenario candidate;
    try {
      candidate = supplier.get();
    } catch (IllegalArgumentException e) {
      // For example because a smaller group would have no majority.
      return false;
    }
    return keepIfFailing(candidate, seeds);
  }

  /** Removes all events after the failure; the run until then stays exactly the same. */
  private void dropAfterFailure() {
    long at = shrinker.best().atNanos();
    runner.stopAtTimeLimit(true);
    if (at > best().plan().timeLimit().toNanos()
        && !keepIfFailing(withFaultsEnded(at), SEEDS_FOR_MUCH)) {
      runner.stopAtTimeLimit(false);
    }
    keepIfFailing(FewerEvents.until(best(), at));
  }

  /**
   * Returns the scenario with a longer time limit and all faults ended at the old one. A trial that
   * fails after the heal often fails in this form, too, and then its final phase need not run.
   */
  private Scenario withFaultsEnded(long failedAt) {
    Scenario ended = FewerEvents.endedAt(best(), best().plan().timeLimit().toNanos());
    Duration longer = Duration.ofNanos((failedAt / MILLI + 1) * MILLI).plus(SPARE);
    return ended.with(best().plan().change().timeLimit(longer).plan());
  }

  /** Starts the scenario shortly before the failure: most failures need only the last seconds. */
  private void startLater() {
    long last = lastEventNanos();
    for (long window : WINDOWS) {
      if (window >= last
          || keepIfFailing(EarlierTimes.startingAt(best(), last - window), SEEDS_FOR_MUCH)) {
        return;
      }
    }
  }

  /** Removes all events at once, else all operations, else all faults. */
  private void dropEverything() {
    if (!keepIfFailing(best().with(List.of(), List.of()))
        && !keepIfFailing(best().with(List.of(), best().injections()))) {
      keepIfFailing(best().with(best().operations(), List.of()));
    }
  }

  /** Ends the trial soon after its last event, or else soon after the failure. */
  private void shortenEnd() {
    Duration until = Duration.ofNanos((lastEventNanos() / MILLI + 1) * MILLI).plus(SPARE);
    if (!isShorter(until) || !keepIfFailing(withTimeLimit(until), SEEDS_FOR_SOME)) {

      Duration after =
          Duration.ofNanos((shrinker.best().atNanos() / (100 * MILLI) + 1) * 100 * MILLI);
      if (isShorter(after)) {
        keepIfFailing(withTimeLimit(after), SEEDS);
      }
    }
  }

  private boolean isShorter(Duration until) {
    return until.compareTo(best().plan().timeLimit()) < 0;
  }

  private Scenario withTimeLimit(Duration until) {
    return best().with(best().plan().change().timeLimit(until).plan());
  }

  private long lastEventNanos() {
    long last = 0;
    for (long each : EarlierTimes.times(best())) {
      last = Math.max(last, each);
    }
    return last;
  }

  private void dropFaults() {
    DeltaDebugging.fewest(
        FewerEvents.families(best()),
        left -> keepIfFailing(FewerEvents.withFamilies(best(), left), SEEDS_FOR_SOME));
    DeltaDebugging.fewest(
        FewerEvents.injections(best()),
        left -> keepIfFailing(FewerEvents.withInjections(best(), left)));
    for (int number : FewerEvents.injections(best())) {
      Scenario endless = FewerEvents.withoutEnd(best(), number);
      if (endless.length() < best().length()) {
        keepIfFailing(endless);
      }
    }
    for (int number : FewerEvents.injections(best())) {
      for (String node : best().plan().nodeNames()) {
        Scenario fewer = SmallerCluster.withoutVictim(best(), number, node);
        if (!fewer.injections().equals(best().injections())) {
          keepIfFailing(fewer);
        }
      }
    }
    for (String node : best().plan().heal().lost().keySet()) {
      keepIfFailing(() -> SmallerCluster.withHealed(best(), node), SEEDS_FOR_SOME);
    }
  }

  private void dropOperations() {
    DeltaDebugging.fewest(
        best().operations(), left -> keepIfFailing(best().with(left, best().injections())));
  }

  private void dropWholeClients() {
    DeltaDebugging.fewest(
        FewerEvents.threads(best()), left -> keepIfFailing(FewerEvents.withThreads(best(), left)));
  }

  /** Removes the operations long before the failure. */
  private void dropEarly() {
    long last = lastEventNanos();
    for (long window : WINDOWS) {
      Scenario late = FewerEvents.withOperationsSince(best(), last - window);
      if (late.length() < best().length() && keepIfFailing(late)) {
        return;
      }
    }
  }

  private void shrinkCluster() {
    shrinker.simplifyTarget(each -> keepIfFailing(each, SEEDS_FOR_MUCH));
    while (best().plan().nodes() > 1
        && !best().hasFixedSize()
        && keepIfFailing(() -> SmallerCluster.withoutLastNode(best()), SEEDS_FOR_MUCH)) {}
  }

  /** Moves operations to the first client of each node and removes the clients without any. */
  private void dropIdleClients() {
    int nodes = ScenarioText.clientNodes(best().plan()).size();
    for (TimedOperation each : best().operations()) {
      if (each.thread() >= nodes) {
        List<TimedOperation> first = new ArrayList<>(best().operations());
        first.replaceAll(other ->
            other.equals(each)
                ? new TimedOperation(each.atNanos(), each.thread() % nodes, each.operation())
                : other);
        keepIfFailing(best().with(first, best().injections()));
      }
    }
    int needed =
        Math.max(
            1, best().operations().stream().mapToInt(TimedOperation::thread).max().orElse(0) + 1);
    if (needed < best().plan().clients()) {
      keepIfFailing(best().with(best().plan().change().clients(needed).plan()), SEEDS_FOR_SOME);
    }
  }

  /** Shortens the pauses between events. */
  private void tightenTiming() {
    for (int i = 0; i < EarlierTimes.times(best()).size() && !runner.isExhausted(); i++) {
      List<Long> times = EarlierTimes.times(best());
      long gap = times.get(i) - (i == 0 ? 0 : times.get(i - 1));
      for (long enough : GAPS) {
        if (enough >= gap
            || keepIfFailing(EarlierTimes.earlier(best(), times.get(i), gap - enough))) {
          break;
        }
      }
    }
  }

  /** Rounds times, and gives keys and values short names. */
  private void simplifyNames() {
    for (long grain : GRAINS) {
      if (keepIfFailing(EarlierTimes.rounded(best(), grain), SEEDS_FOR_SOME)) {
        break;
      }
    }
    keepIfFailing(SimpleNames.apply(best()), SEEDS_FOR_SOME);
  }
}
