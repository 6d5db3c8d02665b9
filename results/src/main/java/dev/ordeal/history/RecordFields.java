package dev.ordeal.history;

import dev.ordeal.history.TimeName.Role;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Finds the fields of a record by the names that tools give them. Case and punctuation make no
 * difference: {@code ClientId}, {@code client_id} and {@code client-id} are the same name.
 */
final class RecordFields {
  static final List<String> CLIENT =
      List.of(
          "process",
          "client",
          "clientid",
          "processid",
          "thread",
          "threadid",
          "worker",
          "workerid",
          "session",
          "sessionid",
          "pid");
  static final List<String> F =
      List.of(
          "f",
          "op",
          "operation",
          "function",
          "func",
          "method",
          "action",
          "command",
          "cmd",
          "name",
          "kind",
          "optype",
          "type",
          "call");
  static final List<String> KEY = List.of("key", "k");

  /** A field, and whether anything has asked for its value. */
  static final class Field {
    final String name;
    final Object value;
    final TimeName timeName;
    private RecordTime time;
    private boolean read;

    /** Another field whose name only differs in case or punctuation. */
    private String twin;

    private Field(String name, Object value, TimeName timeName) {
      this.name = name;
      this.value = value;
      this.timeName = timeName;
    }

    /** Returns the time in the field, or null if it holds none. */
    RecordTime time() {
      time = time == null && value != null ? RecordTime.of(value) : time;
      return time;
    }

    /** Returns whether the field holds something that is no time. */
    boolean isNoTime() {
      return value != null && !value.equals("") && time() == null;
    }

    String whyNoTime() {
      return "\"%s\" is \"%s\"; it must be a number such as 1250.5, or a date such as 2024-01-31T10:00:00.5Z"
          .formatted(name, value);
    }

    private Object read() {
      if (twin != null) {
        throw new IllegalArgumentException(
            "\"" + name + "\" and \"" + twin + "\" are the same field; it may be there once");
      }
      read = true;
      return value;
    }
  }

  private final Map<String, Field> fields = new LinkedHashMap<>();
  private final List<RecordFields> inner = new ArrayList<>();

  RecordFields(Map<?, ?> record) {
    record.forEach((key, value) -> {
      String name = String.valueOf(key);
      String plain = plain(name);
      Field first = fields.putIfAbsent(plain, new Field(name, value, TimeName.of(plain)));
      if (first != null && !Objects.equals(first.value, value)) {
        first.twin = name;
      }
    });
  }

  static String plain(String name) {
    StringBuilder plain = new StringBuilder(name.length());
    for (int i = 0; i < name.length(); i++) {
      if (Character.isLetterOrDigit(name.charAt(i))) {
        plain.append(Character.toLowerCase(name.charAt(i)));
      }
    }
    return name.contentEquals(plain) ? name : plain.toString();
  }

  /** Returns whether the record has the fields of an event or an operation. */
  boolean mayBeEvent() {
    return (has(Role.START) && has(Role.END)) || (has(CLIENT) && has("type"));
  }

  /** Returns whether the record is an operation with a start and an end. */
  boolean isOperation() {
    Field start = best(Role.START);
    Field end = start == null ? null : best(Role.END);
    return end != null && !(has("type") && (start.isNoTime() || end.isNoTime()));
  }

  boolean hasClientOrTime() {
    return has(CLIENT) || has(Role.START) || has(Role.END) || has(Role.EVENT);
  }

  /** Returns the usual name of a field that keeps the record from being an event or operation. */
  String missing() {
    if (has(Role.START) || has(Role.END)) {
      return has(Role.START) ? "end" : "start";
    }
    return has(CLIENT) ? "type" : "process";
  }

  private boolean has(Role role) {
    return best(role) != null;
  }

  /** Returns whether the record has any of these fields. */
  boolean has(List<String> names) {
    return name(names) != null;
  }

  /** Returns whether the record has a field. */
  boolean has(String name) {
    return fields.containsKey(name);
  }

  /** Returns the field with this time, or null. It is not found for another purpose after that. */
  Field take(Role role) {
    Field field = best(role);
    if (field != null) {
      field.read();
      fields.values().remove(field);
    }
    return field;
  }

  private Field best(Role role) {
    Field best = null;
    for (Field each : fields.values()) {
      if (each.timeName != null
          && each.timeName.role() == role
          && (best == null || rank(each) < rank(best))) {
        best = each;
      }
    }
    return best;
  }

  private static int rank(Field field) {
    boolean other = field.timeName.ambiguous() && field.isNoTime();
    return other ? Integer.MAX_VALUE : field.timeName.rank();
  }

  /** Returns the first of the names that the record has, or null. */
  String name(List<String> names) {
    for (String name : names) {
      if (fields.containsKey(name)) {
        return name;
      }
    }
    return null;
  }

  /** Returns the first of the fields that the record has, or null. */
  Object get(List<String> names) {
    return get(name(names));
  }

  /** Returns a field, or null. */
  Object get(String name) {
    Field field = fields.get(name);
    return field == null ? null : field.read();
  }

  /** Returns the fields of an object within the record; none if it is no object. */
  RecordFields within(String name) {
    if (!has(name) || !(fields.get(name).value instanceof Map<?, ?> object)) {
      return new RecordFields(Map.of());
    }
    fields.get(name).read();
    inner.add(new RecordFields(object));
    return inner.get(inner.size() - 1);
  }

  boolean isEmpty() {
    return fields.isEmpty();
  }

  /** Tells which fields were read, after all that are needed were. */
  void tell(UnreadFields unread) {
    for (Field each : fields.values()) {
      if (each.value != null) {
        unread.see(each.name, each.read);
      }
    }
    inner.forEach(each -> each.tell(unread));
  }
}
