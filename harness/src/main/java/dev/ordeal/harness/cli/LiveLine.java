package dev.ordeal.harness.cli;

import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A status line at the end of the output: on a terminal each new one replaces the last, elsewhere
 * all of them stay.
 *
 * <p>The cursor waits at the start of the line, and everything from there to the end of the screen
 * is erased before the next one. So nothing is left behind when the window was made narrower in the
 * meantime and the terminal wrapped the line.
 */
final class LiveLine {
  private static final String ERASE = "\r\033[J";

  /** Without wrapping, the terminal itself cuts a line that is wider than the window is now. */
  private static final String WRAP_OFF = "\033[?7l";

  private static final String WRAP_ON = "\033[?7h";

  private final PrintWriter out;
  private final Terminal terminal;

  LiveLine(PrintWriter out, Terminal terminal) {
    this.out = out;
    this.terminal = terminal;
  }

  /** Returns a line on a writer that prints to standard output. */
  static LiveLine on(PrintWriter out) {
    return new LiveLine(out, Terminal.out());
  }

  Terminal terminal() {
    return terminal;
  }

  /** Replaces the last line on a terminal; elsewhere prints a new line. */
  void show(String line) {
    if (terminal.present()) {
      show(List.of(line));
    } else {
      out.println(line);
    }
    out.flush();
  }

  /** Replaces the last lines on a terminal. */
  void show(List<String> lines) {
    String up = lines.size() > 1 ? "\033[" + (lines.size() - 1) + "A" : "";
    out.print(
        Terminal.own(ERASE + WRAP_OFF)
            + lines.stream().map(terminal::fit).collect(Collectors.joining("\n"))
            + Terminal.own(WRAP_ON + up + "\r"));
    out.flush();
  }

  /** Prints a line that stays. */
  void say(String line) {
    clear();
    out.println(line);
    out.flush();
  }

  /** Erases the line, so that other output can follow. */
  void clear() {
    out.print(terminal.present() ? Terminal.own(ERASE) : "");
    out.flush();
  }
}
