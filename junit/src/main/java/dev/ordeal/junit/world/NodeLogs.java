package dev.ordeal.junit.world;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The last log lines of each node that {@code awaitLog} has not consumed yet. */
final class NodeLogs {
  private static final int LINES_MAX = 100_000;

  private final Map<String, Deque<String>> unread = new LinkedHashMap<>();
  private final Map<String, Wait> waits = new LinkedHashMap<>();

  private record Wait(List<String> nodes, String text, Consumer<String> then) {}

  void add(String node, String line) {
    lines(node).add(line);
    if (lines(node).size() > LINES_MAX) {
      lines(node).remove();
    }
    Wait wait = waits.get(node);
    if (wait != null && line.contains(wait.text())) {
      stopWaiting(wait.nodes());
      lines(node).clear();
      wait.then().accept(line);
    }
  }

  private Deque<String> lines(String node) {
    return unread.computeIfAbsent(node, any -> new ArrayDeque<>());
  }

  /** Goes on with the first line of these nodes that has this text, now or when it is printed. */
  void await(List<String> nodes, String text, Consumer<String> then) {
    for (String node : nodes) {
      if (lines(node).stream().anyMatch(line -> line.contains(text))) {
        String line;
        do {
          line = lines(node).remove();
        } while (!line.contains(text));
        then.accept(line);
        return;
      }
    }
    nodes.forEach(node -> waits.put(node, new Wait(nodes, text, then)));
  }

  void stopWaiting(List<String> nodes) {
    nodes.forEach(waits::remove);
  }

  void forget(List<String> nodes) {
    nodes.forEach(unread::remove);
  }

  Optional<String> last(String node) {
    return Optional.ofNullable(lines(node).peekLast());
  }
}
