package dev.ordeal.benchmarks.mutants;

import dev.ordeal.report.search.FailureEntry;
import dev.ordeal.report.search.SearchRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One run of {@code ordeal explore} on a mutant, without a hint. A failure counts if the search
 * lists it within the limit, and the same trial is valid on the published jar.
 */
final class MutantSearch {
  private static final long POLL_MILLIS = 500;

  /** With a number of trials, the search's choices do not depend on the machine's speed. */
  private static final String MANY = "1000000";

  /** A longer limit would turn on the optimizing compiler, which a default search leaves off. */
  private static final String TIME_LIMIT = "14m";

  /** A listed failure, with the processor time that the search had used by then. */
  record Sighting(String failure, Duration after, Path trial) {}

  /**
   * The outcome of a search.
   *
   * @param others earlier failures, whose trials are not valid on the published jar either
   * @param trials as last saved by the search, so a few may be missing
   * @param miss empty if the mutant was found, or has no edit
   */
  record Result(
      Optional<Sighting> found,
      Optional<Miss> miss,
      List<LineCount> counts,
      List<Sighting> others,
      long trials,
      Path folder) {}

  private final Installation ordeal;
  private final Path folder;
  private final List<Sighting> others = new ArrayList<>();
  private List<FailureEntry> suspects = List.of();
  private long trials;
  private Optional<Sighting> found = Optional.empty();

  private MutantSearch(Installation ordeal, Path folder) {
    this.ordeal = ordeal;
    this.folder = folder;
  }

  /** Searches until a failure counts; the first one may be a bug of the published jar. */
  static Result run(Installation ordeal, Library library, Mutant mutant, long seed, Duration limit)
      throws IOException, InterruptedException {
    MutantSearch search =
        new MutantSearch(ordeal, ordeal.newFolder(library.target + "-" + mutant.name()));
    try (RunningCommand explore =
        ordeal.mutated(
            library,
            mutant,
            search.folder,
            "explore",
            "--target=" + library.target,
            "--set=version=" + library.version,
            "--threads=1",
            "--seed=" + seed,
            "--seeds=" + MANY,
            "--stop-after=" + MANY,
            "--time-limit=" + TIME_LIMIT)) {
      search.watch(explore, limit);
    }
    List<LineCount> counts = LineCount.read(mutant, search.folder);
    Optional<Miss> miss =
        search.found.isPresent() || counts.isEmpty()
            ? Optional.empty()
            : Optional.of(Miss.of(counts, search.hasHarmedSuspect()));
    return new Result(search.found, miss, counts, search.others, search.trials, search.folder);
  }

  private boolean hasHarmedSuspect() throws IOException, InterruptedException {
    for (FailureEntry each : suspects) {
      if (ordeal.isValidUnmutated(
          each.command(), folder.resolve("suspect-" + suspects.indexOf(each)))) {
        return true;
      }
    }
    return false;
  }

  private void watch(RunningCommand explore, Duration limit)
      throws IOException, InterruptedException {
    while (explore.isAlive()) {
      Duration used = explore.processorTime();
      if (found.isPresent() || used.compareTo(limit) >= 0) {
        return;
      }
      readRecord(explore, used);
      Thread.sleep(POLL_MILLIS);
    }
    throw new IOException(
        "the search ended before it had used its processor time; see " + Installation.log(folder));
  }

  private void readRecord(RunningCommand explore, Duration used)
      throws IOException, InterruptedException {
    Path latest = folder.resolve(Path.of(SearchRecord.FOLDER, "latest"));
    Optional<SearchRecord> saved = SearchRecord.read(latest);
    if (saved.isEmpty()) {
      return;
    }
    trials = saved.get().tried().trials();
    suspects =
        saved.get().failures().stream()
            .filter(each -> each.state() == FailureEntry.State.SUSPECTED)
            .toList();
    for (FailureEntry failure : saved.get().failures()) {
      Path trial = latest.toRealPath().resolve(failure.run()).resolve("trial.json").normalize();
      if (Files.exists(trial) && others.stream().map(Sighting::trial).noneMatch(trial::equals)) {
        Sighting sighting = new Sighting(failure.name(), used, trial);
        if (isValidUnmutated(explore, trial)) {
          found = Optional.of(sighting);
          return;
        }
        others.add(sighting);
      }
    }
  }

  /** Pauses the search meanwhile, so that its time does not run out unobserved. */
  private boolean isValidUnmutated(RunningCommand explore, Path trial)
      throws IOException, InterruptedException {
    explore.signal("STOP");
    try {
      return ordeal.isValidUnmutated(trial, folder.resolve("published-" + (others.size() + 1)));
    } finally {
      explore.signal("CONT");
    }
  }
}
