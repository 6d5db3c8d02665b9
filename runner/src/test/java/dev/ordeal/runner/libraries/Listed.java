package dev.ordeal.runner.libraries;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;

/**
 * An entry of {@code differences.txt}, whose top explains it.
 *
 * @param name a class, perhaps followed by {@code #method}
 */
record Listed(String library, When when, String name) {
  /** When the test fails. */
  enum When {
    ALWAYS,
    SWITCHES,
    KEPT,
    /** It is not run. */
    OMITTED
  }

  static List<Listed> of(Library library) throws IOException {
    try (InputStream file = Listed.class.getResourceAsStream("differences.txt")) {
      return new String(file.readAllBytes(), UTF_8)
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .map(Listed::parse)
          .filter(entry -> entry.library.equals(library.toString()))
          .toList();
    }
  }

  private static Listed parse(String line) {
    String[] words = line.split(" +", 3);
    return new Listed(words[0], When.valueOf(words[1].toUpperCase(Locale.ROOT)), words[2]);
  }

  boolean isInOneOf(List<String> classes) {
    return classes.stream().map(SuiteMain::simpleName).anyMatch(name.split("[#$]", 2)[0]::equals);
  }

  boolean excuses(Mode mode, Outcome outcome) {
    boolean holds =
        switch (when) {
          case ALWAYS -> true;
          case SWITCHES -> mode == Mode.SWITCHES;
          case KEPT -> mode != Mode.FRESH;
          case OMITTED -> false;
        };
    return holds && (outcome.name().equals(name) || outcome.name().startsWith(name + "#"));
  }

  /** Returns the mode in which it must fail for the entry to be needed. */
  Mode provingMode() {
    return switch (when) {
      case ALWAYS, OMITTED -> Mode.FRESH;
      case SWITCHES -> Mode.SWITCHES;
      case KEPT -> Mode.KEPT;
    };
  }
}
