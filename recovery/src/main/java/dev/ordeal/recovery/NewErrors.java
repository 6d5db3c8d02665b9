package dev.ordeal.recovery;

import dev.ordeal.environments.Containers;
import dev.ordeal.environments.ErrorLines;
import dev.ordeal.report.search.Diagnosis;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the errors that a service has logged since a fault, and never before it. A new line that
 * keeps coming counts as one, whatever its words.
 */
public final class NewErrors {
  private static final Pattern NUMBER = Pattern.compile("\\b(?=[a-zA-Z_]*+\\d)\\w++");

  private static final int MOST_LINES = 4;

  private static final int FREQUENT = 5;

  private NewErrors() {}

  /** Returns the first few of them in these logs, which are by service. */
  public static List<Diagnosis.Line> lines(
      Map<String, List<Containers.LogEntry>> logs, long fromNanos, long toNanos) {
    return logs.entrySet().stream()
        .flatMap(log ->
            in(log.getValue(), fromNanos, toNanos).stream()
                .map(error -> new Diagnosis.Line(log.getKey() + " log", error)))
        .limit(MOST_LINES)
        .toList();
  }

  /** Returns the first of them and the most frequent one, each with its count. */
  static List<String> in(List<Containers.LogEntry> log, long fromNanos, long toNanos) {
    List<List<Containers.LogEntry>> errors = fresh(ErrorLines.errorsIn(log), fromNanos, toNanos);
    boolean isWhole = log.size() < Containers.LOG_LINES;
    // Any line is new in a log whose beginning is gone.
    Stream<List<Containers.LogEntry>> others =
        isWhole || log.get(0).nanos() < fromNanos
            ? fresh(ErrorLines.othersIn(log), fromNanos, toNanos).stream()
                .filter(same -> same.size() >= FREQUENT && !hasCeased(same, fromNanos, toNanos))
            : Stream.empty();
    Comparator<List<Containers.LogEntry>> byCount = Comparator.comparingInt(List::size);
    Optional<List<Containers.LogEntry>> commonest = errors.stream().max(byCount);
    return Stream.of(
            errors.stream().findFirst(),
            commonest,
            others.filter(same -> same.size() > commonest.map(List::size).orElse(0)).max(byCount))
        .flatMap(Optional::stream)
        .distinct()
        .flatMap(same ->
            ErrorLines.quoted(same.get(0).text())
                .map(text ->
                    "%s (%s%s)"
                        .formatted(
                            text,
                            often(same, fromNanos, toNanos),
                            isWhole ? ", never before the fault" : ""))
                .stream())
        .toList();
  }

  /** Returns whether a log has a line in some time that is like no earlier one. */
  public static boolean hasNewLine(List<Containers.LogEntry> log, long fromNanos, long toNanos) {
    return !fresh(log, fromNanos, toNanos).isEmpty();
  }

  /**
   * Groups the entries that differ only in numbers, and returns the groups that begin in some time.
   */
  private static List<List<Containers.LogEntry>> fresh(
      List<Containers.LogEntry> entries, long fromNanos, long toNanos) {
    return entries.stream()
        .filter(each -> each.nanos() <= toNanos && !each.text().isBlank())
        .sorted(Comparator.comparingLong(Containers.LogEntry::nanos))
        .collect(
            Collectors.groupingBy(
                each -> NUMBER.matcher(each.text()).replaceAll("#"),
                LinkedHashMap::new,
                Collectors.toList()))
        .values()
        .stream()
        .filter(same -> same.get(0).nanos() >= fromNanos)
        .toList();
  }

  private static boolean hasCeased(List<Containers.LogEntry> same, long fromNanos, long toNanos) {
    return 2 * (same.get(same.size() - 1).nanos() - fromNanos) < toNanos - fromNanos;
  }

  /** An error that has long ceased is less likely the cause. */
  private static String often(List<Containers.LogEntry> same, long fromNanos, long toNanos) {
    long last = same.get(same.size() - 1).nanos() - fromNanos;
    return (same.size() == 1 ? "once" : same.size() + " times")
        + (hasCeased(same, fromNanos, toNanos)
            ? " in the first %s s".formatted(last / Watch.SECOND + 1)
            : "");
  }
}
