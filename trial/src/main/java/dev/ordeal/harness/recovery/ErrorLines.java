package dev.ordeal.harness.recovery;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Chooses the lines of a program's output to quote. Test runners end with a count, far below the
 * cause.
 */
public final class ErrorLines {
  private static final int MOST = 6;
  private static final Pattern ERROR =
      Pattern.compile(
          "(?i)^E  |error\\b|exception\\b|\\b(erro|fatal|panic|refused|timed out|not found)\\b|✗");

  private ErrorLines() {}

  /** Returns the first lines that tell of an error, or else the last ones. */
  public static List<String> of(String output) {
    List<String> lines =
        output
            .lines()
            .filter(line -> !line.isBlank())
            .map(line -> "%.200s".formatted(line).replaceAll("\\p{Cntrl}", " ").strip())
            .toList();
    List<String> errors =
        lines.stream().filter(ERROR.asPredicate()).distinct().limit(MOST).toList();
    return errors.isEmpty()
        ? lines.subList(Math.max(0, lines.size() - MOST), lines.size())
        : errors;
  }
}
