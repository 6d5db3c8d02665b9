package dev.ordeal.search.explorer;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.Environment;
import dev.ordeal.environments.RealStack;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.environments.simulated.jvm.ImageJava;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.Judge;
import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.recovery.table.Job;
import dev.ordeal.recovery.table.SimulatedRounds;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.RecoveryTrials;
import dev.ordeal.runner.cells.ServiceFault;
import dev.ordeal.runner.owntests.CommandWorkload;
import dev.ordeal.runner.phases.FaultEffects;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioTrial;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.runner.walk.WalkText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Searches a stack that ordinary tests judge: it simulates the trials of its {@link
 * SimulatedRounds}.
 */
public final class RecoveryStrategy implements Strategy {
  private final ExplorationSpace space;
  private final Corpus corpus;
  private final long seed;
  private final RecoveryTrials trials;
  private final SimulatedRounds rounds;

  /** Held while a control runs, so that other threads wait for its result. */
  private final Object controlling = new Object();

  RecoveryStrategy(ExplorationSpace space, Corpus corpus, long seed) {
    this.space = space;
    this.corpus = corpus;
    this.seed = seed;
    this.trials = trials(space).orElseThrow();
    rounds =
        new SimulatedRounds(
            trials, space.workload().settings().get(CommandWorkload.RECOVERY_LIMIT));
  }

  /** Returns the table of a stack with ordinary tests, or with several kinds of services. */
  public static Optional<RecoveryTrials> trials(ExplorationSpace space) {
    boolean fits =
        space.judge() == Judge.TESTS
            || (ServicesTarget.servicesOf(space.target()).size() > 1
                && space.isPlanned()
                && space.faults().contains(ServiceFault.KILL.fault()));
    return fits
        ? Optional.of(
                RecoveryTrials.of(
                    space.target(), ServiceFault.needing(askedFaults(space)), space.faults()))
            .filter(all -> !all.cells().isEmpty() || space.watchesCalls())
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
        .filter(each ->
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
    return ServiceFault.of(RealStack.of(space.target()).filter(RealStack::hasPods).isPresent())
        .map(ServiceFault::fault)
        .distinct()
        .filter(isPromised)
        .filter(each ->
            space.judge() == Judge.TESTS
                || !List.of(ServiceFault.FIRST_START.fault(), ServiceFault.DAY.fault())
                    .contains(each))
        .filter(each ->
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
            .filter(cell ->
                cell.fault() == ServiceFault.OUTAGE
                    && ImageJava.needs(space.target(), cell.service().name()))
            .isPresent();
  }

  /** Returns the number of a path's trial. */
  public static int number(SeedPath path) {
    return path.changes().get(0);
  }

  static TrialPlan plan(ExplorationSpace space, SeedPath path) {

    // A kept disk would skip the first start.
    boolean takesShortcuts = !trials(space).orElseThrow().cell(number(path)).isFirstStart();
    Environment world =
        new SimEnvironment()
            .with(Map.of(WorldSettings.SHORTCUTS, takesShortcuts))
            .with(space.world());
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
        .orElseGet(() -> new SeedPath(seed, List.of(rounds.next()), SeedPath.Kind.CELL));
  }

  @Override
  public Choice trial(SeedPath path) {
    return new Choice(path, path.plan(space), simulator -> plan -> run(path, plan, simulator));
  }

  /**
   * Runs a trial. If its control fails, that run takes its place. A day that cannot be blamed is
   * replaced by a run in which no day passes.
   */
  private SimulatedTrial run(SeedPath path, TrialPlan plan, TrialSimulator simulator)
      throws TrialException {
    SimulatedTrial run = simulator.run(plan);
    Optional<RecoveryResult> result =
        RecoveryResult.in(run.history()).filter(each -> !each.outcome().isUnfit());
    if (result.isPresent() && isDayLikeCut(path, result.get(), plan, simulator)) {
      return run(plan, List.of(new WalkStep.AwaitSuite()), simulator);
    }
    synchronized (controlling) {
      List<Job> jobs = result.map(each -> controlOf(path, each)).orElse(List.of());
      if (jobs.isEmpty()) {
        return run;
      }
      SimulatedTrial control =
          run(plan, jobs.stream().flatMap(job -> job.steps().stream()).toList(), simulator);
      Optional<RecoveryResult> passed =
          RecoveryResult.in(control.history()).filter(each -> each.outcome().isPass());
      passed.ifPresent(each -> jobs.forEach(job -> learn(job, each)));
      return passed.isPresent() ? run : control;
    }
  }

  private static SimulatedTrial run(TrialPlan plan, List<WalkStep> steps, TrialSimulator simulator)
      throws TrialException {
    return ScenarioTrial.run(
        new Scenario(plan, List.of(), List.of(), Optional.empty()).withSteps(steps),
        simulator.reporting(shortcuts -> {}));
  }

  /**
   * Returns whether a day has done only what a cut does too. Since it passes at once, services miss
   * each other's heartbeats, as they would not on a real day.
   */
  private boolean isDayLikeCut(
      SeedPath path, RecoveryResult day, TrialPlan plan, TrialSimulator simulator)
      throws TrialException {
    if (path.kind() != SeedPath.Kind.CELL
        || trials.cell(number(path)).fault() != ServiceFault.DAY
        || !trials.round(number(path)).hasOneFault()
        || day.outcome() != RecoveryResult.Outcome.BROKEN) {
      return false;
    }
    for (List<WalkStep> cut : trials.cuts()) {
      if (RecoveryResult.in(run(plan, cut, simulator).history())
          .filter(each -> each.outcome() == day.outcome() && each.cause().equals(day.cause()))
          .isPresent()) {
        return true;
      }
    }
    return false;
  }

  private synchronized List<Job> controlOf(SeedPath path, RecoveryResult result) {
    return rounds.controlOf(path.kind() == SeedPath.Kind.CELL ? number(path) : 0, result);
  }

  @Override
  public synchronized void learn(SeedPath path, SimulatedTrial run) {
    if (path.kind() == SeedPath.Kind.CELL) {
      // The planner needs only the outcome, and a trial can be invalid without any recovery result.
      (run.verdict().status() == Verdict.Status.INVALID
              ? Optional.of(RecoveryResult.of(RecoveryResult.Outcome.BROKEN, ""))
              : RecoveryResult.in(run.history()).filter(each -> !each.outcome().isUnfit()))
          .ifPresent(
              result -> rounds.learn(number(path), result, FaultEffects.anyIn(run.history())));
    }
  }

  private synchronized void learn(Job control, RecoveryResult result) {
    rounds.passed(control, result);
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
