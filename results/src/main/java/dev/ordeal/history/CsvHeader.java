package dev.ordeal.history;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Where a table begins: the row that names its columns, which may follow a title or Excel's {@code
 * sep=;}.
 *
 * @param linesAbove how many lines come before it
 * @param separator what separates its cells
 */
record CsvHeader(int linesAbove, char separator) {
  private static final List<Character> SEPARATORS = List.of(',', ';', '\t', '|');
  private static final int MOST_LINES_ABOVE = 100;
  private static final int LEAST_COLUMNS = 3;

  /** A comment, a log or data may mention the same words, but not as names of this form. */
  private static final Pattern NAME = Pattern.compile("[#\\s\"']*+\\p{L}[^:={}]{0,60}");

  /** Returns the first row with all needed columns; else one with some, to say what is missing. */
  static Optional<CsvHeader> find(String head) {
    List<String> lines = head.lines().limit(MOST_LINES_ABOVE + 1).toList();
    Optional<CsvHeader> partial = Optional.empty();
    for (int i = 0; i < lines.size(); i++) {
      if (JepsenLogLines.looksLikeOperation(lines.get(i))) {
        return Optional.empty();
      }
      for (char separator : SEPARATORS) {
        String[] cells = cells(lines.get(i), separator);
        if (cells.length < LEAST_COLUMNS) {
          continue;
        }
        RecordFields names = names(cells);
        if (names.mayBeEvent()) {
          return Optional.of(new CsvHeader(i, separator));
        }
        if (partial.isEmpty() && names.has(RecordFields.F) && names.hasClientOrTime()) {
          partial = Optional.of(new CsvHeader(i, separator));
        }
      }
    }
    return partial;
  }

  /** Returns whether a line has enough cells to be a row of a table. */
  static boolean mayBeRow(String line) {
    return SEPARATORS.stream().anyMatch(each -> cells(line, each).length >= LEAST_COLUMNS);
  }

  /** Splits a line at every separator, even inside quotes. That is enough to recognize a header. */
  static String[] cells(String line, char separator) {
    return line.split(separator == '|' ? "\\|" : String.valueOf(separator), 1000);
  }

  private static RecordFields names(String[] cells) {
    Map<String, Object> names = new HashMap<>();
    for (String cell : cells) {
      if (NAME.matcher(cell).matches()) {
        names.put(cell, null);
      }
    }
    return new RecordFields(names);
  }
}
