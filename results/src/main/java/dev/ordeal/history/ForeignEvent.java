package dev.ordeal.history;

import java.util.Objects;

/**
 * An event as another tool recorded it. {@link ForeignEventConverter} turns it into an {@link
 * Event}.
 *
 * @param index its index in that tool's history, or null
 * @param time nanoseconds since the trial began, or null
 * @param process the client: its number as an Integer, {@link Event#NEMESIS}, or its name
 * @param type whether it invokes or completes, and how
 * @param f the function
 * @param key the key, or null
 * @param value the value, as a JSON value
 * @param node the node, or null
 * @param hasError whether it has an error, even if that is nil
 * @param error why it failed, or null
 */
record ForeignEvent(
    Long index,
    Long time,
    Object process,
    EventType type,
    String f,
    String key,
    Object value,
    String node,
    boolean hasError,
    String error) {

  /** Rejects missing parts. */
  ForeignEvent {
    Objects.requireNonNull(process, "process");
    Objects.requireNonNull(type, "type");
    Objects.requireNonNull(f, "f");
  }

  /** Returns the same event by another process. */
  ForeignEvent by(Object newProcess) {
    return new ForeignEvent(index, time, newProcess, type, f, key, value, node, hasError, error);
  }

  /** Returns the same event at another time. */
  ForeignEvent at(long newTime) {
    return new ForeignEvent(index, newTime, process, type, f, key, value, node, hasError, error);
  }

  /** Returns the same event of another type. */
  ForeignEvent as(EventType newType) {
    return new ForeignEvent(index, time, process, newType, f, key, value, node, hasError, error);
  }

  /** Returns whether the nemesis did this, not a client. */
  boolean isNemesis() {
    return process.equals(Event.NEMESIS);
  }
}
