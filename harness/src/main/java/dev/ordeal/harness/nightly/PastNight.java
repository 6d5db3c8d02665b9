package dev.ordeal.harness.nightly;

import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.RunStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A finished nightly run, summarized from its {@code night.json}.
 *
 * @param directory its directory, whose trial name is the name of the nightly run
 * @param shard the shard, or an empty text if the file cannot be read
 * @param counts the number of trials and searches by outcome, without zeros
 * @param configurations the medians of each configuration by its label
 * @param worst the worst trial of each configuration by its label
 * @param trouble the reason why the file cannot be read, in a sentence
 */
public record PastNight(
    RunDirectory directory,
    String shard,
    Map<TrialOutcome.Kind, Integer> counts,
    SortedMap<String, Medians> configurations,
    SortedMap<String, WorstTrial> worst,
    Optional<String> trouble) {

  /**
   * The medians over the new trials of a configuration that got a verdict.
   *
   * @param okPerSecond the median throughput
   * @param recoverySeconds the median recovery time; infinite if most trials never recovered
   * @param checkerSeconds the median time that the checker took
   */
  public record Medians(
      OptionalDouble okPerSecond, OptionalDouble recoverySeconds, OptionalDouble checkerSeconds) {}

  /**
   * The trial of a configuration that needs attention most.
   *
   * @param trials the number of trials of the configuration
   * @param run its run directory, if it was created
   */
  public record WorstTrial(TrialOutcome.Kind kind, String reason, int trials, Optional<Path> run) {}

  /**
   * Lists the nightly runs in a run store, newest first.
   *
   * @throws IOException with one line, if a directory cannot be read
   */
  public static List<PastNight> list(Path store) throws IOException {
    List<PastNight> nights = new ArrayList<>();
    Path home = store.resolve(Nightly.NIGHTS);
    if (!Files.isDirectory(home, LinkOption.NOFOLLOW_LINKS)) {
      return nights;
    }
    for (RunDirectory night : new RunStore(home).list()) {
      read(night).ifPresent(nights::add);
    }
    return nights;
  }

  /** Returns nothing for a directory without a record: a trial may be named "nights", too. */
  private static Optional<PastNight> read(RunDirectory night) {
    Path record = night.path().resolve(Nightly.RECORD);
    if (!Files.isRegularFile(record, LinkOption.NOFOLLOW_LINKS)) {
      return Optional.empty();
    }
    try {
      return Optional.of(of(night, NightRecord.read(record)));
    } catch (IOException | IllegalArgumentException e) {
      String trouble = Nightly.RECORD + " cannot be read: " + e.getMessage();
      return Optional.of(
          new PastNight(
              night, "", Map.of(), new TreeMap<>(), new TreeMap<>(), Optional.of(trouble)));
    }
  }

  private static PastNight of(RunDirectory directory, NightRecord record) {
    Map<TrialOutcome.Kind, Integer> counts = new EnumMap<>(TrialOutcome.Kind.class);
    Map<String, List<TrialMetrics>> metrics = new TreeMap<>();
    for (NightRecord.Entry trial : record.trials()) {
      counts.merge(trial.kind(), 1, Integer::sum);
      if (trial.kind().hasVerdict() && !trial.regression()) {
        metrics
            .computeIfAbsent(trial.configuration(), label -> new ArrayList<>())
            .add(trial.metrics());
      }
    }
    record.searches().forEach(each -> counts.merge(each.kind(), 1, Integer::sum));
    SortedMap<String, Medians> medians = new TreeMap<>();
    metrics.forEach((label, trials) -> medians.put(label, medians(trials)));
    return new PastNight(
        directory,
        record.shard().toString(),
        counts,
        medians,
        worst(directory, record),
        Optional.empty());
  }

  private static SortedMap<String, WorstTrial> worst(RunDirectory directory, NightRecord record) {
    Map<String, List<NightRecord.Entry>> trials = new TreeMap<>();
    for (NightRecord.Entry trial : record.trials()) {
      trials.computeIfAbsent(trial.configuration(), label -> new ArrayList<>()).add(trial);
    }
    SortedMap<String, WorstTrial> worst = new TreeMap<>();
    trials.forEach((label, all) -> {
      NightRecord.Entry first = Collections.min(all, Comparator.comparing(NightRecord.Entry::kind));
      Optional<Path> run =
          first.run().isEmpty()
              ? Optional.empty()
              : Optional.of(directory.path().resolve(first.run()).normalize());
      worst.put(label, new WorstTrial(first.kind(), first.reason(), all.size(), run));
    });
    record
        .searches()
        .forEach(each ->
            worst.put(
                "search " + each.search().name(),
                new WorstTrial(each.kind(), each.search().summary(), 1, Optional.empty())));
    return worst;
  }

  private static Medians medians(List<TrialMetrics> trials) {
    return new Medians(
        median(trials, TrialMetrics::okPerSecond),
        median(trials, TrialMetrics::recoverySeconds),
        median(
            trials, each -> each.checkerMillis().stream().map(millis -> millis / 1e3).findFirst()));
  }

  private static OptionalDouble median(
      List<TrialMetrics> trials, Function<TrialMetrics, OptionalDouble> metric) {
    double[] values = trials.stream().map(metric).flatMapToDouble(OptionalDouble::stream).toArray();
    return values.length == 0
        ? OptionalDouble.empty()
        : OptionalDouble.of(Comparison.median(values));
  }
}
