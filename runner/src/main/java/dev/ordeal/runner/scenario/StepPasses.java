package dev.ordeal.runner.scenario;

import dev.ordeal.check.Verdict;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.plan.NemesisText;
import dev.ordeal.runner.shrink.DeltaDebugging;
import dev.ordeal.runner.walk.CommandLines;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.runner.walk.WalkText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * Proposes simpler walks. Steps wait for the cluster, so most can be removed without a change to
 * the others. What does shift is who wins an election, so a candidate is also tried in variants:
 * with another seed, and with the names of the nodes permuted.
 */
final class StepPasses {
  /** A scenario up to this length can be understood at a glance. */
  private static final int GLANCE_LENGTH = 12;

  private static final int VARIANTS_MAX = 16;

  /** If this many variants pass, the skipped range probably has a step that the failure needs. */
  private static final int WORTH_MAX = 4;

  /** Starting a cluster and the final reads cost about as much as this many steps. */
  private static final int FIXED_STEPS = 6;

  private final Shrinker shrinker;
  private final CandidateRunner runner;

  /** How many steps of the best scenario precede the last write of the key that goes wrong. */
  private OptionalInt beforeWrite = OptionalInt.empty();

  /** Whether a run has shown the failure before its last step, and not only in the final reads. */
  private boolean wasSeenMidway;

  private int variants = 1;

  StepPasses(Shrinker shrinker, CandidateRunner runner) {
    this.shrinker = shrinker;
    this.runner = runner;
  }

  private Scenario best() {
    return shrinker.best().scenario();
  }

  private int length() {
    return best().steps().size();
  }

  void run() {
    SwitchPasses switches = new SwitchPasses(shrinker);
    if (!keepLastRounds()) {
      dropAfterFailure();
    }
    for (boolean isFirst = true; !runner.isExhausted(); isFirst = false) {
      Scenario before = best();
      dropOperations();
      simplifyData();
      if (isFirst || length() > GLANCE_LENGTH) {
        dropMany();
      } else {
        drops(best().steps());
      }
      dropNodes();
      // Settings go first, because changing one invalidates the cache of passed candidates.
      if (length() <= GLANCE_LENGTH) {
        shrinker.simplifySettings(this::fails);
      }
      switches.dropMost();
      dropPairs();
      dropSingles();
      switches.drop();
      switches.widen();
      shrinker.simplifySettings(this::fails);
      if (best().equals(before)) {
        if (length() <= GLANCE_LENGTH || variants == VARIANTS_MAX) {
          break;
        }
        variants *= 2;
      }
    }
    simplifySteps();
  }

  /**
   * Tries the last rounds before the failure on their own, twice as many each time, if the walk is
   * a long one. Any other candidate would cost almost as much as the whole walk.
   */
  private boolean keepLastRounds() {
    RunOutcome failed = shrinker.best().outcome();
    if (NemesisText.walk(failed.plan())
        .filter(walk -> walk.kind() == WalkText.Kind.LONG)
        .isEmpty()) {
      return false;
    }
    List<WalkStep> steps =
        best().steps().stream()
            .limit(begunBy(failed.run().orElseThrow(), shrinker.best().atNanos()))
            .toList();
    int[] ends =
        IntStream.range(0, steps.size())
            .filter(i -> steps.get(i) instanceof WalkStep.Back)
            .toArray();
    for (int rounds = 2; 2 * rounds <= ends.length; rounds *= 2) {
      if (drops(FewerSteps.skipping(steps, 0, ends[ends.length - rounds - 1] + 1))) {
        return true;
      }
    }
    return false;
  }

  private void dropMany() {
    // If the failing write is known, drop the beginning first: that makes the other runs short.
    boolean startsLater = wasSeenMidway && startLater();
    // Only damaged data can go unnoticed for long.
    if (!wasSeenMidway || shrinker.best().failure().isLasting()) {
      endSooner();
    }
    if (!startsLater) {
      startLater();
    }
    if (!drops(FewerSteps.withFewerOperations(best().steps()))) {
      drops(best().steps());
    }
    dropKinds();
    // With fewer nodes, all further candidates cost less.
    dropNodes();
    skipRanges();
  }

