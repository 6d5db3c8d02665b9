package dev.ordeal.history;

import dev.ordeal.history.text.TextFile;
import java.io.IOException;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Parses {@code history.jsonl}: each line is one event, as a JSON object. */
final class JsonlParser implements EventParser {
  static final String NEMESIS = "nemesis";

  private static final EventType[] TYPES = EventType.values();

  private enum Field {
    INDEX("index"),
    TIME("time"),
    PROCESS("process"),
    TYPE("type"),
    F("f"),
    VALUE("value"),
    KEY("key"),
    NODE("node"),
    ERROR("error");

    private static final Set<Field> REQUIRED = EnumSet.range(INDEX, VALUE);
    private static final Map<String, Field> BY_NAME = new HashMap<>();

    static {
      for (Field field : values()) {
        BY_NAME.put(field.label, field);
      }
    }

    private final String label;

    Field(String label) {
      this.label = label;
    }
  }

  private final ByteLines lines;
  private final ReadingNotes notes;
  private final JsonScanner json = new JsonScanner();

  /** The fields of the current event. */
  private final EnumSet<Field> seen = EnumSet.noneOf(Field.class);

  private long index;
  private long time;
  private int process;
  private EventType type;
  private String f;
  private Object value;
  private String key;
  private String node;
  private String error;

  JsonlParser(TextFile in, ReadingNotes notes) {
    this.lines = new ByteLines(in);
    this.notes = notes;
  }

  @Override
  public Event next() throws IOException {
    if (!lines.next()) {
      return null;
    }
    try {
      return event();
    } catch (IllegalArgumentException e) {
      if (lines.terminated() || !json.endsEarly()) {
        throw e;
      }
      notes.dropLastLine(
          line(), "the last line was cut off after " + lines.length() + " bytes and is left out");
      return null;
    }
  }

  @Override
  public long line() {
    return lines.number();
  }

  private Event event() {
    seen.clear();
    key = null;
    node = null;
    error = null;
    json.open(lines.bytes(), lines.begin(), lines.length());
    if (!json.take('{')) {
      throw new IllegalArgumentException("the line is no JSON object; each line must be one event");
    }
    for (String name = json.nextName(true); name != null; name = json.nextName(false)) {
      readField(name);
    }
    if (!json.atEnd()) {
      throw new IllegalArgumentException("there is more after the event; a line must be one event");
    }
    if (!seen.containsAll(Field.REQUIRED)) {
      throw missingFields();
    }
    return new Event(index, time, process, type, new Operation(f, key, value), node, error);
  }

  private void readField(String name) {
    Field field = Field.BY_NAME.get(name);
    // Only the value must be one that operations can have.
    Object found = json.value(field != Field.VALUE);
    if (field == null) {
      notes.fields().see(name, false);
      return;
    }
    if (!seen.add(field)) {
      throw new IllegalArgumentException(
          "\"" + name + "\" is there twice; each field may be there once");
    }
    switch (field) {
      case INDEX -> index = count(name, found);
      case TIME -> time = count(name, found);
      case PROCESS -> process = process(found);
      case TYPE -> type = type(found);
      case F -> f = text(name, found);
      case VALUE -> value = found;
      case KEY -> {
        key = textOrNull(name, found);
        json.about(key);
      }
      case NODE -> node = textOrNull(name, found);
      case ERROR -> error = textOrNull(name, found);
    }
  }

  private static long count(String name, Object found) {
    if (found instanceof Long number && number >= 0) {
      return number;
    }
    throw wrong(name, found, "a whole number from 0");
  }

  private static int process(Object found) {
    if (found instanceof Long number && number >= 0 && number <= Integer.MAX_VALUE) {
      return number.intValue();
    }
    if (NEMESIS.equals(found)) {
      return Event.NEMESIS;
    }
    throw wrong("process", found, "a whole number from 0, or \"nemesis\"");
  }

  private static EventType type(Object found) {
    for (EventType type : TYPES) {
      if (type.word().equals(found)) {
        return type;
      }
    }
    throw wrong("type", found, "\"invoke\", \"ok\", \"fail\" or \"info\"");
  }

  private static String textOrNull(String name, Object found) {
    return found == null ? null : text(name, found);
  }

  private static String text(String name, Object found) {
    if (found instanceof String text) {
      return text;
    }
    throw wrong(name, found, "a string");
  }

  private static IllegalArgumentException wrong(String name, Object found, String right) {
    String description = String.valueOf(found);
    if (found instanceof String) {
      description = "\"" + found + "\"";
    } else if (found instanceof List) {
      description = "a list";
    } else if (found instanceof Map) {
      description = "an object";
    }
    return new IllegalArgumentException(
        "\"" + name + "\" is " + description + "; it must be " + right);
  }

  private IllegalArgumentException missingFields() {
    return new IllegalArgumentException(
        "the event has no "
            + Field.REQUIRED.stream()
                .filter(field -> !seen.contains(field))
                .map(field -> "\"" + field.label + "\"")
                .collect(Collectors.joining(", "))
            + "; every event must have index, time, process, type, f and value");
  }
}
