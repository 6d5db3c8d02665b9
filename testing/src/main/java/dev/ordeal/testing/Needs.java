package dev.ordeal.testing;

import static org.junit.jupiter.api.Assumptions.abort;

import java.util.function.Supplier;

/** Skips a test if the machine lacks a tool, as far as {@link SkipRules} allow that. */
public final class Needs {
  private Needs() {}

  /**
   * Returns the tool, such as {@code Needs.tool(SimulatorJvm::find)}.
   *
   * @param finder throws an {@link IllegalStateException} with the reason if the tool is missing
   */
  public static <T> T tool(Supplier<T> finder) {
    try {
      return finder.get();
    } catch (IllegalStateException e) {
      return abort(e.getMessage());
    }
  }
}