  /**
   * Finds a short failing prefix by binary search. A prefix runs exactly as before, and the final
   * reads after it find damage that the full walk noticed much later. The last few steps are left
   * for later, when a candidate costs less.
   */
  private void endSooner() {
    // Without the write that goes wrong, a prefix would need another failure.
    for (int passes = Math.max(0, beforeWrite.orElse(0));
        passes + 1 + length() / GLANCE_LENGTH < length(); ) {
      int middle = (passes + length()) / 2;
      passes = fails(best().steps().subList(0, middle)) ? passes : middle;
    }
  }

  /**
   * Skips ever shorter ranges of steps. The steps after a range run with the same faults in force.
   */
  private void skipRanges() {
    for (int size = length() / 3; size > 1; size = Math.min(size * 2 / 3, length() / 3)) {
      for (int to = length(); to > 1; to = Math.min(to - size, length())) {
        skips(Math.max(0, to - size), to);
      }
    }
  }

  /**
   * Skips a range. The steps before it run exactly as they did. Those after it may act on other
   * nodes, above all on those that are out already, which saves the steps between the two.
   */
  private boolean skips(int from, int to) {
    Scenario whole = best();
    if (from == 0 || to == length()) {
      return drops(FewerSteps.skipping(whole.steps(), from, to));
    }
    List<Scenario> fewer =
        IntStream.range(0, 2 * whole.plan().nodeNames().size())
            .mapToObj(number ->
                FewerSteps.spliced(
                    whole.steps().subList(0, from),
                    ScenarioVariants.permuted(whole, number).steps(),
                    to))
            .filter(steps -> steps.size() < length())
            .distinct()
            .sorted(Comparator.comparingInt(List::size))
            .map(whole::withSteps)
            .toList();
    return !fewer.isEmpty() && fails(fewer, tries(fewer.get(0).steps().size()));
  }

  private boolean drops(List<WalkStep> steps) {
    List<WalkStep> fewer = FewerSteps.tidy(steps);
    return fewer.size() < length() && fails(List.of(best().withSteps(fewer)), tries(fewer.size()));
  }

  /** The shorter a candidate is, the more it gains and the less it costs, so it gets more tries. */
  private int tries(int length) {
    int worth = 4 * (length() - length) / (length + FIXED_STEPS);
    return variants * Math.max(1, Math.min(worth, WORTH_MAX));
  }

  /** Drops the timed operations. Without any, the steps drive the clients. */
  private void dropOperations() {
    if (!best().hasTimedOperations()) {
      return;
    }
    TrialPlan plan = best().plan().change().clients(2 * best().plan().nodeNames().size()).plan();
    if (!fails(best().with(plan).with(List.of(), List.of()).withSteps(best().steps()))) {
      DeltaDebugging.fewest(
          best().operations(), left -> !left.isEmpty() && fails(best().with(left, List.of())));
    }
  }

  private void simplifyData() {
    if (!SimplerData.used(best()).isEmpty()) {
      fails(SimplerData.named(best().steps(), shrinker.best().outcome().run().orElseThrow()));
      fails(SimplerData.withKills(best().steps()));
      SimplerData.used(best()).forEach(setting -> fails(SimplerData.without(best(), setting)));
    }
  }

  private void dropSingles() {
    for (int i = length() - 1; i >= 0; i = Math.min(i, length()) - 1) {
      List<WalkStep> fewer = new ArrayList<>(best().steps());
      fewer.remove(i);
      fails(fewer);
    }
  }

  /**
   * Drops the first steps, but for the faults that are still in force after them. What goes wrong
   * with a key mostly begins shortly before it is written.
   */
  private boolean startLater() {
    int latest = beforeWrite.orElse(length() - FIXED_STEPS);
    for (int earlier = 0; earlier < latest - 2; earlier += 3 + earlier / 2) {
      if (skips(0, latest - earlier)) {
        return true;
      }
    }
    return false;
  }

  /** Drops all steps of a kind at once. */
  private void dropKinds() {
    List<List<Class<? extends WalkStep>>> kinds =
        List.of(
            List.of(WalkStep.Slow.class, WalkStep.Fast.class),
            List.of(WalkStep.Inject.class),
            List.of(WalkStep.Load.class),
            List.of(WalkStep.Operate.class),
            List.of(WalkStep.Maintain.class),
            List.of(WalkStep.Read.class),
            List.of(WalkStep.Send.class, WalkStep.AwaitRead.class),
            List.of(WalkStep.Wait.class, WalkStep.PauseClients.class));
    for (List<Class<? extends WalkStep>> kind : kinds) {
      drops(best().steps().stream().filter(step -> !kind.contains(step.getClass())).toList());
    }
  }

