package dev.ordeal.report.log;

import dev.ordeal.report.log.LogLine.Level;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the files {@code <node>/*.log}. A line without a time gets the time of the line before it.
 */
public final class NodeLogs {
  private static final int LENGTH_MAX = 1_000;
  private static final int MORE_MAX = 40;
  private static final String LEVELS = "TRACE|DEBUG|INFO|WARN(?:ING)?|ERROR|SEVERE|FATAL|PANIC";

  /**
   * The thread and level that begin a line, as in {@code [main] INFO}, {@code INFO [main]} and
   * {@code [WARN]}; the level may be missing.
   */
  private static final Pattern HEAD =
      Pattern.compile(
          "(?:\\[(?!(?:%1$s)\\])(\\S.{0,200}?)\\] +)?(?:\\[?(%1$s)\\]?:? +)?".formatted(LEVELS));

  private static final Pattern LEVEL_WITHIN =
      Pattern.compile("\\b(" + LEVELS + ")\\b|level\"?[=:]\"?(?i:(" + LEVELS + "))");
  private static final Pattern PACKAGE = Pattern.compile("^(?:[a-z]\\w*+\\.){2,20}+(?=[A-Z])");
  private static final Pattern EXCEPTION =
      Pattern.compile("(?:[a-z]\\w*+\\.){1,20}+[\\w$]*(?:Exception|Error)(?::.*)?");

  /** Ordeal's folder for a cluster, whose name is new in each run. */
  private static final Pattern WORK_DIRECTORY =
      Pattern.compile("(?:/[\\w.-]++){0,12}?/ordeal-[\\w.-]+-\\d++/(?:0*+[a-z]{8}/)?");

  private final String node;
  private final LogClock clock;
  private final Consumer<LogLine> reader;
  private final List<String> more = new ArrayList<>();
  private long nanos;
  private Optional<String> first = Optional.empty();

  private NodeLogs(String node, LogClock clock, Consumer<LogLine> reader) {
    this.node = node;
    this.clock = clock;
    this.reader = reader;
  }

  /** Reads one file after the other, each in its own order. */
  public static void read(Path nodes, LogClock clock, Consumer<LogLine> reader) throws IOException {
    if (!Files.isDirectory(nodes)) {
      return;
    }
    try (Stream<Path> files = Files.walk(nodes, 2)) {
      for (Path log : files.filter(NodeLogs::isLog).sorted().toList()) {
        new NodeLogs(nodes.relativize(log).getName(0).toString(), clock, reader).read(log);
      }
    }
  }

  private static boolean isLog(Path file) {
    return file.getFileName().toString().endsWith(".log")
        && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS);
  }

  private void read(Path log) throws IOException {
    // Unlike Files.newBufferedReader, this replaces bytes that are not UTF-8.
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(Files.newInputStream(log), StandardCharsets.UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        accept(line.length() > LENGTH_MAX ? line.substring(0, LENGTH_MAX) + "…" : line);
      }
    }
    finish();
  }

  private void accept(String line) {
    Optional<LogClock.Timed> timed = clock.read(line);
    String text = timed.map(LogClock.Timed::text).orElse(line);
    if (text.contains("/ordeal-")) {
      text = WORK_DIRECTORY.matcher(text).replaceAll("");
    }
    if (text.isBlank() || text.contains("at dev.ordeal.simulator.")) {
      return;
    }
    long at = timed.map(LogClock.Timed::nanos).orElse(nanos);
    if (first.isPresent() && at - nanos < 10_000_000 && continues(text)) {
      if (more.size() < MORE_MAX) {
        more.add(text);
      }
    } else {
      finish();
      nanos = at;
      first = Optional.of(text.strip());
    }
  }

  private static boolean continues(String text) {
    return "\t ,".indexOf(text.charAt(0)) >= 0
        || text.startsWith("Caused by: ")
        || EXCEPTION.matcher(text).matches();
  }

  private void finish() {
    first.map(this::entry).ifPresent(reader);
    more.clear();
  }

  private LogLine entry(String line) {
    Matcher head = HEAD.matcher(line);
    head.lookingAt(); // All its parts are optional.
    String text = PACKAGE.matcher(line.substring(head.end())).replaceFirst("");
    if (!more.isEmpty() && EXCEPTION.matcher(more.get(0)).matches()) {
      text += ": " + more.remove(0);
    }
    String thread = head.group(1) == null ? "" : head.group(1);
    return new LogLine(
        nanos,
        node,
        head.group(2) == null ? levelWithin(thread, text) : level(head.group(2)),
        thread,
        text,
        String.join("\n", more));
  }

  private Level levelWithin(String thread, String text) {
    Matcher level = LEVEL_WITHIN.matcher(text);
    if (level.find()) {
      return level(level.group(1) == null ? level.group(2) : level.group(1));
    }
    boolean ended =
        ProcessMark.of(node, thread, text).filter(mark -> mark != ProcessMark.STARTED).isPresent();
    return ended || text.contains("Exception") ? Level.WARN : Level.INFO;
  }

  private static Level level(String word) {
    return switch (word.toUpperCase(Locale.ROOT)) {
      case "TRACE", "DEBUG" -> Level.DEBUG;
      case "INFO" -> Level.INFO;
      case "WARN", "WARNING" -> Level.WARN;
      default -> Level.ERROR;
    };
  }
}
