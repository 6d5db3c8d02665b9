package dev.ordeal.environments;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the tracebacks in an output, and joins each exception with its causes. */
final class Tracebacks {
  private static final Pattern BELOW_ITS_CAUSE =
      Pattern.compile("During handling of the above exc|was the direct cause of the|^Next \\S+: ");
  private static final Pattern CAUSE = Pattern.compile("^\\s*Caused by:|\\+-\\+-+ 1 -");
  private static final Pattern JSON_STRING = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"");

  private final OutputLines lines;
  private final RuntimeReports runtimes;
  private final RunnerReports runners;
  private final List<Traceback> found = new ArrayList<>();

  private Tracebacks(List<String> output) {
    lines = new OutputLines(output);
    runtimes = new RuntimeReports(lines);
    runners = new RunnerReports(lines);
  }

  /** Returns them in their order. They do not overlap. */
  static List<Traceback> in(List<String> output) {
    Tracebacks reader = new Tracebacks(output);
    for (int line = 0; line < output.size(); line = Math.max(line + 1, reader.free())) {
      reader.at(line).ifPresent(reader::add);
    }
    return List.copyOf(reader.found);
  }

  private int free() {
    return found.isEmpty() ? 0 : found.get(found.size() - 1).to();
  }

  private Optional<Traceback> at(int line) {
    return runners.at(line, free()).or(() -> runtimes.at(line, free())).or(() -> escapedIn(line));
  }

  /** Logs in JSON, and those of web servers, keep a traceback in one line. */
  private Optional<Traceback> escapedIn(int line) {
    String text = lines.get(line);
    if (!text.contains("\\n")) {
      return Optional.empty();
    }
    Stream<String> pieces =
        text.endsWith("}")
            ? JSON_STRING.matcher(text).results().map(MatchResult::group).map(Tracebacks::inside)
            : Stream.of(text);
    return pieces
        .map(piece -> piece.replace("\\n", "\n").replace("\\t", "\t").replace("\\\"", "\""))
        .flatMap(piece -> in(piece.lines().toList()).stream())
        .filter(each -> !each.thrown().isEmpty())
        .reduce((earlier, later) -> later)
        .map(each -> new Traceback(line, line + 1, each.thrown(), each.root()));
  }

  private static String inside(String quotes) {
    return quotes.substring(1, quotes.length() - 1);
  }

  private void add(Traceback next) {
    if (found.isEmpty()) {
      found.add(next);
      return;
    }
    List<String> between = lines.range(free(), next.from() + 1);
    int last = found.size() - 1;
    Traceback earlier = found.get(last);
    if (between.stream().anyMatch(BELOW_ITS_CAUSE.asPredicate())) {
      found.set(last, next.causedBy(earlier));
    } else if (between.stream().limit(2).anyMatch(CAUSE.asPredicate())
        || (between.size() == 1
            && runtimes.isRubyUncaught(earlier.from())
            && runtimes.isRubyUncaught(next.from()))) {
      found.set(last, earlier.causedBy(next));
    } else {
      found.add(next);
    }
  }
}