  /** Drops a fault together with its end. */
  private void dropPairs() {
    for (int i = length() - 1; i >= 0; i--) {
      for (String node : i < length() ? best().steps().get(i).nodes() : List.<String>of()) {
        if (i < length() && fails(FewerSteps.withoutVictim(best().steps(), i, node))) {
          break;
        }
      }
    }
  }

  /** Drops two nodes, so that a majority is as large a share as before. */
  private void dropNodes() {
    List<String> nodes = best().plan().nodeNames();
    if (nodes.size() < 5
        || new StepForm(best()).isPinned()
        || best().plan().target().nodeNames(nodes.size() - 2).equals(nodes)) {
      return;
    }
    for (int one = nodes.size() - 1; one > 0; one--) {
      for (int other = one - 1; other >= 0; other--) {
        List<String> left = new ArrayList<>(nodes);
        left.removeAll(List.of(nodes.get(one), nodes.get(other)));
        TrialPlan plan = best().plan().change().nodes(left.size()).clients(2 * left.size()).plan();
        if (fails(
            best()
                .with(plan)
                .withSteps(
                    FewerSteps.tidy(FewerSteps.on(best().steps(), left, plan.nodeNames()))))) {
          return;
        }
      }
    }
  }

  /** Prefers a kill to a power failure, and a fault at any time to one at an event. */
  private void simplifySteps() {
    variants = 1;
    for (int i = 0; i < length(); i++) {
      for (WalkStep simpler : FewerSteps.simpler(best().steps().get(i))) {
        List<WalkStep> steps = new ArrayList<>(best().steps());
        steps.set(i, simpler);
        if (fails(steps)) {
          break;
        }
      }
    }
  }

  private boolean fails(List<WalkStep> steps) {
    return fails(best().withSteps(steps));
  }

  private boolean fails(Scenario candidate) {
    return fails(List.of(candidate), variants);
  }

  private boolean fails(List<Scenario> proposed, int tries) {
    List<Scenario> candidates =
        proposed.stream()
            .map(SimplerData::withinWorkload)
            .flatMap(each -> withFirstAndLast(each).stream())
            .toList();
    if (candidates.isEmpty()) {
      return false;
    }
    Scenario candidate = candidates.get(0);
    if (candidate.equals(best()) || candidate.isTimed()) {
      return false;
    }
    boolean fails =
        shrinker.keepIfFailing(
            tries, i -> i < candidates.size() ? candidates.get(i) : variant(candidate, i));
    if (fails) {
      dropAfterFailure();
    }
    return fails;
  }

  /** Keeps the test commands that set up and check; empty if the candidate then saves nothing. */
  private Optional<Scenario> withFirstAndLast(Scenario candidate) {
    List<WalkStep> steps = CommandLines.withFirstAndLast(candidate.steps(), best().steps());
    return steps.equals(candidate.steps())
        ? Optional.of(candidate)
        : Optional.of(candidate.withSteps(steps)).filter(any -> steps.size() < length());
  }

  private static Scenario variant(Scenario scenario, int number) {
    return ScenarioVariants.permuted(ScenarioVariants.seeded(scenario, number), number);
  }

  private void dropAfterFailure() {
    SimulatedTrial run = shrinker.best().outcome().run().orElseThrow();
    long failedAt = shrinker.best().atNanos();
    beforeWrite =
        lastWrite(run, failedAt).stream()
            .mapToInt(write -> begunBy(run, write.time()) - 1)
            .findFirst();
    int needed = begunBy(run, failedAt);
    if (needed < length()) {
      wasSeenMidway = true;
      fails(best().steps().subList(0, needed));
    }
  }

  private static int begunBy(SimulatedTrial run, long nanos) {
    return (int) run.course().steps().stream().filter(step -> step.atNanos() <= nanos).count();
  }

  private static Optional<Event> lastWrite(SimulatedTrial run, long failedAt) {
    if (!(run.verdict() instanceof Verdict.Invalid invalid) || invalid.counterexample() == null) {
      return Optional.empty();
    }
    String key = invalid.counterexample().key();
    return run.history().events().stream()
        .filter(event -> event.type() == EventType.OK && event.time() < failedAt)
        .filter(event -> key != null && key.equals(event.operation().key()))
        .filter(event -> !event.operation().f().equals("read"))
        .reduce((earlier, later) -> later);
  }
}
