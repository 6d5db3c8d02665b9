package dev.ordeal.testing;

import java.nio.file.Files;
import java.nio.file.Path;

/** Finds the histories that others have recorded, which are not in the repository. */
public final class RecordedHistories {
  private RecordedHistories() {}

  /** Returns their folder, or skips the test. CONTRIBUTING.md says what it holds. */
  public static Path folder() {
    Path beside = Path.of("").toAbsolutePath().getParent().resolveSibling("shared");
    Path histories = Path.of(System.getProperty("ordeal.shared", beside.toString()), "histories");
    Needs.that(
        Prerequisite.RECORDED_HISTORIES,
        Files.exists(histories.resolve("verdicts.tsv")),
        "no recorded histories in " + histories + "; -Dordeal.shared names another place");
    return histories;
  }
}
