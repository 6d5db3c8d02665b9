package dev.ordeal.recovery.flows;

import java.math.BigInteger;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A value that differs from one user to the next.
 *
 * @param step the number of the step whose answer gives it, or else of the first that sends it
 * @param recorded what it was in the run of the tests
 */
record Variable(int step, String recorded, Origin origin) {
  /** Where a value comes from. */
  enum Origin {
    ANSWER,
    /** The tests have made it up. */
    TESTS,
    /** The tests use it in every run, but two users cannot both have it. */
    FIXED_NAME
  }

  static final Pattern UUID_FORM =
      Pattern.compile("\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

  private static final Pattern LETTER_OR_ESCAPE = Pattern.compile("%..|\\p{Alnum}");
  private static final int LEAST_LENGTH = 8;
  private static final int EIGHT_DIGITS = 100_000_000;

  /** Makes up a value of the same form, which no other user and no later run of the tests has. */
  String invent(RandomGenerator random) {
    String digits = Integer.toString(random.nextInt(EIGHT_DIGITS / 10, EIGHT_DIGITS));
    if (origin == Origin.FIXED_NAME) {
      return recorded.replaceFirst("\\p{Alnum}++", "$0" + digits);
    } else if (UUID_FORM.matcher(recorded).matches()) {
      byte[] bytes = new byte[16];
      random.nextBytes(bytes);
      return UUID.nameUUIDFromBytes(bytes).toString().replaceFirst("(?<=^.{14})3", "4");
    } else if (recorded.matches("[1-9]\\d{9,}")) {
      // A long number may be a time, so the new one lies in the past.
      return new BigInteger(recorded).subtract(new BigInteger(digits)).toString();
    } else if (recorded.matches("\\d++")) {
      return digits;
    }
    boolean isHex = recorded.matches("[\\p{XDigit}\\W_]++");
    return LETTER_OR_ESCAPE.matcher(recorded).replaceAll(each -> like(each.group(), isHex, random))
        + digits.substring(Math.min(LEAST_LENGTH, recorded.length()));
  }

  private static String like(String old, boolean isHex, RandomGenerator random) {
    char first = old.charAt(0);
    if (first == '%') {
      return Matcher.quoteReplacement(old);
    }
    return Character.toString(
        Character.isDigit(first)
            ? '0' + random.nextInt(10)
            : (Character.isUpperCase(first) ? 'A' : 'a') + random.nextInt(isHex ? 6 : 26));
  }
}
