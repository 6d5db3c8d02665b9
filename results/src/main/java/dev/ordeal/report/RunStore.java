package dev.ordeal.report;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Keeps the runs of trials under one root, as {@code <root>/<trial name>/<UTC timestamp>/}, with
 * links {@code latest} in the root and in each trial's directory.
 *
 * <p>Stores of Jepsen have the same form, and their runs are listed too.
 *
 * <p>A run claims its directory by creating it, so two runs never share one. Runs that start in the
 * same millisecond get consecutive timestamps. The links are replaced atomically, and listing runs
 * does not depend on them.
 *
 * @param root the directory above all trials; created when first needed
 */
public record RunStore(Path root) {

  /** More runs of one trial in the same millisecond must be a mistake. */
  private static final int CLAIMS_MAX = 1000;

  /** A log can hold a secret that no masking has recognized. */
  private static final FileAttribute<?> OWNER_ONLY =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

  /** Sorts the newest run first, and runs with the same start by name. */
  public static final Comparator<RunDirectory> NEWEST_FIRST =
      Comparator.comparing(RunDirectory::started).reversed().thenComparing(RunDirectory::trialName);

  /** Rejects a missing root. */
  public RunStore {
    Objects.requireNonNull(root, "root");
  }

  /**
   * Returns the name if it has a {@link #folderName folder}.
   *
   * @throws IllegalArgumentException with the rules for names if it is not
   */
  public static String checkedName(String trialName) {
    RunName.folderName(trialName);
    return trialName;
  }

  /**
   * Returns the folder for the runs of a plan. A short name of letters, digits, dots and hyphens is
   * its own folder. Any other is reduced to those, and a digest keeps it apart from similar names.
   *
   * @throws IllegalArgumentException in one line, if the name is empty or looks like a path
   */
  public static String folderName(String name) {
    return RunName.folderName(name);
  }

  /**
   * Claims a new, empty directory for a run and points the {@code latest} links at it.
   *
   * @throws IllegalArgumentException if the name of the trial is not valid
   * @throws IOException in one line, if the disk is full or not writable
   */
  public RunDirectory create(String trialName, Instant started) throws IOException {
    Path trial = root.resolve(RunName.checkTrialName(trialName));
    try {
      Files.createDirectories(trial, OWNER_ONLY);
    } catch (IOException e) {
      throw DiskFailure.of("create the trial's directory", trial, e);
    }
    RunDirectory run = claim(trial, trialName, started);
    String timestamp = run.path().getFileName().toString();
    link(trial, Path.of(timestamp));
    link(root, Path.of(trialName, timestamp));
    return run;
  }

  /** Points the link {@code latest} of another name at a run of this store. */
  public void linkAsLatest(String trialName, RunDirectory run) throws IOException {
    Path trial = Files.createDirectories(root.resolve(RunName.checkTrialName(trialName)));
    link(trial, trial.relativize(run.path()));
  }

  private static RunDirectory claim(Path trial, String trialName, Instant started)
      throws IOException {
    for (int i = 0; i < CLAIMS_MAX; i++) {
      String timestamp = RunName.timestamp(started.plusMillis(i));
      Path path = trial.resolve(timestamp);
      if (createdNow(path)) {
        return new RunDirectory(path, trialName, RunName.started(timestamp).orElseThrow());
      }
    }
    throw new IOException(
        "cannot create a run directory in "
            + trial
            + ": the "
            + CLAIMS_MAX
            + " timestamps from "
            + RunName.timestamp(started)
            + " on are all taken");
  }

  /** Creates the directory; returns false if the name is taken. */
  private static boolean createdNow(Path path) throws IOException {
    try {
      Files.createDirectory(path, OWNER_ONLY);
      return true;
    } catch (FileAlreadyExistsException taken) {
      return false;
    } catch (IOException e) {
      throw DiskFailure.of("create the run directory", path, e);
    }
  }

