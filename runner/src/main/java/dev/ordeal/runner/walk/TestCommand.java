package dev.ordeal.runner.walk;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A program in a test template of Antithesis' layout.
 *
 * @param container its service, with {@code #2} after it for the second replica
 */
public record TestCommand(String container, String template, String file) {
  /** What the prefix of a file says about when it may run. */
  public enum Kind {
    FIRST,
    PARALLEL_DRIVER,
    SERIAL_DRIVER,
    SINGLETON_DRIVER,
    ANYTIME,
    EVENTUALLY,
    FINALLY;

    public static Optional<Kind> of(String file) {
      return Stream.of(values()).filter(kind -> file.startsWith(kind.prefix())).findFirst();
    }

    public String prefix() {
      return name().toLowerCase(Locale.ROOT) + "_";
    }

    public boolean isDriver() {
      return this == PARALLEL_DRIVER || this == SERIAL_DRIVER || this == SINGLETON_DRIVER;
    }

    public boolean runsUnderFaults() {
      return isDriver() || this == ANYTIME;
    }

    /** Returns whether it ends a trial, after all faults. */
    public boolean isLast() {
      return this == EVENTUALLY || this == FINALLY;
    }

    /** Returns whether two commands that run under faults may do so at the same time. */
    public boolean runsBeside(Kind other) {
      return this == ANYTIME || other == ANYTIME || (this == PARALLEL_DRIVER && other == this);
    }
  }

  /** Rejects a file without one of the prefixes. */
  public TestCommand {
    if (Kind.of(file).isEmpty()) {
      throw new IllegalArgumentException(
          "'%s' is no test command: its name must begin with one of %s"
              .formatted(
                  file, String.join(", ", Stream.of(Kind.values()).map(Kind::prefix).toList())));
    }
  }

  public Kind kind() {
    return Kind.of(file).orElseThrow();
  }

  /** Returns its path below the folder of all templates. */
  public String name() {
    return template + "/" + file;
  }
}
