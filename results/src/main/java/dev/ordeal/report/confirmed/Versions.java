package dev.ordeal.report.confirmed;

import dev.ordeal.history.version.StoredFormat;
import dev.ordeal.report.RunDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Which versions of a system have a simulated failure: {@code versions.json}.
 *
 * @param tried the versions that were tried, from the oldest to the newest
 */
public record Versions(List<Tried> tried) {
  private static final RecordFile<Versions> FILE =
      new RecordFile<>("versions.json", "replay --versions", StoredFormat.VERSIONS, Versions.class);

  /** The result of running the scenario on one version. */
  public enum Outcome {
    /** A seed showed the failure. */
    FAILS,
    /** No seed showed any failure, and the scenario ran to its end. */
    PASSES,
    /** The version did not run, failed in another way, or never reached a step of the scenario. */
    UNKNOWN
  }

  /**
   * One version.
   *
   * @param seeds how many seeds were run; no more are run once one fails
   * @param words the failure and its seed, or why it passes or is unknown
   */
  public record Tried(String version, Outcome outcome, int seeds, String words) {}

  /** Returns the result in one line, such as {@code fails from 3.9.3, passes again from 3.9.4}. */
  public String words() {
    List<String> parts = new ArrayList<>();
    List<Tried> known = tried.stream().filter(each -> each.outcome() != Outcome.UNKNOWN).toList();
    boolean fails = false;
    for (Tried each : known) {
      if (fails != (each.outcome() == Outcome.FAILS)) {
        fails = !fails;
        String oldest = each.equals(tried.get(0)) ? " (the oldest tried)" : "";
        parts.add((fails ? "fails from " : "passes again from ") + each.version() + oldest);
      }
    }
    if (fails) {
      parts.add("no later version was seen to pass");
    } else if (parts.isEmpty()) {
      parts.add("no version was seen to fail");
    }
    List<String> unknown =
        tried.stream().filter(each -> !known.contains(each)).map(Tried::version).toList();
    return String.join(", ", parts)
        + (unknown.isEmpty() ? "" : "; unknown: " + String.join(" ", unknown));
  }

  /** Writes the results to the failed run, replacing any earlier ones. */
  public void write(RunDirectory run) throws IOException {
    FILE.write(run, this);
  }

  /**
   * Reads a run's results for other versions; empty if the run has none.
   *
   * @throws IOException if the file is damaged, or of a later version
   */
  public static Optional<Versions> read(Path run) throws IOException {
    return FILE.read(run);
  }
}
