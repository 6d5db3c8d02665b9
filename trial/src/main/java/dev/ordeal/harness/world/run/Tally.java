package dev.ordeal.harness.world.run;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.harness.environment.jvm.SdkAssertions;
import dev.ordeal.harness.runner.SimulatedTrial;
import dev.ordeal.harness.walk.StepText;
import dev.ordeal.history.Event;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Sums up a test's passing runs: their moments, faults and assertions. */
final class Tally {
  private final List<String> calm = new ArrayList<>();
  private final List<String> troubled = new ArrayList<>();
  private final Set<String> kinds = new HashSet<>();
  private final Map<String, Integer> faults = new TreeMap<>();
  private final SortedMap<String, Boolean> reached = new TreeMap<>();
  private final Set<String> notes = new LinkedHashSet<>();
  private int seeds;

  void add(SimulatedTrial run) {
    List<String> moments = calm.isEmpty() ? calm : troubled;
    for (String moment : run.course().eventKinds()) {
      if (kinds.add(moment.replaceFirst("[\\d.]+s?$", ""))) {
        moments.add(moment);
      }
    }
    run.course()
        .steps()
        .forEach(
            step ->
                faults.merge(
                    StepText.of(TestFault.read(step.line()).action()).split(" ", 2)[0],
                    1,
                    Integer::sum));
    for (Event event : TestOutcome.completed(run.history(), TestOutcome.SOMETIMES)) {
      reached.merge(
          event.operation().key(), (Boolean) event.operation().value(), Boolean::logicalOr);
    }
    TestOutcome.texts(run.history(), TestOutcome.NOTES).forEach(this::note);
    seeds++;
  }

  void note(String sentence) {
    notes.add("Note: " + sentence);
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

  /** Returns whether the test has allowed faults, and none has landed. */
  boolean lacksFaults() {
    return !calm.isEmpty() && faults.isEmpty();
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
    lines.addAll(notes);
    lines.addAll(SdkAssertions.inWords(reached));
    return String.join("\n", lines);
  }
}
