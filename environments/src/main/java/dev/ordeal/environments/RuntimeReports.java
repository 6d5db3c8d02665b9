package dev.ordeal.environments;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads one exception as Python, Java, Node.js, Ruby, PHP or Go prints it. It is recognized by its
 * frames, since its class may have any name, and a line of source may look like an error.
 */
record RuntimeReports(OutputLines lines) {
  /** The most lines that are searched for the exception of some frames. */
  private static final int REACH = 50;

  private static final Pattern PYTHON_FRAME =
      Pattern.compile("  File \".*\", line \\d+(, in .*)?$");
  private static final Pattern PYTHON_THROWN =
      Pattern.compile("((?:[\\w<>]++\\.)++\\w++|_?[A-Z]\\w*[a-z]\\w*+)(: .*|:)?");

  private static final String RUBY_PLACE = "\\S+:\\d+:in [`'][^']*'";
  private static final Pattern RUBY_FRAME = Pattern.compile("^\\s*(from )?" + RUBY_PLACE + "$");
  private static final Pattern RUBY_UNCAUGHT = Pattern.compile("^" + RUBY_PLACE + ": ");
  private static final Pattern RUBY_THROWN =
      Pattern.compile("^(?:" + RUBY_PLACE + ": )?+(.*) \\(([A-Z][\\w:]*)\\)$");

  /** The frames of Java, Node.js and PHP. */
  private static final Pattern FRAME =
      Pattern.compile(
          "^\\s+at (\\S+\\(.*\\)|.*(:\\d+:\\d+\\)?|\\((<anonymous>|index \\d+)\\))( \\{|,)?$)"
              + "|^#\\d+ (\\S+\\(\\d+\\): |\\{main}|\\[internal)");

  private static final Pattern AMONG_FRAMES =
      Pattern.compile("^Emitted '|^  thrown in |^\\s+\\.\\.\\. \\d");
  private static final Pattern NAME =
      Pattern.compile(
          "(?<![\\w.$:\\\\/-])[\\w.$\\\\]++(?:::\\w++)*+(?=( \\[\\w+])?(: |:$|$| \\())");
  private static final Pattern OF_EXCEPTION =
      Pattern.compile(
          "(Error|Exception|^error)$|[.$\\\\](?!State$)[A-Z]\\w*[a-z]\\w*$|^[A-Z].*::[A-Z]\\w*$");
  private static final Pattern PHP_UNCAUGHT = Pattern.compile("Fatal error: +Uncaught ");
  private static final Pattern OF_ANY_CLASS = Pattern.compile("^\\s*[A-Za-z]\\w*: ");

  private static final Pattern CARET = Pattern.compile("^\\s*\\^+$");
  private static final Pattern NODE_PLACE = Pattern.compile("^\\S+:\\d+$");
  private static final Pattern NODE_CAUSE = Pattern.compile("^ +\\[?cause]?: (?=\\[?[A-Za-z])");
  private static final Pattern NODE_BRACKETS = Pattern.compile("^\\s*\\[(.*)]( \\{|,)?$");

  private static final Pattern GOROUTINE = Pattern.compile("^goroutine \\d+ .*]:$");
  private static final Pattern GO_THROWN =
      Pattern.compile("^(?=panic: |fatal error: )|^.*panic serving \\S+: ");

  /**
   * Returns the exception that shows at a line.
   *
   * @param free the first line that belongs to no earlier exception
   */
  Optional<Traceback> at(int line, int free) {
    Matcher python = PYTHON_FRAME.matcher(lines.get(line));
    if (python.find()) {
      return Optional.of(python(line, python.start(), free));
    } else if (isRubyUncaught(line)) {
      return Optional.of(rubyUncaught(line));
    } else if (lines.has(line, NODE_PLACE) && lines.has(line + 2, CARET)) {
      return Optional.of(nodeUncaught(line));
    } else if (lines.has(line, GOROUTINE)) {
      return Optional.of(go(line, free));
    }
    return isFrame(line) ? Optional.of(aboveFrames(line, free)) : Optional.empty();
  }

  private boolean isFrame(int line) {
    return lines.has(line, FRAME) || lines.has(line, RUBY_FRAME);
  }

  boolean isRubyUncaught(int line) {
    return lines.has(line, RUBY_UNCAUGHT) && lines.has(line, RUBY_THROWN);
  }

  /** Python names the exception below its frames. A logger's prefix is as wide as the margin. */
  private Traceback python(int frame, int margin, int free) {
    int from = frame > free && lines.get(frame - 1).contains("Traceback (most") ? frame - 1 : frame;
    int end = frame;
    for (int i = frame; i < Math.min(lines.size(), end + REACH); i++) {
      String text = after(margin, i);
      if (PYTHON_THROWN.matcher(text).matches()) {
        int begin = text.endsWith(":") && !lines.isBlank(i + 1) ? i + 2 : i + 1;
        int to = lines.skip(begin, each -> continuesMessage(margin, each));
        List<String> thrown = new ArrayList<>();
        for (int each = i; each < to; each++) {
          thrown.add(after(margin, each));
        }
        return new Traceback(from, to, thrown);
      } else if (text.startsWith("  ")) {
        end = i + 1;
      }
    }
    return new Traceback(from, end, List.of());
  }

  /** Nothing marks the end of a message, so only the usual forms of further lines count. */
  private boolean continuesMessage(int margin, int line) {
    String text = after(margin, line);
    boolean isTitle = text.matches("[\\w.]+") && after(margin, line + 1).startsWith("  ");
    return isTitle || text.matches("(\\s|DETAIL:|HINT:).*");
  }

  private String after(int margin, int line) {
    return lines.get(line).substring(Math.min(margin, lines.get(line).length()));
  }

