package dev.ordeal.history;

import dev.ordeal.history.text.TextException;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Converts the times of a file of records to nanoseconds.
 *
 * <p>Tools write times as dates or as numbers, often without a unit. A wrong guess would make a
 * read a thousand times as stale as it was. So without a unit only the order of the times counts,
 * and all events get the time 0.
 */
final class TimeScale {
  /** What the first of a range of times is if they count from 1970, and how many make a day. */
  private record Since1970(TimeUnit unit, BigDecimal from, BigDecimal to, BigDecimal day) {
    private static Since1970 in(TimeUnit unit) {
      return new Since1970(
          unit,
          BigDecimal.valueOf(unit.convert(YEAR_2010, TimeUnit.SECONDS)),
          BigDecimal.valueOf(unit.convert(YEAR_2040, TimeUnit.SECONDS)),
          BigDecimal.valueOf(unit.convert(1, TimeUnit.DAYS)));
    }
  }

  private static final long YEAR_2010 = 1_262_304_000;
  private static final long YEAR_2040 = 2_208_988_800L;

  /** Not microseconds: nanoseconds since a machine started look the same after two weeks. */
  private static final List<Since1970> SINCE_1970 =
      List.of(
          Since1970.in(TimeUnit.SECONDS),
          Since1970.in(TimeUnit.MILLISECONDS),
          Since1970.in(TimeUnit.NANOSECONDS));

  private TimeUnit unit;
  private BigDecimal first;
  private BigDecimal last;
  private RecordTime.Kind kind;
  private long backLine;
  private boolean indexed = true;

  /** Whether every record has the fields of {@code history.jsonl}, whose unit is documented. */
  private boolean documented = true;

  private TimeScale(TimeUnit unit) {
    this.unit = unit;
  }

  /**
   * Looks at all records of a file.
   *
   * @param given the unit, or null to find it out
   */
  static TimeScale of(Records records, TimeUnit given) throws IOException {
    TimeScale scale = new TimeScale(given);
    try {
      for (Map<String, Object> each = records.next(); each != null; each = records.next()) {
        scale.see(new RecordFields(each), records.line());
      }
    } catch (IllegalArgumentException malformed) {
      // Whoever reads the records reports it.
    }
    if (scale.unit == null && scale.first != null) {
      scale.unit = scale.documented ? TimeUnit.NANOSECONDS : scale.since1970();
    }
    return scale;
  }

  private void see(RecordFields fields, long line) throws TextException {
    boolean event = !fields.isOperation();
    RecordFields.Field field = fields.take(event ? TimeName.Role.EVENT : TimeName.Role.START);
    if (field == null || field.time() == null) {
      return;
    }
    if (kind != null && kind != field.time().kind()) {
      throw new TextException(
          line,
          "\"%s\" is %s, but %s before; all times must be written in the same way"
              .formatted(field.name, field.time().kind().words, kind.words));
    }
    kind = field.time().kind();
    BigDecimal time = field.time().value();
    if (event && backLine == 0 && last != null && time.compareTo(last) < 0) {
      backLine = line;
    }
    first = first == null ? time : first.min(time);
    last = last == null ? time : last.max(time);
    indexed &= EventRecords.index(fields.get("index")) != null;
    documented &=
        event
            && EventRecords.isWhole(field.value)
            && field.name.equals("time")
            && fields.has("index");
    if (unit == null) {
      unit = kind == RecordTime.Kind.NUMBER ? field.timeName.unit() : TimeUnit.SECONDS;
    }
  }

  /** Returns the first line on which the time of an event goes back, or 0. */
  long backLine() {
    return backLine;
  }

  /** Returns whether times go back, and no index says that the file's order is right. */
  boolean reorders() {
    return backLine > 0 && !indexed;
  }

  private TimeUnit since1970() {
    for (Since1970 each : SINCE_1970) {
      if (first.compareTo(each.from()) > 0
          && last.compareTo(each.to()) < 0
          && last.subtract(first).compareTo(each.day()) < 0) {
        return each.unit();
      }
    }
    return null;
  }

  /** Returns whether there are times that differ, but nothing says what their unit is. */
  boolean isUnclear() {
    return unit == null && first != null && first.compareTo(last) < 0;
  }

  /** Returns the nanoseconds since the first time, or 0 if the unit is unknown. */
  long nanos(BigDecimal time) {
    if (unit == null) {
      return 0;
    }
    BigDecimal since = documented ? time : time.subtract(first);
    BigDecimal nanos = since.multiply(BigDecimal.valueOf(unit.toNanos(1)));
    return nanos.signum() < 0 ? 0 : nanos.min(RecordTime.MOST).longValue();
  }
}
