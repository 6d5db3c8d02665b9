package dev.ordeal.report.confirmed;

import dev.ordeal.history.version.StoredFormat;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.log.SuspectRanking;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What distinguishes a failing scenario from its neighbours: {@code suspects.json}. A neighbour is
 * the scenario without one of its lines, or with another seed.
 *
 * @param scenario the text of the scenario
 * @param passing how many of the compared neighbours did not fail
 * @param lines the suspect lines of the nodes' logs, the most suspect first
 */
public record Suspects(
    String scenario, List<Neighbour> neighbours, int passing, List<SuspectRanking.Suspect> lines) {
  /** The number of suspects that a report or a command shows at first. */
  public static final int FIRST = 5;

  /** The subfolder of a run that holds the run of its shrunk scenario. */
  public static final String SHRUNK = "shrunk";

  /** The subfolder of a run that holds the files that each node had when the scenario failed. */
  public static final String AT_FAILURE = "at-failure";

  private static final RecordFile<Suspects> FILE =
      new RecordFile<>("suspects.json", "explain", StoredFormat.SUSPECTS, Suspects.class);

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

    /** Returns the outcome as reports word it. */
    public String words() {
      return words;
    }
  }

  /**
   * A scenario with one change.
   *
   * @param change the change in words, such as {@code without 'kill n1'}
   * @param words what happened, unless it passes; may be empty
   */
  public record Neighbour(String change, Outcome outcome, String words) {}

  /** Returns the most suspect lines, at most {@link #FIRST} of them. */
  public List<SuspectRanking.Suspect> first() {
    return lines.subList(0, Math.min(FIRST, lines.size()));
  }

  /** Writes the suspects to the failed run, replacing any earlier ones. */
  public void write(RunDirectory run) throws IOException {
    FILE.write(run, this);
  }

  /**
   * Reads the suspects of a run; empty if the run has none.
   *
   * @throws IOException if the file is damaged, or of a later version
   */
  public static Optional<Suspects> read(Path run) throws IOException {
    return FILE.read(run);
  }
}
