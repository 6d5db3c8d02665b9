package dev.ordeal.report.page;

import dev.ordeal.report.search.OverlapHistory;
import dev.ordeal.report.search.OverlapHistory.Request;
import java.util.ArrayList;
import java.util.List;

/**
 * Arranges an {@link OverlapHistory} as a {@link Diagram}. It shows the order of events, not their
 * times.
 */
final class OverlapLayout {
  private static final double CALL_WIDTH = 8;
  private static final double GAP = 10;
  private static final double LANE = Diagram.BAR_HEIGHT + 8;
  private static final double COPY = 6;
  private static final double TESTS = COPY + 2 * LANE + GAP;

  private final List<Diagram.Bar> bars = new ArrayList<>();

  private OverlapLayout() {}

  static Diagram of(OverlapHistory history) {
    return new OverlapLayout().arrange(history);
  }

  private Diagram arrange(OverlapHistory history) {
    List<String> calls = history.copy().calls();
    int held = Math.max(1, history.heldCall());
    double heldFrom = addCalls(calls.subList(0, held - 1), 0, COPY);
    String heldLabel = "held reply of " + calls.get(held - 1);
    List<String> rest = calls.subList(held, calls.size());
    double restWidth = GAP + rest.size() * CALL_WIDTH;
    double x = addAllButLast(history.during(), heldFrom + GAP);
    double heldTo = heldFrom + Math.max(width(heldLabel), width(label(history.copy())));
    for (Request request : last(history.during())) {
      heldTo = Math.max(heldTo, x + width(request) + (history.hasLastWaited() ? 0 : GAP));
      addRequest(request, x, history.hasLastWaited() ? heldTo + restWidth - x : width(request));
    }
    addBar("info", heldFrom, heldTo - heldFrom, COPY + LANE, heldLabel, heldLabel);
    addCalls(rest, heldTo, COPY);
    addBar(
        tone(history.copy()),
        0,
        heldTo + restWidth,
        COPY,
        label(history.copy()),
        "The copy that Ordeal has sent");
    x = addAllButLast(history.later(), heldTo + restWidth + GAP);
    for (Request request : last(history.later())) {
      addRequest(request, x, width(request));
      x += width(request);
    }
    double height = TESTS + 2 * LANE;
    return new Diagram(
        x,
        height,
        List.of(
            new Diagram.Lane("copy", "", COPY),
            new Diagram.Lane("its calls", "", COPY + LANE),
            new Diagram.Lane("flow", "", TESTS),
            new Diagram.Lane("calls", "", TESTS + LANE)),
        bars,
        "",
        List.of(),
        List.of(),
        height,
        heldFrom,
        heldTo - heldFrom);
  }

  private static String label(Request request) {
    return (request.isWrong() ? "✗ " : "") + request.name() + ": " + request.answer();
  }

  private static String tone(Request request) {
    return request.isWrong() ? "error" : "ok";
  }

  private static double width(String label) {
    return Math.ceil(Diagram.textWidth(label) + 2 * Diagram.PADDING);
  }

  private static double width(Request request) {
    return Math.max(
        width(label(request)), 2 * Diagram.PADDING + request.calls().size() * CALL_WIDTH);
  }

  private static List<Request> last(List<Request> all) {
    return all.subList(Math.max(0, all.size() - 1), all.size());
  }

  /** Adds the requests that only lie between as small boxes, and returns where they end. */
  private double addAllButLast(List<Request> all, double from) {
    double x = from;
    for (Request request : all.subList(0, Math.max(0, all.size() - 1))) {
      addBar(tone(request), x, CALL_WIDTH, TESTS, "", label(request));
      x += CALL_WIDTH + 3;
    }
    return x;
  }

  private void addRequest(Request request, double x, double width) {
    addBar(tone(request), x, width, TESTS, label(request), label(request));
    addCalls(request.calls(), x, TESTS);
  }

  private double addCalls(List<String> calls, double from, double yOfRequest) {
    double x = from + Diagram.PADDING;
    for (String call : calls) {
      addBar("fail", x, CALL_WIDTH - 3, yOfRequest + LANE, "", call);
      x += CALL_WIDTH;
    }
    return x;
  }

  private void addBar(String tone, double x, double width, double y, String label, String details) {
    bars.add(
        new Diagram.Bar(
            tone, x, y, width, label, x + Diagram.PADDING, y + 15, true, null, details));
  }
}
