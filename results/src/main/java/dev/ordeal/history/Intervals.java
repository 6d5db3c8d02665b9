package dev.ordeal.history;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;

/**
 * Orders the starts and ends of operations.
 *
 * <p>If one operation ends at the same time as another begins, nobody knows which came first, so
 * they overlap. Only operations of the same client do not, since a client does one thing after
 * another. Both rules can hold if only one client ends an operation and begins the next at that
 * time. If several clients do, all these operations overlap.
 */
final class Intervals {
  private final List<Interval> intervals = new ArrayList<>();
  private final List<Moment> moments = new ArrayList<>();

  /**
   * An operation.
   *
   * @param client its client, or null if that is not known
   * @param end when it ended; for one that never did, when it began
   * @param invocation the first event, whose process is not known yet
   * @param completion the second event
   */
  record Interval(
      Object client,
      BigDecimal begin,
      BigDecimal end,
      ForeignEvent invocation,
      ForeignEvent completion,
      long line) {
    /** Removes trailing zeros, because to BigDecimal 1.0 and 1.00 are not equal. */
    Interval {
      begin = begin.stripTrailingZeros();
      end = end.stripTrailingZeros();
    }
  }

  /**
   * An event with its time.
   *
   * @param rank the order of events at the same time
   * @param line the line that it was read from
   */
  record Moment(BigDecimal time, int rank, ForeignEvent event, long line) {}

  /** The operations that one client runs at the same time, each in the first free lane. */
  private static final class Lanes {
    private record Taken(BigDecimal until, int lane) {}

    private final Queue<Taken> taken = new PriorityQueue<>(1, Comparator.comparing(Taken::until));
    private final Queue<Integer> free = new PriorityQueue<>(1);

    /** Returns the lane of an operation that begins no earlier than those before. */
    int take(Interval interval, boolean goesOn) {
      while (!taken.isEmpty()
          && taken.peek().until().compareTo(interval.begin()) < (goesOn ? 1 : 0)) {
        free.add(taken.remove().lane());
      }
      int lane = free.isEmpty() ? taken.size() : free.remove();
      taken.add(new Taken(interval.end(), lane));
      return lane;
    }
  }

  /** Adds an event that belongs to no operation. */
  void add(Moment moment) {
    moments.add(moment);
  }

  void add(Interval interval) {
    intervals.add(interval);
  }

  /** Returns the events of all operations in order. */
  List<Moment> moments() {
    Map<BigDecimal, Object> sure = goingOn();
    intervals.sort(Comparator.comparing(Interval::begin).thenComparing(Interval::end));
    Map<Object, Lanes> busy = new HashMap<>();
    for (Interval each : intervals) {
      boolean first = isSure(sure, each.begin(), each);
      Object process = process(each, busy, first);
      boolean last = isSure(sure, each.end(), each);
      moments.add(
          new Moment(each.begin(), first ? 2 : 0, each.invocation().by(process), each.line()));
      moments.add(new Moment(each.end(), last ? 1 : 3, each.completion().by(process), each.line()));
    }
    moments.sort(Comparator.comparing(Moment::time).thenComparingInt(Moment::rank));
    return moments;
  }

  private static boolean isSure(Map<BigDecimal, Object> sure, BigDecimal time, Interval interval) {
    return interval.client() != null && interval.client().equals(sure.get(time));
  }

  /** Returns the times at which only one client ends an operation and begins another. */
  private Map<BigDecimal, Object> goingOn() {
    Map<BigDecimal, Set<Object>> ended = new HashMap<>();
    Map<BigDecimal, Set<Object>> atOnce = new HashMap<>();
    for (Interval each : intervals) {
      boolean lasted = each.begin().compareTo(each.end()) < 0;
      (lasted ? ended : atOnce)
          .computeIfAbsent(each.end(), time -> new HashSet<>())
          .add(each.client());
    }
    Map<BigDecimal, Set<Object>> both = new HashMap<>();
    for (Interval each : intervals) {
      if (each.client() != null
          && ended.getOrDefault(each.begin(), Set.of()).contains(each.client())) {
        both.computeIfAbsent(each.begin(), time -> new HashSet<>()).add(each.client());
      }
    }
    Map<BigDecimal, Object> sure = new HashMap<>();
    both.forEach((time, clients) -> {
      Object client = clients.iterator().next();
      boolean alone = clients.size() == 1;
      if (alone && !atOnce.getOrDefault(time, Set.of()).contains(client)) {
        sure.put(time, client);
      }
    });
    return sure;
  }

  /** Returns the client, or a lane of it if an earlier operation of the client still runs. */
  private static Object process(Interval interval, Map<Object, Lanes> busy, boolean goesOn) {
    Object client = interval.client() == null ? "" : interval.client();
    int lane = busy.computeIfAbsent(client, each -> new Lanes()).take(interval, goesOn);
    if (interval.client() == null) {
      return lane;
    }
    return lane == 0 ? client : new Clients.Lane(client, lane);
  }
}
