package dev.ordeal.harness.cli;

import dev.ordeal.history.text.Json;
import dev.ordeal.model.Begun;
import dev.ordeal.model.Model;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;

/**
 * The initial value of objects, as given by {@code --initial}.
 *
 * @param known whether it is known
 * @param value the JSON value, if it is
 */
record InitialValue(boolean known, Object value) {
  private static final String UNKNOWN = "unknown";

  /** Reads a JSON value; a word that is none is a string. */
  static InitialValue of(String text) {
    if (text.equals(UNKNOWN)) {
      return new InitialValue(false, null);
    }
    try {
      Object value =
          Json.JSON
              .rebuild()
              .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
              .build()
              .readValue(text, Object.class);
      return new InitialValue(true, value);
    } catch (JacksonException e) {
      return new InitialValue(true, text);
    }
  }

  /**
   * Returns the model with this initial value.
   *
   * @throws IllegalArgumentException if its objects cannot hold that
   */
  Model<?> in(Model<?> model) {
    return known ? Begun.with(model, value) : model;
  }
}
