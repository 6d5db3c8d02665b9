package dev.ordeal.report.page;

import dev.ordeal.report.FaultWindow;
import dev.ordeal.report.Quantities;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/** Arranges a {@link MessageDiagram} so that each event has just the room that its label needs. */
final class MessageLayout {
  private static final double GUTTER = 62;
  private static final double CHARACTER_WIDTH = 6.7;
  private static final double COLUMN_MIN = 96;
  private static final double COLUMN_MAX = 190;
  private static final double ROW = 17;
  private static final double PAUSE = 32;
  private static final double LABEL_HEIGHT = 13;
  private static final double MARGIN = 8;

  /** A longer time without any event is left out. */
  private static final long PAUSE_NANOS = 20_000_000;

  /** A message of {@code messages.json}; a lost one has no time of receipt. */
  private record Sent(
      String from,
      String to,
      long sent,
      long received,
      String label,
      String details,
      boolean routine) {
    static Sent of(JsonNode json) {
      JsonNode received = json.path("received");
      return new Sent(
          json.path("from").asString("?"),
          json.path("to").asString("?"),
          json.path("sent").asLong(0),
          received.isNumber() ? received.asLong(0) : FaultWindow.NEVER,
          json.path("label").asString(""),
          json.path("details").asString(""),
          json.path("routine").asBoolean(false));
    }

    boolean lost() {
      return received == FaultWindow.NEVER;
    }
  }

  /**
   * The room for labels between a lane and the next, at one moment.
   *
   * @param lane the number of the lane to its left
   */
  private record Gap(int lane, long moment) {}

  private final ReportData report;
  private final List<Sent> messages = new ArrayList<>();
  private final List<ReportedOperation> operations = new ArrayList<>();
  private final Map<String, Double> lanes = new LinkedHashMap<>();
  private final TreeMap<Long, Double> rows = new TreeMap<>();

  /** How many labels each gap has that were not placed yet; they stand below one another. */
  private final Map<Gap, Integer> labels = new HashMap<>();

  private final List<MessageDiagram.Tick> pauses = new ArrayList<>();
  private double height = MessageDiagram.TOP;

  private MessageLayout(ReportData report) {
    this.report = report;
  }

  /** Returns the diagram, or null if the run has recorded no messages for it. */
  static MessageDiagram of(ReportData report) {
    MessageLayout layout = new MessageLayout(report);
    report.messages().path("messages").forEach(each -> layout.messages.add(Sent.of(each)));
    return layout.messages.isEmpty() || report.firstError() == null ? null : layout.diagram();
  }

  private MessageDiagram diagram() {
    operations.add(report.firstError());
    Set<Long> shown = new HashSet<>();
    report.messages().path("operations").forEach(call -> shown.add(call.asLong(0)));
    for (JsonNode involved : report.involved()) {
      ReportedOperation operation = ReportedOperation.of(involved);
      if (!operations.contains(operation) && shown.contains(operation.callIndex())) {
        operations.add(operation);
      }
    }
    placeLanes();
    placeRows();
    return new MessageDiagram(
        lanes.values().stream().mapToDouble(x -> x).max().orElse(0) + COLUMN_MIN,
        height + MARGIN,
        lanes.entrySet().stream()
            .map(each -> new MessageDiagram.Lane(each.getKey(), each.getValue()))
            .toList(),
        messages.stream().map(this::arrow).toList(),
        operations.stream().map(this::call).toList(),
        faults(),
        ticks(),
        pauses);
  }

  private void placeLanes() {
    TreeSet<String> nodes = new TreeSet<>();
    operations.forEach(each -> nodes.add(each.node()));
    int longest = 0;
    for (Sent each : messages) {
      nodes.add(each.from());
      nodes.add(each.to());
      longest = Math.max(longest, label(each).length());
    }
    double column =
        Math.min(COLUMN_MAX, Math.max(COLUMN_MIN, longest * CHARACTER_WIDTH + 5 * MARGIN));
    double x = GUTTER + MessageDiagram.SHADE_WIDTH / 2;
    for (String node : nodes) {
      lanes.put(node, x);
      x += column;
    }
  }

  /** Gives each moment a row. */
  private void placeRows() {
    TreeSet<Long> moments = new TreeSet<>();
    for (Sent each : messages) {
      moments.add(each.sent());
      if (!each.lost()) {
        moments.add(each.received());
      }
    }
    for (ReportedOperation each : operations) {
      moments.add(each.callNanos());
      if (each.returned()) {
        moments.add(each.returnNanos());
      }
    }
    messages.forEach(each -> labels.merge(gap(each), 1, Integer::sum));
    operations.forEach(each -> labels.merge(gap(each), 1, Integer::sum));
    Map<Long, Integer> linesBelow = new HashMap<>();
    labels.forEach((gap, lines) -> linesBelow.merge(gap.moment(), lines, Math::max));
    long before = moments.first();
    for (long moment : moments) {
      if (moment - before > PAUSE_NANOS) {
        pauses.add(
            new MessageDiagram.Tick(height + 0.65 * PAUSE, Quantities.duration(moment - before)));
        height += PAUSE;
      }
      height += ROW;
      rows.put(moment, height);
      height += (linesBelow.getOrDefault(moment, 1) - 1) * LABEL_HEIGHT;
      before = moment;
    }
    height += ROW;
  }

