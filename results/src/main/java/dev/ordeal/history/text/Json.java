package dev.ordeal.history.text;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;

/**
 * The JSON mappers that Ordeal shares. Code that needs other features derives a mapper with {@code
 * rebuild}. Clients have their own, because a simulation loads them with their own Jackson.
 */
public final class Json {
  public static final JsonMapper JSON = new JsonMapper();

  /** Reads stored records, to which later releases may add fields. */
  public static final JsonMapper STORED_JSON =
      JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();

  /** Reads what users give, within the {@link Limits}. */
  public static final JsonMapper LIMITED_JSON = JsonMapper.builder(LimitedJson.factory()).build();

  private Json() {}
}
