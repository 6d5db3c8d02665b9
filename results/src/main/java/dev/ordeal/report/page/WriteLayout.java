package dev.ordeal.report.page;

import dev.ordeal.report.search.WriteHistory;
import dev.ordeal.report.search.WriteHistory.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Arranges a {@link WriteHistory} as a {@link Diagram}. It keeps the order of events, and gives
 * each the room that its text needs.
 */
final class WriteLayout {
  private static final double GAP = 10;
  private static final double LANE = Diagram.BAR_HEIGHT + 8;
  private static final double AXIS_HEIGHT = 22;

  private final NavigableMap<Long, Double> places = new TreeMap<>();

  /** A request or the fault. It lasts at least a millisecond, so that its ends have two places. */
  private record Span(long from, long to, String label) {
    Span {
      to = Math.max(to, from + 1);
    }

    /**
     * A read that shows the same as the one before it gets a short label, so that all fit on a
     * page.
     */
    static Span of(List<Request> user, int index) {
      Request request = user.get(index);
      boolean repeats = index > 1 && user.get(index - 1).answer().equals(request.answer());
      return new Span(
          request.fromMillis(),
          request.toMillis(),
          (request.isWrong() ? "✗ " : "")
              + (repeats ? "again" : request.name() + ": " + request.answer()));
    }
  }

  private WriteLayout(List<Span> spans) {
    spans.forEach(each -> List.of(each.from, each.to).forEach(time -> places.put(time, 0.0)));
    double x = -GAP;
    for (long time : List.copyOf(places.keySet())) {
      x += GAP;
      for (Span ending : spans.stream().filter(each -> each.to == time).toList()) {
        x = Math.max(x, places.get(ending.from) + Math.ceil(Diagram.textWidth(ending.label)) + GAP);
      }
      places.put(time, x);
    }
  }

  static Diagram of(WriteHistory history) {
    Span fault = new Span(0, history.faultMillis(), history.fault());
    Stream<Span> requests =
        history.users().stream()
            .flatMap(
                user -> IntStream.range(0, user.size()).mapToObj(index -> Span.of(user, index)));
    return new WriteLayout(Stream.concat(Stream.of(fault), requests).toList())
        .arrange(history.users(), fault);
  }

  private double width(Span span) {
    return places.get(span.to) - places.get(span.from);
  }

  private Diagram arrange(List<List<Request>> users, Span fault) {
    List<Diagram.Lane> lanes = new ArrayList<>();
    List<Diagram.Bar> bars = new ArrayList<>();
    List<Diagram.Tick> ticks = new ArrayList<>();
    for (List<Request> user : users) {
      double y = 6 + lanes.size() * LANE;
      lanes.add(new Diagram.Lane("user " + (lanes.size() + 1), "", y));
      for (int index = 0; index < user.size(); index++) {
        Span span = Span.of(user, index);
        double x = places.get(span.from);
        String tone = user.get(index).isWrong() ? "error" : "ok";
        bars.add(
            new Diagram.Bar(
                tone,
                x,
                y,
                width(span),
                span.label,
                x + Diagram.PADDING,
                y + 15,
                true,
                null,
                span.label));
        ticks.add(new Diagram.Tick(x, ImpactPlot.seconds(span.from)));
      }
    }
    double stripY = 6 + lanes.size() * LANE;
    double axis = stripY + Diagram.STRIP_HEIGHT + 4;
    double faultX = places.get(fault.from);
    Diagram.Stretch stretch =
        new Diagram.Stretch(faultX, width(fault), "injected other", fault.label, fault.label);
    return new Diagram(
        places.lastEntry().getValue() + GAP,
        axis + AXIS_HEIGHT,
        lanes,
        bars,
        "",
        List.of(new Diagram.Strip("fault", "fault", stripY, List.of(stretch))),
        ticks,
        axis,
        faultX,
        width(fault));
  }
}
