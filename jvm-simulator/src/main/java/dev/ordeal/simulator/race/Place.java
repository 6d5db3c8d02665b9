package dev.ordeal.simulator.race;

import java.util.Locale;
import java.util.regex.Pattern;

/**
 * An instruction before which a thread can stop. Instructions with the same words are one place.
 *
 * @param location as in {@code org.example.Seats.book:31}
 * @param member the field or method, or {@code element} or {@code monitor}
 */
public record Place(String location, Action action, String member) {
  private static final String LETTERS = "\\p{L}\\p{N}_$<>.";
  private static final Pattern OTHER_LETTER = Pattern.compile("[^" + LETTERS + "]");
  private static final Pattern LAMBDA = Pattern.compile("\\.[^.]*lambda\\$([^.$]+)\\$[^.]*$");
  static final String FORM =
      "[%1$s]+\\.[%1$s]+:\\d+ (?:read|write|call|lock) [%1$s]+".formatted(LETTERS);

  /** What the instruction does. */
  public enum Action {
    READ,
    WRITE,
    CALL,
    LOCK
  }

  /**
   * Returns a place of a class file. A lambda counts as its method, and names from other languages
   * lose their blanks and signs.
   */
  static Place of(String method, int line, Action action, String member) {
    return new Place(
        plain(method.contains("lambda$") ? LAMBDA.matcher(method).replaceFirst(".$1") : method)
            + ":"
            + line,
        action,
        plain(member));
  }

  private static String plain(String name) {
    return OTHER_LETTER.matcher(name).replaceAll("_");
  }

  static Place parse(String text) {
    String[] words = text.split(" ", 3);
    return new Place(words[0], Action.valueOf(words[1].toUpperCase(Locale.ROOT)), words[2]);
  }

  /** Returns the name of its class. */
  public String className() {
    return location.substring(0, location.lastIndexOf('.'));
  }

  /** Returns it as in {@code Seats.book:31 (write taken)}. */
  String inWords() {
    return location.substring(className().lastIndexOf('.') + 1) + " (" + access() + ")";
  }

  private String access() {
    return action.name().toLowerCase(Locale.ROOT) + " " + member;
  }

  @Override
  public String toString() {
    return location + " " + access();
  }
}
