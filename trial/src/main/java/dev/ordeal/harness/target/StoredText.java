package dev.ordeal.harness.target;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.ordeal.history.JsonValue;

/**
 * Reads the texts that clients have stored, or throws a {@link DamagedValueException}.
 *
 * <p>This type is internal.
 */
public final class StoredText {
  private StoredText() {}

  /** Reads one JSON value, with nothing after it. */
  public static Object json(ObjectMapper json, String text) {
    try {
      return JsonValue.canonical(
          json.readerFor(Object.class)
              .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
              .readValue(text));
    } catch (JsonProcessingException | IllegalArgumentException e) {
      throw new DamagedValueException(text, e);
    }
  }

  /** Reads a whole number. */
  public static long number(String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      throw new DamagedValueException(text, e);
    }
  }
}
