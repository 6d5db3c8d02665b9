package dev.ordeal.history;

import dev.ordeal.history.text.TextException;
import dev.ordeal.history.text.TextFile;
import java.io.IOException;
import java.util.List;

/**
 * Reads a history event by event, in bounded memory, and checks that the events form a history. Not
 * thread-safe.
 */
public final class HistoryReader implements AutoCloseable {
  private final String file;
  private final TextFile in;
  private final EventParser parser;
  private final ReadingNotes notes;
  private final HistoryRules rules = new HistoryRules();
  private boolean ended;

  HistoryReader(String file, TextFile in, EventParser parser, ReadingNotes notes) {
    this.file = file;
    this.in = in;
    this.parser = parser;
    this.notes = notes;
  }

  /**
   * Returns the next event, or null after the last.
   *
   * @throws MalformedHistoryException if the file is malformed here, or the event cannot follow
   */
  public Event next() throws IOException {
    try {
      Event event = parsed();
      if (event != null) {
        rules.accept(event);
      }
      return event;
    } catch (TextException e) {
      throw new MalformedHistoryException(file, e.line(), e.problem());
    } catch (IllegalArgumentException e) {
      throw new MalformedHistoryException(file, parser.line(), e.getMessage());
    }
  }

  /** Reads the whole history and pairs invocations with completions on the way. */
  History readAll() throws IOException {
    EventColumns events = new EventColumns();
    CallPairing pairing = new CallPairing(events);
    try {
      for (Event event = parsed(); event != null; event = parsed()) {
        events.append(event);
        events.readFrom(parser.line());
        if (parser.isFinal()) {
          events.finals.set(events.size() - 1);
        }
        pairing.accept(events.size() - 1);
      }
    } catch (TextException e) {
      throw new MalformedHistoryException(file, e.line(), e.problem());
    } catch (IllegalArgumentException e) {
      throw new MalformedHistoryException(file, parser.line(), e.getMessage());
    }
    events.paired(pairing.calls());
    events.timed = parser.timed();
    return new History(events, notes());
  }

  private Event parsed() throws IOException {
    Event event = ended ? null : parser.next();
    if (event == null && !ended) {
      ended = true;
      notes.end(in.cutOff());
    }
    return event;
  }

  /** Returns what the user should know about the file; complete after the last event. */
  public List<String> notes() {
    return notes.all();
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
