package dev.ordeal.report.confirmed;

import dev.ordeal.history.version.StoredFormat;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.log.SuspectRanking;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What tells a failing scenario from its neighbours, which each lack one of its lines or have
 * another seed: {@code suspects.json}.
 *
 * @param scenario its text
 * @param passing how many neighbours were compared that do not fail
 * @param lines of the nodes' logs, the most suspect first
 */
public record Suspects(
    String scenario, List<Neighbour> neighbours, int passing, List<SuspectRanking.Suspect> lines) {
  /** The number of suspects that a report or a command shows at first. */
  public static final int FIRST = 5;

  /** The folder of a run with the run of its shrunk scenario. */
  public static final String SHRUNK = "shrunk";

  /** The folder of a run with the files that each node had when the scenario failed. */
  public static final String AT_FAILURE = "at-failure";

  private static final RecordFile<Suspects> FILE =
      new RecordFile<>("suspects.json", StoredFormat.SUSPECTS, Suspects.class);

  /** How a neighbour ended. */
  public enum Outcome {
    PASSES("passes"),
    FAILS("still fails"),
    FAILS_OTHERWISE("fails in another way"),
    UNKNOWN("no verdict"),
    NOT_TRIED("not tried");

    private final String words;

    Outcome(String words) {
      this.words = words;
    }

    /** Returns it as a report says it. */
    public String words() {
      return words;
    }
  }

  /**
   * A scenario with one change.
   *
   * @param change such as {@code without 'kill n1'}
   * @param words what happened, unless it passes; may be empty
   */
  public record Neighbour(String change, Outcome outcome, String words) {}

  /** Returns the most suspect lines, at most {@link #FIRST} of them. */
  public List<SuspectRanking.Suspect> first() {
    return lines.subList(0, Math.min(FIRST, lines.size()));
  }

  /** Stores them in the run of the failure, in place of earlier ones. */
  public void write(RunDirectory run) throws IOException {
    FILE.write(run, this);
  }

  /**
   * Reads those of a run; empty if it has none.
   *
   * @throws IOException if the file is damaged, or of a later version
   */
  public static Optional<Suspects> read(Path run) throws IOException {
    return FILE.read(run);
  }
}
