package dev.ordeal.report.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProcessMarkTests {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          process | starts | STARTED
          process | exits by itself with code 0 | EXITED
          process | exits by itself with code 1, after a.Exception | CRASHED
          ''      | --- ordeal: start of n1 at 2026-01-01T00:00:00Z | STARTED
          ''      | --- ordeal: n1 exited by itself with exit code 3 at 2026-01-01T00:00:00Z | EXITED
          ''      | --- ordeal: start of sentinel on n1 at 2026-01-01T00:00:00Z |
          ''      | --- ordeal: n1 ended by itself with exit code 3 at 2026-01-01T00:00:00Z | EXITED
          process | the pool grows by itself now |
          main    | exits by itself with code 1, after a.Exception |
          """)
  void reads_the_lines_that_releases_stored_and_no_others(
      String thread, String text, ProcessMark mark) {
    assertThat(ProcessMark.of(new LogLine(0, "n1", LogLine.Level.INFO, thread, text, "")))
        .isEqualTo(Optional.ofNullable(mark));
  }
}
