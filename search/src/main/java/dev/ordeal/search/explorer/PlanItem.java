package dev.ordeal.search.explorer;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.environments.simulated.jvm.Races;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.history.History;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.runner.plan.NemesisText;
import dev.ordeal.runner.walk.EventKind;
import dev.ordeal.runner.walk.RoleEvent;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.runner.walk.WalkText;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Something that a search is to try at least once.
 *
 * @param key identifies it in a stored plan and decides its shard, so it must never change
 * @param words describe it to the user
 */
record PlanItem(Sort sort, String key, String words) {
  /** The sorts, from the most urgent. */
  enum Sort {
    TRIAL(12),
    FAULT(3),
    SETTING(1),
    EVENT(0);
    final int weight;

    Sort(int weight) {
      this.weight = weight;
    }
  }

  static final PlanItem SINGLE_NODE = nodes(1);
  static final PlanItem TIMED =
      new PlanItem(Sort.TRIAL, "trial/timed", "timed faults under steady load");
  static final PlanItem SWITCHES =
      new PlanItem(Sort.SETTING, "trial/switches", "preempted threads");
  static final PlanItem LARGE_LOAD = load(WalkParameters.LARGE_LOAD);

  static PlanItem nodes(int count) {
    return new PlanItem(
        Sort.TRIAL, "trial/nodes/" + count, "a walk of " + Phrases.count(count, "node"));
  }

  static PlanItem load(int writes) {
    return new PlanItem(
        Sort.TRIAL, "trial/load/" + writes, "a burst of " + Phrases.count(writes, "write"));
  }

  static PlanItem atEvent(WalkStep.Way way, RoleEvent event) {
    EventKind kind = event.kind();
    String key =
        String.join(
            "/",
            "event",
            way.fault(),
            event.atLeader() ? "leader" : "follower",
            kind.after() ? "after" : "before",
            kind.action().name().toLowerCase(Locale.ROOT),
            Secrets.masked(kind.pattern()));
    return new PlanItem(Sort.EVENT, key, way.fault() + " " + Secrets.masked(event.words()));
  }

  /** The key of a fault or a setting is its form on the command line. */
  private static PlanItem named(Sort sort, String name) {
    return new PlanItem(sort, name, name);
  }

  /** Returns all that a trial has drawn. */
  static Set<PlanItem> of(SeedPath path, TrialPlan plan, ExplorationSpace space) {
    Set<PlanItem> items = new LinkedHashSet<>();
    if (path.walks()) {
      WalkText walk = NemesisText.walk(plan).orElseThrow();
      items.add(nodes(plan.nodes()));
      walk.faults().forEach(fault -> items.add(named(Sort.FAULT, fault)));
      if (walk.load() > 0) {
        items.add(load(walk.load()));
      }
    } else if (!plan.nemesis().faults().isEmpty()) {
      items.add(TIMED);
    }
    if (path.kind() == SeedPath.Kind.RACES) {
      items.add(SWITCHES);
    }
    space.drawnSettings(plan).stream()
        .filter(each -> !each.startsWith(Races.LOOKING + "="))
        .forEach(each -> items.add(named(Sort.SETTING, Secrets.masked(each))));
    return items;
  }

  /** Returns whether a walk that drew this has got as far as doing it. */
  boolean isIn(List<WalkStep> steps, History history) {
    if (equals(LARGE_LOAD)) {
      return history.events().size() > 2 * WalkParameters.LARGE_LOAD;
    }
    if (sort != Sort.FAULT) {
      return true;
    }
    // A scenario does not keep the shape of a partition.
    return key.startsWith("partition:")
        ? steps.stream()
            .anyMatch(step ->
                step instanceof WalkStep.Inject any
                    && key.startsWith(any.injection().family() + ":"))
        : steps.stream()
            .flatMap(step -> step.fault().stream())
            .anyMatch(fault -> (fault + ":").startsWith(key + ":"));
  }
}
