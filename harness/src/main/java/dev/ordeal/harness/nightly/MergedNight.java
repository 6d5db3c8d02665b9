package dev.ordeal.harness.nightly;

import dev.ordeal.history.version.LaterVersionException;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.RunStore;
import dev.ordeal.report.page.SearchPage;
import dev.ordeal.report.search.SearchRecord;
import dev.ordeal.runner.registry.Registry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Merges the results of all shards of a nightly run into one result, as if one machine had run it.
 * Each shard has its own run store. The trials of a shard without results are harness errors, since
 * a machine that crashed must not count as passed.
 */
public final class MergedNight {
  private static final long MILLI = 1_000_000;

  private final NightFile file;
  private final Registry registry;
  private final Nightly.Options options;

  /**
   * The newest nightly run in the run store of a shard.
   *
   * @param before the earlier runs, newest first
   */
  private record ShardRun(Path night, Path store, NightRecord record, List<RunDirectory> before) {}

  /** The outcome of a trial on a shard; paths in the entry are relative to {@code night}. */
  private record ShardOutcome(Path night, NightRecord.Entry entry) {
    String words() {
      return entry.configuration() + ", seed " + entry.seed();
    }

    TrialOutcome of(NightTrial trial) {
      return new TrialOutcome(
          trial,
          entry.kind(),
          entry.reason(),
          entry.detail(),
          entry.run().isEmpty()
              ? Optional.empty()
              : Optional.of(night.resolve(entry.run()).normalize()),
          entry.tookMillis() * MILLI,
          entry.metrics());
    }
  }

  private MergedNight(NightFile file, Registry registry, Nightly.Options options) {
    this.file = file;
    this.registry = registry;
    this.options = options;
  }

  /**
   * Merges the shards and writes the result to the run store of the options. Seed and shard of the
   * options are ignored.
   *
   * @param stores the directory that contains the run store of each shard
   * @throws IllegalArgumentException with one line, if these are not the shards of one nightly run
   *     of this file
   * @throws IOException if a run store cannot be read or the pages cannot be written
   */
  public static NightResult of(
      NightFile file,
      Registry registry,
      Nightly.Options options,
      Path stores,
      Nightly.Listener listener)
      throws IOException {
    return new MergedNight(file, registry, options).merge(stores, listener);
  }

  private NightResult merge(Path stores, Nightly.Listener listener) throws IOException {
    List<ShardRun> shards = shards(stores);
    long seed = shards.get(0).record().seed();
    int count = shards.get(0).record().shard().count();
    Set<Integer> missing = missing(shards, seed, count);
    Map<String, ShardOutcome> found = outcomes(shards);
    List<String> searches = Nightly.searches(file, registry, options);
    for (ShardRun each : shards) {
      List<String> ran = each.record().searches().stream().map(one -> one.search().name()).toList();
      if (!ran.equals(searches)) {
        throw new IllegalArgumentException(
            "%s ran the searches %s, not %s: use the file that the shards ran"
                .formatted(each.night(), ran, searches));
      }
    }
    List<Regression> regressions = regressions(shards);
    List<Regression> repeated =
        regressions.stream()
            .filter(each -> found.containsKey(key(each.trial())))
            .filter(each -> found.get(key(each.trial())).entry().regression())
            .toList();
    NightPlan plan = NightPlan.of(file, registry, options.store(), seed, Shard.WHOLE, repeated);
    List<TrialOutcome> outcomes = outcomes(plan, found, missing, count);
    List<String> fixed = fixed(found);
    List<String> notes = new ArrayList<>();
    missing.forEach(each -> notes.add("shard %d/%d has no results".formatted(each, count)));
    List<NightRecord> unfinished =
        shards.stream().map(ShardRun::record).filter(each -> !each.ended()).toList();
    unfinished.forEach(each -> notes.add("shard %s did not finish".formatted(each.shard())));
    Comparison comparison = compare(shards, notes);
    Regressions merged = Nightly.regressions(file, registry, options);
    merged.read(); // If it is refused, nothing is written.

    Instant started = Instant.now().truncatedTo(ChronoUnit.MILLIS);
    RunDirectory directory =
        new RunStore(options.store().resolve(Nightly.NIGHTS)).create(file.folder(), started);
    listener.planned(plan, directory.path());
    NightResult result =
        new NightResult(
            plan,
            options.command(),
            directory,
            started,
            longest(shards),
            outcomes,
            comparison.regressions(),
            fixed,
            List.of(),
            notes,
            comparison.configurations(),
            !unfinished.isEmpty()
                || outcomes.stream().anyMatch(each -> each.kind() == TrialOutcome.Kind.INTERRUPTED),
            searches(searches, shards, missing, directory));
    Nightly.write(result, true);
    merged.change(before -> regressions);
    Nightly.appendSummary(result, options.stepSummary(), listener);
    listener.finished(result);
    return result;
  }

