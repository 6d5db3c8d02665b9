package dev.ordeal.report.confirmed;

import dev.ordeal.history.version.StoredFormat;
import dev.ordeal.report.RunDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The result of trying a simulated failure on real processes: {@code confirmation.json}.
 *
 * @param environment {@code local} or {@code docker}
 * @param tries the tries in order; empty if there are obstacles
 * @param obstacles the steps that cannot be done in this environment, each with the reason
 */
public record Confirmation(String environment, List<Try> tries, List<String> obstacles) {
  private static final RecordFile<Confirmation> FILE =
      new RecordFile<>(
          "confirmation.json", "replay --on", StoredFormat.CONFIRMATION, Confirmation.class);

  /**
   * One trial on real processes.
   *
   * @param seen whether it showed the failure
   * @param words what it showed, in a sentence
   * @param differences where it diverged from the simulation
   * @param run the directory of its run, relative to that of the failed run
   */
  public record Try(boolean seen, String words, List<String> differences, String run) {}

  /** Returns how many tries showed the failure. */
  public long seen() {
    return tries.stream().filter(Try::seen).count();
  }

  /** Returns the result in a few words, such as {@code confirmed in 3 of 3 tries on local}. */
  public String words() {
    if (!obstacles.isEmpty()) {
      return "cannot be tried on " + environment + ": " + obstacles.get(0);
    }
    String all = tries.size() + (tries.size() == 1 ? " try on " : " tries on ") + environment;
    return seen() == 0 ? "not seen in " + all : "confirmed in " + seen() + " of " + all;
  }

  /** Writes the confirmation to the failed run, replacing any earlier one. */
  public void write(RunDirectory run) throws IOException {
    FILE.write(run, this);
  }

  /**
   * Reads the confirmation of a run; empty if the run has none.
   *
   * @throws IOException if the file is damaged, or of a later version
   */
  public static Optional<Confirmation> read(Path run) throws IOException {
    return FILE.read(run);
  }
}
