package dev.ordeal.history;

import java.io.IOException;

/**
 * Parses the events of one format. {@link HistoryReader} checks that they form a history, and turns
 * an {@link IllegalArgumentException} into an error with the file and the line.
 */
interface EventParser {
  /**
   * Returns the next event, or null after the last; it is not called again after that.
   *
   * @throws IllegalArgumentException if the file is malformed; the message says how
   */
  Event next() throws IOException;

  /**
   * Returns whether the order of events is that of time. Otherwise it is only known what each
   * process did first.
   */
  default boolean timed() {
    return true;
  }

  /** Returns whether the file marks the last event as one of the final reads. */
  default boolean isFinal() {
    return false;
  }

  /** Returns the line of the last event or error, from 1. */
  long line();
}
