package dev.ordeal.search;

import dev.ordeal.environments.simulated.jvm.SdkAssertions;
import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.nemesis.ActionFault;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.report.search.Connection;
import dev.ordeal.report.search.Tried;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.owntests.CommandChecker;
import dev.ordeal.runner.phases.FaultEffects;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.search.explorer.Coverage;
import dev.ordeal.search.explorer.ExplorationProgress;
import dev.ordeal.search.explorer.FailureStore;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Sums up what the trials of a search try. Thread-safe. */
final class TrialCounts {
  static final String NO_COMPARISON =
      "The time ran out before a trial was repeated without the simulator's shortcuts, which a pass needs.";

  /** Faults interrupt many actions, so a few failures mean nothing. */
  private static final int FAILURES_OF_BROKEN = 5;

  private final SortedMap<String, Long> faults = new TreeMap<>();
  private final List<Tried.Point> curve = new ArrayList<>();
  private final SortedMap<String, Long> unconfirmed = new TreeMap<>();
  private final Set<String> confirmed = new HashSet<>();
  private final SortedMap<String, Boolean> reached = new TreeMap<>();
  private final Set<Connection> connections = new LinkedHashSet<>();
  private boolean hadFault;
  private Tried tried = Tried.NOTHING;

  synchronized void add(SimulatedTrial run) {
    connections.addAll(run.course().connections());
    hadFault = hadFault || FaultEffects.anyIn(run.history());
    CommandChecker.reached(run.history())
        .forEach((name, held) -> reached.merge(name, held, Boolean::logicalOr));
    for (Event event : run.history().events()) {
      addAction(event);
      if (event.isNemesis()
          && event.type() == EventType.INVOKE
          && event.operation().f().startsWith("start-")
          && event.operation().value() instanceof Map<?, ?> value) {
        faults.merge(
            value.get("fault") + (value.get("kind") instanceof String kind ? ":" + kind : ""),
            1L,
            Long::sum);
      }
    }
  }

  private void addAction(Event event) {
    if (event.isNemesis()
        && event.operation().f().equals("start-" + ActionFault.FAMILY)
        && event.operation().value() instanceof Map<?, ?> value
        && value.get("evidence") instanceof Map<?, ?> evidence) {
      String name = String.valueOf(value.get("what")).split(":", 2)[0];
      if (Evidence.Status.INSTALLED.word().equals(evidence.get("status"))) {
        confirmed.add(name);
      } else {
        unconfirmed.merge(name, 1L, Long::sum);
      }
    }
  }

  /** Returns a sentence for each action that was tried in vain in the whole search. */
  synchronized List<String> brokenActions() {
    return unconfirmed.entrySet().stream()
        .filter(each -> !confirmed.contains(each.getKey()) && each.getValue() >= FAILURES_OF_BROKEN)
        .map(each ->
            "The action '%s' failed in all %s tries, so it was not tested."
                .formatted(each.getKey(), each.getValue()))
        .toList();
  }

  /** Returns a line for each assertion or test command that had to succeed in some trial. */
  synchronized List<String> neverReached() {
    return SdkAssertions.neverReached(reached);
  }

  /**
   * Counts the trials that passed as undecided if no fault took effect in any trial.
   *
   * @param command repeats the search
   * @return the reason, if it applies to any trial
   */
  synchronized Optional<String> requireFault(String command) {
    long passed = tried.trials() - tried.failed() - tried.undecided();
    return undecide(hadFault ? 0 : passed, "No fault took effect in the whole search.", command);
  }

  /** Counts all trials as undecided, since a shortcut may have hidden a failure in each. */
  synchronized Optional<String> lackComparison(String command) {
    return undecide(tried.trials() - tried.undecided(), NO_COMPARISON, command);
  }

  /** Counts all trials as undecided, since the stack has started in none. */
  synchronized void lackStart(String why, String command) {
    tried =
        new Tried(
            tried.trials(),
            0,
            tried.faults(),
            tried.struck(),
            tried.spared(),
            List.of(new Tried.Reason(why, tried.trials(), command)),
            tried.curves());
  }

  private Optional<String> undecide(long trials, String why, String command) {
    if (trials <= 0) {
      return Optional.empty();
    }
    List<Tried.Reason> reasons = new ArrayList<>(tried.reasons());
    reasons.add(new Tried.Reason(why, trials, command));
    tried =
        new Tried(
            tried.trials(),
            tried.failed(),
            tried.faults(),
            tried.struck(),
            tried.spared(),
            reasons,
            tried.curves());
    return Optional.of(why);
  }

  synchronized List<Connection> connections() {
    return List.copyOf(connections);
  }

  synchronized boolean hasUpgraded() {
    return faults.keySet().stream()
        .anyMatch(fault ->
            fault.endsWith(":" + ActionFault.UPGRADE) || fault.equals(WalkStep.Recreate.WORD));
  }

  synchronized void update(ExplorationProgress progress, FailureStore store) {
    Coverage coverage = progress.coverage();
    // A struck kind counts as an event, and as a fault at it.
    int behaviours = progress.states() + 2 * coverage.struck().size() + coverage.spared().size();
    int last = curve.size() - 1;
    if (last > 0 && curve.get(last).behaviours() == curve.get(last - 1).behaviours()) {
      curve.remove(last);
    }
    curve.add(new Tried.Point(progress.nanos() / 1_000_000, behaviours));
    tried =
        new Tried(
            progress.seeds(),
            progress.failed(),
            new TreeMap<>(faults),
            masked(coverage.struck()),
            masked(coverage.spared()),
            coverage.reasons().stream()
                .map(each ->
                    new Tried.Reason(
                        Secrets.masked(each.words()), each.trials(), store.command(each.first())))
                .toList(),
            List.of(List.copyOf(curve)));
  }

  private static SortedSet<String> masked(Set<String> kinds) {
    return kinds.stream().map(Secrets::masked).collect(Collectors.toCollection(TreeSet::new));
  }

  synchronized Tried tried() {
    return tried;
  }
}