  private Gap gap(Sent message) {
    int receiver = List.copyOf(lanes.keySet()).indexOf(message.to());
    boolean leftwards = lanes.get(message.to()) < lanes.get(message.from());
    return new Gap(
        leftwards ? receiver : receiver - 1, message.lost() ? message.sent() : message.received());
  }

  private Gap gap(ReportedOperation operation) {
    boolean atEnd = operation.equals(report.firstError()) && operation.returned();
    return new Gap(
        List.copyOf(lanes.keySet()).indexOf(operation.node()),
        atEnd ? operation.returnNanos() : operation.callNanos());
  }

  /** Returns the base line of the next label in a gap. */
  private double labelY(Gap gap) {
    int line = labels.merge(gap, -1, Integer::sum);
    return rows.get(gap.moment()) + 11 + line * LABEL_HEIGHT;
  }

  /** Returns the height of any time, which may lie between two rows. */
  private double y(long nanos) {
    Map.Entry<Long, Double> before = rows.floorEntry(nanos);
    Map.Entry<Long, Double> after = rows.ceilingEntry(nanos);
    if (before == null) {
      return MessageDiagram.TOP;
    }
    return after == null ? height : (before.getValue() + after.getValue()) / 2;
  }

  private MessageDiagram.Arrow arrow(Sent message) {
    double from = lanes.get(message.from());
    double to = lanes.get(message.to());
    boolean leftwards = to < from;
    double y1 = y(message.sent());
    double y2 = message.lost() ? y1 : y(message.received());
    double side = leftwards ? 1 : -1;
    double end = message.lost() ? to + side * MessageDiagram.SHADE_WIDTH : to + side * 2;
    return new MessageDiagram.Arrow(
        from,
        y1,
        end,
        y2,
        message.lost(),
        message.routine(),
        label(message),
        end + side * MARGIN,
        labelY(gap(message)),
        leftwards,
        message.from() + " → " + message.to(),
        message.details()
            + "\n"
            + Quantities.time(message.sent())
            + (message.lost() ? ", never received" : " – " + Quantities.time(message.received())));
  }

  /** Returns the label; the lost copy of a message to several nodes has no text of its own. */
  private String label(Sent message) {
    if (!message.lost()) {
      return message.label();
    }
    for (Sent each : messages) {
      if (each.equals(message)) {
        break;
      }
      if (isCopy(each, message)) {
        return "✗";
      }
    }
    boolean arrived = messages.stream().anyMatch(each -> !each.lost() && isCopy(each, message));
    return arrived ? "✗" : "✗ " + message.label();
  }

  private static boolean isCopy(Sent one, Sent other) {
    return one.sent() == other.sent()
        && one.from().equals(other.from())
        && one.label().equals(other.label());
  }

  private MessageDiagram.CallBar call(ReportedOperation operation) {
    boolean error = operation.equals(report.firstError());
    double from = y(operation.callNanos());
    double to = operation.returned() ? y(operation.returnNanos()) : height;
    return new MessageDiagram.CallBar(
        error ? "error" : operation.tone(),
        lanes.get(operation.node()) - MessageDiagram.BAR_WIDTH / 2,
        from,
        to - from,
        Diagram.label(operation, error),
        labelY(gap(operation)),
        operation.details());
  }

  private List<MessageDiagram.Shade> faults() {
    List<MessageDiagram.Shade> shades = new ArrayList<>();
    if (report.history() == null) {
      return shades;
    }
    for (FaultWindow window : report.history().faults()) {
      double from = y(window.beginNanos());
      double to = y(window.endNanos(report.history().endNanos()));
      FaultRow fault = new FaultRow(window);
      for (String node : window.nodes()) {
        if (lanes.containsKey(node) && to > from) {
          shades.add(
              new MessageDiagram.Shade(
                  tone(window.fault()),
                  lanes.get(node) - MessageDiagram.SHADE_WIDTH / 2,
                  from,
                  to - from,
                  fault.title() + " " + fault.description()));
        }
      }
    }
    return shades;
  }

  /** Returns the times of the rows, without repetitions. */
  private List<MessageDiagram.Tick> ticks() {
    List<MessageDiagram.Tick> ticks = new ArrayList<>();
    String before = "";
    for (Map.Entry<Long, Double> row : rows.entrySet()) {
      String time = Quantities.time(row.getKey());
      if (!time.equals(before)) {
        ticks.add(new MessageDiagram.Tick(row.getValue(), time));
      }
      before = time;
    }
    return ticks;
  }

  /** Returns the CSS class of a kind of fault. */
  private static String tone(String fault) {
    return switch (fault) {
      case "partition", "kill", "pause" -> fault;
      default -> "other";
    };
  }
}
