package dev.ordeal.report.log;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns the time of a log line into the trial's time.
 *
 * @param begunAt the wall clock when the trial began
 * @param simulatedNanos the simulated clock when the trial began
 */
public record LogClock(Instant begunAt, long simulatedNanos) {
  private static final long SECOND = 1_000_000_000L;
  private static final long DAY = 86_400 * SECOND;
  private static final Pattern SIMULATED = Pattern.compile(" *(\\d{1,9})\\.(\\d{6}) ");

  /** A time of day, with or without a date in one of the usual forms, and a zone. */
  private static final String WALL =
      "(?:(\\d{4}[-/]\\d\\d[-/]\\d\\d)[T ]|\\d\\d \\w{3} \\d{4} )?(\\d\\d:\\d\\d:\\d\\d)([.,]\\d{1,9})?"
          + "(Z| UTC|[+-]\\d\\d:?\\d\\d)?";

  private static final Pattern LEADING = Pattern.compile("\\[?" + WALL + "\\]?\\s*");
  private static final Pattern ANYWHERE = Pattern.compile(WALL);
  private static final int SEARCHED = 80;

  /** A line's time, and the line without it. */
  record Timed(long nanos, String text) {}

  /** Reads the time of a line, if it has one. */
  Optional<Timed> read(String line) {
    Matcher simulated = SIMULATED.matcher(line);
    if (simulated.lookingAt()) {
      long nanos =
          Long.parseLong(simulated.group(1)) * SECOND + Long.parseLong(simulated.group(2)) * 1_000;
      return Optional.of(
          new Timed(nanos - simulatedNanos, withoutOwnTime(line.substring(simulated.end()))));
    }
    Matcher wall = LEADING.matcher(line);
    if (wall.lookingAt()) {
      return timed(wall, withoutOwnTime(line.substring(wall.end())));
    }
    wall = ANYWHERE.matcher(line).region(0, Math.min(SEARCHED, line.length()));
    // A time with neither fraction nor zone is more likely part of the message.
    return wall.find() && (wall.group(3) != null || wall.group(4) != null)
        ? timed(wall, line)
        : Optional.empty();
  }

  /**
   * Strips the program's own timestamp. Its clock may be wrong on purpose, and the page should show
   * only one clock.
   */
  private static String withoutOwnTime(String text) {
    Matcher own = LEADING.matcher(text);
    return own.lookingAt() ? text.substring(own.end()) : text;
  }

  private Optional<Timed> timed(Matcher wall, String text) {
    try {
      String fraction = wall.group(3) == null ? "" : wall.group(3).replace(',', '.');
      LocalTime time = LocalTime.parse(wall.group(2) + fraction);
      ZoneId zone =
          wall.group(4) == null
              ? ZoneId.systemDefault()
              : ZoneOffset.of(wall.group(4).replace(" UTC", "Z"));
      if (wall.group(1) != null) {
        Instant at =
            time.atDate(LocalDate.parse(wall.group(1).replace('/', '-'))).atZone(zone).toInstant();
        return Optional.of(new Timed(Duration.between(begunAt, at).toNanos(), text));
      }
      long since = time.toNanoOfDay() - LocalTime.ofInstant(begunAt, zone).toNanoOfDay();
      // The cluster starts less than an hour before the trial.
      return Optional.of(new Timed(Math.floorMod(since + DAY / 24, DAY) - DAY / 24, text));
    } catch (DateTimeException | ArithmeticException noTime) {
      return Optional.empty();
    }
  }
}