  /** Points {@code latest} in this directory to the target by renaming a new link. */
  private static void link(Path directory, Path target) throws IOException {
    Path link = directory.resolve(RunName.LATEST);
    if (Files.exists(link, LinkOption.NOFOLLOW_LINKS) && !Files.isSymbolicLink(link)) {
      throw new IOException(
          "cannot link " + link + " to " + target + ": another file has that name; move it away");
    }
    Path draft = directory.resolve(".latest." + target.toString().replace('/', '.') + ".draft");
    try {
      Files.deleteIfExists(draft);
      Files.createSymbolicLink(draft, target);
      Files.move(draft, link, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw DiskFailure.of("link", link, e);
    } catch (UnsupportedOperationException e) {
      throw new IOException("cannot link " + link + ": this file system has no links", e);
    }
  }

  /**
   * Lists every run of every trial, the newest first; empty if the root does not exist yet.
   *
   * @throws IOException in one line, if a directory cannot be read
   */
  public List<RunDirectory> list() throws IOException {
    List<RunDirectory> runs = new ArrayList<>();
    for (String trialName : trialNames()) {
      collect(root.resolve(trialName), runs);
    }
    runs.sort(NEWEST_FIRST);
    return List.copyOf(runs);
  }

  /**
   * Lists the names of all trials; empty if the root does not exist yet.
   *
   * @throws IOException in one line, if the root cannot be read
   */
  public List<String> trialNames() throws IOException {
    return directories(root).stream()
        .map(trial -> trial.getFileName().toString())
        .filter(RunName::isDirectoryName)
        .sorted()
        .toList();
  }

  /**
   * Lists the runs of one trial, the newest first; empty if it has none.
   *
   * @throws IOException in one line, if a directory cannot be read
   */
  public List<RunDirectory> list(String trialName) throws IOException {
    List<RunDirectory> runs = new ArrayList<>();
    if (RunName.isDirectoryName(trialName)) {
      collect(root.resolve(trialName), runs);
    }
    runs.sort(NEWEST_FIRST);
    return List.copyOf(runs);
  }

  /**
   * Finds the newest run of all trials.
   *
   * @throws IOException in one line, if a directory cannot be read
   */
  public Optional<RunDirectory> latest() throws IOException {
    return list().stream().findFirst();
  }

  /**
   * Finds the newest run of one trial.
   *
   * @throws IOException in one line, if a directory cannot be read
   */
  public Optional<RunDirectory> latest(String trialName) throws IOException {
    return list(trialName).stream().findFirst();
  }

  /**
   * Finds a run by its names, which may be any text. Links are not followed.
   *
   * @param trialName the name of the trial
   * @param timestamp the name of the run's own directory
   */
  public Optional<RunDirectory> find(String trialName, String timestamp) {
    if (!RunName.isDirectoryName(trialName)) {
      return Optional.empty();
    }
    Path trial = root.resolve(trialName);
    return RunName.started(timestamp)
        .map(started -> new RunDirectory(trial.resolve(timestamp), trialName, started))
        .filter(run -> Files.isDirectory(trial, LinkOption.NOFOLLOW_LINKS))
        .filter(run -> Files.isDirectory(run.path(), LinkOption.NOFOLLOW_LINKS));
  }

  private static void collect(Path trial, List<RunDirectory> runs) throws IOException {
    for (Path run : directories(trial)) {
      RunName.started(run.getFileName().toString())
          .map(started -> new RunDirectory(run, trial.getFileName().toString(), started))
          .ifPresent(runs::add);
    }
  }

  /** Returns the directories in this one, not following links, or none if it does not exist. */
  private static List<Path> directories(Path parent) throws IOException {
    List<Path> children = new ArrayList<>();
    if (!Files.exists(parent)) {
      return children;
    }
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(parent)) {
      for (Path entry : entries) {
        if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
          children.add(entry);
        }
      }
    } catch (IOException e) {
      throw DiskFailure.of("list", parent, e);
    }
    return children;
  }
}
