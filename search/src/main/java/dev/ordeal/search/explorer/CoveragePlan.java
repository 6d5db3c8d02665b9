package dev.ordeal.search.explorer;

import dev.ordeal.check.Verdict;
import dev.ordeal.check.explain.Phrases;
import dev.ordeal.environments.simulated.jvm.LaunchCheck;
import dev.ordeal.environments.simulated.jvm.Races;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.plan.NemesisText;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.runner.walk.WalkText;
import dev.ordeal.search.explorer.Turns.Turn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Chooses the trials of a search of programs by what it has not tried. It only picks among seeds,
 * so each trial replays without it. Thread-safe.
 */
public final class CoveragePlan {
  /** The number of candidate walks. The plan also draws a quarter as many timed trials. */
  private static final int WAITING = 128;

  /**
   * How far a search is.
   *
   * @param next a few of the items that it has not tried, the most urgent first
   */
  public record Status(int tried, int known, List<String> next) {
    public int percent() {
      return 100 * tried / Math.max(1, known);
    }

    public String words() {
      return "The search has tried %s of the %s items of its plan (%s %%). "
              .formatted(Phrases.number(tried), Phrases.number(known), percent())
          + (next.isEmpty()
              ? "More time would try them in other combinations."
              : "Next: " + String.join("; ", next) + ".");
    }
  }

  private record Candidate(SeedPath path, TrialPlan plan, Set<PlanItem> items) {}

  private final ExplorationSpace space;
  private final Function<SeedPath.Kind, SeedPath> seeds;
  private final List<Candidate> waiting = new ArrayList<>();

  /** The items that are no events, and how many trials were given each. */
  private final Map<PlanItem, Integer> given = new LinkedHashMap<>();

  private final Set<String> tried = new HashSet<>();
  private final EventPlan events;
  private final RepeatedFailures failures = new RepeatedFailures();
  private final WalkLengths lengths = new WalkLengths();
  private final Turns turns = new Turns();
  private final CostlyTrials costly = new CostlyTrials();
  private final Map<SeedPath, Turn> running = new HashMap<>();
  private Predicate<PlanItem> isOwn = item -> true;
  private boolean hasSingleNode = true;
  private boolean hasRunSingleNode;

  CoveragePlan(ExplorationSpace space, Function<SeedPath.Kind, SeedPath> seeds) {
    this.space = space;
    this.seeds = seeds;
    this.events =
        new EventPlan(new WalkText(1, space.walkFaults()).ways(space.size(3)), this::isTried);
    if (!space.world().containsKey(Races.LOOKING)
        && (JdkCheck.hosts(space) || !LaunchCheck.isOfLinuxPrograms(space.target()))) {
      given.put(PlanItem.SWITCHES, 0);
    }
  }

  /** Goes on after earlier searches, as one of several shards; the first has the number 1. */
  public synchronized void resume(Collection<String> earlier, int shard, int shards) {
    tried.addAll(earlier);
    isOwn = item -> Math.floorMod(item.key().hashCode(), shards) == shard - 1;
  }

  /** Returns the keys of the tried items, which a later search passes to {@link #resume}. */
  public synchronized Set<String> tried() {
    return Set.copyOf(tried);
  }

  private boolean isTried(PlanItem item) {
    return tried.contains(item.key());
  }

  public synchronized Status status() {
    List<PlanItem> all =
        Stream.concat(
                given.keySet().stream().sorted(Comparator.comparing(PlanItem::sort)),
                events.pairs())
            .toList();
    List<String> left = all.stream().filter(each -> !isTried(each)).map(PlanItem::words).toList();
    return new Status(all.size() - left.size(), all.size(), left.stream().limit(3).toList());
  }

  /** Notes the real time of a trial. */
  public synchronized void took(SeedPath path, Duration time) {
    boolean isCheap =
        path.kind() != SeedPath.Kind.PROBE && path.plan(space).nodes() < space.size(3);
    lengths.took(path, isCheap, time);
    costly.took(path, time);
  }

