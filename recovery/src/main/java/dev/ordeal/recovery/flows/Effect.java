package dev.ordeal.recovery.flows;

import dev.ordeal.recovery.overlaps.Order.Field;
import dev.ordeal.report.secret.Secrets;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What has become of a confirmed write, beside the same write of other users.
 *
 * @param field the value that shows it
 * @param words describes that value, and quotes it only if it is a small number or a well-known
 *     word
 */
public record Effect(Effect.Kind kind, Field field, String words) {
  /** If the values of one answer disagree, the last kind counts. */
  public enum Kind {
    ONCE,
    /** A value is as it was before the write, or as it is before a job has run. */
    MISSING,
    /** A value is neither usual nor missing, as when the application says that a job has failed. */
    OTHER,
    TWICE
  }

  private static final Pattern NOT_YET =
      Pattern.compile(
          "(?i)|null|false|0|new|open|created|placed|accepted|received|submitted|pending|queued|waiting|started|running|processing");
  private static final Pattern COUNT =
      Pattern.compile("(?i).*(?:s|count|total|sum|amount|balance|length)");

  /** These may rise when a job is rightly tried again, or by themselves. */
  private static final Pattern BOOKKEEPING =
      Pattern.compile(
          "(?i).*(?:attempt|tries|retr|version|revision|history|log|event|deliver|error|fail|status|view|millis|second|ms$).*");

  private static final Pattern NUMBER = Pattern.compile("-?\\d{1,12}(?:\\.\\d{1,6})?");

  /**
   * Compares one value with the usual one.
   *
   * @param earlier what such a value has been before the write had its effect
   */
  static Effect of(Field field, List<String> value, List<String> usual, Set<String> earlier) {
    if (value.equals(usual)) {
      return new Effect(Kind.ONCE, field, "as usual");
    } else if (field.path().equals(Snapshot.STATUS)) {
      boolean isMissing = earlier.containsAll(value) || Set.of("404", "410").containsAll(value);
      return new Effect(
          isMissing ? Kind.MISSING : Kind.OTHER, field, "got " + String.join("", value));
    } else if (field.path().startsWith(Snapshot.WRITTEN)) {
      if (isLess(value, usual)) {
        return new Effect(Kind.MISSING, field, "lacks the written value");
      }
      return isDouble(value, usual, "0")
          ? new Effect(Kind.TWICE, field, "shows the written value twice")
          : new Effect(Kind.OTHER, field, "shows the written value more often");
    }
    return new Effect(
        kindOf(field.path(), value, usual, earlier), field, describe(field.path(), value, usual));
  }

  private static String describe(String path, List<String> value, List<String> usual) {
    String name = Secrets.maskedName(path);
    if (name.equals(path) && isSmall(value) && isSmall(usual)) {
      return "has %s %s in place of %s".formatted(name, value.getFirst(), usual.getFirst());
    } else if (Set.of("", "null").containsAll(value)) {
      return "has no " + name;
    }
    return value.size() == 1 && NOT_YET.matcher(value.getFirst()).matches()
        ? "still has %s %s".formatted(name, value.getFirst())
        : "has another %s than usual".formatted(name);
  }

  private static Kind kindOf(
      String path, List<String> value, List<String> usual, Set<String> earlier) {
    if (Stream.concat(earlier.stream(), Stream.of("0"))
            .filter(before -> !before.equals("0") || COUNT.matcher(path).matches())
            .anyMatch(before -> isDouble(value, usual, before))
        && !BOOKKEEPING.matcher(path).matches()) {
      return Kind.TWICE;
    }
    boolean isMissing =
        value.stream()
            .allMatch(each ->
                usual.contains(each) || earlier.contains(each) || NOT_YET.matcher(each).matches());
    if (value.size() > usual.size() && usual.containsAll(value)) {
      return Kind.ONCE; // The length of its array says what has happened.
    }
    return isMissing || (path.endsWith("[].length") && isLess(value, usual))
        ? Kind.MISSING
        : Kind.OTHER;
  }

  private static boolean isSmall(List<String> value) {
    return value.size() == 1 && value.getFirst().matches("-?\\d{1,5}|true|false");
  }

  private static Optional<BigDecimal> number(List<String> value) {
    return value.stream()
        .filter(each -> value.size() == 1 && NUMBER.matcher(each).matches())
        .map(BigDecimal::new)
        .findFirst();
  }

  private static boolean isLess(List<String> value, List<String> usual) {
    return number(value).flatMap(own -> number(usual).map(own::compareTo)).orElse(0) < 0;
  }

  /** Returns whether a number has moved twice as far from an earlier value as it usually does. */
  private static boolean isDouble(List<String> value, List<String> usual, String before) {
    return number(usual)
        .flatMap(once -> number(List.of(before)).map(start -> once.add(once).subtract(start)))
        .flatMap(twice -> number(value).filter(own -> own.compareTo(twice) == 0))
        .isPresent();
  }
}
