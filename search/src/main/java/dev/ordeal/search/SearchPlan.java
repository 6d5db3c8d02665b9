package dev.ordeal.search;

import dev.ordeal.environments.RealStack;
import dev.ordeal.environments.compose.ComposeTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TestCommandsTarget;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.RunStore;
import dev.ordeal.report.search.SearchRecord;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.search.explorer.ExplorationSpace;
import dev.ordeal.search.explorer.Explorer;
import dev.ordeal.search.explorer.Finding;
import dev.ordeal.search.explorer.RecoveryStrategy;
import dev.ordeal.search.explorer.SeedPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * What a {@link ClusterSearch} is to do.
 *
 * @param bounds the limits of its trials
 * @param shard its number among the shards, from 1
 * @param step the distance between its fresh seeds; other shards take those in between
 * @param corpus where it keeps the trials that reach new states
 * @param known its folder of known failures
 * @param gone the files of that folder that an earlier search no longer saw fail
 */
public record SearchPlan(
    String name,
    ExplorationSpace space,
    Registry registry,
    Explorer.Bounds bounds,
    Ending ending,
    int shard,
    int step,
    Optional<CorpusFile> corpus,
    Optional<Path> known,
    Set<String> gone,
    Path store,
    Commands commands) {
  /** The bound of threads that sets no limit, as on Docker, where the machine's size decides. */
  public static final int ANY_THREADS = Integer.MAX_VALUE;

  /** How the time of the bounds applies. */
  public enum Ending {
    /** It limits the trials, and shrinking comes on top. */
    TRIALS,
    /** The same, and the trials also end soon after a lost write. */
    LOST_WRITE,
    /** The same as the first, but the trials go on until each service has had the main faults. */
    MAIN_FAULTS,
    /** It is the budget of everything. */
    BUDGET
  }

  /**
   * A corpus on disk.
   *
   * @param share picks the trials that this shard runs; the others stay in the file
   */
  public record CorpusFile(Path path, UnaryOperator<List<SeedPath>> share) {}

  /** Rejects a file in place of the known folder. */
  public SearchPlan {
    known.ifPresent(SearchPlan::checkedFolder);
  }

  /** Returns a folder of known failures, which need not exist yet. */
  public static Path checkedFolder(Path known) {
    if (Files.exists(known) && !Files.isDirectory(known)) {
      throw new IllegalArgumentException(
          known + " is a file: known failures are a folder of scenario files");
    }
    return known;
  }

  Optional<ComposeTarget> stack() {
    return ComposeTarget.of(space.target());
  }

  SearchPlan with(Target target) {
    return new SearchPlan(
        name,
        space.with(target),
        registry,
        bounds,
        ending,
        shard,
        step,
        corpus,
        known,
        gone,
        store,
        commands);
  }

  /** Returns the number of copies of a stack on Docker, unless the machine is to decide. */
  OptionalInt copies() {
    return bounds.threads() == ANY_THREADS ? OptionalInt.empty() : OptionalInt.of(bounds.threads());
  }

  public boolean isReal() {
    return RealStack.hostOf(space.target()).isPresent();
  }

  /**
   * Returns whether a file of the known folder may fail. One in the subfolder {@code fixed} may
   * not.
   */
  boolean accepts(Path file) {
    Path below = known.orElseThrow().relativize(file);
    return !below.startsWith("fixed") && !gone.contains(below.toString());
  }

  /** Returns the name that the user gave it, or else its Compose files or its target. */
  String subject() {
    return RealStack.of(space.target())
        .filter(any -> name.equals(nameOf(space)))
        .map(RealStack::files)
        .orElse(name);
  }

  private static final String RECOVERY = "recovery";

  /**
   * Claims the folder of this search. Scripts may still look for a recovery table under its earlier
   * name.
   */
  RunDirectory createDirectory() throws IOException {
    RunDirectory directory = SearchRecord.createDirectory(store, name);
    if (name.equals(RECOVERY)) {
      new RunStore(store.resolve(SearchRecord.FOLDER))
          .linkAsLatest(TestCommandsTarget.NAME, directory);
    }
    return directory;
  }

  /** Returns the usual name of a search in the run store. */
  public static String nameOf(ExplorationSpace space) {
    if (RecoveryStrategy.hasOnlyTable(space)) {
      return RECOVERY;
    }
    String name =
        space
            .target()
            .name()
            .replaceAll(".*/", "")
            .replaceAll("[^A-Za-z0-9_]+", "-")
            .replaceFirst("^-", "");
    return name.isEmpty() || name.equals("latest") ? "search" : name;
  }

  /** The trials of a large system are slow, so a long search also gets more time for shrinking. */
  public static Duration shrinkLimit(Duration search, boolean isScheduleOfProgram) {
    Duration least = Duration.ofMinutes(isScheduleOfProgram ? 5 : 1);
    return Collections.max(List.of(least, search.dividedBy(5).truncatedTo(ChronoUnit.SECONDS)));
  }

  /**
   * Returns the time that all failures share for shrinking and explaining, unless the search has a
   * budget.
   */
  public Duration examinationLimit() {
    return shrinkLimit(bounds.time(), false).multipliedBy(2);
  }

  Duration shrinkLimit(Finding finding) {
    return shrinkLimit(
        bounds.time(), space.target().simulated().isEmpty() && !finding.path().walks());
  }

  /** All nights and shards run the same variants, so that they agree on the state of a file. */
  Recheck.Runner rechecks(Deadline deadline, TrialSimulator simulator) {
    return new Recheck.Runner(1, bounds.threads(), deadline, simulator);
  }
}
