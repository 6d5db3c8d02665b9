package dev.ordeal.search.explorer;

import dev.ordeal.harness.TrialPlan;
import dev.ordeal.runner.TrialScript;
import dev.ordeal.runner.plan.NemesisText;
import dev.ordeal.runner.walk.Aims;
import dev.ordeal.runner.walk.EventKind;
import dev.ordeal.runner.walk.RoleEvent;
import dev.ordeal.runner.walk.WalkStep.Way;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The pairs of a fault and an event that a search knows, and the choice of a walk's aims among
 * them.
 */
final class EventPlan {
  /** The number of candidate seeds for each walk. */
  private static final int CHOICES = 4_000;

  /** The faults that a walk without a sweep injects at aimed events. */
  private static final int STRIKES = 4;

  /** An event that walks have seen, with statistics for each fault that can be injected there. */
  private static final class Known {
    private final RoleEvent event;
    private final Map<Way, PlanItem> pairs = new EnumMap<>(Way.class);

    /** How often a walk was aimed at each pair. */
    private final Map<Way, Integer> aimed = new EnumMap<>(Way.class);

    /** What each pair is worth to the walk that is being chosen. */
    private final Map<Way, Double> worth = new EnumMap<>(Way.class);

    private boolean inRecovery;
    private int walks;

    Known(RoleEvent event, List<Way> ways) {
      this.event = event;
      ways.stream()
          .filter(way -> Aims.fits(way, event))
          .forEach(way -> pairs.put(way, PlanItem.atEvent(way, event)));
    }

    int urgency() {
      return (event.kind().concernsFile() ? 3 : 1) * (inRecovery ? 2 : 1);
    }
  }

  private final List<Way> ways;
  private final Predicate<PlanItem> isTried;
  private final Map<RoleEvent, Known> known = new LinkedHashMap<>();
  private int walks;

  EventPlan(List<Way> ways, Predicate<PlanItem> isTried) {
    this.ways = ways;
    this.isTried = isTried;
  }

  /** Takes in the events of a trial, and returns the pairs that it has tried. */
  List<PlanItem> learn(List<RoleEvent.Seen> events) {
    List<PlanItem> tried = new ArrayList<>();
    walks += events.isEmpty() ? 0 : 1;
    for (RoleEvent.Seen seen : events) {
      Known entry = known.computeIfAbsent(seen.event(), event -> new Known(event, ways));
      entry.walks++;
      entry.inRecovery |= seen.inRecovery();
      seen.faults().stream()
          .filter(entry.pairs::containsKey)
          .map(entry.pairs::get)
          .forEach(tried::add);
    }
    return tried;
  }

  /** Returns all pairs, the most urgent first. */
  Stream<PlanItem> pairs() {
    return known.values().stream()
        .sorted(Comparator.comparingInt(each -> -each.urgency() * each.walks))
        .flatMap(each -> each.pairs.values().stream());
  }

  /**
   * Returns the mutation of a walk that should try the most.
   *
   * @param isOwn whether a pair is in the share of this shard
   * @param isAvoided whether a fault at an event would only repeat a failure
   */
  SeedPath aim(
      SeedPath path,
      TrialPlan walk,
      boolean sweeps,
      Predicate<PlanItem> isOwn,
      Predicate<EventKind> isAvoided) {
    List<Known> possible =
        known.values().stream().filter(each -> walk.nodes() > 1 || each.event.atLeader()).toList();

    rate(isOwn, isAvoided);
    List<Way> own = NemesisText.walk(walk).orElseThrow().ways(walk.nodes());
    IntFunction<Aims> aimsOf =
        change -> new Aims(TrialScript.nemesisSeed(walk.seed() + change), own);
    int best = 0;
    double most = Double.NEGATIVE_INFINITY;
    for (int change = 0; change < CHOICES; change++) {
      Aims aims = aimsOf.apply(change);
      if (aims.sweeps() == sweeps) {
        double gain = gain(aims, possible);
        if (gain > most) {
          most = gain;
          best = change;
        }
      }
    }
    Aims chosen = aimsOf.apply(best);
    // Other threads then prefer other pairs, and a pair that no walk reaches fades.
    possible.forEach(
        each -> chosen.at(each.event).ifPresent(way -> each.aimed.merge(way, 1, Integer::sum)));
    return best == 0 ? path : path.changed(best);
  }

  /** A kind of event that has had no fault at all is worth the most. */
  private void rate(Predicate<PlanItem> isOwn, Predicate<EventKind> isAvoided) {
    Set<EventKind> struck =
        known.values().stream()
            .filter(each -> each.pairs.values().stream().anyMatch(isTried))
            .map(each -> each.event.kind())
            .collect(Collectors.toSet());
    for (Known entry : known.values()) {
      boolean repeatsFailure = isAvoided.test(entry.event.kind());
      double ifUntried = struck.contains(entry.event.kind()) ? 1 : 30;
      entry.pairs.forEach((way, pair) -> {
        double worth =
            entry.urgency()
                * (isTried.test(pair) ? 0.1 : ifUntried)
                * (isOwn.test(pair) ? 1 : 0.1)
                / (1 + entry.aimed.getOrDefault(way, 0) * chance(entry));
        entry.worth.put(way, repeatsFailure ? -1_000 : worth);
      });
    }
  }

  /** A walk that aims at more than it can strike gets only a share of it. */
  private double gain(Aims aims, List<Known> possible) {
    double gain = 0;
    double strikes = 0;
    for (Known each : possible) {
      Optional<Way> way = aims.at(each.event);
      if (way.isPresent()) {
        strikes += chance(each);
        gain += chance(each) * each.worth.getOrDefault(way.get(), 0.0);
      }
    }
    return gain / Math.max(strikes, aims.sweeps() ? Aims.STRIKES_OF_SWEEP : STRIKES);
  }

  private double chance(Known entry) {
    return (double) entry.walks / walks;
  }
}
