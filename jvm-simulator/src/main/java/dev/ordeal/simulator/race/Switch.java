package dev.ordeal.simulator.race;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A line of a scenario that stops a thread, so that others overtake it.
 *
 * @param step if present, the thread stops within the JDK object that it calls, at this step
 * @param first the first pass that stops; those of all threads and hosts are counted from 1
 * @param nanos for how long a thread stops at most
 * @param until the thread goes on when another one has passed this place with the same object
 */
public record Switch(
    Place at, OptionalInt step, long first, long last, long nanos, Optional<Place> until) {
  /** Begins its line. */
  public static final String WORD = "switch";

  /** Lets all threads that are ready run, and is too short for a time-out. */
  public static final long BRIEF_NANOS = 500_000;

  /** From this length on, a stop may have caused a time-out. */
  public static final long NOTICEABLE_NANOS = 10_000_000;

  /** Why a simulation is given up: no other thread can run during a class initialiser. */
  public static final String STUCK =
      "after a switch, a thread waits for another in a class initialiser";

  /** Ends the JVM if what that thread waits for is a monitor. */
  public static final int EXIT_STUCK = 253;

  private static final int MILLI_DIGITS = 6;
  private static final int SECOND_DIGITS = 9;
  private static final Pattern FORM =
      Pattern.compile(
          WORD
              + " at (?<at>"
              + Place.FORM
              + ")(?: step (?<step>[1-9]\\d{0,8}))?"
              + " #(?<first>[1-9]\\d{0,17})(?:-(?<last>\\d{1,18}))?"
              + " for (?<length>\\d{1,9}(?:\\.\\d{1,6})?)(?<unit>m?s)(?: until (?<until>"
              + Place.FORM
              + "))?");

  /**
   * Reads a line.
   *
   * @throws IllegalArgumentException with one line that says what would be right
   */
  public static Switch parse(String line) {
    Matcher parts = FORM.matcher(line.strip().replaceAll(" +", " "));
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "expected a line such as 'switch at org.example.Seats.book:31 write taken #1 for 2ms', found '"
              + line
              + "'");
    }
    long first = Long.parseLong(parts.group("first"));
    long last = parts.group("last") == null ? first : Long.parseLong(parts.group("last"));
    if (last < first) {
      throw new IllegalArgumentException(
          "expected passes such as #2-5, found #" + first + "-" + last);
    }
    return new Switch(
        Place.parse(parts.group("at")),
        Stream.ofNullable(parts.group("step")).mapToInt(Integer::parseInt).findFirst(),
        first,
        last,
        new BigDecimal(parts.group("length"))
            .movePointRight(parts.group("unit").equals("s") ? SECOND_DIGITS : MILLI_DIGITS)
            .longValueExact(),
        Optional.ofNullable(parts.group("until")).map(Place::parse));
  }

  /** Returns the same for other passes. */
  public Switch atPasses(long from, long to) {
    return new Switch(at, step, from, to, nanos, until);
  }

  /** Returns the same with another length. */
  public Switch lasting(long otherNanos) {
    return new Switch(at, step, first, last, otherNanos, until);
  }

  /** Returns the places that it names. */
  public Stream<Place> places() {
    return Stream.concat(Stream.of(at), until.stream());
  }

  private static String length(long nanos) {
    return BigDecimal.valueOf(nanos, MILLI_DIGITS).stripTrailingZeros().toPlainString() + "ms";
  }

  @Override
  public String toString() {
    return WORD
        + " at "
        + at
        + (step.isPresent() ? " step " + step.getAsInt() : "")
        + " #"
        + first
        + (last == first ? "" : "-" + last)
        + " for "
        + length(nanos)
        + until.map(place -> " until " + place).orElse("");
  }
}
