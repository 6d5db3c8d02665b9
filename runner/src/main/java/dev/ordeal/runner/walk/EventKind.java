package dev.ordeal.runner.walk;

import dev.ordeal.report.secret.Secrets;
import dev.ordeal.simulator.event.ProgramEvent;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A kind of event of a simulated program, such as {@code after fsync "log.*"}.
 *
 * @param after whether it is the moment after the action, or the one before
 * @param pattern of the event's subject; {@code *} stands for any text
 */
public record EventKind(boolean after, ProgramEvent.Kind action, String pattern) {
  private static final int PHRASE_MIN = 12;
  private static final int PHRASE_MAX = 48;

  /** As many letters as {@code mkstemp} draws. */
  private static final int RANDOM_MIN = 6;

  private static final Pattern TEMPORARY = Pattern.compile("tmp.{6,}");

  /** Letters as people case them: {@code currentEpoch}, {@code MANIFEST}, {@code raftDB}. */
  private static final Pattern WORDS =
      Pattern.compile("[A-Z]+|[A-Z]?[^A-Z]{3,}([A-Z][^A-Z]{3,}|Log|Id|DB)*");

  /** The message of a log line begins within this many characters. */
  private static final int LINE_MAX = 400;

  /**
   * Returns the kind of an event: its subject without what changes from time to time. Empty for a
   * log line without a message, such as a frame of a stack trace.
   */
  public static Optional<EventKind> of(ProgramEvent event) {
    // A part of a secret could not be recognized later.
    String subject = Secrets.maskedName(event.subject()).replace(Secrets.MASK, "*");
    String pattern =
        switch (event.kind()) {
          case CONNECT -> "*";
          case SEND -> firstWord(subject) + "*";
          case LOG -> phrase(subject);
          default -> withoutNumbers(subject);
        };
    return pattern.isEmpty()
        ? Optional.empty()
        : Optional.of(new EventKind(event.after(), event.kind(), pattern));
  }

  private static String firstWord(String name) {
    int end = 0;
    while (end < name.length() && isOfWord(name.charAt(end))) {
      end++;
    }
    return name.substring(0, end);
  }

  private static boolean isOfWord(char c) {
    return Character.isLetter(c) || c == '-' || c == '_';
  }

  /** Replaces each part of a name that holds a digit, is a hexadecimal number, or looks random. */
  private static String withoutNumbers(String name) {
    StringBuilder pattern = new StringBuilder();
    int from = 0;
    while (from < name.length()) {
      int end = from;
      boolean digit = false;
      boolean hex = true;
      for (; end < name.length() && Character.isLetterOrDigit(name.charAt(end)); end++) {
        digit |= Character.isDigit(name.charAt(end));
        hex &= Character.digit(name.charAt(end), 16) >= 0;
      }
      String part = name.substring(from, end);
      pattern.append(end > from && (digit || hex || looksRandom(part)) ? "*" : part);
      if (end < name.length()) {
        pattern.append(name.charAt(end) == '"' ? '*' : name.charAt(end));
      }
      from = end + 1;
    }
    return pattern.toString();
  }

  private static boolean looksRandom(String letters) {
    return letters.length() >= RANDOM_MIN
        && (TEMPORARY.matcher(letters).matches() || !WORDS.matcher(letters).matches());
  }

  /** Returns the first run of several words in a line; what comes before it is time and level. */
  private static String phrase(String line) {
    if (line.isEmpty() || Character.isWhitespace(line.charAt(0))) {
      return "";
    }
    int from = 0;
    for (int i = 0; i <= Math.min(line.length(), LINE_MAX); i++) {
      if (i == line.length() || (!Character.isLetter(line.charAt(i)) && line.charAt(i) != ' ')) {
        boolean inNumber = i < line.length() && Character.isDigit(line.charAt(i));
        int end = inNumber ? Math.max(from, line.lastIndexOf(' ', i)) : i;
        if (end - from >= PHRASE_MIN) {
          String words = line.substring(from, Math.min(end, from + PHRASE_MAX)).strip();
          if (words.length() >= PHRASE_MIN && words.indexOf(' ') > 0 && !words.contains("  ")) {
            return "*" + words + "*";
          }
        }
        from = i + 1;
      }
    }
    return "";
  }

  /** Written out, since it is called for each event and the generated one is slow. */
  @Override
  public boolean equals(Object other) {
    return other instanceof EventKind kind
        && after == kind.after
        && action == kind.action
        && pattern.equals(kind.pattern);
  }

  @Override
  public int hashCode() {
    return 31 * pattern.hashCode() + action.name().hashCode() + Boolean.hashCode(after);
  }

  public boolean concernsFile() {
    return action != ProgramEvent.Kind.LOG
        && action != ProgramEvent.Kind.SEND
        && action != ProgramEvent.Kind.CONNECT;
  }

  /** Returns whether an event is of this kind. */
  public boolean matches(ProgramEvent event) {
    return event.kind() == action && event.after() == after && matches(event.subject(), 0, 0);
  }

  private boolean matches(String text, int inPattern, int inText) {
    int star = pattern.indexOf('*', inPattern);
    if (star < 0) {
      String last = pattern.substring(inPattern);
      return text.length() - inText >= last.length()
          && (inPattern == 0 ? text.equals(last) : text.endsWith(last));
    }
    String part = pattern.substring(inPattern, star);
    int at = text.indexOf(part, inText);
    return at >= 0 && (inPattern > 0 || at == 0) && matches(text, star + 1, at + part.length());
  }

  /** Returns the action as a word of a scenario. */
  static String word(ProgramEvent.Kind action) {
    return action.name().toLowerCase(Locale.ROOT);
  }

  /** Returns the kind in words. */
  public String words() {
    return (after ? "after " : "before ") + word(action) + " \"" + pattern + "\"";
  }
}
