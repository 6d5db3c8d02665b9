package dev.ordeal.history;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A time in a record. Spellings that mean different things in different countries, such as {@code
 * 01/02/2024} and {@code 1,250}, are not read.
 *
 * @param value the number, or the seconds since 1970 of a date
 * @param kind times of different kinds cannot be compared
 */
record RecordTime(BigDecimal value, Kind kind) {
  /** How a time is written. */
  enum Kind {
    NUMBER("a number"),
    LOCAL_DATE("a date without a zone"),
    ZONED_DATE("a date with a zone");

    final String words;

    Kind(String words) {
      this.words = words;
    }
  }

  static final BigDecimal MOST = BigDecimal.valueOf(Long.MAX_VALUE);

  private static final Pattern NUMBER =
      Pattern.compile(
          "(?!-?[1-9]\\d{0,2},\\d{3}$)[-+]?\\d{1,30}([.,]\\d{1,30})?([eE][-+]?\\d{1,2})?");

  /** After the zone, Java and Go add its name, and Go the monotonic clock. */
  private static final Pattern DATE =
      Pattern.compile(
          "(?i)(?:(\\d{4})[-/.](\\d\\d?)[-/.](\\d\\d?)|(\\d\\d?)\\.(\\d\\d?)\\.(\\d{4}))"
              + "[T ](\\d\\d?):(\\d\\d)(?::(\\d\\d)(?:[.,](\\d{1,12}))?)?"
              + " ?(?:(Z|UTC|GMT)|([-+]\\d\\d(?::?\\d\\d)?)(?: [A-Z]{3,5})?)?"
              + "(?:\\[[\\w/+-]+]| m=[-+][\\d.]+)?");

  /** Returns the time, or null if the value is none. */
  static RecordTime of(Object value) {
    if (value instanceof Long whole) {
      return new RecordTime(BigDecimal.valueOf(whole), Kind.NUMBER);
    }
    if (value instanceof Number number) {
      boolean finite = !(value instanceof Double real) || Double.isFinite(real);
      return finite ? new RecordTime(new BigDecimal(number.toString()), Kind.NUMBER) : null;
    }
    String text = value instanceof String string ? string.strip() : "";
    if (NUMBER.matcher(text).matches()) {
      return new RecordTime(new BigDecimal(text.replace(',', '.')), Kind.NUMBER);
    }
    Matcher date = DATE.matcher(text);
    try {
      return date.matches() ? date(date) : null;
    } catch (DateTimeException e) {
      return null;
    }
  }

  private static RecordTime date(Matcher date) {
    boolean dayFirst = date.group(1) == null;
    LocalDateTime local =
        LocalDateTime.of(
            number(date, dayFirst ? 6 : 1),
            number(date, dayFirst ? 5 : 2),
            number(date, dayFirst ? 4 : 3),
            number(date, 7),
            number(date, 8),
            number(date, 9));
    String fraction = date.group(10);
    String offset = date.group(12);
    long seconds = local.toEpochSecond(offset == null ? ZoneOffset.UTC : ZoneOffset.of(offset));
    return new RecordTime(
        BigDecimal.valueOf(seconds)
            .add(fraction == null ? BigDecimal.ZERO : new BigDecimal("0." + fraction)),
        offset == null && date.group(11) == null ? Kind.LOCAL_DATE : Kind.ZONED_DATE);
  }

  private static int number(Matcher date, int group) {
    return date.group(group) == null ? 0 : Integer.parseInt(date.group(group));
  }
}
