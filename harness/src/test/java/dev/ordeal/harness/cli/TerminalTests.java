package dev.ordeal.harness.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.Verdict;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class TerminalTests {
  private static final Terminal COLOURED = new Terminal(true, 10, true);

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "terminals are detected on Linux only")
  void the_program_itself_finds_out_which_output_is_a_terminal() throws Exception {
    assertThat(inTerminal("stty cols 57; $DETECT 2>/dev/null"))
        .isEqualTo(new Terminal(true, 57, true) + " " + Terminal.NONE);
    assertThat(inTerminal("NO_COLOR=1 $DETECT | cat"))
        .isEqualTo(Terminal.NONE + " " + new Terminal(true, 0, false));
    assertThat(inTerminal("TERM=dumb $DETECT")).isEqualTo(Terminal.NONE + " " + Terminal.NONE);
  }

  /** Prints what a program detects. */
  static final class Detect {
    public static void main(String[] arguments) {
      Terminal.detect();
      System.out.println(Terminal.out() + " " + Terminal.err());
    }

    private Detect() {}
  }

  private static String inTerminal(String command) throws Exception {
    ProcessBuilder script = new ProcessBuilder("script", "-qec", command, "/dev/null");
    Map<String, String> variables = script.environment();
    variables.keySet().removeAll(List.of("COLUMNS", "NO_COLOR", "JAVA_TOOL_OPTIONS"));
    variables.put("SHELL", "/bin/sh");
    variables.put("TERM", "xterm");
    variables.put("CLASSPATH", System.getProperty("java.class.path"));
    variables.put(
        "DETECT", System.getProperty("java.home") + "/bin/java " + Detect.class.getName());
    return new String(script.start().getInputStream().readAllBytes(), UTF_8).strip();
  }

  @Test
  void cuts_a_line_that_is_wider_than_the_terminal() {
    assertThat(COLOURED.fit("0123456789")).isEqualTo("0123456789");
    assertThat(COLOURED.fit("0123456789+")).isEqualTo("012345678…");
  }

  @Test
  void counts_characters_outside_the_basic_plane_once_and_never_splits_them() {
    assertThat(COLOURED.fit("😀".repeat(10))).isEqualTo("😀".repeat(10));
    assertThat(COLOURED.fit("😀".repeat(11))).isEqualTo("😀".repeat(9) + "…");
  }

  @Test
  void keeps_escape_sequences_whole_also_behind_the_cut() {
    assertThat(COLOURED.fit("012345" + COLOURED.red("6789")))
        .isEqualTo("012345\033[31m6789\033[0m");
    assertThat(COLOURED.fit("01234567" + COLOURED.red("8, 9 and more")))
        .isEqualTo("01234567\033[31m8…\033[0m");
  }

  @Test
  void only_its_own_control_characters_reach_the_terminal() {
    StringWriter shown = new StringWriter();
    PrintWriter out = new PrintWriter(new TextOnly(shown, Terminal.MARK));

    out.print(Terminal.MARK + "\033[31m" + "\033[32mä\7\r\0\u009b\u202e$1\\\t\n");

    assertThat(shown.toString())
        .isEqualTo("\033[31m\\u001b[32mä\\u0007\\u000d\\u0000\\u009b\\u202e$1\\\t\n");
  }

  @Test
  void does_not_cut_where_the_width_is_unknown() {
    String line = "x".repeat(1_000);

    assertThat(new Terminal(true, 0, true).fit(line)).isEqualTo(line);
  }

  @Test
  void colours_verdicts_on_a_terminal_only() {
    assertThat(COLOURED.verdict(Verdict.Status.VALID)).isEqualTo("\033[32mvalid\033[0m");
    assertThat(COLOURED.verdict(Verdict.Status.INVALID)).isEqualTo("\033[31minvalid\033[0m");
    assertThat(COLOURED.verdict(Verdict.Status.UNKNOWN)).isEqualTo("\033[33munknown\033[0m");
    assertThat(Terminal.NONE.verdict(Verdict.Status.INVALID)).isEqualTo("invalid");
  }
}