  synchronized boolean hasRunSingleNode() {
    return hasRunSingleNode;
  }

  synchronized void dropSingleNode() {
    hasSingleNode = false;
    given.remove(PlanItem.SINGLE_NODE);
    waiting.removeIf(each -> each.items.contains(PlanItem.SINGLE_NODE));
  }

  synchronized SeedPath next(Explorer.Bounds bounds) {
    refill();
    Turn turn = turns.take(each -> each != Turn.SWITCHES || areCostlyDue(bounds));
    Optional<Candidate> found =
        bounds.seeds() == 1 ? Optional.of(waiting.get(0)) : choose(turn, bounds);
    if (found.isEmpty()) {
      return next(bounds);
    }
    Candidate chosen = found.get();
    waiting.removeIf(each -> each.path.equals(chosen.path));
    chosen.items.forEach(item -> given.merge(item, 1, Integer::sum));
    SeedPath path =
        !chosen.path.walks() || turn == Turn.ELECTIONS || bounds.seeds() == 1
            ? chosen.path
            : aimed(chosen, turn, bounds);
    running.put(path, turn);
    if (turn == Turn.SWITCHES || chosen.items.contains(PlanItem.LARGE_LOAD)) {
      costly.chose(path);
    }
    return path;
  }

  private boolean areCostlyDue(Explorer.Bounds bounds) {
    return costly.areDue(WalkLengths.isCounted(bounds));
  }

  private SeedPath aimed(Candidate chosen, Turn turn, Explorer.Bounds bounds) {
    SeedPath path =
        chosen.path.kind() == SeedPath.Kind.WALK && turn != Turn.SINGLE_NODE
            ? new SeedPath(chosen.path.seed(), List.of(), lengths.next(bounds, chosen.plan.nodes()))
            : chosen.path;
    return events.aim(
        path,
        path.plan(space),
        turn == Turn.UNTRIED || chosen.plan.nodes() == 1,
        isOwn,
        failures::need);
  }

  /** Returns nothing if the search has no such trial, or cannot afford one. */
  private Optional<Candidate> choose(Turn turn, Explorer.Bounds bounds) {
    // A failure cannot be avoided if every walk has what it needs, such as a fixed cluster size.
    boolean canAvoid =
        waiting.stream().anyMatch(each -> each.path.walks() && !failures.areLikelyWith(each.items));
    Predicate<Candidate> fits =
        each -> isAffordable(each, bounds) && !(canAvoid && failures.areLikelyWith(each.items));
    Stream<Candidate> candidates =
        switch (turn) {
          case USUAL -> walks().filter(this::isUsual);
          case ELECTIONS ->
              hasElections() && lengths.next(bounds, space.size(3)) == SeedPath.Kind.WALK
                  ? fresh(SeedPath.Kind.ELECTIONS).filter(each -> each.plan.nodes() > 1)
                  : Stream.empty();
          case UNTRIED ->
              waiting.stream()
                  .sorted(
                      Comparator.comparingDouble(this::gain)
                          .thenComparing(each -> each.path.walks())
                          .reversed());
          case SINGLE_NODE ->
              hasRunSingleNode && space.size(3) > 1
                  ? walks().filter(each -> each.plan.nodes() == 1)
                  : Stream.empty();
          case ANY_WALK -> walks();
          case SWITCHES ->
              given.containsKey(PlanItem.SWITCHES) ? fresh(SeedPath.Kind.RACES) : Stream.empty();
          case TIMED -> waiting.stream().filter(each -> !each.path.walks());
        };
    Optional<Candidate> first = candidates.filter(fits).findFirst();
    // Seeds that are passed over for good must not fill the list.
    waiting.stream()
        .filter(each -> each.path.walks())
        .filter(each -> areCostlyDue(bounds) || !each.items.contains(PlanItem.LARGE_LOAD))
        .filter(fits.negate())
        .findFirst()
        .ifPresent(waiting::remove);
    // This turn always has a trial, so that the choice ends.
    return turn == Turn.ANY_WALK ? first.or(() -> walks().findFirst()) : first;
  }

