package dev.ordeal.harness.cli;

import dev.ordeal.nemesis.TimedSchedule;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.Shrinker;
import dev.ordeal.search.explorer.BugMatrix;
import dev.ordeal.search.explorer.ExplorationProgress;
import dev.ordeal.search.explorer.FailureStore;
import dev.ordeal.search.explorer.Finding;
import dev.ordeal.search.explorer.ScenarioResult;
import dev.ordeal.search.explorer.SeedPath;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The result tables of {@code explore}, in Markdown so that they can be pasted into documents. */
final class ExploreTable {
  static final String HEAD =
      """
      | bug | workload | fault | caught by | as | seeds | seconds | seed | shrunk to |
      |---|---|---|---|---|---:|---:|---|---:|
      """;

  private ExploreTable() {}

  /** Returns the row of a planted bug, or of the unchanged target. */
  static String row(BugMatrix.Row row) {
    String bug = row.bug().map(each -> each.id()).orElse("none");
    ExplorationProgress progress = row.progress();
    if (!progress.findings().isEmpty()) {
      return row(bug, row.workload(), progress.findings().get(0), row.kept());
    }
    return row.scripted()
        .map(each -> scripted(bug, progress, each))
        .orElseGet(() ->
            String.format(
                Locale.ROOT,
                "| %s | %s | all | not caught | | %d | %.1f | | |%n",
                bug,
                row.workload(),
                progress.seeds(),
                progress.nanos() / 1e9));
  }

  /** Returns the row of a bug that no seed found, only its own scenario. */
  private static String scripted(
      String bug, ExplorationProgress progress, ScenarioResult scripted) {
    Scenario scenario = scripted.kept().scenario().orElseThrow();
    return String.format(
        Locale.ROOT,
        "| %s | %s | %s | %s | %s | more than %d | %.1f | scenario | %d lines |%n",
        bug,
        scenario.plan().workload().name(),
        faults(scenario),
        scripted.catcher().word(),
        scripted.failure().kind(),
        progress.seeds(),
        progress.nanos() / 1e9,
        scenario.lines());
  }

  static String row(
      String bug, String workload, Finding finding, Optional<FailureStore.Kept> kept) {
    Optional<Scenario> scenario = kept.flatMap(FailureStore.Kept::scenario);
    return String.format(
        Locale.ROOT,
        "| %s | %s | %s | %s | %s | %d | %.1f | %s | %s |%n",
        bug,
        workload,
        scenario.map(ExploreTable::faults).orElse("?"),
        finding.catcher().word(),
        kept.flatMap(FailureStore.Kept::shrunk)
            .map(Shrinker.Shrunk::failure)
            .orElse(finding.failure())
            .name(),
        finding.afterSeeds(),
        finding.afterNanos() / 1e9,
        finding.path(),
        scenario.map(each -> each.lines() + " lines").orElse("-"));
  }

  private static String faults(Scenario scenario) {
    String families =
        Stream.concat(
                scenario.injections().stream()
                    .filter(TimedSchedule.Begin.class::isInstance)
                    .map(each -> ((TimedSchedule.Begin) each).injection().family()),
                scenario.steps().stream().flatMap(step -> step.fault().stream()))
            .distinct()
            .collect(Collectors.joining(", "));
    if (!families.isEmpty()) {
      return families;
    }
    boolean isCalm = scenario.plan().environment().settings().containsValue("calm");
    return isCalm || scenario.plan().target().simulated().isEmpty() ? "none" : "noise";
  }

  /** Returns a row of the matrix as JSON. */
  static Map<String, Object> json(BugMatrix.Row row) {
    Map<String, Object> json =
        json(
            row.bug().map(each -> each.id()).orElse("none"),
            row.progress(),
            row.progress().findings(),
            row.kept().stream().toList());
    row.scripted()
        .ifPresent(each -> {
          Map<String, Object> scripted = new LinkedHashMap<>();
          scripted.put("kind", each.failure().kind());
          scripted.put("caughtBy", each.catcher().word());
          scripted.put("words", each.failure().words());
          scripted.put("directory", each.kept().directory().toString());
          json.put("scenario", scripted);
        });
    return json;
  }

  /** Returns a row as JSON. */
  static Map<String, Object> json(
      String bug,
      ExplorationProgress progress,
      List<Finding> findings,
      List<FailureStore.Kept> kept) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("bug", bug);
    json.put("seeds", progress.seeds());
    json.put("seconds", progress.nanos() / 1e9);
    json.put("simulatedSeconds", progress.simulatedNanos() / 1e9);
    json.put("events", progress.events());
    json.put("states", progress.states());
    json.put("failed", progress.failed());
    json.put("walks", progress.coverage().walks());
    json.put("undecided", progress.coverage().undecided());
    json.put(
        "firstUndecided",
        progress.coverage().firstUndecided().stream().map(SeedPath::toString).toList());
    json.put(
        "undecidedReasons",
        progress.coverage().reasons().stream()
            .map(each ->
                new TreeMap<>(
                    Map.of(
                        "reason",
                        each.words(),
                        "seed",
                        each.first().toString(),
                        "trials",
                        each.trials())))
            .toList());
    json.put("lateRecoveries", progress.coverage().lateRecoveries());
    json.put("eventsWithFault", progress.coverage().struck());
    json.put("eventsWithoutFault", progress.coverage().spared());
    progress.newClassesSince().ifPresent(path -> json.put("newClassesSince", path.toString()));
    json.put(
        "findings",
        findings.stream()
            .map(each -> {
              Map<String, Object> finding = new LinkedHashMap<>();
              finding.put("seed", each.path().toString());
              finding.put("kind", each.failure().kind());
              finding.put("cause", each.failure().cause());
              finding.put("caughtBy", each.catcher().word());
              finding.put("afterSeeds", each.afterSeeds());
              finding.put("words", each.failure().words());
              return finding;
            })
            .toList());
    json.put("directories", kept.stream().map(each -> each.directory().toString()).toList());
    return json;
  }
}
