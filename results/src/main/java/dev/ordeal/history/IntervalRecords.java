package dev.ordeal.history;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Reads records that are one operation each, with its start and end, as in Porcupine. Returns their
 * events in order of time.
 */
final class IntervalRecords {
  private static final List<String> KEYVALUE = List.of("get", "put", "append");
  private static final List<String> ARGUMENT =
      List.of("input", "argument", "arg", "args", "value", "val", "in", "request");
  private static final List<String> RESULT =
      List.of("output", "result", "out", "returned", "returnvalue", "response", "return", "ret");
  private static final List<String> STATUS = List.of("status", "outcome", "ok", "success", "type");
  private static final List<String> ERROR = List.of("error", "err", "exception");
  private static final List<String> EXPECTED = List.of("expected", "old", "from", "compare");
  private static final List<String> NEW = List.of("new", "to", "desired", "update");

  /** Functions without an argument: if there is only a value, it is the result. */
  private static final Set<String> WITHOUT_ARGUMENT =
      Set.of("read", "get", "peek", "dequeue", "pop", "poll");

  /** Functions that return the value that was there before, so that null is a result too. */
  private static final Set<String> ANSWERING_BEFORE = Set.of("put", "put-if-absent");

  private static final String CAS = "cas";

  private final EventRecords events = new EventRecords();
  private final ReadOptions options;
  private final ReadingNotes notes;
  private final Intervals intervals = new Intervals();
  private boolean numbered;
  private boolean unclear;

  IntervalRecords(ReadOptions options, ReadingNotes notes) {
    this.options = options;
    this.notes = notes;
  }

  /** Returns the events of all operations in order of time. */
  List<Intervals.Moment> moments() {
    List<Intervals.Moment> moments = intervals.moments();
    int times = 1;
    for (int i = 1; i < moments.size(); i++) {
      times += moments.get(i).time().compareTo(moments.get(i - 1).time()) == 0 ? 0 : 1;
    }
    if (times < moments.size() / 2) {
      String note =
          "%s operations have only %s; the times may be rounded, and operations at the same time overlap"
              .formatted(moments.size() / 2, times == 1 ? "one time" : times + " different times");
      notes.atEnd(() -> note);
    }
    return moments;
  }

  /** Returns the time in a field, or null if it is empty. */
  private static BigDecimal time(RecordFields.Field field, String role) {
    if (field == null) {
      throw new IllegalArgumentException("the operation has no " + role);
    }
    if (field.isNoTime()) {
      throw new IllegalArgumentException(field.whyNoTime());
    }
    return field.time() == null ? null : field.time().value();
  }

  /** Takes the record of an operation. */
  void add(RecordFields fields, long line) {
    RecordFields.Field begins = fields.take(TimeName.Role.START);
    RecordFields.Field ends = fields.take(TimeName.Role.END);
    BigDecimal begin = time(begins, "start");
    BigDecimal end = time(ends, "end");
    if (begin == null) {
      throw new IllegalArgumentException("the operation has no start");
    }
    boolean open = end == null || (end.signum() < 0 && end.compareTo(begin) < 0) || isNever(end);
    if (!open) {
      checkAlike(begins, ends);
    }
    if (!open && end.compareTo(begin) < 0) {
      throw new IllegalArgumentException(
          "the operation ends at " + end.toPlainString() + ", before it starts at " + begin);
    }
    RecordFields input = fields.within("input");
    RecordFields output = fields.within("output");
    String f = function(fields, input);
    Object key = fields.get(RecordFields.KEY);
    String named = events.key(key == null ? input.get(RecordFields.KEY) : key);
    String known = options.functions().getOrDefault(f, f);
    boolean looks = WITHOUT_ARGUMENT.contains(known);
    Object argument = looks ? null : argument(known, fields, input);
    EventType type = open ? EventType.INFO : type(fields, output, f);
    Object result = result(fields, output, looks);
    if (options.keysInValues() && looks && result instanceof List<?> pair && pair.size() == 2) {
      argument = Arrays.asList(pair.get(0), null);
    }
    if (known.equals(CAS) && Boolean.FALSE.equals(result) && type == EventType.OK) {
      type = EventType.FAIL;
    }
    Object client = fields.get(RecordFields.CLIENT);
    String error = text(fields.get(ERROR));
    if (type == EventType.FAIL && known.equals(CAS) && error == null) {
      error = Call.CAS_MISMATCH;
    }
    boolean answers = looks || ANSWERING_BEFORE.contains(known);
    Object answer = type != EventType.OK || (result == null && !answers) ? argument : result;
    intervals.add(
        new Intervals.Interval(
            client == null ? null : EventRecords.client(client),
            begin,
            open ? begin : end,
            event(EventType.INVOKE, f, named, argument, null),
            event(type, f, named, answer, error),
            line));
  }

