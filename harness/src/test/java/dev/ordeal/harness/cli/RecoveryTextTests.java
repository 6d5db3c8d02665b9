package dev.ordeal.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.report.search.RecoveryCell;
import dev.ordeal.report.search.RecoveryTable;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RecoveryTextTests {
  @Test
  void a_table_fits_its_terminal_and_has_each_tried_column_once() {
    SplittableRandom random = new SplittableRandom(1);
    for (int columns = 60; columns < 200; columns++) {
      List<RecoveryCell> cells =
          IntStream.range(0, 14)
              .mapToObj(
                  number ->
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
