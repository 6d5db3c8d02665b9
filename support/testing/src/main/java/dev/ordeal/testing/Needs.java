package dev.ordeal.testing;

import static org.junit.jupiter.api.Assumptions.abort;

/** Skips a test if the machine lacks a tool, as far as {@link SkipRules} allow that. */
public final class Needs {
  private Needs() {}

  /** Finds a tool, or throws with the reason why it is missing. */
  @FunctionalInterface
  public interface Finder<T, E extends Exception> {
    /** Returns the tool. */
    T find() throws E;
  }

  /** Throws with the reason if a tool is missing. */
  @FunctionalInterface
  public interface Check<E extends Exception> {
    /** Looks for the tool. */
    void run() throws E;
  }

  /** Returns the tool, such as {@code Needs.tool(SimulatorJvm::find)}. */
  public static <T> T tool(Finder<T, IllegalStateException> finder) {
    return tool(IllegalStateException.class, finder);
  }

  /**
   * Returns the tool.
   *
   * @param missing the exception that skips the test; any other one fails it
   */
  public static <T, E extends Exception> T tool(Class<E> missing, Finder<T, E> finder) {
    try {
      return finder.find();
    } catch (Exception e) {
      if (e instanceof RuntimeException other && !missing.isInstance(e)) {
        throw other;
      }
      return abort(e.getMessage());
    }
  }

  /** Does the same for a check that returns nothing. */
  public static <E extends Exception> void check(Class<E> missing, Check<E> check) {
    tool(
        missing,
        () -> {
          check.run();
          return check;
        });
  }
}
