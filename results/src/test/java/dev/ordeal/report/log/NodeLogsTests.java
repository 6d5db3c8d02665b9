package dev.ordeal.report.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.report.log.LogLine.Level;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeLogsTests {
  private static final LogClock CLOCK =
      new LogClock(Instant.parse("2026-11-23T23:59:55Z"), 500_000_000);

  @TempDir private Path nodes;

  private List<LogLine> read(String log) throws IOException {
    Files.writeString(Files.createDirectories(nodes.resolve("n1")).resolve("node.log"), log);
    List<LogLine> lines = new ArrayList<>();
    NodeLogs.read(nodes, CLOCK, lines::add);
    return lines;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1.750000 00:09:00.000 [a[b=1](c)] WARN org.x.Peer - slow | 1250 | WARN  | Peer - slow
          '     0.250000 p4 leads'                                 | -250 | INFO  | p4 leads
          2026-11-23T23:59:56.25Z ERROR  Disk                      | 1250 | ERROR | Disk
          2026-11-23 23:59:58.000 UTC [77] ERROR:  no space        | 3000 | ERROR | no space
          2026-11-24T01:00:00,5+01:00 [DEBUG] x                    | 5500 | DEBUG | x
          00:00:01.000Z after midnight                             | 6000 | INFO  | after midnight
          {"level":"warn","ts":"2026-11-23T23:59:57.0Z"}           | 2000 | WARN  | {"level":"warn","ts":"2026-11-23T23:59:57.0Z"}
          0.500000 reads /tmp/ordeal-simulated-71/00abcdefgh/n1/a  | 0    | INFO  | reads n1/a
          2026-13-45T99:00:00Z no time                             | 0    | INFO  | 2026-13-45T99:00:00Z no time
          """)
  void puts_lines_of_many_forms_on_the_clock_of_the_trial(
      String line, long millis, Level level, String text) throws IOException {
    assertThat(read(line))
        .extracting(each -> List.of(each.nanos(), each.level(), each.text()))
        .containsExactly(List.of(millis * 1_000_000, level, text));
  }

  @Test
  void keeps_a_stack_trace_with_its_line_and_dates_a_line_by_the_one_before() throws IOException {
    String log =
        """
        1.500000 [main] WARN Peer - broken
        1.500000 java.io.EOFException
        1.500000 \tat a.B.c(B.java:1)
        1.500000 \tat dev.ordeal.simulator.Host.run(Host.java:1)
        without a time
        """;

    assertThat(read(log))
        .containsExactly(
            new LogLine(
                1_000_000_000,
                "n1",
                Level.WARN,
                "main",
                "Peer - broken: java.io.EOFException",
                "\tat a.B.c(B.java:1)"),
            new LogLine(1_000_000_000, "n1", Level.INFO, "", "without a time", ""));
  }
}
