package dev.ordeal.report.page;

import dev.ordeal.report.search.Connection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Lays out who connected to whom: a column of services, callers first, with arcs beside it. So no
 * arrow crosses a box, whatever the graph. Arrows down are on the right, and the others on the
 * left.
 */
final class ConnectionPicture {
  static final int BOX_HEIGHT = 32;
  private static final int ROW = 48;
  private static final int CHARACTER = 8;
  private static final int BEND = 28;
  private static final int PORTS_MAX = 3;

  record Box(String service, String ports, int top) {}

  record Arrow(String path, String words) {}

  private final List<Connection> connections;
  private final List<String> services = new ArrayList<>();
  private final List<Box> boxes = new ArrayList<>();

  ConnectionPicture(List<Connection> connections) {
    this.connections = connections;
    TreeSet<String> rest = new TreeSet<>();
    connections.forEach(each -> rest.addAll(List.of(each.from(), each.to())));
    while (!rest.isEmpty()) {
      String next =
          Collections.min(
              rest,
              Comparator.comparingLong(service ->
                  into(service).stream()
                      .filter(each -> !each.from().equals(service) && rest.contains(each.from()))
                      .count()));
      boxes.add(new Box(next, ports(into(next)), services.size() * ROW));
      services.add(next);
      rest.remove(next);
    }
  }

  private List<Connection> into(String service) {
    return connections.stream().filter(each -> each.to().equals(service)).toList();
  }

  private static String ports(List<Connection> some) {
    List<Integer> ports = some.stream().map(Connection::port).distinct().sorted().toList();
    return ports.stream()
        .limit(PORTS_MAX)
        .map(port -> " :" + port)
        .collect(Collectors.joining("", "", ports.size() > PORTS_MAX ? " …" : ""));
  }

  List<Box> boxes() {
    return boxes;
  }

  int boxWidth() {
    return CHARACTER
        * (4 + boxes.stream().mapToInt(box -> (box.service + box.ports).length()).max().orElse(0));
  }

  /** Returns how far an arc reaches to the right, or if negative to the left. */
  private int bend(Connection connection) {
    int rows = services.indexOf(connection.to()) - services.indexOf(connection.from());
    return BEND * (rows > 0 ? rows + 1 : rows - 1);
  }

  int left() {
    return connections.stream().mapToInt(this::bend).reduce(0, Math::min);
  }

  int width() {
    return boxWidth() + connections.stream().mapToInt(this::bend).reduce(0, Math::max) - left();
  }

  int height() {
    return boxes.get(boxes.size() - 1).top + BOX_HEIGHT;
  }

  List<Arrow> arrows() {
    return connections.stream().map(this::arrow).distinct().toList();
  }

  private Arrow arrow(Connection connection) {
    String from = connection.from();
    String to = connection.to();
    int edge = bend(connection) > 0 ? boxWidth() : 0;
    int far = edge + bend(connection);
    int start = services.indexOf(from) * ROW + BOX_HEIGHT * 3 / 4;
    int end = services.indexOf(to) * ROW + BOX_HEIGHT / 4;
    return new Arrow(
        "M%s %sC%s %s %s %s %s %s".formatted(edge, start, far, start, far, end, edge, end),
        from
            + " → "
            + to
            + ports(into(to).stream().filter(each -> each.from().equals(from)).toList()));
  }
}
