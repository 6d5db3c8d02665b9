package dev.ordeal.history;

import java.util.List;
import java.util.Locale;

/** Reads records that are one event each: an invocation or a completion. */
final class EventRecords {
  private static final String NEMESIS = "nemesis";
  private static final List<String> ERROR = List.of("error", "err", "reason", "exception");
  private static final List<String> VALUE = List.of("value", "val", "arg", "argument");
  private static final List<String> FUNCTION = List.of("f", "op", "operation", "function", "func");

  private final KeyNames keys = new KeyNames();

  /** Returns the type of event that a word stands for, or null if there is none. */
  private static EventType type(Object word) {
    return switch (plain(word)) {
      case "invoke", "invocation", "call" -> EventType.INVOKE;
      case "ok", "return", "success", "succeeded" -> EventType.OK;
      case "fail", "failed", "failure" -> EventType.FAIL;
      case "info", "unknown", "timeout", "indeterminate" -> EventType.INFO;
      default -> null;
    };
  }

  /** Returns a word in lower case, without the colon of a keyword. */
  static String plain(Object word) {
    return bare(String.valueOf(word)).toLowerCase(Locale.ROOT);
  }

  private static String bare(String word) {
    return (word.startsWith(":") ? word.substring(1) : word).strip();
  }

  /**
   * Returns the event of a record, without its time.
   *
   * @throws IllegalArgumentException if it is none; the message says what is missing or wrong
   */
  ForeignEvent event(RecordFields fields) {
    Object client = client(required(fields, RecordFields.CLIENT, "process"));
    Object typed = required(fields, List.of("type"), "type");
    EventType type = type(typed);
    if (type == null) {
      throw new IllegalArgumentException(
          "\"type\" is \"" + typed + "\"; it must be \"invoke\", \"ok\", \"fail\" or \"info\"");
    }
    boolean transaction =
        fields.get(FUNCTION) == null && JepsenForms.isTransaction(fields.get(VALUE));
    Object f = transaction ? "txn" : required(fields, FUNCTION, "f");
    if (!(f instanceof String name)) {
      throw new IllegalArgumentException("\"f\" is " + f + "; it must be a string");
    }
    Object error = fields.get(ERROR);
    Object node = fields.get("node");
    return new ForeignEvent(
        index(fields.get("index")),
        null,
        client,
        type,
        function(name),
        key(fields.get(RecordFields.KEY)),
        JsonValue.canonical(fields.get(VALUE)),
        node == null ? null : node.toString(),
        // Only in EDN does a failed cas without an error mean that it found another value.
        true,
        error == null ? null : error.toString());
  }

  /** Returns the name of a function, in lower case if all of its letters are capitals. */
  private static String function(String name) {
    String bare = bare(name);
    return bare.equals(bare.toUpperCase(Locale.ROOT)) ? bare.toLowerCase(Locale.ROOT) : bare;
  }

  private static Object required(RecordFields fields, List<String> names, String usual) {
    Object value = fields.get(names);
    if (value == null) {
      throw new IllegalArgumentException(
          "the record has no \""
              + usual
              + "\"; an event must have process, type and f, and an operation that is one record"
              + " must have a start and an end");
    }
    return value;
  }

  /** Returns a client's number, its name, or that it is the nemesis. */
  static Object client(Object value) {
    if (value instanceof Number number) {
      long whole = number.longValue();
      if (whole < 0) {
        throw new IllegalArgumentException(
            "\"process\" is " + value + "; it must be a whole number from 0, or a name");
      }
      boolean small = whole <= Integer.MAX_VALUE && isWhole(value);
      return small ? (Object) (int) whole : value.toString();
    }
    return plain(value).equals(NEMESIS) ? (Object) Event.NEMESIS : String.valueOf(value);
  }

  static boolean isWhole(Object value) {
    return value instanceof Integer || value instanceof Long;
  }

  /** Returns an index, or null if it is not a whole number; the order of the file then counts. */
  static Long index(Object value) {
    return isWhole(value) && ((Number) value).longValue() >= 0
        ? (Long) ((Number) value).longValue()
        : null;
  }

  /** Returns the string that stands for a key, or null if there is none. */
  String key(Object key) {
    return key == null ? null : keys.of(JsonValue.canonical(key));
  }
}
