package dev.ordeal.harness.nightly;

import dev.ordeal.report.RunDirectory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of a nightly run, finished or so far.
 *
 * @param plan the planned trials
 * @param command the command line that repeats it
 * @param directory the directory of its pages and files
 * @param started when it began
 * @param wallNanos how long it took, in real time
 * @param outcomes the outcome of every planned trial, in order
 * @param performanceRegressions the metrics that got worse than in earlier runs
 * @param fixedRegressions descriptions of the regressions that were removed because they pass
 * @param otherShardRegressions descriptions of the regressions that other shards repeat
 * @param notes remarks for the reader, such as files that could not be read
 * @param comparedConfigurations the settings of the configurations that could be compared with
 *     earlier runs
 * @param interrupted whether it was interrupted
 */
public record NightResult(
    NightPlan plan,
    String command,
    RunDirectory directory,
    Instant started,
    long wallNanos,
    List<TrialOutcome> outcomes,
    List<PerformanceRegression> performanceRegressions,
    List<String> fixedRegressions,
    List<String> otherShardRegressions,
    List<String> notes,
    Set<String> comparedConfigurations,
    boolean interrupted,
    List<SearchOutcome> searches) {

  /** Copies the lists. */
  public NightResult {
    outcomes = List.copyOf(outcomes);
    performanceRegressions = List.copyOf(performanceRegressions);
    fixedRegressions = List.copyOf(fixedRegressions);
    otherShardRegressions = List.copyOf(otherShardRegressions);
    notes = List.copyOf(notes);
    comparedConfigurations = Set.copyOf(comparedConfigurations);
    searches = List.copyOf(searches);
  }

  /** Creates the result of a night without searches. */
  public NightResult(
      NightPlan plan,
      String command,
      RunDirectory directory,
      Instant started,
      long wallNanos,
      List<TrialOutcome> outcomes,
      List<PerformanceRegression> performanceRegressions,
      List<String> fixedRegressions,
      List<String> otherShardRegressions,
      List<String> notes,
      Set<String> comparedConfigurations,
      boolean interrupted) {
    this(
        plan,
        command,
        directory,
        started,
        wallNanos,
        outcomes,
        performanceRegressions,
        fixedRegressions,
        otherShardRegressions,
        notes,
        comparedConfigurations,
        interrupted,
        List.of());
  }

  private boolean hasSearch(TrialOutcome.Kind kind) {
    return searches.stream().anyMatch(each -> each.kind() == kind);
  }

  /** Returns the number of trials with this outcome. */
  public long count(TrialOutcome.Kind kind) {
    return outcomes.stream().filter(outcome -> outcome.kind() == kind).count();
  }

  /** Returns the overall outcome: that of the worst trial or search, or unknown if none ran. */
  public TrialOutcome.Kind kind() {
    for (TrialOutcome.Kind kind :
        List.of(TrialOutcome.Kind.INVALID, TrialOutcome.Kind.ERROR, TrialOutcome.Kind.UNKNOWN)) {
      if (count(kind) > 0 || hasSearch(kind)) {
        return kind;
      }
    }
    if (interrupted || hasSearch(TrialOutcome.Kind.INTERRUPTED)) {
      return TrialOutcome.Kind.INTERRUPTED;
    }
    return count(TrialOutcome.Kind.VALID) > 0 || hasSearch(TrialOutcome.Kind.VALID)
        ? TrialOutcome.Kind.VALID
        : TrialOutcome.Kind.UNKNOWN;
  }

  /** Returns whether there are performance regressions and the file makes them failures. */
  public boolean failsOnPerformance() {
    return plan.file().comparison().fail() && !performanceRegressions.isEmpty();
  }

  /** Returns the outcomes of one kind, in order. */
  public List<TrialOutcome> of(TrialOutcome.Kind kind) {
    return outcomes.stream().filter(outcome -> outcome.kind() == kind).toList();
  }

  /** Returns the outcomes that someone should look at: invalid, errors, unknown. */
  List<TrialOutcome> failures() {
    List<TrialOutcome> failures = new ArrayList<>(of(TrialOutcome.Kind.INVALID));
    failures.addAll(of(TrialOutcome.Kind.ERROR));
    failures.addAll(of(TrialOutcome.Kind.UNKNOWN));
    return failures;
  }

  /** Counts the trials by outcome: {@code 1 invalid, 22 valid of 23 trials}. */
  public String summary() {
    Stream<String> trials =
        outcomes.isEmpty() && !searches.isEmpty() ? Stream.empty() : Stream.of(trialSummary());
    return Stream.concat(trials, searches.stream().map(SearchOutcome::words))
        .collect(Collectors.joining("; "));
  }

  private String trialSummary() {
    if (outcomes.isEmpty()) {
      return "no trials in this shard, so nothing was tested: use fewer shards or more seeds";
    }
    Map<TrialOutcome.Kind, Long> counts = new LinkedHashMap<>();
    for (TrialOutcome.Kind kind : TrialOutcome.Kind.values()) {
      if (count(kind) > 0) {
        counts.put(kind, count(kind));
      }
    }
    return counts.entrySet().stream()
            .map(each -> each.getValue() + " " + words(each.getKey(), each.getValue()))
            .collect(Collectors.joining(", "))
        + " of "
        + outcomes.size()
        + (outcomes.size() == 1 ? " trial" : " trials");
  }

  private static String words(TrialOutcome.Kind kind, long count) {
    if (kind != TrialOutcome.Kind.ERROR) {
      return kind.word();
    }
    return count == 1 ? "harness error" : "harness errors";
  }

  /** Returns the outcomes of each configuration by its label, sorted. */
  Map<String, List<TrialOutcome>> configurations() {
    return outcomes.stream()
        .collect(
            Collectors.groupingBy(
                outcome -> outcome.trial().configuration().label(),
                java.util.TreeMap::new,
                Collectors.toList()));
  }

  /** Returns the number of configurations with new trials. */
  long newConfigurations() {
    return outcomes.stream()
        .map(TrialOutcome::trial)
        .filter(trial -> trial.regression().isEmpty())
        .map(trial -> trial.configuration().settings())
        .distinct()
        .count();
  }

  NightResult with(Comparison comparison) {
    return new NightResult(
        plan,
        command,
        directory,
        started,
        wallNanos,
        outcomes,
        comparison.regressions(),
        fixedRegressions,
        otherShardRegressions,
        notes,
        comparison.configurations(),
        interrupted,
        searches);
  }

  /**
   * Returns the content of {@code night.json}.
   *
   * @param ended whether all trials had their turn
   */
  NightRecord record(boolean ended) {
    return new NightRecord(
            plan.seed(),
            plan.shard(),
            ended && !interrupted,
            outcomes.stream().map(each -> NightRecord.Entry.of(each, directory)).toList())
        .with(searches);
  }
}
