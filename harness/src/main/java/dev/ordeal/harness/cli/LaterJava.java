package dev.ordeal.harness.cli;

import java.util.Optional;
import java.util.regex.Pattern;

/** Explains that a user's class was compiled for a later Java than the one that loads it. */
final class LaterJava {
  /** The words of {@link UnsupportedClassVersionError}, which may come from another JVM. */
  private static final Pattern ERROR =
      Pattern.compile(
          "([\\w/$]+) has been compiled by a more recent version of the Java Runtime"
              + " \\(class file version (\\d{2,3})\\.\\d+\\).*? up to (\\d{2,3})\\.");

  /** The version of a class file less that of its Java. */
  private static final int OFFSET = 44;

  private LaterJava() {}

  /** Returns one line for the user, if an error has that cause. */
  static Optional<String> explanation(String error) {
    return ERROR
        .matcher(error)
        .results()
        .findFirst()
        .map(found -> {
          int needed = Integer.parseInt(found.group(2)) - OFFSET;
          int present = Integer.parseInt(found.group(3)) - OFFSET;
          return "%s is compiled for Java %d, but is loaded by Java %d: compile it with --release %3$d%s"
              .formatted(
                  found.group(1).replace('/', '.'),
                  needed,
                  present,
                  needed > Runtime.version().feature()
                      ? ", or set JAVA_HOME to JDK " + needed + " or newer"
                      : "");
        });
  }
}
