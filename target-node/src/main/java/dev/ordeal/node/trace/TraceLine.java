package dev.ordeal.node.trace;

import dev.ordeal.node.json.JsonException;
import dev.ordeal.node.json.JsonReader;
import dev.ordeal.node.paxos.Ballot;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * One line of a trace: a JSON object. The getters throw {@link IllegalArgumentException} if a field
 * is missing or has another type.
 */
record TraceLine(Map<?, ?> fields) {

  /** The version of a line that names none. A later one must be in each {@code process} line. */
  private static final int VERSION = 1;

  static TraceLine parse(String text) {
    try {
      return of(JsonReader.read(text.getBytes(StandardCharsets.UTF_8)));
    } catch (JsonException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  private static TraceLine of(Object value) {
    if (value instanceof Map<?, ?> map) {
      return new TraceLine(map);
    }
    throw new IllegalArgumentException("expected a JSON object, found " + value);
  }

  /** Throws {@link IllegalArgumentException} if the line names a version that cannot be read. */
  void checkVersion() {
    if (has("version") && count("version") != VERSION) {
      throw new IllegalArgumentException(
          "found trace version " + count("version") + "; readable versions: " + VERSION);
    }
  }

  boolean has(String name) {
    return fields.containsKey(name);
  }

  String text(String name) {
    return get(name, String.class, "a string");
  }

  boolean flag(String name) {
    return get(name, Boolean.class, "a boolean");
  }

  long count(String name) {
    try {
      return get(name, BigDecimal.class, "a number").longValueExact();
    } catch (ArithmeticException e) {
      throw new IllegalArgumentException("expected " + name + " to be a whole number", e);
    }
  }

  int number(String name) {
    return Math.toIntExact(count(name));
  }

  /** A number that the trace has as hexadecimal digits, because it may need all 64 bits. */
  long hex(String name) {
    return Long.parseUnsignedLong(text(name), 16);
  }

  Ballot ballot(String name) {
    String text = text(name);
    int slash = text.indexOf('/');
    int dot = text.indexOf('.');
    return new Ballot(
        slash < 0 ? Ballot.FIRST_EPOCH : Integer.parseInt(text.substring(0, slash)),
        Long.parseLong(text.substring(slash + 1, dot)),
        text.substring(dot + 1));
  }

  TraceLine object(String name) {
    return of(get(name, Map.class, "an object"));
  }

  List<TraceLine> lines(String name) {
    List<TraceLine> lines = new ArrayList<>();
    List<?> values = get(name, List.class, "a list");
    values.forEach(each -> lines.add(of(each)));
    return lines;
  }

  List<String> texts(String name) {
    List<String> texts = new ArrayList<>();
    List<?> values = get(name, List.class, "a list");
    values.forEach(each -> texts.add(each.toString()));
    return texts;
  }

  List<Integer> numbers(String name) {
    List<Integer> numbers = new ArrayList<>();
    for (Object each : get(name, List.class, "a list")) {
      numbers.add(new BigDecimal(each.toString()).intValueExact());
    }
    return numbers;
  }

  private <T> T get(String name, Class<T> type, String description) {
    Object value = fields.get(name);
    if (!type.isInstance(value)) {
      throw new IllegalArgumentException(
          "expected " + name + " to be " + description + ", found " + value);
    }
    return type.cast(value);
  }
}
