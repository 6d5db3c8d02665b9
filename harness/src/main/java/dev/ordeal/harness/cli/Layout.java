package dev.ordeal.harness.cli;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How the lines of a search are laid out.
 *
 * @param isOfCopies whether it runs real copies of a stack. Its sentences are then wrapped, in a
 *     log too, and a failure names all its cells
 */
record Layout(Terminal terminal, boolean isOfCopies) {
  private static final int LOG_COLUMNS = 120;

  /**
   * No line of Ordeal's own is indented this far, so a reader can tell where a sentence goes on.
   */
  private static final int CONTINUED = 4;

  static Layout plain() {
    return new Layout(Terminal.out(), false);
  }

  static Layout ofCopies(Terminal out) {
    return new Layout(
        out.columns() > 0 ? out : new Terminal(out.present(), LOG_COLUMNS, out.coloured()), true);
  }

  /** Wraps each line of a text. */
  String sentences(String text) {
    return isOfCopies
        ? Stream.of(text.split("\n", -1))
            .map(line -> wrapped(line, terminal.columns(), CONTINUED))
            .collect(Collectors.joining("\n"))
        : text;
  }

  /** Wraps a note. Its further lines are commands, which must stay whole to be copied. */
  String note(String text) {
    int end = (text + "\n").indexOf('\n');
    return sentences("note: " + text.substring(0, end)) + text.substring(end);
  }

  /** Breaks a line at spaces, and indents the further lines. A longer word stays whole. */
  static String wrapped(String line, int columns, int indent) {
    StringBuilder lines = new StringBuilder();
    String rest = line;
    while (rest.length() > columns) {
      int space = rest.lastIndexOf(' ', columns);
      int end = space > indent ? space : rest.indexOf(' ', columns);
      if (end < 0 || rest.substring(end).isBlank()) {
        break;
      }
      lines.append(rest.substring(0, end).stripTrailing()).append('\n');
      rest = " ".repeat(indent) + rest.substring(end).stripLeading();
    }
    return lines + rest;
  }
}
