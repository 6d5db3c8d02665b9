package dev.ordeal.environments;

import dev.ordeal.environments.Containers.LogEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads a container's output in which Docker or Kubernetes has put a time before each line. */
public final class TimedLog {
  private static final String TIME = "(\\d{4}-[\\d-]{5}T[\\d:]{8}(?:\\.\\d{1,9})?Z) ";
  private static final Pattern LINE = Pattern.compile("(?s)" + TIME + "(.*)");
  private static final long RECENT_NANOS = Duration.ofSeconds(5).toNanos();

  private TimedLog() {}

  /** Returns its lines, with times that count from {@code zero}. */
  public static Stream<LogEntry> entries(String output, Instant zero) {
    return output
        .lines()
        .map(LINE::matcher)
        .filter(Matcher::matches)
        .map(line ->
            new LogEntry(
                Duration.between(zero, Instant.parse(line.group(1))).toNanos(), line.group(2)));
  }

  /**
   * Returns what most likely says why the container has ended. An old error follows the last lines,
   * since it may be one that the program has survived, or the start of a slow shutdown.
   */
  public static Optional<String> causeOfExit(String output) {
    List<LogEntry> entries = entries(output, Instant.EPOCH).toList();
    long end = entries.stream().mapToLong(LogEntry::nanos).max().orElse(0);
    Optional<String> recent =
        ErrorLines.cause(
            entries.stream()
                .filter(each -> end - each.nanos() < RECENT_NANOS)
                .map(LogEntry::text)
                .collect(Collectors.joining("\n")));
    return ErrorLines.cause(withoutTimes(output))
        .map(likely ->
            recent
                .filter(last -> !last.contains(likely) && !likely.contains(last))
                .map(last -> last + "; earlier: " + likely)
                .orElse(likely));
  }

  /** Returns the output as the program wrote it. */
  public static String withoutTimes(String output) {
    return output.replaceAll("(?m)^" + TIME, "");
  }
}