  private boolean isAffordable(Candidate trial, Explorer.Bounds bounds) {
    return trial.path.walks()
        ? !trial.items.contains(PlanItem.LARGE_LOAD)
            || (areCostlyDue(bounds) && lengths.affordable(bounds) >= 60)
        : !lengths.areTooSlow(bounds);
  }

  /**
   * Test commands do not show which node leads, and actions that the user asks for get every walk.
   */
  private boolean hasElections() {
    return !space.hasTestCommands()
        && space.namedActions().isEmpty()
        && space.target().upgraded().isEmpty()
        && space.target().groups(space.target().nodeNames(space.size(3))).stream()
            .anyMatch(group -> group.size() > 2);
  }

  private boolean isUsual(Candidate trial) {
    return trial.plan.nodes() == space.size(3)
        && trial.plan.workload().name().equals(space.workload().name())
        && NemesisText.walk(trial.plan)
            .filter(
                walk -> walk.load() == 0 && walk.faults().stream().noneMatch(WalkText::isPartial))
            .isPresent();
  }

  /**
   * Returns the weight of a trial's untried items for its cost. An item that trials fail to get to
   * counts ever less.
   */
  private double gain(Candidate trial) {
    double weight =
        trial.items.stream()
            .filter(item -> !isTried(item) && given.get(item) < 4)
            .mapToDouble(item ->
                item.sort().weight * (isOwn.test(item) ? 1 : 0.3) / Math.pow(4, given.get(item)))
            .sum();
    double length =
        trial.path.walks()
            ? (trial.items.contains(PlanItem.LARGE_LOAD) ? 10 : 1)
            : trial.plan.timeLimit().toSeconds() / 30.0;
    return weight / (length * (trial.plan.nodes() + 3));
  }

  private void refill() {
    while (waiting.stream().filter(each -> each.path.walks()).count() < WAITING) {
      waiting.add(draw(SeedPath.Kind.WALK));
    }
    while (!space.onlyWalks() && waiting.size() < WAITING + WAITING / 4) {
      waiting.add(draw(SeedPath.Kind.TIMED));
    }
  }

  private Stream<Candidate> walks() {
    return Stream.concat(
        waiting.stream().filter(each -> each.path.walks()), fresh(SeedPath.Kind.WALK));
  }

  private Stream<Candidate> fresh(SeedPath.Kind kind) {
    return Stream.generate(() -> draw(kind)).limit(WAITING);
  }

  private Candidate draw(SeedPath.Kind kind) {
    SeedPath path = seeds.apply(kind);
    TrialPlan plan = path.plan(space);
    Set<PlanItem> items = PlanItem.of(path, plan, space);
    if (!hasSingleNode && items.contains(PlanItem.SINGLE_NODE)) {
      return draw(kind);
    }
    items.forEach(item -> given.putIfAbsent(item, 0));
    return new Candidate(path, plan, items);
  }

  /** Notes what a restart costs. */
  public synchronized void learn(SystemProbe probe) {
    lengths.learn(probe.outcome());
  }

  /** A trial without a verdict has tried nothing. */
  synchronized void learn(SeedPath path, SimulatedTrial run) {
    Optional.ofNullable(running.remove(path))
        .ifPresent(turn -> turns.ended(turn, run.trace().events()));
    costly.tookSteps(path, run.trace().events());
    TrialPlan plan = path.plan(space);
    List<WalkStep> steps =
        path.walks() ? Scenario.ofWalk(plan, run.course(), Optional.empty()).steps() : List.of();
    Set<PlanItem> done = PlanItem.of(path, plan, space);
    done.removeIf(item -> !item.isIn(steps, run.history()));
    hasRunSingleNode |= plan.nodes() == 1;
    List<PlanItem> pairs = events.learn(run.course().events());
    if (run.verdict().status() != Verdict.Status.UNKNOWN) {
      Stream.concat(done.stream(), pairs.stream()).map(PlanItem::key).forEach(tried::add);
    }
    failures.add(Failure.of(run), done, run.course().struckKinds());
  }
}
