package dev.ordeal.harness.recovery;

import dev.ordeal.harness.environment.Containers;
import dev.ordeal.harness.environment.ErrorLines;
import dev.ordeal.report.search.Diagnosis;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the errors that a service has logged since a fault, and never before it. */
public final class NewErrors {
  private static final Pattern NUMBER = Pattern.compile("\\b(?=[a-zA-Z_]*+\\d)\\w++");

  private static final int MOST_LINES = 4;

  private NewErrors() {}

  /** Returns the first few of them in these logs, which are by service. */
  public static List<Diagnosis.Line> lines(
      Map<String, List<Containers.LogEntry>> logs, long fromNanos, long toNanos) {
    return logs.entrySet().stream()
        .flatMap(
            log ->
                in(log.getValue(), fromNanos, toNanos).stream()
                    .map(error -> new Diagnosis.Line(log.getKey() + " log", error)))
        .limit(MOST_LINES)
        .toList();
  }

  /** Returns the first of them and the most frequent one, each with its count. */
  static List<String> in(List<Containers.LogEntry> log, long fromNanos, long toNanos) {
    Map<String, List<Containers.LogEntry>> alike =
        ErrorLines.errorsIn(log).stream()
            .filter(each -> each.nanos() <= toNanos)
            .sorted(Comparator.comparingLong(Containers.LogEntry::nanos))
            .collect(
                Collectors.groupingBy(
                    each -> NUMBER.matcher(each.text()).replaceAll("#"),
                    LinkedHashMap::new,
                    Collectors.toList()));
    List<List<Containers.LogEntry>> fresh =
        alike.values().stream().filter(same -> same.get(0).nanos() >= fromNanos).toList();
    String before = log.size() < Containers.LOG_LINES ? ", never before the fault" : "";
    return Stream.concat(
            fresh.stream().limit(1),
            fresh.stream().max(Comparator.comparingInt(List::size)).stream())
        .distinct()
        .map(
            same ->
                "%s (%s%s)".formatted(same.get(0).text(), often(same, fromNanos, toNanos), before))
        .toList();
  }

  /** An error that has long ceased is less likely the cause. */
  private static String often(List<Containers.LogEntry> same, long fromNanos, long toNanos) {
    long last = same.get(same.size() - 1).nanos() - fromNanos;
    return (same.size() == 1 ? "once" : same.size() + " times")
        + (2 * last < toNanos - fromNanos
            ? " in the first %s s".formatted(last / Watch.SECOND + 1)
            : "");
  }
}
