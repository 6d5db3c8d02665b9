package dev.ordeal.report;

import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.History;
import dev.ordeal.history.HistoryReader;
import dev.ordeal.history.JsonlHistory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * The parts of a history that its figures need: the operations as columns of numbers, the faults,
 * and the end. One pass over the events collects them.
 *
 * @param operations the clients' operations
 * @param faults the nemesis' faults, in the order in which their injection began
 * @param endNanos the time of the last event
 * @param notes remarks for the reader, for example that the file was cut off
 */
public record RecordedHistory(
    OperationColumns operations, List<FaultWindow> faults, long endNanos, List<String> notes) {

  /** Collects the events of a whole history. */
  public static RecordedHistory of(History history) {
    Collector collector = new Collector();
    history.events().forEach(collector::accept);
    return collector.done(history.notes());
  }

  /**
   * Reads a file up to its first unreadable line, which the notes then name.
   *
   * @param clientEvents is called with every event of a client, in order
   * @throws IOException if the file cannot be opened
   */
  public static RecordedHistory read(Path file, Consumer<Event> clientEvents) throws IOException {
    return read(file, UnaryOperator.identity(), clientEvents);
  }

  /** The same, with a change to each event. */
  public static RecordedHistory read(
      Path file, UnaryOperator<Event> change, Consumer<Event> clientEvents) throws IOException {
    Collector collector = new Collector();
    List<String> notes = new ArrayList<>();
    try (HistoryReader reader = JsonlHistory.open(file)) {
      try {
        for (Event stored = reader.next(); stored != null; stored = reader.next()) {
          Event event = change.apply(stored);
          collector.accept(event);
          if (!event.isNemesis()) {
            clientEvents.accept(event);
          }
        }
      } catch (IOException e) {
        notes.add("This page shows the history only up to an unreadable line: " + e.getMessage());
      }
      notes.addAll(reader.notes());
    }
    return collector.done(notes);
  }

  private static final class Collector {
    private final OperationColumns operations = new OperationColumns();
    private final FaultLog faults = new FaultLog();
    private final Map<Integer, Integer> openOperations = new HashMap<>();
    private long endNanos;

    void accept(Event event) {
      endNanos = Math.max(endNanos, event.time());
      if (event.isNemesis()) {
        faults.accept(event);
      } else if (event.type() == EventType.INVOKE) {
        openOperations.put(event.process(), operations.begin(event.time(), event.node()));
      } else {
        Integer operation = openOperations.remove(event.process());
        if (operation != null) {
          operations.end(operation, event.time(), CompletionKind.of(event));
        }
      }
    }

    RecordedHistory done(List<String> notes) {
      List<String> all = new ArrayList<>(notes);
      all.addAll(faults.notes());
      return new RecordedHistory(operations, faults.windows(), endNanos, List.copyOf(all));
    }
  }
}
