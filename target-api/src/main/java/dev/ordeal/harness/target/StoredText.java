package dev.ordeal.harness.target;

import dev.ordeal.history.JsonValue;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Reads the texts that clients have stored, or throws a {@link DamagedValueException}. */
public final class StoredText {
  // A simulated client may have another copy of Jackson, so no method may take one of its types.
  private final JsonMapper json =
      JsonMapper.builderWithJackson2Defaults()
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  /** Creates a reader for one client. */
  public StoredText() {}

  /** Reads one JSON value, with nothing after it. */
  public Object json(String text) {
    try {
      return JsonValue.canonical(json.readValue(text, Object.class));
    } catch (JacksonException | IllegalArgumentException e) {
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
