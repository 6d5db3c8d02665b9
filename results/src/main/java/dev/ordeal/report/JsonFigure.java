package dev.ordeal.report;

import java.util.OptionalDouble;
import tools.jackson.databind.JsonNode;

/**
 * Converts figures to JSON, which has no infinity: an infinite time is {@code "never"}, and a
 * missing figure is null.
 */
public final class JsonFigure {
  private static final String NEVER = "never";

  private JsonFigure() {}

  /** Returns the JSON value of a figure. */
  public static Object of(OptionalDouble figure) {
    if (figure.isEmpty()) {
      return null;
    }
    return Double.isInfinite(figure.getAsDouble()) ? NEVER : (Object) figure.getAsDouble();
  }

  /** Reads the output of {@link #of}; anything else is a missing figure. */
  public static OptionalDouble read(JsonNode json) {
    if (json.isNumber()) {
      return OptionalDouble.of(json.asDouble(0));
    }
    return json.asString("").equals(NEVER)
        ? OptionalDouble.of(Double.POSITIVE_INFINITY)
        : OptionalDouble.empty();
  }
}
