package dev.ordeal.harness.serve;

import dev.ordeal.report.RunConfiguration;
import dev.ordeal.report.RunSummary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the settings in which runs of the same name differ. */
final class RunDifferences {
  private static final int SETTINGS_MAX = 4;

  /**
   * Facts to leave out: the list of runs has columns for the first four, and the last repeats the
   * target's version.
   */
  private static final Set<String> SHOWN_ANYWAY =
      Set.of("Target", "Environment", "Workload", "Nemesis", "Target: version");

  private final Map<String, String> words = new HashMap<>();

  RunDifferences(List<RunSummary> runs) {
    runs.stream()
        .collect(Collectors.groupingBy(run -> run.run().trialName()))
        .values()
        .forEach(this::compare);
  }

  private void compare(List<RunSummary> runs) {
    List<Map<String, String>> all =
        runs.stream().map(run -> RunConfiguration.read(run.run()).facts()).toList();
    List<Map<String, String>> known = all.stream().filter(each -> !each.isEmpty()).toList();
    Set<String> names = new LinkedHashSet<>();
    known.forEach(facts -> names.addAll(facts.keySet()));
    names.removeAll(SHOWN_ANYWAY);
    names.removeIf(name ->
        known.stream().allMatch(each -> Objects.equals(each.get(name), known.get(0).get(name))));
    List<String> ordered = new ArrayList<>(names);
    ordered.sort(Comparator.comparing(name -> !name.startsWith("Target")));
    for (int i = 0; i < runs.size(); i++) {
      Map<String, String> own = all.get(i);
      List<String> settings =
          ordered.stream()
              .filter(own::containsKey)
              .map(name -> name + " " + own.get(name))
              .toList();
      words.put(
          runs.get(i).id(),
          settings.stream().limit(SETTINGS_MAX).collect(Collectors.joining(" · "))
              + (settings.size() > SETTINGS_MAX ? " · …" : ""));
    }
  }

  /** Returns a run's differing settings with their values, the target's first; may be empty. */
  String of(RunSummary run) {
    return words.getOrDefault(run.id(), "");
  }
}
