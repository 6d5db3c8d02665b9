package dev.ordeal.harness.cli;

import dev.ordeal.check.Verdict;
import dev.ordeal.targetapi.installed.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Describes the terminal behind an output: whether there is one, its width, and whether to colour.
 *
 * <p>{@code TERM=dumb} counts as no terminal, and {@code NO_COLOR} turns colours off (see
 * no-color.org).
 *
 * @param present whether the output is a terminal that understands escape sequences
 * @param columns its width when the command started, or 0 if unknown
 * @param coloured whether to colour text
 */
record Terminal(boolean present, int columns, boolean coloured) {
  /** A pipe or a file. */
  static final Terminal NONE = new Terminal(false, 0, false);

  private static final String RESET = "\033[0m";

  /** A colour's escape sequence, or one character, which may be two Java chars. */
  private static final Pattern SYMBOL =
      Pattern.compile("((?:\0\\w{16})?\033\\[[0-9;]*m)|.", Pattern.DOTALL);

  /** Tells Ordeal's own control characters from those in a user's text, which cannot guess it. */
  static final String MARK = "\0" + HexFormat.of().toHexDigits(new SplittableRandom().nextLong());

  private static volatile boolean marks;
  private static volatile Terminal out = NONE;
  private static volatile Terminal err = NONE;

  /** Looks at the outputs of this process. Until then, both count as files. */
  static void detect() {
    marks = true;
    if (!"dumb".equals(System.getenv("TERM"))) {
      String noColour = System.getenv("NO_COLOR");
      boolean coloured = noColour == null || noColour.isEmpty();
      out = device(1).map(tty -> new Terminal(true, columns(tty), coloured)).orElse(NONE);
      err = device(2).map(tty -> new Terminal(true, 0, coloured)).orElse(NONE);
    }
  }

  /** Marks the control characters of a text as meant for the terminal; see {@link TextOnly}. */
  static String own(String text) {
    return marks ? text.replace("\033", MARK + "\033").replace("\r", MARK + "\r") : text;
  }

  /** Returns the terminal behind standard output. */
  static Terminal out() {
    return out;
  }

  /** Returns the terminal behind standard error. */
  static Terminal err() {
    return err;
  }

  /** Asks Linux: {@code System.console()} cannot tell the outputs apart, nor pipes on JDK 22. */
  private static Optional<Path> device(int descriptor) {
    Path link = Path.of("/proc/self/fd/" + descriptor);
    try {
      String name = Files.readSymbolicLink(link).toString();
      return name.matches("/dev/(pts/\\d+|tty\\w*|console)") ? Optional.of(link) : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static int columns(Path tty) {
    try {
      String columns = System.getenv("COLUMNS");
      if (columns == null || columns.isEmpty()) {
        ProcessBuilder stty = new ProcessBuilder("stty", "size").redirectInput(tty.toFile());
        String size = String.join("", CommandResult.of(stty, Duration.ofSeconds(5)).linesOrThrow());
        columns = size.substring(size.indexOf(' ') + 1);
      }
      return Integer.parseInt(columns.strip());
    } catch (IOException | NumberFormatException e) {
      return 0;
    }
  }

  String green(String text) {
    return colour("\033[32m", text);
  }

  String red(String text) {
    return colour("\033[31m", text);
  }

  String yellow(String text) {
    return colour("\033[33m", text);
  }

  /** Returns the word for a verdict in its colour. */
  String verdict(Verdict.Status status) {
    return switch (status) {
      case VALID -> green(status.word());
      case INVALID -> red(status.word());
      case UNKNOWN -> yellow(status.word());
    };
  }

  private String colour(String code, String text) {
    return coloured ? own(code) + text + own(RESET) : text;
  }

  /** Shortens a line to the terminal's width; escape sequences take no room and are kept whole. */
  String fit(String line) {
    long width = SYMBOL.matcher(line).results().filter(symbol -> symbol.group(1) == null).count();
    if (columns <= 0 || width <= columns) {
      return line;
    }
    StringBuilder fitting = new StringBuilder();
    int taken = 0;
    Matcher symbol = SYMBOL.matcher(line);
    while (symbol.find()) {
      if (symbol.group(1) != null || ++taken < columns) {
        fitting.append(symbol.group());
      } else if (taken == columns) {
        fitting.append('…');
      }
    }
    return fitting.toString();
  }
}
