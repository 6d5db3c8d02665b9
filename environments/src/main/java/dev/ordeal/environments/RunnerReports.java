package dev.ordeal.environments;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads the failures that test runners print in forms of their own, and not as the runtime does.
 */
record RunnerReports(OutputLines lines) {
  private static final Pattern PYTEST = Pattern.compile("^E( {3}|$)");
  private static final Pattern PYTEST_HEADING = Pattern.compile("^(_+ [^_].* _+|=+ .* =+)$");
  private static final Pattern PYTEST_CAPTURED = Pattern.compile("^-+ Captured \\w+ \\w+ -+$");
  private static final Pattern TAP = Pattern.compile("^ +failureType: '(?!subtests|cancelledByP)");
  private static final Pattern JEST = Pattern.compile("^  ● (?!Console$)");
  private static final Pattern JEST_PLACE = Pattern.compile("^ +(at |(> +)?\\d* *\\|)");
  private static final Pattern MINITEST = Pattern.compile("^( +\\d+\\) )?Failure:$");
  private static final Pattern RSPEC = Pattern.compile("^ +Failure/Error:");
  private static final Pattern GO_TEST = Pattern.compile("^ *--- FAIL: ");
  private static final Pattern GO_MESSAGE = Pattern.compile("^ +\\S+\\.go:\\d+:");

  /**
   * Returns the failure that shows at a line.
   *
   * @param free the first line that belongs to no earlier failure
   */
  Optional<Traceback> at(int line, int free) {
    if (lines.has(line, PYTEST) && lines.get(line).length() > 1) {
      return Optional.of(pytest(line, free));
    } else if (lines.has(line, PYTEST_CAPTURED)) {
      // What a test has logged is not why it has failed.
      int end = lines.skip(line, each -> !lines.has(each, PYTEST_HEADING));
      return Optional.of(new Traceback(line, end, List.of()));
    } else if (lines.has(line, TAP)) {
      return tap(line);
    } else if (lines.has(line, JEST)) {
      int end = lines.endOfBlock(line);
      List<String> block = lines.range(line + 1, end);
      return Optional.of(
          new Traceback(
              line, end, block.stream().filter(JEST_PLACE.asPredicate().negate()).toList()));
    } else if (lines.has(line, MINITEST) && lines.get(line + 1).endsWith("]:")) {
      int end = lines.skip(line, each -> !lines.isBlank(each));
      return Optional.of(new Traceback(line, end, lines.range(line + 2, end)));
    } else if (lines.has(line, RSPEC)) {
      return Optional.of(rspec(line));
    }
    return lines.has(line, GO_TEST) ? goTest(line, free) : Optional.empty();
  }

  /** Source stands between the heading of a test and its exception. */
  private Traceback pytest(int line, int free) {
    int heading = line;
    while (heading >= free && !lines.has(heading, PYTEST_HEADING)) {
      heading--;
    }
    int end = lines.skip(line, each -> lines.has(each, PYTEST));
    List<String> thrown = lines.range(line, end).stream().map(each -> each.substring(1)).toList();
    return new Traceback(heading >= free ? heading : line, end, thrown);
  }

  /** Reads the YAML of {@code node --test}. For a file that has crashed, it has no message. */
  private Optional<Traceback> tap(int line) {
    int end =
        lines.skip(line, each -> lines.isBlank(each) || lines.indent(each) >= lines.indent(line));
    List<String> thrown = new ArrayList<>();
    for (int i = line; i < end; i = lines.endOfBlock(i)) {
      String[] field = lines.get(i).strip().split(": ", 2);
      String value = field[field.length - 1].replaceAll("^['\"`]|['\"`]$", "");
      if (field[0].equals("exitCode")) {
        return Optional.empty();
      } else if (field[0].equals("name")) {
        thrown.add(0, value + ":");
      } else if (field[0].equals("error")) {
        thrown.addAll(
            value.equals("|-") ? lines.range(i + 1, lines.endOfBlock(i)) : List.of(value));
      }
    }
    return Optional.of(new Traceback(line, end, thrown));
  }

  /** The source stands in the line of the heading, or below it and ends with a blank line. */
  private Traceback rspec(int line) {
    int begin =
        lines.get(line).endsWith("Error:")
            ? lines.skip(line, each -> !lines.isBlank(each))
            : line + 1;
    int end =
        lines.skip(line, each -> lines.isBlank(each) || lines.indent(each) >= lines.indent(line));
    int frames = lines.skip(begin, each -> each < end && !lines.get(each).strip().startsWith("# "));
    return new Traceback(line, end, lines.range(begin, frames));
  }

  /** A test's last message is most likely its failure. With -v, they stand above the verdict. */
  private Optional<Traceback> goTest(int line, int free) {
    int begin = line;
    while (begin > free && lines.indent(begin - 1) > 0) {
      begin--;
    }
    int end = lines.endOfBlock(line);
    for (int i = end - 1; i >= begin; i--) {
      if (lines.has(i, GO_MESSAGE)) {
        return Optional.of(new Traceback(begin, end, lines.range(i, lines.endOfBlock(i))));
      }
    }
    return Optional.empty();
  }
}
