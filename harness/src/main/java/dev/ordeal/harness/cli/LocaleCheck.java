package dev.ordeal.harness.cli;

import java.util.Optional;
import java.util.stream.Stream;

/** Explains names that the JVM cannot use, because it takes their encoding from the locale. */
final class LocaleCheck {
  /** What the JVM puts in place of bytes that it cannot decode. */
  private static final char LOST = '\ufffd';

  private LocaleCheck() {}

  /** Returns a line if an argument or the working directory has lost characters. */
  static Optional<String> refusal(String[] arguments) {
    return Stream.concat(Stream.of(arguments), Stream.of(System.getProperty("user.dir")))
        .filter(word -> word.indexOf(LOST) >= 0)
        .findFirst()
        .map(LocaleCheck::line);
  }

  /**
   * Returns a line if a failure quotes the JDK's refusal of such a name, which may come from a
   * file.
   */
  static Optional<String> explanation(String failure) {
    String[] parts = failure.split("Malformed input or input contains unmappable characters: ", 2);
    return parts.length == 2
        ? Optional.of(line(parts[1].replaceFirst("\\)? \\(see ordeal .*", "")))
        : Optional.empty();
  }

  private static String line(String name) {
    String locale =
        Stream.of("LC_ALL", "LC_CTYPE", "LANG")
            .filter(each -> !System.getenv().getOrDefault(each, "").isEmpty())
            .map(each -> each + "=" + System.getenv(each))
            .findFirst()
            .orElse("POSIX");
    String encoding = System.getProperty("sun.jnu.encoding", "");
    return "the locale %s (%s) cannot express '%s': %s"
        .formatted(
            locale,
            encoding,
            name,
            encoding.equals("UTF-8") ? "use a name in UTF-8" : "set LC_ALL=C.UTF-8");
  }
}