  private static void checkAlike(RecordFields.Field start, RecordFields.Field end) {
    TimeUnit one = start.timeName.unit();
    TimeUnit other = end.timeName.unit();
    if (start.time().kind() != end.time().kind()
        || (one != null && other != null && one != other)) {
      throw new IllegalArgumentException(
          "\"%s\" is %s and \"%s\" is %s; both must be written in the same way and unit"
              .formatted(start.name, start.value, end.name, end.value));
    }
  }

  /** Some tools write the greatest number as the end of an operation that never returned. */
  private static boolean isNever(BigDecimal end) {
    return end.compareTo(RecordTime.MOST) >= 0;
  }

  private static ForeignEvent event(
      EventType type, String f, String key, Object value, String error) {
    return new ForeignEvent(
        null, null, 0, type, f, key, JsonValue.canonical(value), null, true, error);
  }

  private static String text(Object value) {
    return value == null || value.equals("") || value.equals(false) ? null : value.toString();
  }

  private String function(RecordFields fields, RecordFields input) {
    Object f = fields.get(RecordFields.F);
    f = f == null ? input.get(RecordFields.F) : f;
    if (f instanceof Boolean reads) {
      // Porcupine's registers: true reads, false writes.
      return reads ? "read" : "write";
    }
    if (f instanceof Number number && number.intValue() >= 0 && number.intValue() < 3) {
      if (!numbered) {
        numbered = true;
        notes.atEnd(() ->
            "the operations 0, 1 and 2 are read as get, put and append, as Porcupine has them");
      }
      return KEYVALUE.get(number.intValue());
    }
    if (f instanceof String name && !name.isBlank()) {
      return EventRecords.plain(name);
    }
    throw new IllegalArgumentException(
        "the record does not say what the operation was; it needs a field such as \"f\": \"read\"");
  }

  private static Object argument(String f, RecordFields fields, RecordFields input) {
    RecordFields from = input.isEmpty() ? fields : input;
    // In a table, operations that replace nothing have these columns, too.
    boolean replaces = f.equals(CAS) || f.equals("replace");
    if (replaces && from.name(EXPECTED) != null && from.name(NEW) != null) {
      return Arrays.asList(from.get(EXPECTED), from.get(NEW));
    }
    return input.isEmpty() ? fields.get(ARGUMENT) : input.get(List.of("value", "val", "arg"));
  }

  private static Object result(RecordFields fields, RecordFields output, boolean looks) {
    if (!output.isEmpty()) {
      return output.get(List.of("value", "val", "result"));
    }
    return fields.name(RESULT) != null || !looks
        ? fields.get(RESULT)
        : fields.get(List.of("value", "val"));
  }

  private EventType type(RecordFields fields, RecordFields output, String f) {
    if (Boolean.TRUE.equals(output.get("unknown"))) {
      return EventType.INFO;
    }
    String name = fields.name(STATUS);
    Object status = name == null ? output.get("ok") : fields.get(name);
    EventType type =
        switch (EventRecords.plain(status)) {
          case "null", "" -> null;
          case "ok", "true", "success", "succeeded" -> EventType.OK;
          case "fail", "failed", "false", "failure" -> EventType.FAIL;
          case "info", "unknown", "timeout", "indeterminate" -> EventType.INFO;
          default -> {
            if (name.equals("type") || EventRecords.plain(status).equals(f)) {
              yield null;
            }
            throw new IllegalArgumentException(
                "\"" + name + "\" is \"" + status + "\"; it must be \"ok\", \"fail\" or \"info\"");
          }
        };
    if (type != null) {
      return type;
    }
    if (text(fields.get(ERROR)) == null) {
      return EventType.OK;
    }
    if (!unclear) {
      unclear = true;
      notes.atEnd(() ->
          "operations with an error and no status are taken as of unknown outcome; \"status\":"
              + " \"fail\" says that one had no effect");
    }
    return EventType.INFO;
  }
}
