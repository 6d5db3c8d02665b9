package dev.ordeal.history;

import dev.ordeal.history.edn.EdnKeyword;
import dev.ordeal.history.edn.EdnSymbol;
import dev.ordeal.history.edn.EdnTagged;
import dev.ordeal.history.edn.EdnText;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Takes one EDN map apart into what it records, or says what is wrong with it. */
final class EdnOperation {
  private static final EdnKeyword INDEX = new EdnKeyword("index");
  private static final EdnKeyword TIME = new EdnKeyword("time");
  private static final EdnKeyword PROCESS = new EdnKeyword("process");
  private static final EdnKeyword TYPE = new EdnKeyword("type");
  private static final EdnKeyword F = new EdnKeyword("f");
  private static final EdnKeyword KEY = new EdnKeyword("key");
  private static final EdnKeyword VALUE = new EdnKeyword("value");
  private static final EdnKeyword NODE = new EdnKeyword("node");
  private static final EdnKeyword ERROR = new EdnKeyword("error");
  private static final EdnKeyword FINAL = new EdnKeyword("final?");
  private static final EdnKeyword NEMESIS = new EdnKeyword("nemesis");
  private static final Set<EdnKeyword> READ =
      Set.of(INDEX, TIME, PROCESS, TYPE, F, KEY, VALUE, NODE, ERROR, FINAL);
  private static final EventType[] TYPES = EventType.values();

  private final boolean keyRequired;
  private final UnreadFields unread;
  private final KeyNames keys = new KeyNames();

  /** The number of transactions so far that do not name their process. */
  private int anonymous;

  private boolean anonymousOpen;
  private boolean wasFinal;

  EdnOperation(boolean keyRequired, UnreadFields unread) {
    this.unread = unread;
    this.keyRequired = keyRequired;
  }

  /**
   * Returns what the form records.
   *
   * @throws IllegalArgumentException if it is no operation; the message says what is wrong
   */
  ForeignEvent of(Object form) {
    Object value = form instanceof EdnTagged tagged ? tagged.value() : form;
    if (!(value instanceof Map<?, ?> map)) {
      throw new IllegalArgumentException(
          "there is "
              + EdnText.of(form)
              + " where an operation must be, such as {:process 0, :type :invoke, :f :read, :value"
              + " nil}");
    }
    Object json = EdnValues.json(map.get(VALUE));
    // Elle reads neither :process nor :f of a transaction.
    boolean transaction =
        (map.get(PROCESS) == null || map.get(F) == null)
            && (JepsenForms.isTransaction(json) || List.of().equals(json));
    Object process =
        transaction && map.get(PROCESS) == null ? null : process(required(map, PROCESS));
    EventType type = type(required(map, TYPE));
    String f = transaction && map.get(F) == null ? "txn" : f(required(map, F));
    if (process == null) {
      anonymous += type == EventType.INVOKE || !anonymousOpen ? 1 : 0;
      anonymousOpen = type == EventType.INVOKE;
      process = anonymous;
    }
    wasFinal = Boolean.TRUE.equals(map.get(FINAL));
    if (keyRequired && !process.equals(Event.NEMESIS)) {
      required(map, KEY);
    }
    if (type == EventType.INVOKE && !process.equals(Event.NEMESIS)) {
      noteUnread(map);
    }
    return new ForeignEvent(
        count(map, INDEX),
        count(map, TIME),
        process,
        type,
        f,
        map.get(KEY) == null ? null : keys.of(map.get(KEY)),
        json,
        text(map.get(NODE)),
        map.containsKey(ERROR),
        text(map.get(ERROR)));
  }

  /**
   * Returns whether the file has transactions without a process. Each is then taken to be the only
   * one of its process, and its completion must follow at once.
   */
  boolean readsAnonymous() {
    return anonymous > 0;
  }

  /** Only for invocations: Jepsen adds much to completions that says nothing about objects. */
  private void noteUnread(Map<?, ?> map) {
    map.forEach((field, value) -> {
      if (value != null && field != null && !READ.contains(field)) {
        unread.see(EdnText.of(field), false);
      }
    });
  }

  /** Returns whether the last form had {@code :final? true}. */
  boolean wasFinal() {
    return wasFinal;
  }

  private static Object required(Map<?, ?> map, EdnKeyword field) {
    Object value = map.get(field);
    if (value == null) {
      throw new IllegalArgumentException("the operation has no " + field);
    }
    return value;
  }

  /** Returns the number of a client, or its name as it is written. */
  private static Object process(Object process) {
    if (process.equals(NEMESIS)) {
      return Event.NEMESIS;
    }
    if (process instanceof Long number && number >= 0 && number <= Integer.MAX_VALUE) {
      return number.intValue();
    }
    boolean negative = process instanceof Long number && number < 0;
    if (negative || process instanceof Collection || process instanceof Map) {
      throw wrong(PROCESS, process, "a whole number from 0, a name or :nemesis");
    }
    return EdnText.of(process);
  }

  /** Returns the type of a keyword, as the log has it too. */
  static EventType type(Object type) {
    for (EventType known : TYPES) {
      if (type instanceof EdnKeyword keyword && keyword.name().equals(known.word())) {
        return known;
      }
    }
    throw wrong(TYPE, type, ":invoke, :ok, :fail or :info");
  }

  private static String f(Object f) {
    if (f instanceof EdnKeyword keyword) {
      return keyword.name();
    }
    if (f instanceof String || f instanceof EdnSymbol) {
      return f.toString();
    }
    throw wrong(F, f, "a keyword");
  }

  private static Long count(Map<?, ?> map, EdnKeyword field) {
    Object value = map.get(field);
    if (value == null || (value instanceof Long number && number >= 0)) {
      return (Long) value;
    }
    // Jepsen's records have -1 where an operation has no time.
    if (field.equals(TIME) && value.equals(-1L)) {
      return null;
    }
    throw wrong(field, value, "a whole number from 0");
  }

  /** Returns a string as it is, and anything else as it is written. */
  private static String text(Object value) {
    return value == null ? null : EdnValues.key(value);
  }

  private static IllegalArgumentException wrong(EdnKeyword field, Object found, String right) {
    return new IllegalArgumentException(
        field + " is " + EdnText.of(found) + "; it must be " + right);
  }
}