  /** Gives each search one page for all shards. */
  private List<SearchOutcome> searches(
      List<String> names, List<ShardRun> shards, Set<Integer> missing, RunDirectory night)
      throws IOException {
    List<SearchOutcome> merged = new ArrayList<>();
    for (String name : names) {
      RunDirectory directory = SearchRecord.createDirectory(options.store(), name);
      List<SearchRecord> parts = new ArrayList<>();
      for (ShardRun shard : shards) {
        SearchOutcome part = shard.record().searches().get(names.indexOf(name));
        parts.add(
            part.search().seenFrom(directory.pathTo(shard.night().resolve(part.directory()))));
      }
      missing.forEach(each ->
          parts.add(SearchRecord.notRun(name, List.of("shard " + each + " has no results"))));
      SearchPage page =
          new SearchPage(parts.stream().reduce(SearchRecord::plus).orElseThrow(), directory);
      page.write();
      merged.add(SearchOutcome.of(page, night));
    }
    return merged;
  }

  /** Compares each shard with its own earlier runs. */
  private Comparison compare(List<ShardRun> shards, List<String> notes)
      throws LaterVersionException {
    List<PerformanceRegression> regressions = new ArrayList<>();
    Set<String> configurations = new TreeSet<>();
    for (ShardRun each : shards) {
      Shard shard = each.record().shard();
      List<NightRecord> earlier = Nightly.earlier(each.before(), shard, notes);
      Comparison comparison = Comparison.of(file.comparison(), each.record(), earlier);
      comparison.regressions().forEach(regression -> regressions.add(regression.on(shard)));
      configurations.addAll(comparison.configurations());
    }
    return new Comparison(regressions, configurations);
  }

  private List<ShardRun> shards(Path stores) throws IOException {
    if (!Files.isDirectory(stores)) {
      throw new IllegalArgumentException("no such directory: " + stores);
    }
    List<ShardRun> shards = new ArrayList<>();
    try (Stream<Path> each = Files.list(stores)) {
      for (Path store : each.filter(Files::isDirectory).sorted().toList()) {
        newest(store).ifPresent(shards::add);
      }
    }
    if (shards.isEmpty()) {
      throw new IllegalArgumentException(
          "no directory in %s is a run store with a nightly run '%s'"
              .formatted(stores, file.name()));
    }
    return shards;
  }

