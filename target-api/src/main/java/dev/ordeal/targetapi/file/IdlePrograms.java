package dev.ordeal.targetapi.file;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.targetapi.file.ProgramClient.Running;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Hands the programs of a trial's closed clients on to its next clients of the same node, since
 * their starts are the largest cost of a simulated trial. Thread-safe.
 *
 * <p>A program that fails may need a new connection, so it is ended. If its successor fails too,
 * the node is the likelier cause, and each further successor may fail twice as often.
 */
final class IdlePrograms {
  private static final int MOST_FAILURES = 16;

  private static final class OfNode {
    final Deque<Running> idle = new ArrayDeque<>();
    int allowedFailures;
  }

  private final Map<ClientView, OfNode> nodes = new LinkedHashMap<>();
  private boolean isOpen;

  synchronized void open() {
    isOpen = true;
  }

  private OfNode of(ClientView view) {
    return nodes.computeIfAbsent(view, _ -> new OfNode());
  }

  synchronized Optional<Running> take(ClientView view) {
    return Optional.ofNullable(of(view).idle.pollLast());
  }

  synchronized void succeeded(ClientView view) {
    of(view).allowedFailures = 0;
  }

  /** Returns whether it keeps a program that has failed this often in a row. */
  synchronized boolean keeps(ClientView view, Running program, int failures) {
    OfNode node = of(view);
    if (failures > node.allowedFailures) {
      node.allowedFailures = Math.min(MOST_FAILURES, 2 * failures);
      return false;
    }
    return isOpen && node.idle.add(program);
  }

  synchronized void close() {
    isOpen = false;
    nodes.values().forEach(node -> node.idle.forEach(Running::kill));
    nodes.clear();
  }
}
