package dev.ordeal.history;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Looks at the lines of a log that are no operations, so that none is skipped by mistake. */
final class JepsenLogLines {
  private static final String EXAMPLE = "\"INFO  jepsen.util - 0 :invoke :write 3\"";

  private static final String GAP = "[^\\p{L}\\p{N}:{}\\[\\]()]{0,40}+";
  private static final String TYPE = ":(?:invoke|ok|fail|info)(?![\\w-])";

  /** A type after a process, or before a function. */
  private static final Pattern OPERATION =
      Pattern.compile(
          "(?i)(?:\\d|:nemesis)" + GAP + TYPE + "|" + TYPE + GAP + "(?!" + TYPE + "):\\p{L}");

  /** The lines of a map that the analysis prints at the end of a log. */
  private static final Pattern OF_MAP = Pattern.compile("\\s++:(?!(?:invoke|ok|fail|info)\\t)");

  private static final Pattern RECORD =
      Pattern.compile("[\\s\\[(]*+(#[\\w.]++)?\\{\\s*+([\":].*)?|\\s*+\\[\\s*+");

  private static final Pattern COLOUR = Pattern.compile("\"[^\"]*+\"|(\\e\\[[\\d;]*+[mK])");

  private long firstLine;
  private boolean beginsWithRow;
  private long firstRecord;

  /** Returns whether a line has the type of an event as an operation has it. */
  static boolean looksLikeOperation(String line) {
    int map = line.indexOf('{');
    return line.indexOf(':') >= 0
        && OPERATION.matcher(map < 0 ? line : line.substring(0, map)).find()
        && !OF_MAP.matcher(line).lookingAt();
  }

  /** Returns a line without a terminal's colour codes, but for those in strings. */
  static String withoutColours(String line) {
    return COLOUR
        .matcher(line)
        .replaceAll(found -> found.group(1) == null ? Matcher.quoteReplacement(found.group()) : "");
  }

  /**
   * Skips a line.
   *
   * @throws IllegalArgumentException if it looks like an operation
   */
  void skip(String line, long number) {
    if (line.isBlank()) {
      return;
    }
    if (looksLikeOperation(line)) {
      throw new IllegalArgumentException(
          (line.indexOf('\u00a0') >= 0 ? "the line has no-break spaces: it" : "the line")
              + " looks like an operation, but is not written like "
              + EXAMPLE
              + ", with blanks or tabs between its parts");
    }
    if (firstLine == 0) {
      firstLine = number;
      beginsWithRow = CsvHeader.mayBeRow(line);
    } else if (firstRecord == 0
        && (RECORD.matcher(line).matches() || SessionsParser.isStep(line))) {
      firstRecord = number;
    }
  }

  /** Returns the line to blame for a file without operations, given its last. */
  long blamed(long lastLine) {
    return firstRecord > 0 || beginsWithRow ? firstLine : lastLine;
  }

  /** Says why a file without operations is no history. */
  String problem() {
    if (firstRecord > 0) {
      return "this line is no part of a history; if that begins in line "
          + firstRecord
          + ", remove the lines before it";
    }
    if (beginsWithRow) {
      return "no line is an operation of a log, and no row names the columns of a table: process,"
          + " type and f, or start, end and f";
    }
    return "no line up to this one is an operation; formats are "
        + HistoryFormat.words()
        + ", and an operation in a log is like "
        + EXAMPLE;
  }
}
