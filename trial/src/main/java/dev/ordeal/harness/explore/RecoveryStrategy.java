package dev.ordeal.harness.explore;

import dev.ordeal.check.Verdict;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.environment.Environment;
import dev.ordeal.harness.environment.jvm.ImageJava;
import dev.ordeal.harness.environment.sim.SimEnvironment;
import dev.ordeal.harness.recovery.RecoveryResult;
import dev.ordeal.harness.recovery.RecoveryTrials;
import dev.ordeal.harness.recovery.ServiceFault;
import dev.ordeal.harness.runner.SimulatedTrial;
import dev.ordeal.harness.target.Judge;
import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.harness.walk.WalkText;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Searches a stack that ordinary tests judge: it takes the {@link RecoveryTrials} in their order.
 */
public final class RecoveryStrategy implements Strategy {
  private final ExplorationSpace space;
  private final Corpus corpus;
  private final long seed;
  private final RecoveryTrials trials;
  private final Set<RecoveryTrials.Cell> failed = new HashSet<>();
  private final Deque<Integer> repeats = new ArrayDeque<>();
  private final Set<RecoveryTrials.Cell> unclear = new HashSet<>();
  private final RecoveryControl control = new RecoveryControl();
  private int next;

  RecoveryStrategy(ExplorationSpace space, Corpus corpus, long seed) {
    this.space = space;
    this.corpus = corpus;
    this.seed = seed;
    this.trials = trials(space).orElseThrow();
  }

  /** Returns the table of a stack with ordinary tests, or with several kinds of services. */
  public static Optional<RecoveryTrials> trials(ExplorationSpace space) {
    boolean fits =
        space.judge() == Judge.TESTS
            || (ServicesTarget.servicesOf(space.target()).size() > 1
                && space.isPlanned()
                && space.faults().contains(ServiceFault.KILL.fault()));
    return fits
        ? Optional.of(RecoveryTrials.of(space.target(), ServiceFault.needing(askedFaults(space))))
            .filter(all -> !all.cells().isEmpty())
        : Optional.empty();
  }

  /** Returns whether all trials of a search belong to its table. Otherwise walks follow. */
  public static boolean hasOnlyTable(ExplorationSpace space) {
    return space.judge() == Judge.TESTS && trials(space).isPresent();
  }

  /** Returns a trial for each cell, for a search that goes on with walks. */
  public static List<SeedPath> beforeWalks(ExplorationSpace space, long seed) {
    return IntStream.range(
            0, hasOnlyTable(space) ? 0 : trials(space).map(all -> all.cells().size()).orElse(0))
        .mapToObj(number -> new SeedPath(seed, List.of(number), SeedPath.Kind.CELL))
        .toList();
  }

  /** Returns the faults of a trial's plan, which refuses those of links if it has only one node. */
  private static List<String> faults(ExplorationSpace space) {
    return askedFaults(space).stream()
        .filter(
            each ->
                space.size(1) > 1
                    || !List.of(ServiceFault.CUT.fault(), ServiceFault.SLOW.fault()).contains(each))
        .toList();
  }

  private static List<String> askedFaults(ExplorationSpace space) {
    // A target says which faults it survives, and may need a restart after a full disk.
    Predicate<String> isPromised =
        fault ->
            space.judge() == Judge.TESTS
                || !WalkText.FAULTS.contains(fault)
                || (!fault.equals(ServiceFault.FULL_DISK.fault())
                    && space.walkFaults().contains(fault));
    return Stream.of(ServiceFault.values())
        .map(ServiceFault::fault)
        .distinct()
        .filter(isPromised)
        .filter(
            each ->
                space.isGeneral()
                    || space.faults().contains(each)
                    || space.faults().contains(each.split(":", -1)[0]))
        .toList();
  }

  /**
   * Returns whether a path is a cell of a recovery table that needs neither shrinking nor suspects.
   */
  public static boolean isMinimal(ExplorationSpace space, SeedPath path) {
    return path.kind() == SeedPath.Kind.CELL
        && trials(space).filter(all -> all.isMinimal(number(path))).isPresent();
  }

  /**
   * Returns whether a trial is the first outage of something that a Java program needs. Only its
   * own JVM limits its heap.
   */
  static boolean strainsJava(ExplorationSpace space, SeedPath path) {
    return path.kind() == SeedPath.Kind.CELL
        && trials(space)
            .filter(all -> all.round(number(path)) == RecoveryTrials.Round.IDLE)
            .map(all -> all.cell(number(path)))
            .filter(
                cell ->
                    cell.fault() == ServiceFault.OUTAGE
                        && ImageJava.needs(space.target(), cell.service().name()))
            .isPresent();
  }

  /** Returns the number of a path's trial. */
  public static int number(SeedPath path) {
    return path.changes().get(0);
  }

  static TrialPlan plan(ExplorationSpace space, SeedPath path) {

    Environment world =
        new SimEnvironment().with(Map.of(WorldSettings.SHORTCUTS, true)).with(space.world());
    return new WalkParameters(
            space.size(1), faults(space), 1, space.target(), world, path.seed() + number(path), 0)
        .plan(
            space,
            new WalkText(1, faults(space), WalkText.Kind.ROUNDS, 0, OptionalInt.of(number(path))));
  }

  @Override
  public synchronized SeedPath next() {
    return corpus
        .nextEarlier()
        .orElseGet(
            () ->
                new SeedPath(
                    seed,
                    List.of(repeats.isEmpty() ? nextNumber() : repeats.remove()),
                    SeedPath.Kind.CELL));
  }

  /** A cell that has failed gets no further trial, while there are others. */
  private int nextNumber() {
    while (trials.round(next) == RecoveryTrials.Round.UNDISTURBED
        || (failed.contains(trials.cell(next)) && failed.size() < trials.cells().size())) {
      next++;
    }
    return next++;
  }

  @Override
  public Choice trial(SeedPath path) {
    return new Choice(path, path.plan(space), simulator -> plan -> control.run(plan, simulator));
  }

  @Override
  public synchronized void learn(SeedPath path, SimulatedTrial run) {
    if (path.kind() != SeedPath.Kind.CELL
        || trials.round(number(path)) == RecoveryTrials.Round.WITH_ANOTHER) {
      return;
    }
    boolean isUnclear =
        RecoveryResult.in(run.history())
            .filter(result -> result.outcome() == RecoveryResult.Outcome.UNCLEAR)
            .isPresent();
    if (run.verdict().status() == Verdict.Status.INVALID) {
      failed.add(trials.cell(number(path)));
    } else if (isUnclear && unclear.add(trials.cell(number(path)))) {
      repeats.add(trials.undisturbed(number(path)));
    }
  }

  @Override
  public boolean areApart(SeedPath one, SeedPath other) {
    return isMinimal(space, one)
        && isMinimal(space, other)
        && !trials.cell(number(one)).service().equals(trials.cell(number(other)).service());
  }

  @Override
  public int states() {
    return 0;
  }

  @Override
  public boolean isFixed(String setting) {
    return space.world().containsKey(setting);
  }
}
