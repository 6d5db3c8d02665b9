package dev.ordeal.history;

import dev.ordeal.history.text.TextException;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Parses histories of other tools that consist of records with named fields, as JSON or as a table:
 * each record is an event, or a whole operation with its begin and end.
 */
final class RecordParser implements EventParser {
  private final Records records;
  private final ReadOptions options;
  private final ReadingNotes notes;
  private final ForeignEventConverter converter;
  private final EventRecords events;
  private final TimeScale times;

  /** All events, if their order is not that of the file. */
  private Iterator<Intervals.Moment> moments;

  private long line;

  /** The first time that could not be read. */
  private TextException unreadTime;

  private final Set<Object> clients = new HashSet<>();
  private Object lastClient;

  /** Whether a client has come back after another; if not, the file may be grouped by client. */
  private boolean interleaved;

  RecordParser(Records records, TimeScale times, ReadOptions options, ReadingNotes notes) {
    this.records = records;
    this.times = times;
    this.events = new EventRecords();
    this.options = options;
    this.notes = notes;
    this.converter = new ForeignEventConverter(options, notes);
    if (times.backLine() > 0) {
      notes.add(
          times.backLine(),
          times.reorders()
              ? "the time goes back, so events are ordered by their times, not as in the file"
              : "the time goes back; the order of the index is taken to be that of the events");
    }
    if (times.isUnclear()) {
      notes.atEnd(() ->
          "nothing says which unit the times have, so only their order counts; --time-unit ms"
              + " would say it");
    }
  }

  @Override
  public Event next() throws IOException {
    if (moments == null) {
      RecordFields fields = nextRecord();
      if (fields == null) {
        checkOrderIsKnown();
        converter.end();
        return null;
      }
      boolean operations = converter.count() == 0 && fields.isOperation();
      if (!operations && !times.reorders()) {
        BigDecimal time = timeOfEvent(fields);
        ForeignEvent event = event(fields);
        if (!interleaved && !event.isNemesis() && !event.process().equals(lastClient)) {
          lastClient = event.process();
          interleaved = !clients.add(lastClient);
        }
        return converter.event(time == null ? event : event.at(times.nanos(time)), records.line());
      }
      moments = (operations ? operations(fields) : byTime(fields)).iterator();
    }
    if (!moments.hasNext()) {
      converter.end();
      return null;
    }
    Intervals.Moment moment = moments.next();
    line = moment.line();
    return converter.event(moment.event().at(times.nanos(moment.time())), line);
  }

  private void checkOrderIsKnown() throws TextException {
    if (unreadTime == null) {
      return;
    }
    if (!interleaved && clients.size() > 1) {
      throw unreadTime;
    }
    notes.add(unreadTime.line(), unreadTime.problem() + "; only the order of the file counts");
  }

  private RecordFields nextRecord() throws IOException {
    Map<String, Object> record = records.next();
    return record == null ? null : new RecordFields(record);
  }

  private ForeignEvent event(RecordFields fields) {
    ForeignEvent event = events.event(fields);
    fields.tell(notes.fields());
    return event;
  }

  /** Returns null if the event has no time that can be read. */
  private BigDecimal timeOfEvent(RecordFields fields) {
    RecordFields.Field field = fields.take(TimeName.Role.EVENT);
    if (field != null && field.isNoTime() && unreadTime == null) {
      unreadTime = new TextException(records.line(), field.whyNoTime());
    }
    return field == null || field.time() == null ? null : field.time().value();
  }

  private List<Intervals.Moment> operations(RecordFields first) throws IOException {
    IntervalRecords operations = new IntervalRecords(options, notes);
    for (RecordFields each = first; each != null; each = nextRecord()) {
      operations.add(each, records.line());
      each.tell(notes.fields());
    }
    return operations.moments();
  }

  private List<Intervals.Moment> byTime(RecordFields first) throws IOException {
    EventsByTime all = new EventsByTime();
    for (RecordFields each = first; each != null; each = nextRecord()) {
      BigDecimal time = timeOfEvent(each);
      if (unreadTime != null) {
        throw unreadTime;
      }
      all.add(event(each), time, records.line());
    }
    return all.moments();
  }

  @Override
  public long line() {
    return moments == null ? records.line() : line;
  }
}
