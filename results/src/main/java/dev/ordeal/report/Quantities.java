package dev.ordeal.report;

import dev.ordeal.check.explain.Phrases;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.OptionalDouble;

/** Formats numbers for people, with separators and units. */
public final class Quantities {
  /** Stands in place of a missing number. */
  public static final String NONE = "–";

  private static final double NANOS_PER_MICRO = 1e3;
  private static final double NANOS_PER_MILLI = 1e6;
  private static final double NANOS_PER_SECOND = 1e9;
  private static final long SECONDS_PER_MINUTE = 60;

  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss 'UTC'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private Quantities() {}

  /** Formats a duration: {@code 870 µs}, {@code 4.21 ms}, {@code 12.3 s}, {@code 5 min 02 s}. */
  public static String duration(long nanos) {
    if (nanos == FaultWindow.NEVER) {
      return "never";
    }
    if (nanos < NANOS_PER_MICRO) {
      return nanos + " ns";
    }
    if (nanos < NANOS_PER_MILLI) {
      return threeDigits(nanos / NANOS_PER_MICRO) + " µs";
    }
    if (nanos < NANOS_PER_SECOND) {
      return threeDigits(nanos / NANOS_PER_MILLI) + " ms";
    }
    if (nanos < 2 * SECONDS_PER_MINUTE * NANOS_PER_SECOND) {
      return threeDigits(nanos / NANOS_PER_SECOND) + " s";
    }
    long seconds = Math.round(nanos / NANOS_PER_SECOND);
    return String.format(
        Locale.ROOT, "%d min %02d s", seconds / SECONDS_PER_MINUTE, seconds % SECONDS_PER_MINUTE);
  }

  /** Formats a duration without rounding, in the largest unit that allows it: {@code 1,666 ms}. */
  public static String exactDuration(long nanos) {
    String[] units = {" ns", " µs", " ms", " s"};
    long value = nanos;
    int unit = 0;
    while (value != 0 && value % 1_000 == 0 && unit < units.length - 1) {
      value /= 1_000;
      unit++;
    }
    return Phrases.number(value) + units[unit];
  }

  /** Formats a date and time in UTC, to the second: {@code 2026-12-17 19:58:15 UTC}. */
  public static String date(Instant instant) {
    return DATE.format(instant);
  }

  /** Formats a duration in seconds; infinity is {@code never}. */
  public static String seconds(OptionalDouble seconds) {
    if (seconds.isEmpty()) {
      return NONE;
    }
    double value = seconds.getAsDouble();
    return duration(Double.isInfinite(value) ? FaultWindow.NEVER : Math.round(value * 1e9));
  }

  /** Formats a time since the trial began, always in milliseconds: {@code 12.345 s}. */
  public static String time(long nanos) {
    return nanos == FaultWindow.NEVER ? "never" : Phrases.seconds(nanos);
  }

  /**
   * Formats a share of one: {@code 99.97%}. Only exactly 1 is {@code 100%}, and only exactly 0 is
   * {@code 0%}.
   */
  public static String percent(double share) {
    if (share <= 0) {
      return "0%";
    }
    if (share >= 1) {
      return "100%";
    }
    double percent = share * 100;
    if (percent > 99.99) {
      return "> 99.99%";
    }
    if (percent < 0.01) {
      return "< 0.01%";
    }
    boolean nearAnEnd = percent > 99 || percent < 1;
    return String.format(Locale.ROOT, nearAnEnd ? "%.2f%%" : "%.1f%%", percent);
  }

  public static String percent(OptionalDouble share) {
    return share.isEmpty() ? NONE : percent(share.getAsDouble());
  }

  /** Formats a rate per second: {@code 1,204/s}, {@code 3.2/s}. */
  public static String perSecond(OptionalDouble rate) {
    return rate.isEmpty() ? NONE : perSecond(rate.getAsDouble());
  }

  public static String perSecond(double rate) {
    return String.format(Locale.ROOT, rate < 10 ? "%,.1f/s" : "%,.0f/s", rate);
  }

  /** Formats a size: {@code 812 B}, {@code 4.1 kB}, {@code 3.2 MB}. */
  public static String bytes(long bytes) {
    if (bytes < 1_000) {
      return bytes + " B";
    }
    return bytes < 1_000_000 ? threeDigits(bytes / 1e3) + " kB" : threeDigits(bytes / 1e6) + " MB";
  }

  private static String threeDigits(double value) {
    String format = value < 9.995 ? "%.2f" : value < 99.95 ? "%.1f" : "%.0f";
    return String.format(Locale.ROOT, format, value);
  }
}
