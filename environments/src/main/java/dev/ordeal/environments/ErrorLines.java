package dev.ordeal.environments;

import dev.ordeal.report.secret.Secrets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Chooses the lines of a program's output to quote. Test runners and crashes end with a count or a
 * stack trace, far below the cause.
 */
public final class ErrorLines {
  private static final int MOST = 6;
  private static final int LAST = 3;
  private static final int CHARS = 300;

  /** The most lines that a runtime and the programs around it print after the fatal exception. */
  private static final int FAREWELL = 10;

  /** A longer line is data, and costly to mask. */
  static final int LONGEST = 20_000;

  private static final Pattern ERROR =
      Pattern.compile(
          "(?i)^E |error\\b|exception\\b|✗|\\b(err|erro|emerg|fatal|panic|refused|timed out|timeout|not found|failed|lost|unable|cannot|could not|giving up|no route|E(CONN|NOTFOUND|HOST|PIPE|TIMEDOUT|AI_)\\w*)\\b");
  private static final Pattern THROWN =
      Pattern.compile(
          "(Error|Exception)( \\[\\w+])?: \\S|^panic: |Fatal error: |\\([\\w:]*Error\\)$");
  private static final Pattern FRAME =
      Pattern.compile(
          "^(at |#\\d+ |File \"|throw |raise |from \\S+:\\d|\\.\\.\\. \\d+ |Emitted |Traceback |(code|errno): |=+ |\\d+ (failed|error)|FAILED \\()");
  private static final Pattern JAVA_FRAME =
      Pattern.compile("\\s+(at .*|\\.\\.\\. \\d+ (more|common frames omitted))\\s*");
  private static final Pattern FATAL = Pattern.compile("(?i)\\b(fatal|panic|emerg)\\b");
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
    return text.isEmpty() ? Optional.empty() : Optional.of(shortened(text));
  }

  static String shortened(String text) {
    return text.length() > CHARS ? text.substring(0, CHARS) + "…" : text;
  }

  private static boolean isError(String line) {
    return line.length() <= LONGEST
        && ERROR.matcher(line).find()
        && !FRAME.matcher(line.strip()).find();
  }

  private static List<String> last(int count, List<String> lines) {
    return lines.subList(Math.max(0, lines.size() - count), lines.size());
  }

  private static List<String> allQuoted(List<String> lines) {
    return lines.stream().flatMap(line -> quoted(line).stream()).toList();
  }

  /**
   * Returns the entries of a log that tell of an error. A traceback is one entry, which also stands
   * for the line that announces it.
   */
  public static List<Containers.LogEntry> errorsIn(List<Containers.LogEntry> log) {
    return entriesIn(log, ErrorLines::plainErrors, /* withTracebacks= */ true);
  }

  /** Returns the last error or traceback of an output. */
  public static Optional<String> lastError(String output) {
    return errorsIn(output.lines().map(line -> new Containers.LogEntry(0, line)).toList()).stream()
        .map(Containers.LogEntry::text)
        .reduce((earlier, later) -> later);
  }

  /** Returns a log without its errors and tracebacks. The entries may hold secrets. */
  public static List<Containers.LogEntry> othersIn(List<Containers.LogEntry> log) {
    return entriesIn(
        log,
        part ->
            part.stream()
                .filter(each ->
                    each.text().length() <= LONGEST
                        && !isError(each.text())
                        && !FRAME.matcher(each.text().strip()).find())
                .toList(),
        /* withTracebacks= */ false);
  }

  private static List<Containers.LogEntry> entriesIn(
      List<Containers.LogEntry> log,
      UnaryOperator<List<Containers.LogEntry>> choice,
      boolean withTracebacks) {
    List<Containers.LogEntry> chosen = new ArrayList<>();
    int free = 0;
    for (Traceback each : Tracebacks.in(log.stream().map(Containers.LogEntry::text).toList())) {
      Optional<String> quote = each.quote();
      int heading = quote.isPresent() ? each.from() - 1 : each.from();
      chosen.addAll(choice.apply(log.subList(free, Math.max(free, heading))));
      long nanos = log.get(each.from()).nanos();
      quote
          .filter(any -> withTracebacks)
          .ifPresent(text -> chosen.add(new Containers.LogEntry(nanos, text)));
      free = each.to();
    }
    chosen.addAll(choice.apply(log.subList(free, log.size())));
    return chosen;
  }

  private static List<Containers.LogEntry> plainErrors(List<Containers.LogEntry> log) {
    return log.stream()
        .filter(each -> isError(each.text()))
        .flatMap(each ->
            quoted(each.text()).map(text -> new Containers.LogEntry(each.nanos(), text)).stream())
        .toList();
  }

  /** Returns the first exceptions, or else the first errors, or else the last lines. */
  public static List<String> of(String output) {
    List<String> printed = output.lines().toList();
    List<String> thrown =
        Tracebacks.in(printed).stream().flatMap(each -> each.quote().stream()).toList();
    List<String> lines = allQuoted(printed);
    List<String> errors =
        thrown.isEmpty() ? lines.stream().filter(ErrorLines::isError).toList() : thrown;
    return errors.isEmpty() ? last(MOST, lines) : errors.stream().distinct().limit(MOST).toList();
  }

  /**
   * Returns the exception of the last traceback, unless something fatal came long after it. Else
   * returns all of a short output, and of a longer one the last error, or else the end.
   */
  public static Optional<String> cause(String output) {
    List<String> printed = output.lines().toList();
    Optional<Traceback> last = lastTraceback(printed);
    List<String> rest = printed.subList(last.map(Traceback::to).orElse(0), printed.size());
    return last.filter(any -> isFarewell(rest) || rest.stream().noneMatch(FATAL.asPredicate()))
        .flatMap(Traceback::quote)
        .or(() -> plainCause(allQuoted(rest)));
  }

  private static Optional<String> plainCause(List<String> lines) {
    List<String> errors = lines.stream().filter(ErrorLines::isError).toList();
    List<String> thrown = errors.stream().filter(THROWN.asPredicate()).toList();
    List<String> chosen =
        lines.size() <= LAST || errors.isEmpty()
            ? last(LAST, lines)
            : last(1, thrown.isEmpty() ? errors : thrown);
    return chosen.isEmpty() ? Optional.empty() : Optional.of(String.join(" | ", chosen));
  }

  /** Returns the exception with which an output ends. */
  public static Optional<String> finalException(List<String> output) {
    return lastTraceback(output)
        .filter(last -> isFarewell(output.subList(last.to(), output.size())))
        .flatMap(Traceback::quote);
  }

  /**
   * Returns that exception, or else the last line that is not a frame. That line may hold secrets.
   */
  public static Optional<String> lastWords(List<String> output) {
    List<String> lines = output.stream().filter(line -> !line.isBlank()).toList();
    return finalException(output)
        .or(() ->
            lines.stream()
                .filter(JAVA_FRAME.asMatchPredicate().negate())
                .reduce((earlier, later) -> later))
        .or(() -> lines.stream().findFirst())
        .map(String::strip);
  }

  private static boolean isFarewell(List<String> rest) {
    return rest.stream().filter(line -> !line.isBlank()).count() <= FAREWELL;
  }

  private static Optional<Traceback> lastTraceback(List<String> output) {
    return Tracebacks.in(output).stream()
        .filter(each -> !each.thrown().isEmpty())
        .reduce((earlier, later) -> later)
        .filter(last -> last.quote().isPresent());
  }

  /** Returns the end of an output, by which stored scenarios tell failures apart. */
  public static String ending(String output) {
    String text =
        String.join(" | ", last(LAST, output.lines().filter(line -> !line.isBlank()).toList()))
            .replaceAll("[\\s\\p{Cntrl}]+", " ");
    return text.substring(Math.max(0, text.length() - CHARS));
  }
}