  private Optional<ShardRun> newest(Path store) throws IOException {
    Path nights = store.resolve(Nightly.NIGHTS);
    if (!Files.isDirectory(nights)) {
      return Optional.empty();
    }
    List<RunDirectory> all = new RunStore(nights).list(file.folder());
    for (int i = 0; i < all.size(); i++) {
      Path night = all.get(i).path();
      Path record = night.resolve(Nightly.RECORD);
      if (Files.exists(record)) {
        try {
          return Optional.of(
              new ShardRun(
                  night,
                  store,
                  NightRecord.read(record),
                  List.copyOf(all.subList(i + 1, all.size()))));
        } catch (IllegalArgumentException e) {
          throw new IllegalArgumentException(record + ": " + e.getMessage(), e);
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the numbers of the shards without results.
   *
   * @throws IllegalArgumentException if the others are not different shards of one nightly run
   */
  private static Set<Integer> missing(List<ShardRun> shards, long seed, int count) {
    Map<Integer, ShardRun> byNumber = new TreeMap<>();
    for (ShardRun each : shards) {
      NightRecord record = each.record();
      if (record.seed() != seed || record.shard().count() != count) {
        throw new IllegalArgumentException(
            "%s has shard %s of the nightly run with seed %d, but %s has shard %s of seed %d"
                .formatted(
                    each.store(),
                    record.shard(),
                    record.seed(),
                    shards.get(0).store(),
                    shards.get(0).record().shard(),
                    seed));
      }
      ShardRun other = byNumber.put(record.shard().number(), each);
      if (other != null) {
        throw new IllegalArgumentException(
            "%s and %s both have shard %s".formatted(other.store(), each.store(), record.shard()));
      }
    }
    Set<Integer> missing = new TreeSet<>();
    for (int number = 1; number <= count; number++) {
      if (!byNumber.containsKey(number)) {
        missing.add(number);
      }
    }
    return missing;
  }

  /** Returns the regressions of all shards without duplicates. */
  private List<Regression> regressions(List<ShardRun> shards) {
    List<Regression> regressions = new ArrayList<>();
    for (ShardRun shard : shards) {
      Nightly.Options ofShard =
          new Nightly.Options(
              shard.store(),
              regressions(shard),
              options.seed(),
              options.shard(),
              null,
              options.command());
      for (Regression each : Nightly.regressions(file, registry, ofShard).read()) {
        Regression moved =
            new Regression(
                each.plan().change().store(options.store()).plan(),
                each.slot(),
                each.kind(),
                each.reason(),
                each.since(),
                each.passed());
        if (regressions.stream().noneMatch(moved::same)) {
          regressions.add(moved);
        }
      }
    }
    return regressions;
  }

  /** Returns the copy in the run's directory, or null for older runs, which have none. */
  private static Path regressions(ShardRun shard) {
    Path copy = shard.night().resolve(Nightly.REGRESSIONS);
    return Files.exists(copy) ? copy : null;
  }

  private static String key(NightTrial trial) {
    return key(trial.configuration().settings(), trial.seed());
  }

  private static String key(String settings, long seed) {
    return settings + " " + seed;
  }

  private static Map<String, ShardOutcome> outcomes(List<ShardRun> shards) {
    Map<String, ShardOutcome> outcomes = new LinkedHashMap<>();
    for (ShardRun shard : shards) {
      for (NightRecord.Entry entry : shard.record().trials()) {
        // Two shards can run the same trial, as a regression and as a new one: the worse one
        // counts.
        outcomes.merge(
            key(entry.settings(), entry.seed()),
            new ShardOutcome(shard.night(), entry),
            (one, other) -> one.entry().kind().compareTo(other.entry().kind()) <= 0 ? one : other);
      }
    }
    return outcomes;
  }

  /** Returns the outcome of each planned trial and removes it from {@code found}. */
  private List<TrialOutcome> outcomes(
      NightPlan plan, Map<String, ShardOutcome> found, Set<Integer> missing, int count) {
    List<TrialOutcome> outcomes = new ArrayList<>();
    for (NightTrial trial : plan.trials()) {
      ShardOutcome each = found.remove(key(trial));
      Shard shard = Shard.of(trial.slot(), count);
      if (each != null) {
        outcomes.add(each.of(trial));
      } else if (missing.contains(shard.number())) {
        outcomes.add(lost(trial, shard));
      } else {
        throw new IllegalArgumentException(
            "shard %s has no outcome of %s: use the file that the shards ran"
                .formatted(shard, trial.words()));
      }
    }
    return outcomes;
  }

  private static TrialOutcome lost(NightTrial trial, Shard shard) {
    return new TrialOutcome(
        trial,
        TrialOutcome.Kind.ERROR,
        "shard " + shard + " has no results: it crashed, or its run store is missing here",
        "",
        Optional.empty(),
        0,
        TrialMetrics.NONE);
  }

  /** Returns the fixed regressions: the only outcomes that may remain beyond the planned trials. */
  private static List<String> fixed(Map<String, ShardOutcome> remaining) {
    List<String> fixed = new ArrayList<>();
    for (ShardOutcome each : remaining.values()) {
      if (!each.entry().regression()) {
        throw new IllegalArgumentException(
            "%s ran %s, which is not in the file: use the file that the shards ran"
                .formatted(each.night(), each.words()));
      }
      if (each.entry().kind() != TrialOutcome.Kind.VALID) {
        throw new IllegalArgumentException(
            "%s repeated %s (%s), but its run store lacks the %s with that regression"
                .formatted(
                    each.night(), each.words(), each.entry().kind().word(), Nightly.REGRESSIONS));
      }
      fixed.add(each.words());
    }
    return fixed;
  }

  private static long longest(List<ShardRun> shards) {
    return shards.stream()
            .mapToLong(shard ->
                shard.record().trials().stream().mapToLong(NightRecord.Entry::tookMillis).sum()
                    + shard.record().searches().stream()
                        .mapToLong(each -> each.search().millis())
                        .sum())
            .max()
            .orElse(0)
        * MILLI;
  }
}
