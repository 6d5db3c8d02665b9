package dev.ordeal.harness.environment;

import dev.ordeal.report.secret.Secrets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Chooses the lines of a program's output to quote. Test runners and crashes end with a count or a
 * stack trace, far below the cause.
 *
 * <p>This type is internal.
 */
public final class ErrorLines {
  private static final int MOST = 6;
  private static final int LAST = 3;
  private static final int CHARS = 300;

  /** A longer line is data, and costly to mask. */
  private static final int LONGEST = 20_000;

  private static final Pattern ERROR =
      Pattern.compile(
          "(?i)^E |error\\b|exception\\b|✗|\\b(err|erro|emerg|fatal|panic|refused|timed out|timeout|not found|failed|lost|unable|cannot|could not|giving up|no route|E(CONN|NOTFOUND|HOST|PIPE|TIMEDOUT|AI_)\\w*)\\b");
  private static final Pattern THROWN =
      Pattern.compile(
          "(Error|Exception)( \\[\\w+])?: \\S|^panic: |Fatal error: |\\([\\w:]*Error\\)$");
  private static final Pattern FRAME =
      Pattern.compile(
          "^(at |#\\d+ |File \"|throw |raise |from \\S+:\\d|\\.\\.\\. \\d+ |Emitted |Traceback |(code|errno): |=+ |\\d+ (failed|error)|FAILED \\()");
  private static final Pattern JSON_MESSAGE =
      Pattern.compile("\"(?:level|msg|message|error|err)\": ?\"((?:[^\"\\\\]++|\\\\.)*+)\"");
  private static final Pattern BINARY = Pattern.compile("[\\x00-\\x08\\uFFFD]");

  private ErrorLines() {}

  /** Returns a line in a short form without secrets; empty if it is blank, binary or endless. */
  public static Optional<String> quoted(String line) {
    if (line.length() > LONGEST || BINARY.matcher(line).find()) {
      return Optional.empty();
    }
    String text = Secrets.masked(line).replaceAll("[\\s\\p{Cntrl}]+", " ").strip();
    if (text.startsWith("{") && JSON_MESSAGE.matcher(text).find()) {
      text =
          JSON_MESSAGE
              .matcher(text)
              .results()
              .map(each -> each.group(1))
              .collect(Collectors.joining(": "));
    }
    return text.isEmpty()
        ? Optional.empty()
        : Optional.of(text.length() > CHARS ? text.substring(0, CHARS) + "…" : text);
  }

  public static boolean isError(String line) {
    return line.length() <= LONGEST
        && ERROR.matcher(line).find()
        && !FRAME.matcher(line.strip()).find();
  }

  private static List<String> lines(String output) {
    return output.lines().flatMap(line -> quoted(line).stream()).toList();
  }

  private static List<String> last(int count, List<String> lines) {
    return lines.subList(Math.max(0, lines.size() - count), lines.size());
  }

  /** Returns the first lines that tell of an error, or else the last ones. */
  public static List<String> of(String output) {
    List<String> lines = lines(output);
    List<String> errors =
        lines.stream().filter(ErrorLines::isError).distinct().limit(MOST).toList();
    return errors.isEmpty() ? last(MOST, lines) : errors;
  }

  /**
   * Returns all of a short output; of a longer one the last exception, or else the last error, or
   * else the end.
   */
  public static Optional<String> cause(String output) {
    List<String> lines = lines(output);
    List<String> errors = lines.stream().filter(ErrorLines::isError).toList();
    List<String> thrown = errors.stream().filter(THROWN.asPredicate()).toList();
    List<String> chosen =
        lines.size() <= LAST || errors.isEmpty()
            ? last(LAST, lines)
            : last(1, thrown.isEmpty() ? errors : thrown);
    return chosen.isEmpty() ? Optional.empty() : Optional.of(String.join(" | ", chosen));
  }

  /** Returns the end of an output, by which stored scenarios tell failures apart. */
  public static String ending(String output) {
    String text =
        String.join(" | ", last(LAST, output.lines().filter(line -> !line.isBlank()).toList()))
            .replaceAll("[\\s\\p{Cntrl}]+", " ");
    return text.substring(Math.max(0, text.length() - CHARS));
  }
}
