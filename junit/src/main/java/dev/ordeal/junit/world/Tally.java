package dev.ordeal.junit.world;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.environments.simulated.jvm.SdkAssertions;
import dev.ordeal.history.Event;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.walk.StepText;
import dev.ordeal.runner.walk.Trigger;
import dev.ordeal.search.explorer.SeedPath;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sums up a test's passing runs: their moments, faults and assertions. */
final class Tally {
  static final String WHY_IDLE =
      "faults of the network act only on traffic between nodes, and spare the links to the test";

  private final List<String> calm = new ArrayList<>();
  private final List<String> troubled = new ArrayList<>();
  private final Set<String> kinds = new HashSet<>();
  private final Map<String, Integer> faults = new TreeMap<>();
  private final SortedMap<String, Boolean> reached = new TreeMap<>();
  private final Set<String> notes = new LinkedHashSet<>();
  private final List<Trigger> ofStarts = new ArrayList<>();
  private final Map<String, List<TestFault>> allowed = new TreeMap<>();
  private int seeds;
  private int mutations;
  private int varied;
  private int idle;
  private int survived;
  private int excused;
  private boolean excuses;

  void add(SeedPath path, SimulatedTrial run) {
    mutations += path.changes().isEmpty() || path.kind() == SeedPath.Kind.RACES ? 0 : 1;
    varied += TestOutcome.texts(run.history(), TestOutcome.SET).isEmpty() ? 0 : 1;
    for (Event event : TestOutcome.completed(run.history(), TestOutcome.ALLOW)) {
      List<TestFault> harms =
          Stream.of(event.operation().key().split(",", -1)).map(TestFault::new).toList();
      ((List<?>) event.operation().value())
          .forEach(node -> allowed.putIfAbsent(node.toString(), harms));
    }
    List<String> moments = calm.isEmpty() ? calm : troubled;
    for (String moment : run.course().eventKinds()) {
      if (TestFault.READER.trigger(moment) instanceof Trigger.AtEvent at
          && Sends.isOfFirstStart(at)) {
        if (seeds == 0 && allowed.containsKey(at.node())) {
          ofStarts.add(at);
        }
      } else if (kinds.add(kind(moment))) {
        moments.add(moment);
      }
    }
    List<String> idleLines = TestOutcome.texts(run.history(), TestOutcome.IDLE);
    idle += idleLines.size();
    survived +=
        run.course().steps().stream()
                .anyMatch(step ->
                    !idleLines.contains(step.line())
                        && !Sends.isOfFirstStart(TestFault.read(step.line())))
            ? 1
            : 0;
    excuses |= !TestOutcome.completed(run.history(), TestOutcome.EXCUSE).isEmpty();
    run.course().steps().stream()
        .filter(step -> !idleLines.contains(step.line()))
        .forEach(step ->
            faults.merge(TestFault.of(TestFault.read(step.line())).word(), 1, Integer::sum));
    for (Event event : TestOutcome.completed(run.history(), TestOutcome.SOMETIMES)) {
      reached.merge(
          event.operation().key(), (Boolean) event.operation().value(), Boolean::logicalOr);
    }
    TestOutcome.texts(run.history(), TestOutcome.NOTES).forEach(this::note);
    seeds++;
  }

  /** Returns a moment without its count or time. */
  static String kind(String moment) {
    return moment.replaceFirst("[\\d.]+s?$", "");
  }

  /** Draws a fault for the first start of a node that the test lets faults hit later. */
  Optional<String> faultAtFirstStart(long seed) {
    return ofStarts.isEmpty()
        ? Optional.empty()
        : Optional.of(
            StepText.of(
                new IncidentDraw(seed, 0, new Sends(node -> node), ofStarts, List.of())
                    .atFirstStart(allowed::get)));
  }

  void note(String sentence) {
    notes.add("Note: " + sentence);
  }

  void warn(String sentence) {
    notes.add("Warning: " + sentence);
  }

  /** Returns how many faults could reach nothing. */
  int idle() {
    return idle;
  }

  void addExcused() {
    excused++;
  }

  /** Returns how many runs an excused error has ended. */
  int excused() {
    return excused;
  }

  /**
   * Returns a fault that a client without retries survives, if the test excuses errors and has
   * survived none.
   */
  Optional<String> mildFault() {
    return allowed.entrySet().stream()
        .filter(each -> excuses && lacksFaults() && each.getValue().contains(TestFault.PAUSE))
        .map(each -> "at 0s: pause " + each.getKey() + " for 0.2s")
        .findFirst();
  }

  int seeds() {
    return seeds;
  }

  List<String> calm() {
    return List.copyOf(calm);
  }

  List<String> troubled() {
    return List.copyOf(troubled);
  }

  /** Returns whether the test has allowed faults, and none has reached anything. */
  boolean lacksFaults() {
    return !calm.isEmpty() && (excuses ? survived == 0 : faults.isEmpty());
  }

  String words(long firstSeed) {
    int all = faults.values().stream().mapToInt(Integer::intValue).sum();
    String each =
        faults.entrySet().stream()
            .map(count -> count.getValue() + " " + count.getKey())
            .collect(Collectors.joining(", ", ": ", "."));
    List<String> lines = new ArrayList<>();
    lines.add(
        "Passed %s from %s on, with %s"
            .formatted(
                Phrases.count(seeds, "seed"),
                firstSeed,
                all == 0
                    ? "no fault of the search: the test allows none."
                    : Phrases.count(all, "fault") + each));
    if (mutations + varied > 0) {
      lines.add(
          "Of these runs, %s mutated an earlier one, and %s had drawn settings."
              .formatted(mutations, varied));
    }
    if (excuses) {
      lines.add(
          "Of %s with a fault, %s reached the end of the test, and an excused error ended %s."
              .formatted(Phrases.count(survived + excused, "run"), survived, excused));
    }
    if (idle > 0) {
      lines.add(
          "Note: %s more could reach nothing: %s."
              .formatted(Phrases.count(idle, "fault"), WHY_IDLE));
    }
    lines.addAll(notes);
    lines.addAll(SdkAssertions.inWords(reached));
    return String.join("\n", lines);
  }
}
