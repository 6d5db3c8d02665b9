package dev.ordeal.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LimitedLogTests {
  @TempDir private Path folder;

  private static String afterProcess(LimitedLog log, String output) throws IOException {
    try (OutputStream out = log.open()) {
      out.write(output.getBytes(StandardCharsets.US_ASCII));
    }
    return Files.readString(log.file());
  }

  @Test
  void it_keeps_the_beginning_and_the_last_whole_lines_of_all_processes() throws IOException {
    LimitedLog log = new LimitedLog(folder.resolve("node.log"), 10);

    assertThat(afterProcess(log, "one\ntwo\n")).isEqualTo("one\ntwo\n");
    assertThat(afterProcess(log, "three\nfour\n")).isEqualTo("one\ntwo\nthree\nfour\n");
    assertThat(afterProcess(log, "five\nsix\n"))
        .isEqualTo(
            "one\ntwo\nth\nordeal: this log is too long, so 9 bytes are left out here\nfive\nsix\n");
    assertThat(afterProcess(log, "again\n".repeat(1000) + "end\n"))
        .isEqualTo(
            "one\ntwo\nth\nordeal: this log is too long, so 6018 bytes are left out here\nend\n");
  }

  @Test
  void a_line_without_an_end_is_cut_too() throws IOException {
    LimitedLog log = new LimitedLog(folder.resolve("node.log"), 4);

    assertThat(afterProcess(log, "abc\n" + "x".repeat(100) + "yz"))
        .isEqualTo("abc\nordeal: this log is too long, so 98 bytes are left out here\nxxyz");
  }
}
