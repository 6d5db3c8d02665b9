package dev.ordeal.workload;

import java.util.Arrays;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A long text that a client writes. Histories and scenarios hold only its name, such as {@code
 * 7:5000B}.
 *
 * @param number tells it from the other values of its key
 * @param bytes its length; the text is never shorter than its name
 */
public record SizedValue(long number, int bytes) {
  static final int BYTES_MAX = 9_999_999;
  private static final Pattern NAME = Pattern.compile("([1-9]\\d{0,17}):([1-9]\\d{0,6})B");

  /** Returns the value that a name stands for; empty for anything else. */
  public static Optional<SizedValue> named(Object value) {
    return value instanceof String text
        ? beginning(text).filter(each -> each.name().equals(text))
        : Optional.empty();
  }

  private static Optional<SizedValue> beginning(String text) {
    Matcher name = NAME.matcher(text);
    return name.lookingAt()
        ? Optional.of(
            new SizedValue(Long.parseLong(name.group(1)), Integer.parseInt(name.group(2))))
        : Optional.empty();
  }

  /**
   * Draws a name, or the empty text. Half of the lengths are spread over all orders of magnitude.
   */
  static String draw(long number, int bytesMax, RandomGenerator random) {
    if (random.nextInt(12) == 0) {
      return "";
    }
    int bytes =
        random.nextBoolean()
            ? 1 + random.nextInt(bytesMax)
            : (int) StrictMath.pow(bytesMax, random.nextDouble());
    return new SizedValue(number, bytes).name();
  }

  /** Returns what stands for it in a history. */
  public String name() {
    return number + ":" + bytes + "B";
  }

  /** Returns its name followed by random letters, so that a part that has moved shows. */
  public String text() {
    StringBuilder text = new StringBuilder(name());
    SplittableRandom random = new SplittableRandom(number * BYTES_MAX + bytes);
    while (text.length() < bytes) {
      text.append((char) ('a' + random.nextInt(26)));
    }
    return text.toString();
  }

  /** Returns the name of a text that was read. A damaged one gets a name that nobody wrote. */
  public static String nameOf(String text) {
    Optional<SizedValue> value = beginning(text);
    if (value.isEmpty()) {
      return text;
    }
    int wrong = Arrays.mismatch(text.toCharArray(), value.get().text().toCharArray());
    return value.get().name() + (wrong < 0 ? "" : ", damaged from byte " + wrong);
  }
}
