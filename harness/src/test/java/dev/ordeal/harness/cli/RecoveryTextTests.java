package dev.ordeal.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.recovery.CopyEvent;
import dev.ordeal.recovery.Observation;
import dev.ordeal.recovery.table.TableProgress;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.report.search.RecoveryCell;
import dev.ordeal.report.search.RecoveryTable;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RecoveryTextTests {
  @Test
  void a_table_fits_its_terminal_and_has_each_tried_column_once() {
    SplittableRandom random = new SplittableRandom(1);
    for (int columns = 60; columns < 200; columns++) {
      List<RecoveryCell> cells =
          IntStream.range(0, 14)
              .mapToObj(number ->
                  new RecoveryCell(
                      "a-service",
                      "fault-" + (char) ('a' + number),
                      List.of(RecoveryCell.State.values()).get(random.nextInt(7)),
                      random.nextInt(999_999),
                      ""))
              .toList();
      List<String> lines =
          RecoveryText.table(new RecoveryTable(cells), new Terminal(true, columns, false));
      int most = Math.min(100, columns);
      assertThat(lines).allMatch(line -> line.length() <= most);
      for (RecoveryCell cell : cells) {
        assertThat(lines)
            .filteredOn(line -> line.contains(cell.fault()))
            .hasSize(cell.state() == RecoveryCell.State.NOT_TRIED ? 0 : 1);
      }
    }
  }

  @Test
  void a_wrapped_text_fits_and_keeps_its_words() {
    SplittableRandom random = new SplittableRandom(1);
    for (int columns = 40; columns < 200; columns++) {
      String text = random.ints(80, 1, 30).mapToObj("x"::repeat).collect(Collectors.joining(" "));
      int most = columns;
      String wrapped = Layout.ofCopies(new Terminal(true, columns, false)).sentences(text);
      assertThat(wrapped.lines()).allMatch(line -> line.length() <= most);
      assertThat(Result.unwrapped(wrapped)).isEqualTo(text);
    }
  }

  @Test
  void a_terminal_marks_the_running_cells_and_has_the_findings_below() {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    try (ExploreLine line =
        new ExploreLine(new LiveLine(out, new Terminal(true, 60, false)), out, false)) {
      line.table(
          new RecoveryTable(
              List.of(
                  new RecoveryCell("db", "kill", RecoveryCell.State.SUSPECTED, 0, ""),
                  new RecoveryCell("db", "outage", RecoveryCell.State.NOT_TRIED, 0, ""),
                  new RecoveryCell("db", "pause", RecoveryCell.State.NOT_TRIED, 0, ""))));
      line.copiesAt(
          new TableProgress(
              "trying db, outage",
              Optional.of(
                  new TableProgress.Range(Duration.ofSeconds(130), Duration.ofMinutes(9), false)),
              Set.of(new TableProgress.Running("db", "outage")),
              List.of(
                  new Diagnosis(
                      "api does not recover", "", List.of(), Diagnosis.Symptom.NEEDS_A_RESTART))));
      line.draw();
    }
    assertThat(text.toString())
        .containsSubsequence(
            "db       suspected  running  .\n",
            "SUSPECTED  api does not recover\n",
            "0 of 3 cells, 2 to 9 min left: trying db, outage");
  }

  @Test
  void the_status_shows_the_cause_at_the_end_of_a_long_error() {
    String error = "exited with code 1: " + "in a test | ".repeat(70) + "ECONNREFUSED";
    Observation run = new Observation(0, 1, 0, Optional.of(error), "", List.of());
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    try (ExploreLine line =
        new ExploreLine(new LiveLine(out, new Terminal(true, 60, false)), out, false)) {
      line.copiesAt(
          new TableProgress(
              new CopyEvent.Observed(run).activity(), Optional.empty(), Set.of(), List.of()));
      line.draw();
    }
    assertThat(text.toString()).contains("waiting for the tests", "ECONNREFUSED", "\033[6A");
  }

  @Test
  void a_terminal_gets_the_table_and_the_status_in_place() {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    try (ExploreLine line =
        new ExploreLine(new LiveLine(out, new Terminal(true, 80, false)), out, false)) {
      line.table(
          new RecoveryTable(
              List.of(new RecoveryCell("db", "kill", RecoveryCell.State.NEVER, 0, ""))));
      line.inTrial("migrate is running");
      line.endsIn(Duration.ofHours(1));
      line.draw();
    }
    assertThat(text.toString())
        .contains("db       NEVER", "min left", "migrate is running", "\033[3A")
        .doesNotContain("\033[31m");
  }
}
