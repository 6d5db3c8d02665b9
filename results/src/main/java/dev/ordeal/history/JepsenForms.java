package dev.ordeal.history;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Writes out the forms that Elle and Maelstrom allow, in whatever format they come.
 *
 * <ul>
 *   <li>The step {@code [:r key]} is {@code [:r key nil]}.
 *   <li>If a file begins with the completion of a transaction, it has no invocations. Each
 *       transaction gets one, and nothing is known of the order in time.
 *   <li>The result of an echo can be the whole reply.
 * </ul>
 */
final class JepsenForms implements EventParser {
  private static final Set<String> READS = Set.of("r", ":r");
  private static final Set<String> WRITES = Set.of("w", ":w", "append", ":append");

  private final EventParser parser;

  /** The process that each one became after an unknown outcome, in a file without invocations. */
  private final Map<Integer, Integer> successors = new HashMap<>();

  private boolean begun;
  private boolean onlyCompletions;
  private long firstLine;
  private long invented;

  /** The completion whose invocation was the last event, or null. */
  private Event held;

  JepsenForms(EventParser parser) {
    this.parser = parser;
  }

  /** Returns whether a value is a list of reads and writes, as Elle's transactions are. */
  static boolean isTransaction(Object value) {
    if (!(value instanceof List<?> steps) || steps.isEmpty()) {
      return false;
    }
    for (Object step : steps) {
      if (!(step instanceof List<?> parts
          && parts.size() >= 2
          && parts.get(0) instanceof String f
          && (READS.contains(f) || WRITES.contains(f)))) {
        return false;
      }
    }
    return true;
  }

  @Override
  public Event next() throws IOException {
    if (held != null) {
      Event completion = held;
      held = null;
      return completion;
    }
    Event event = parser.next();
    if (event == null) {
      return null;
    }
    if (event.isNemesis()) {
      return invented == 0 ? event : event.withIndex(event.index() + invented);
    }
    Event whole = writtenOut(event);
    if (!begun) {
      begun = true;
      onlyCompletions =
          event.type() != EventType.INVOKE
              && (event.operation().f().equals("txn") || isTransaction(whole.operation().value()));
      firstLine = parser.line();
    }
    return onlyCompletions ? invocation(whole) : whole;
  }

  private static Event writtenOut(Event event) {
    Operation operation = event.operation();
    if (operation.value() instanceof List<?> steps && hasShortRead(steps)) {
      return withValue(event, withReadsOfNil(steps, false));
    }
    if (event.type() == EventType.OK
        && operation.value() instanceof Map<?, ?> reply
        && operation.f().equals("echo")) {
      for (String colon : List.of(":", "")) {
        if ("echo_ok".equals(reply.get(colon + "type"))) {
          return withValue(event, reply.get(colon + "echo"));
        }
      }
    }
    return event;
  }

  private static Event withValue(Event event, Object value) {
    return with(event, event.index(), event.process(), event.operation().withValue(value));
  }

  private static boolean hasShortRead(List<?> steps) {
    for (Object step : steps) {
      if (!(step instanceof List<?> parts)) {
        return false;
      }
      if (parts.size() == 2) {
        return isTransaction(steps);
      }
    }
    return false;
  }

  /** Returns a transaction whose reads without a result, or all its reads, have the result nil. */
  private static List<Object> withReadsOfNil(List<?> steps, boolean all) {
    List<Object> changed = new ArrayList<>();
    for (Object step : steps) {
      List<?> parts = (List<?>) step;
      boolean nil = READS.contains(parts.get(0)) && (all || parts.size() == 2);
      changed.add(nil ? Arrays.asList(parts.get(0), parts.get(1), null) : step);
    }
    return changed;
  }

  /** Returns the invocation of a transaction, and holds its completion back. */
  private Event invocation(Event completion) {
    Operation operation = completion.operation();
    if (completion.type() == EventType.INVOKE) {
      // The beginning of the file may be lost, and with it writes that others read.
      throw new IllegalArgumentException(
          "here is an invoke, but the transaction on line "
              + firstLine
              + " completes without one; either all transactions have an invoke, or none");
    }
    int process = successors.getOrDefault(completion.process(), completion.process());
    if (completion.type() == EventType.INFO) {
      successors.put(
          completion.process(), Math.floorMod(process + Call.SAME_CLIENT, Integer.MAX_VALUE));
    }
    long index = completion.index() + invented++;
    held = with(completion, index + 1, process, operation);
    Operation asked =
        isTransaction(operation.value())
            ? operation.withValue(withReadsOfNil((List<?>) operation.value(), true))
            : operation;
    return new Event(
        index, completion.time(), process, EventType.INVOKE, asked, completion.node(), null);
  }

  private static Event with(Event event, long index, int process, Operation operation) {
    return new Event(
        index, event.time(), process, event.type(), operation, event.node(), event.error());
  }

  @Override
  public boolean timed() {
    return parser.timed() && !onlyCompletions;
  }

  @Override
  public boolean isFinal() {
    return parser.isFinal();
  }

  @Override
  public long line() {
    return parser.line();
  }
}
