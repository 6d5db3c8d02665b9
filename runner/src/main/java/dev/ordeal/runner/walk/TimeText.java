package dev.ordeal.runner.walk;

import dev.ordeal.history.text.Limits;
import java.math.BigDecimal;
import java.time.Duration;

/** The text form of times in scenarios: exact seconds without trailing zeros, {@code 0.512s}. */
public final class TimeText {
  private static final int NANO_DIGITS = 9;

  private TimeText() {}

  /** Returns the text of a time in nanoseconds. */
  public static String of(long nanos) {
    BigDecimal seconds = BigDecimal.valueOf(nanos, NANO_DIGITS).stripTrailingZeros();
    return (seconds.scale() < 0 ? seconds.setScale(0) : seconds).toPlainString() + "s";
  }

  /** Returns the text of a duration. */
  public static String of(Duration duration) {
    return of(duration.toNanos());
  }

  /**
   * Reads a time in nanoseconds.
   *
   * @throws IllegalArgumentException if the text is not a time
   */
  public static long nanos(String text) {
    try {
      // A long number or a great exponent would take minutes to expand.
      if (text.length() <= Limits.DIGITS && text.matches("[-+\\d.]+([eE][-+]?\\d{1,2})?s")) {
        BigDecimal seconds = new BigDecimal(text.substring(0, text.length() - 1));
        long nanos = seconds.movePointRight(NANO_DIGITS).longValueExact();
        if (nanos >= 0) {
          return nanos;
        }
      }
    } catch (ArithmeticException | NumberFormatException e) {
      throw new IllegalArgumentException(notATime(text), e);
    }
    throw new IllegalArgumentException(notATime(text));
  }

  private static String notATime(String text) {
    return "expected a time in seconds such as 0.512s, found '%s'".formatted(text);
  }
}
