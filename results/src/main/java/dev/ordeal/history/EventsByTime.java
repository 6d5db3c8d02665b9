package dev.ordeal.history;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Orders events by their times, for a file that has them in another order, such as by client. */
final class EventsByTime {
  private final Intervals intervals = new Intervals();

  /** The last event of each client. */
  private final Map<Object, Intervals.Moment> last = new LinkedHashMap<>();

  /**
   * Takes the next event of the file.
   *
   * @param time null if it has none
   * @throws IllegalArgumentException if the events of its client are not in order
   */
  void add(ForeignEvent event, BigDecimal time, long line) {
    if (time == null) {
      throw new IllegalArgumentException(
          "the events are not in the order of their times, and this one has no time to order it by");
    }
    Intervals.Moment moment = new Intervals.Moment(time, 0, event, line);
    if (event.isNemesis()) {
      intervals.add(moment);
      return;
    }
    Intervals.Moment before = last.put(event.process(), moment);
    if (before != null && time.compareTo(before.time()) < 0) {
      throw new IllegalArgumentException(
          "the time of client %s goes back since line %s; its events must be in order"
              .formatted(event.process(), before.line()));
    }
    boolean open = before != null && !before.event().type().completes();
    if (open != event.type().completes()) {
      throw new IllegalArgumentException(
          "client "
              + event.process()
              + (open
                  ? " invokes an operation while that of line " + before.line() + " is still open"
                  : " completes an operation but has none open; an invoke must come first"));
    }
    if (open) {
      add(before, time, event);
    }
  }

  private void add(Intervals.Moment invocation, BigDecimal end, ForeignEvent completion) {
    intervals.add(
        new Intervals.Interval(
            invocation.event().process(),
            invocation.time(),
            end,
            invocation.event(),
            completion,
            invocation.line()));
  }

  /** Returns all events in order. An operation that is still open has an unknown outcome. */
  List<Intervals.Moment> moments() {
    for (Intervals.Moment each : last.values()) {
      if (!each.event().type().completes()) {
        add(each, each.time(), each.event().as(EventType.INFO));
      }
    }
    return intervals.moments();
  }
}
