package dev.ordeal.history;

import dev.ordeal.history.text.TextException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Converts the events of other tools to Ordeal's events, whose rules and meaning differ a little.
 *
 * <ul>
 *   <li>Events are numbered in the order of the file. A time that decreases is replaced by the time
 *       of the event before.
 *   <li>A cas that failed without an error found another value than expected, so its error becomes
 *       {@link Call#CAS_MISMATCH}. A cas with another error, such as a timeout, says nothing.
 *   <li>A completion with fail or info gets the key of its invocation.
 *   <li>Functions get the names that {@link ReadOptions#functions} has for them.
 *   <li>{@link Clients} become processes.
 * </ul>
 */
final class ForeignEventConverter {
  /**
   * The errors with which clients of Jepsen and Maelstrom report a cas that found another value.
   */
  private static final Set<String> REFUSALS =
      Set.of("precondition-failed", "did-not-succeed", "value-mismatch");

  /** The functions whose result is a value of the object. */
  private static final Set<String> RETURNING_VALUES =
      Set.of("read", "get", "peek", "dequeue", "pop");

  /** The functions that mean nothing without a value. */
  private static final Set<String> WRITING =
      Set.of("write", "put", "append", "cas", "add", "enqueue");

  private static final String CAS = "cas";

  private static final int CAS_WITH_KEY = 3;

  private final ReadOptions options;
  private final boolean keyed;
  private final ReadingNotes notes;
  private final Clients clients;
  private final KeyNames keys = new KeyNames();

  /** The last operation that each process invoked; only filled if values contain the keys. */
  private final Map<Object, Operation> invoked = new HashMap<>();

  /** For each process whose invocation went back in time, the time that it went back from. */
  private final Map<Object, Long> invokedAfter = new HashMap<>();

  private long firstWriteLine;
  private boolean wroteValue;
  private long count;
  private long lastIndex = -1;
  private long lastTime;
  private boolean renumbered;
  private boolean retimed;

  ForeignEventConverter(ReadOptions options, ReadingNotes notes) {
    this.options = options;
    this.keyed = options.keysInValues();
    this.notes = notes;
    this.clients = new Clients(notes);
  }

  /** Returns how many events there were. */
  long count() {
    return count;
  }

  /**
   * Returns the next event.
   *
   * @throws IllegalArgumentException if the index goes back, or there is no key where one must be
   */
  Event event(ForeignEvent foreign, long line) {
    checkIndex(foreign, line);
    String f = options.functions().getOrDefault(foreign.f(), foreign.f());
    Operation operation = operation(foreign, f);
    if (keyed && foreign.type() == EventType.INVOKE) {
      invoked.put(foreign.process(), operation);
    }
    EventType type = foreign.type();
    if (!wroteValue && type == EventType.INVOKE && !foreign.isNemesis() && WRITING.contains(f)) {
      wroteValue = operation.value() != null;
      firstWriteLine = firstWriteLine == 0 ? line : firstWriteLine;
    }
    String error = error(foreign, f);
    if (type == EventType.OK && isNilRead(operation)) {
      // It counts as a failed read, which says nothing about the object either.
      type = EventType.FAIL;
      error = "read nothing, which is taken to say nothing";
    } else if (type == EventType.FAIL && mayHaveTakenEffect(f, error)) {
      type = EventType.INFO;
    }
    int process =
        foreign.isNemesis() ? Event.NEMESIS : clients.process(foreign.process(), type, line);
    return new Event(count++, time(foreign, line), process, type, operation, foreign.node(), error);
  }

  /** Refuses at the end of the file a history whose values were not found: any would be valid. */
  void end() throws TextException {
    if (firstWriteLine > 0 && !wroteValue) {
      String unread = notes.fields().words();
      throw new TextException(
          firstWriteLine,
          "no write has a value; it must be in the field \"value\""
              + (unread.isEmpty() ? "" : "; " + unread));
    }
  }

  private boolean isNilRead(Operation operation) {
    return operation.value() == null
        && UnknownOutcome.looks(operation.f())
        && options.unknown().contains(UnknownOutcome.NIL_READS);
  }

  private boolean mayHaveTakenEffect(String f, String error) {
    return options.unknown().contains(UnknownOutcome.TIMEOUTS) && UnknownOutcome.timedOut(f, error);
  }

  private void checkIndex(ForeignEvent foreign, long line) {
    Long index = foreign.index();
    if (index == null) {
      return;
    }
    if (index <= lastIndex) {
      throw new IllegalArgumentException(
          ":index goes from "
              + lastIndex
              + " to "
              + index
              + "; events must be in the order in which they happened");
    }
    lastIndex = index;
    if (index != count && !renumbered) {
      renumbered = true;
      notes.add(
          line,
          ":index is "
              + index
              + " where "
              + count
              + " events came before; from here on events are numbered by their place");
    }
  }

  private long time(ForeignEvent foreign, long line) {
    Long time = foreign.time();
    if (time != null && foreign.index() == null && (retimed || time < lastTime)) {
      checkOrder(foreign, time);
    }
    if (time != null && time < lastTime && !retimed) {
      retimed = true;
      notes.add(
          line,
          ":time goes back from "
              + lastTime
              + " to "
              + time
              + "; the order of the file is taken to be the order of the events");
    }
    lastTime = time == null ? lastTime : Math.max(lastTime, time);
    return lastTime;
  }

  /** Times go back a little if threads share a log, but never by a whole operation. */
  private void checkOrder(ForeignEvent foreign, long time) {
    if (foreign.type() == EventType.INVOKE) {
      invokedAfter.put(foreign.process(), lastTime);
    } else if (time < invokedAfter.getOrDefault(foreign.process(), time)) {
      throw new IllegalArgumentException(
          "by its :time, this operation ended before events that the file has before its"
              + " invocation; sort the events by :time, or say their order with :index");
    }
  }

  private Operation operation(ForeignEvent foreign, String f) {
    Operation operation = asRecorded(foreign, f);
    // The true or false of a cas or an acquire only says whether it succeeded, so it stays.
    boolean succeeded =
        foreign.type() == EventType.OK
            && operation.value() instanceof Boolean
            && !RETURNING_VALUES.contains(f);
    return options.asText() && !foreign.isNemesis() && !succeeded
        ? operation.withValue(text(operation.value()))
        : operation;
  }

  /** Returns numbers and booleans as text, also those in lists and maps. */
  private static Object text(Object value) {
    if (value instanceof List<?> list) {
      List<Object> texts = new ArrayList<>();
      list.forEach(element -> texts.add(text(element)));
      return texts;
    }
    if (value instanceof Map<?, ?> map) {
      Map<Object, Object> texts = new LinkedHashMap<>();
      map.forEach((name, element) -> texts.put(name, text(element)));
      return texts;
    }
    return value == null ? null : ReadOptions.text(value);
  }

  private Operation asRecorded(ForeignEvent foreign, String f) {
    if (foreign.isNemesis()) {
      Object value = foreign.value();
      boolean fits = value == null || value instanceof Map;
      return new Operation(f, foreign.key(), fits ? value : Map.of("value", value));
    }
    if (!keyed) {
      return new Operation(f, foreign.key(), foreign.value());
    }
    Operation asked = invoked.get(foreign.process());
    boolean definite = foreign.type() == EventType.INVOKE || foreign.type() == EventType.OK;
    if (!definite && asked != null) {
      return new Operation(f, asked.key(), asked.value());
    }
    if (foreign.key() != null) {
      throw new IllegalArgumentException(
          "the operation names its key, " + foreign.key() + "; --keyed is for keys in the values");
    }
    if (foreign.value() instanceof List<?> parts && !parts.isEmpty() && parts.get(0) != null) {
      if (parts.size() == 2) {
        return new Operation(f, keys.of(parts.get(0)), parts.get(1));
      }
      if (parts.size() == CAS_WITH_KEY && f.equals(CAS)) {
        return new Operation(f, keys.of(parts.get(0)), parts.subList(1, CAS_WITH_KEY));
      }
    }
    throw new IllegalArgumentException(
        "the value is "
            + foreign.value()
            + "; where keys are in the values (--keyed) it must be "
            + (f.equals(CAS) ? "[key [expected new]]" : "[key value]"));
  }

  private static String error(ForeignEvent foreign, String f) {
    boolean cas = foreign.type() == EventType.FAIL && f.equals(CAS);
    if (!cas) {
      return foreign.error();
    }
    return foreign.hasError() ? errorOfCas(foreign.error()) : Call.CAS_MISMATCH;
  }

  /** Returns Ordeal's error for a cas that failed with this error, which may be null. */
  static String errorOfCas(String error) {
    if (error != null && REFUSALS.stream().anyMatch(word -> says(error, word))) {
      return Call.CAS_MISMATCH + ": " + error;
    }
    return error;
  }

  /** Clients write {@code :word}, or {@code [:word "more"]}. */
  private static boolean says(String error, String word) {
    return error.equals(":" + word) || error.startsWith("[:" + word + " ");
  }
}
