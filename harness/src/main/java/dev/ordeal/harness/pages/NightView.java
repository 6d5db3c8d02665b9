package dev.ordeal.harness.pages;

import java.util.List;

/**
 * A nightly run.
 *
 * @param notes remarks for the reader, in sentences
 * @param failures the trials that need attention
 * @param regressions the performance regressions, in words
 * @param noRegressions the reason why there are none, or empty
 * @param lists further lists, for example of trials that did not run
 * @param configurations the figures of each configuration
 * @param trials all trials that ran
 * @param command the command line that repeats the night
 */
public record NightView(
    VerdictView verdict,
    List<Tile> tiles,
    List<String> notes,
    List<Trial> failures,
    List<String> regressions,
    String noRegressions,
    List<TextList> lists,
    List<ConfigurationRow> configurations,
    List<Trial> trials,
    String command,
    List<SearchEntry> searches) {
  /** Creates the view of a night without searches. */
  public NightView(
      VerdictView verdict,
      List<Tile> tiles,
      List<String> notes,
      List<Trial> failures,
      List<String> regressions,
      String noRegressions,
      List<TextList> lists,
      List<ConfigurationRow> configurations,
      List<Trial> trials,
      String command) {
    this(
        verdict,
        tiles,
        notes,
        failures,
        regressions,
        noRegressions,
        lists,
        configurations,
        trials,
        command,
        List.of());
  }

  /** A list under a heading; an empty one is left out. */
  public record TextList(String title, List<String> lines) {}

  /** The figures of a configuration, as text. */
  public record ConfigurationRow(
      String name, String trials, String valid, String throughput, String recovery) {}

  /**
   * A trial.
   *
   * @param link the path of its report, relative to this page, or null
   * @param reason the reason, shortened
   * @param details the whole reason and more, paragraph by paragraph; empty for a valid trial
   * @param command the command line that repeats it
   */
  public record Trial(
      String name,
      String link,
      Badge outcome,
      String reason,
      List<String> details,
      String command,
      String seed,
      String duration) {}
}
