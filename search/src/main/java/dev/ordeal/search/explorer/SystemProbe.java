package dev.ordeal.search.explorer;

import dev.ordeal.environments.Liveness;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.scenario.RunOutcome;
import dev.ordeal.runner.walk.WalkText;
import dev.ordeal.workload.settings.Durations;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The trial with which a search of Java programs gets to know its system. It has the default
 * settings, and takes the nodes out one by one.
 */
public record SystemProbe(SeedPath path, RunOutcome outcome) {
  /**
   * A loss counts as survived if the other nodes take a write within this time, unless the user
   * allows more.
   */
  private static final Duration FAILOVER = Duration.ofSeconds(60);

  /** A second probe waits this long, before the search concludes that no loss is survived. */
  private static final Duration SLOW_FAILOVER = Duration.ofMinutes(5);

  private static final Duration ABORT_EVERY = Duration.ofMillis(200);

  private static final long SEED = 1;
  private static final long SEED_OF_SECOND = 2;

  /** Ten times what a walk gets, since the cost of the system is not known yet. */
  private static final long STEPS = 30_000_000;

  /** Returns whether a search in this space begins with a probe. */
  public static boolean fits(ExplorationSpace space) {
    return space.isOfJavaPrograms() && !space.walkFaults().isEmpty() && !isSkipped(space);
  }

  /**
   * Test commands make no writes to probe with. And the start that showed the roles of a stack is
   * enough if it has no leader to look for and no majority to keep.
   */
  static boolean isSkipped(ExplorationSpace space) {
    return space.hasTestCommands()
        || TargetAbilities.of(space.target())
            .find(ServicesTarget.class)
            .filter(stack -> stack.servingNodes().size() == 1)
            .map(ServicesTarget::nodesOfRoles)
            .filter(roles -> roles.size() > 1 && roles.stream().allMatch(nodes -> nodes.size() < 3))
            .isPresent();
  }

  /** Runs it. All searches of a space use the same seeds, so that they agree on what they learn. */
  public static SystemProbe run(ExplorationSpace space, TrialSimulator simulator)
      throws TrialException {
    return run(space, simulator, new Shortcuts());
  }

  /** The same for a search with these shortcuts, which must not be why it learns nothing. */
  public static SystemProbe run(
      ExplorationSpace space, TrialSimulator simulator, Shortcuts shortcuts) throws TrialException {
    return run(space, runner(space, simulator, shortcuts));
  }

  private static SystemProbe run(ExplorationSpace space, SearchRunner runner)
      throws TrialException {
    SystemProbe first = run(space, SEED, runner);
    boolean mayBeSlow =
        first.failed().isEmpty()
            && first.profile().filter(profile -> !profile.fatal().isEmpty()).isPresent()
            && Liveness.DEFAULT.with(space.world()).survives(space.target()).isEmpty();
    return mayBeSlow ? run(space, SEED_OF_SECOND, runner) : first;
  }

  private static SystemProbe run(ExplorationSpace space, long seed, SearchRunner runner)
      throws TrialException {
    SeedPath path = new SeedPath(seed, List.of(), SeedPath.Kind.PROBE);

    return new SystemProbe(
        path,
        runner
            .run(
                new Strategy.Choice(path, path.plan(space)),
                seen -> !seen.hasSteps(),
                SearchListener.NONE)
            .confirmation()
            .run());
  }

  /** Runs it, and returns nothing if it had to be aborted after this time. */
  public static Optional<SystemProbe> within(
      Duration time, ExplorationSpace space, TrialSimulator simulator, Shortcuts shortcuts)
      throws TrialException {
    SearchRunner runner = runner(space, simulator, shortcuts);
    long begun = System.nanoTime();
    ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    // An abort between two runs hits nothing, so it is repeated.
    Future<?> aborting =
        timer.scheduleWithFixedDelay(
            runner::abortAll, time.toNanos(), ABORT_EVERY.toNanos(), TimeUnit.NANOSECONDS);
    try {
      return Optional.of(run(space, runner));
    } catch (TrialException e) {
      if (e.kind() != TrialException.Kind.INTERRUPTED
          || System.nanoTime() - begun < time.toNanos()) {
        throw e;
      }
      return Optional.empty();
    } finally {
      aborting.cancel(false);
      timer.shutdown();
    }
  }

  private static SearchRunner runner(
      ExplorationSpace space, TrialSimulator simulator, Shortcuts shortcuts) {
    return new SearchRunner(
        new ShortcutCheck(shortcuts, simulator, space.world()::containsKey, any -> false),
        new Confirmations(Durations.LONGEST));
  }

  static TrialPlan plan(ExplorationSpace space, long seed) {
    boolean isPromised = TargetAbilities.of(space.target()).promisesMajority();
    List<String> ways =
        Stream.of("kill", "partition", "pause", "power")
            .filter(space.walkFaults()::contains)
            .limit(isPromised ? 1 : 2)
            .toList();
    // The probe must be the same trial before and after the search has learned from it.
    Map<String, Object> world = new TreeMap<>(space.world());
    world.put(WorldSettings.STEPS, STEPS);
    world.putIfAbsent(WorldSettings.SHORTCUTS, true);
    world.remove(Liveness.SERVING.name());
    Duration failover = seed == SEED_OF_SECOND ? SLOW_FAILOVER : FAILOVER;
    if (Liveness.DEFAULT.with(world).failoverNanos() < failover.toNanos()) {
      world.put(Liveness.FAILOVER.name(), Durations.text(failover));
    }
    world.put(Liveness.SURVIVES.name(), isPromised ? "as-promised" : "all-but-one");
    int nodes = space.size(3);
    return new WalkParameters(
            nodes, ways, 1, space.target(1, nodes), new SimEnvironment().with(world), seed, 0)
        .plan(space, WalkText.endless(WalkText.Kind.PROBE, ways));
  }

  /** Returns what it has shown; empty if the cluster never got as far as a fault. */
  public Optional<SystemProfile> profile() {
    return outcome
        .run()
        .filter(run -> !run.course().steps().isEmpty())
        .map(run -> SystemProfile.of(outcome.plan(), run));
  }

  /** Returns the space with the settings that the probe has learned. */
  public ExplorationSpace applyTo(ExplorationSpace space) {
    return profile().map(learned -> learned.applyTo(space)).orElse(space);
  }

  /** Returns its own trial if that has failed, for the search to run first. */
  public List<SeedPath> failed() {
    return outcome.failure().isPresent() ? List.of(path) : List.of();
  }
}