  /** Between the message and the frames, a blank line may begin a piece of source. */
  private Traceback rubyUncaught(int line) {
    int below =
        lines.skip(
            line + 1,
            each ->
                each < line + REACH
                    && !isFrame(each)
                    && !lines.has(each, CARET)
                    && !isRubyUncaught(each));
    int end =
        isFrame(below) || lines.has(below, CARET) ? lines.skip(below + 1, this::isFrame) : line + 1;
    int message = lines.skip(line + 1, each -> each < Math.min(below, end) && !lines.isBlank(each));
    return new Traceback(line, end, withMessage(ofRuby(line).orElseThrow(), line, message));
  }

  private Optional<String> ofRuby(int line) {
    Matcher thrown = RUBY_THROWN.matcher(lines.get(line));
    return thrown.find() ? Optional.of(thrown.group(2) + ": " + thrown.group(1)) : Optional.empty();
  }

  /**
   * Node.js prints a place, its source and a caret, and then the thrown value, perhaps without
   * frames.
   */
  private Traceback nodeUncaught(int place) {
    int head = lines.skip(place + 3, lines::isBlank);
    int frame =
        lines.skip(
            head,
            each ->
                each < head + REACH && !isFrame(each) && !lines.get(each).startsWith("Node.js v"));
    return isFrame(frame) && !lines.has(head, NODE_BRACKETS)
        ? withFrames(place, withMessage(lines.get(head), head, frame), frame)
        : withProperties(place, List.of(withoutBrackets(lines.get(head))), head, 0);
  }

  private static String withoutBrackets(String error) {
    return NODE_BRACKETS.matcher(error).replaceFirst("$1");
  }

  /** Java, Node.js, PHP and Ruby's loggers name the exception above its frames. */
  private Traceback aboveFrames(int frame, int free) {
    boolean isRuby = lines.has(frame, RUBY_FRAME);
    for (int i = frame - 1; i >= Math.max(free, frame - REACH); i--) {
      int line = i;
      Optional<String> head = (isRuby ? ofRuby(i) : Optional.<String>empty()).or(() -> named(line));
      if (head.isPresent()) {
        return withFrames(i, withMessage(head.get(), i, frame), frame);
      }
    }
    return frame > free && lines.has(frame - 1, OF_ANY_CLASS)
        ? withFrames(frame - 1, List.of(lines.get(frame - 1)), frame)
        : withFrames(frame, List.of(), frame);
  }

  /** Returns the line from the first name of an exception on. */
  private Optional<String> named(int line) {
    String text = lines.get(line);
    Matcher php = PHP_UNCAUGHT.matcher(text);
    if (php.find()) {
      return Optional.of(text.substring(php.end()));
    }
    return NAME.matcher(text)
        .results()
        .filter(name -> OF_EXCEPTION.matcher(name.group()).find())
        .findFirst()
        .map(MatchResult::start)
        .map(text::substring);
  }

  private List<String> withMessage(String head, int line, int end) {
    return Stream.concat(
            Stream.of(head),
            lines.range(line + 1, end).stream()
                .filter(each -> !each.matches("(?i)\\[?stack ?trace[]:]")))
        .toList();
  }

  /**
   * What is indented as far as the frames belongs to them, such as Java's suppressed exceptions.
   */
  private Traceback withFrames(int from, List<String> thrown, int frame) {
    int indent = lines.indent(frame);
    int end =
        lines.skip(
            frame + 1,
            each ->
                !lines.get(each - 1).endsWith(" {")
                    && (isFrame(each)
                        || lines.has(each, AMONG_FRAMES)
                        || (indent > 0 && lines.indent(each) >= indent)));
    return withProperties(from, thrown, end - 1, Math.max(0, indent - 4));
  }

  /** Node.js adds the properties of an error in braces, and its causes are among them. */
  private Traceback withProperties(int from, List<String> thrown, int last, int indent) {
    if (!lines.get(last).endsWith(" {")) {
      return new Traceback(from, Math.min(last + 1, lines.size()), thrown);
    }
    int end = lines.skip(last + 1, each -> lines.indent(each) > indent);
    List<String> root = List.of();
    for (int i = last + 1; i < end; i++) {
      if (lines.has(i, NODE_CAUSE) || lines.get(i - 1).endsWith("[errors]: [")) {
        root = List.of(withoutBrackets(NODE_CAUSE.matcher(lines.get(i)).replaceFirst("")));
      }
    }
    return new Traceback(
        from, lines.get(end).strip().startsWith("}") ? end + 1 : end, thrown, root);
  }

  /** A frame has two lines, and a blank line stands before each further goroutine. */
  private boolean isOfGoroutines(int line) {
    return lines.get(line).matches("\t.*|\\.\\.\\..* frames elided\\.\\.\\.")
        || lines.get(line + 1).matches("\t\\S+:\\d+.*")
        || lines.has(lines.isBlank(line) ? line + 1 : line, GOROUTINE);
  }

  private Traceback go(int goroutine, int free) {
    int end = lines.skip(goroutine + 1, this::isOfGoroutines);
    for (int i = goroutine - 1; i >= Math.max(free, goroutine - REACH); i--) {
      Matcher head = GO_THROWN.matcher(lines.get(i));
      if (head.find()) {
        int message =
            lines.skip(
                i + 1,
                each -> each < goroutine && !lines.get(each).matches("|\\[signal .*|\tpanic: .*"));
        String first = head.replaceFirst(head.end() == 0 ? "" : "panic: ");
        return new Traceback(i, end, withMessage(first, i, message));
      }
    }
    return new Traceback(goroutine, end, List.of());
  }
}
