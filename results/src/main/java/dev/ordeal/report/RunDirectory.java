package dev.ordeal.report;

import dev.ordeal.report.secret.SecretFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/**
 * The directory of a run: the names of its files, and atomic writes of the small ones.
 *
 * @param path the directory
 * @param trialName the name of the trial, which is the name of the parent directory
 * @param started the start of the run in milliseconds, which is the name of the directory
 */
public record RunDirectory(Path path, String trialName, Instant started) {

  /** Rejects missing parts. */
  public RunDirectory {
    Objects.requireNonNull(path, "path");
    Objects.requireNonNull(trialName, "trialName");
    Objects.requireNonNull(started, "started");
  }

  /**
   * Opens an existing run and follows links such as {@code latest}.
   *
   * @throws IOException if it is not the directory of a run
   */
  public static RunDirectory open(Path path) throws IOException {
    Path real;
    try {
      real = path.toRealPath();
    } catch (IOException e) {
      throw DiskFailure.of("open the run", path, e);
    }
    Path trial = real.getParent();
    Optional<Instant> started =
        real.getFileName() == null
            ? Optional.empty()
            : RunName.started(real.getFileName().toString());
    if (!Files.isDirectory(real) || started.isEmpty() || trial.getFileName() == null) {
      throw new IOException(
          "cannot open the run "
              + path
              + ": a run is a directory <trial name>/<UTC timestamp>, such as"
              + " register/20261123T015254.123Z");
    }
    return new RunDirectory(real, trial.getFileName().toString(), started.get());
  }

  /** The settings that repeat the trial. */
  public Path trial() {
    return path.resolve("trial.json");
  }

  /** The history, one event per line. */
  public Path history() {
    return path.resolve("history.jsonl");
  }

  /** The clock at the start of the trial and the leaders over time, one JSON object per line. */
  public Path events() {
    return path.resolve("moments.jsonl");
  }

  /** The messages between simulated nodes that led to a violation. */
  public Path messages() {
    return path.resolve("messages.json");
  }

  /** Where the nodes serve their metrics, as Prometheus reads it. */
  public Path metricsTargets() {
    return path.resolve("prometheus.json");
  }

  /** The verdict. */
  public Path verdict() {
    return path.resolve("verdict.json");
  }

  /** The history of a run of Jepsen. */
  public Path jepsenHistory() {
    return path.resolve("history.edn");
  }

  /** The verdict of a run of Jepsen. */
  public Path jepsenResults() {
    return path.resolve("results.edn");
  }

  /** Returns whether this is a run of Jepsen, not of Ordeal. */
  public boolean isJepsens() {
    return Files.notExists(trial())
        && (Files.exists(jepsenHistory()) || Files.exists(jepsenResults()));
  }

  /** The availability figures. */
  public Path figures() {
    return path.resolve("figures.json");
  }

  /** The HTML report. */
  public Path report() {
    return path.resolve("report.html");
  }

  /** The log of the harness. */
  public Path harnessLog() {
    return path.resolve("harness.log");
  }

  /** The parent of the nodes' directories. */
  public Path nodes() {
    return path.resolve("nodes");
  }

  /**
   * Returns the path from this run to a file, with slashes, so that links between pages stay valid
   * when the run store moves.
   */
  public String pathTo(Path file) {
    return path.toAbsolutePath()
        .normalize()
        .relativize(file.toAbsolutePath().normalize())
        .toString()
        .replace('\\', '/');
  }

  /**
   * Creates the directory for the logs of a node, if it does not exist.
   *
   * @throws IOException in one line, if it cannot be created
   * @throws IllegalArgumentException if the name of the node is not valid
   */
  public Path createNode(String node) throws IOException {
    if (!RunName.isTrialName(node)) {
      throw new IllegalArgumentException(
          "node name \"" + node + "\" cannot name a directory: use letters, digits, '.', '_', '-'");
    }
    Path directory = nodes().resolve(node);
    try {
      return Files.createDirectories(directory);
    } catch (IOException e) {
      throw DiskFailure.of("create the node's directory", directory, e);
    }
  }

  /**
   * Writes a file of this run as UTF-8. The write is atomic: a reader sees the old text or the new.
   * The secrets in the settings of a scenario are masked.
   *
   * @param file one of the paths of this run
   * @throws IOException in one line, if the disk is full or not writable; the old file then remains
   */
  public void write(Path file, String text) throws IOException {
    if (!file.startsWith(path)) {
      throw new IllegalArgumentException(file + " is not a file of the run " + path);
    }
    String stored = file.toString().endsWith(".scenario") ? SecretFiles.maskedScenario(text) : text;
    Path draft = file.resolveSibling("." + file.getFileName() + ".draft");
    try {
      Files.write(draft, stored.getBytes(StandardCharsets.UTF_8));
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      throw withoutDraft(draft, DiskFailure.of("write", file, e));
    }
  }

  private static IOException withoutDraft(Path draft, IOException failure) {
    try {
      Files.deleteIfExists(draft);
    } catch (IOException alsoFailed) {
      failure.addSuppressed(alsoFailed);
    }
    return failure;
  }
}
