package dev.ordeal.environments;

import java.util.List;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A program's output without colours, and without what loggers put before each line. Lines outside
 * of it read as blank.
 */
final class OutputLines {
  private static final Pattern COLOUR = Pattern.compile("\033\\[[\\d;]*+[A-Za-z]");

  /**
   * The prefixes of Compose, of TAP's comments and of Ruby's logger, times, and words in brackets.
   */
  private static final Pattern PREFIX =
      Pattern.compile(
          "(?:[\\w.-]++ ++\\| |# |[A-Z], \\[.{1,60}?] +\\w+ -- \\S*: "
              + "|\\d{4}[-/]\\d\\d[-/]\\d\\d[T ][\\d:.,+Z]++ |\\[(?:(?!: )[^\\]]){1,80}+] ){1,8}+");

  private final List<String> lines;

  OutputLines(List<String> printed) {
    lines = printed.stream().map(OutputLines::bare).toList();
  }

  private static String bare(String printed) {
    if (printed.length() > ErrorLines.LONGEST) {
      return "";
    }
    String line = COLOUR.matcher(printed).replaceAll("");
    Matcher prefix = PREFIX.matcher(line);
    return line.substring(prefix.lookingAt() ? prefix.end() : 0).stripTrailing();
  }

  int size() {
    return lines.size();
  }

  String get(int line) {
    return line >= 0 && line < size() ? lines.get(line) : "";
  }

  List<String> range(int from, int to) {
    return lines.subList(Math.min(from, to), to);
  }

  boolean isBlank(int line) {
    return get(line).isEmpty();
  }

  int indent(int line) {
    return get(line).length() - get(line).stripLeading().length();
  }

  boolean has(int line, Pattern pattern) {
    return pattern.matcher(get(line)).find();
  }

  /** Returns the first line from this one on that fails the test, or the end of the output. */
  int skip(int from, IntPredicate test) {
    int line = Math.min(from, size());
    while (line < size() && test.test(line)) {
      line++;
    }
    return line;
  }

  /** Returns the end of the lines below this one that are blank or indented further than it. */
  int endOfBlock(int line) {
    return skip(line + 1, each -> isBlank(each) || indent(each) > indent(line));
  }
}
