package dev.ordeal.node.json;

import java.math.BigDecimal;
import java.util.Map;

/**
 * Writes JSON in a canonical form: equal values have equal text, so {@code cas} can compare the
 * text.
 *
 * <p>There is no white space, strings are escaped only where JSON requires it, and the fields of
 * parsed objects are sorted. Numbers that are mathematically equal have the same text: {@code 1.0}
 * and {@code 10e-1} are {@code 1}, and {@code -0} is {@code 0}. Unlike RFC 8785, which rounds to
 * doubles, it keeps the full precision.
 */
public final class CanonicalJson {

  /** A number that needs more padding zeroes than this is written with an exponent. */
  private static final int ZEROES_MAX = 20;

  private CanonicalJson() {}

  /**
   * Writes a value from {@link JsonReader}, or one built from maps, collections, strings, numbers,
   * booleans, {@link JsonNull} and {@link RawJson}.
   *
   * @throws IllegalArgumentException if it contains another type
   */
  public static String write(Object value) {
    StringBuilder out = new StringBuilder();
    write(out, value);
    return out.toString();
  }

  private static void write(StringBuilder out, Object value) {
    switch (value) {
      case Map<?, ?> map -> writeObject(out, map);
      case Iterable<?> elements -> writeArray(out, elements);
      case String text -> writeText(out, text);
      case BigDecimal number -> out.append(number(number));
      case Long _, Integer _, Boolean _ -> out.append(value);
      case JsonNull _ -> out.append("null");
      case RawJson raw -> out.append(raw.text());
      case null, default -> throw new IllegalArgumentException("no JSON form for " + value);
    }
  }

  /** Keeps the order of the map, so that HTTP answers have a readable order. */
  private static void writeObject(StringBuilder out, Map<?, ?> map) {
    char separator = '{';
    for (Map.Entry<?, ?> field : map.entrySet()) {
      out.append(separator);
      writeText(out, (String) field.getKey());
      out.append(':');
      write(out, field.getValue());
      separator = ',';
    }
    out.append(map.isEmpty() ? "{}" : "}");
  }

  private static void writeArray(StringBuilder out, Iterable<?> elements) {
    out.append('[');
    String separator = "";
    for (Object element : elements) {
      out.append(separator);
      write(out, element);
      separator = ",";
    }
    out.append(']');
  }

  private static String number(BigDecimal number) {
    if (number.signum() == 0) {
      return "0";
    }
    BigDecimal least = number.stripTrailingZeros();
    // Computed with longs, because a scale can be close to the limits of int.
    long zeroes = Math.max(-(long) least.scale(), (long) least.scale() - least.precision());
    return zeroes > ZEROES_MAX
        ? least.unscaledValue() + "E" + -(long) least.scale()
        : least.toPlainString();
  }

  private static void writeText(StringBuilder out, String text) {
    out.append('"');
    if (isPlain(text)) {
      out.append(text).append('"');
      return;
    }
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      switch (c) {
        case '"' -> out.append("\\\"");
        case '\\' -> out.append("\\\\");
        case '\b' -> out.append("\\b");
        case '\f' -> out.append("\\f");
        case '\n' -> out.append("\\n");
        case '\r' -> out.append("\\r");
        case '\t' -> out.append("\\t");
        default -> {
          if (c < ' ') {
            out.append("\\u00").append(c < 16 ? '0' : '1').append(Character.forDigit(c & 15, 16));
          } else {
            out.append(c);
          }
        }
      }
    }
    out.append('"');
  }

  private static boolean isPlain(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < ' ' || c == '"' || c == '\\') {
        return false;
      }
    }
    return true;
  }
}
