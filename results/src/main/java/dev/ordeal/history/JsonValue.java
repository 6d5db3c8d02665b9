package dev.ordeal.history;

import java.io.IOException;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JsonGenerator;

/**
 * Brings the values of operations into one canonical, immutable form, so that equal means equal.
 */
public final class JsonValue {
  private JsonValue() {}

  /**
   * Returns the value with whole numbers as Long, or BigInteger beyond 64 bits, floating ones as
   * Double, and lists and maps copied, in their order.
   *
   * @throws IllegalArgumentException if the value, or one inside it, is of no JSON type
   */
  public static Object canonical(Object value) {
    if (value == null
        || value instanceof Long
        || value instanceof String
        || value instanceof Boolean
        || value instanceof ValueList
        || value instanceof ValueFields) {
      return value;
    }
    if (value instanceof Double number) {
      return finite(number);
    }
    if (value instanceof BigInteger number) {
      return number.bitLength() < Long.SIZE ? (Object) number.longValue() : number;
    }
    if (value instanceof Integer || value instanceof Short || value instanceof Byte) {
      return ((Number) value).longValue();
    }
    if (value instanceof Float number) {
      return finite(number.doubleValue());
    }
    if (value instanceof List<?> list) {
      Object[] copy = list.toArray();
      for (int i = 0; i < copy.length; i++) {
        copy[i] = canonical(copy[i]);
      }
      return new ValueList(copy);
    }
    if (value instanceof Map<?, ?> map) {
      Map<String, Object> copy = new LinkedHashMap<>();
      map.forEach((key, element) -> copy.put(String.valueOf(key), canonical(element)));
      return new ValueFields(copy);
    }
    throw new IllegalArgumentException(
        "a value must be null, a boolean, a number, a string, a list or a map, not "
            + value.getClass().getName());
  }

  private static Double finite(double number) {
    if (Double.isNaN(number) || Double.isInfinite(number)) {
      throw new IllegalArgumentException("JSON has no number " + number);
    }
    // Zeros are equal whatever their sign.
    return number + 0.0;
  }

  /** Writes a canonical value. */
  static void write(JsonGenerator json, Object value) throws IOException {
    switch (value) {
      case Long number -> json.writeNumber(number);
      case BigInteger number -> json.writeNumber(number);
      case String text -> json.writeString(text);
      case Boolean truth -> json.writeBoolean(truth);
      case Double number -> json.writeNumber(number);
      case List<?> list -> {
        json.writeStartArray();
        for (Object element : list) {
          write(json, element);
        }
        json.writeEndArray();
      }
      case Map<?, ?> map -> {
        json.writeStartObject();
        for (Map.Entry<?, ?> entry : map.entrySet()) {
          json.writeName(String.valueOf(entry.getKey()));
          write(json, entry.getValue());
        }
        json.writeEndObject();
      }
      case null -> json.writeNull();
      default ->
          throw new IllegalArgumentException(
              "not a canonical value: " + value.getClass().getName());
    }
  }
}
