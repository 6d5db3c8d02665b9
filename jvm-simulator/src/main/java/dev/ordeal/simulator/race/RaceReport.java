package dev.ordeal.simulator.race;

import java.util.List;

/**
 * The switches that stopped a thread in one simulation, and the conflicts that were seen.
 *
 * @param stuck whether the simulation was given up, since a class initialiser waited for a stopped
 *     thread
 */
public record RaceReport(List<Landed> switches, List<Conflict> conflicts, boolean stuck) {
  private static final int MOST_TOLD = 5;

  public static final RaceReport NONE = new RaceReport(List.of(), List.of(), false);

  /**
   * A switch that stopped a thread.
   *
   * @param words who stopped where, and who ran meanwhile
   * @param overtaken whether another thread passed the place that it waited for
   */
  public record Landed(String line, String words, boolean overtaken) {}

  /** Returns the lines that repeat the simulation. */
  public List<Switch> lines() {
    return switches.stream().map(each -> Switch.parse(each.line())).toList();
  }

  /** Says what each switch did, or only how many there were. */
  public List<String> inWords() {
    return switches.size() > MOST_TOLD
        ? List.of("threads were switched at " + switches.size() + " places")
        : switches.stream().map(Landed::words).toList();
  }
}
