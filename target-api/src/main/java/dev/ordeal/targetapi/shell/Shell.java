package dev.ordeal.targetapi.shell;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.regex.Pattern;

/** Writes commands that do the same when they are pasted, whatever their arguments contain. */
public final class Shell {
  /** The system property that holds the words with which the user starts Ordeal, quoted. */
  public static final String LAUNCHER = "ordeal.launcher";

  private static final Pattern PLAIN = Pattern.compile("[\\w.,:@%+=/-]+");

  private Shell() {}

  /** Returns a command of Ordeal as this user starts it: {@code ./ordeal replay 'my file'}. */
  public static String ordeal(Object... arguments) {
    StringBuilder command = new StringBuilder(System.getProperty(LAUNCHER, "./ordeal"));
    for (Object argument : arguments) {
      command.append(' ').append(quoted(argument.toString()));
    }
    return command.toString();
  }

  /** Quotes an argument if necessary. Control characters are written as in {@code $'\x1b'}. */
  public static String quoted(String argument) {
    if (PLAIN.matcher(argument).matches()) {
      return argument;
    }
    if (argument.chars().noneMatch(Character::isISOControl)) {
      return "'" + argument.replace("'", "'\\''") + "'";
    }
    StringBuilder quoted = new StringBuilder("$'");
    for (int i = 0; i < argument.length(); i++) {
      char each = argument.charAt(i);
      if (Character.isISOControl(each) || each == '\'' || each == '\\') {
        for (byte part : String.valueOf(each).getBytes(UTF_8)) {
          quoted.append("\\x%02x".formatted(part));
        }
      } else {
        quoted.append(each);
      }
    }
    return quoted.append('\'').toString();
  }
}
