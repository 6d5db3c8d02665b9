package dev.ordeal.history;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.AbstractCollection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.function.Consumer;

/**
 * The calls of a history file, one group of keys at a time, so that a history of any length can be
 * checked in bounded memory. Each group has whole keys, in order of first appearance.
 *
 * <p>The file is read once to count the events of each key, and once more for each group. A file
 * that cannot be read any more ends the iteration with an {@link UncheckedIOException}.
 */
public final class KeyGroups extends AbstractCollection<Calls> {
  private final Path file;

  /** The group of each key, from 0. */
  private final Map<String, Integer> groupOf;

  private final int size;

  private KeyGroups(Path file, Map<String, Integer> groupOf, int size) {
    this.file = file;
    this.groupOf = groupOf;
    this.size = size;
  }

  /**
   * Reads a file to divide its keys into groups.
   *
   * @param mostEvents the largest number of events in a group; a key with more events has a group
   *     of its own
   * @param clientEvents is called with every event of a client, in order
   * @throws MalformedHistoryException if the file is malformed
   */
  public static KeyGroups of(Path file, int mostEvents, Consumer<Event> clientEvents)
      throws IOException {
    return of(file, mostEvents, clientEvents, event -> {});
  }

  /** The same, and calls {@code nemesisEvents} with every event of the nemesis, in order. */
  public static KeyGroups of(
      Path file, int mostEvents, Consumer<Event> clientEvents, Consumer<Event> nemesisEvents)
      throws IOException {
    Map<String, Integer> events = new LinkedHashMap<>();
    try (HistoryReader reader = JsonlHistory.open(file)) {
      for (Event event = reader.next(); event != null; event = reader.next()) {
        if (event.isNemesis()) {
          nemesisEvents.accept(event);
        } else {
          events.merge(event.operation().key(), 1, Integer::sum);
          clientEvents.accept(event);
        }
      }
    }
    int group = 0;
    long inGroup = 0;
    for (Map.Entry<String, Integer> key : events.entrySet()) {
      if (inGroup > 0 && inGroup + key.getValue() > mostEvents) {
        group++;
        inGroup = 0;
      }
      inGroup += key.getValue();
      key.setValue(group);
    }
    return new KeyGroups(file, events, events.isEmpty() ? 0 : group + 1);
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public Iterator<Calls> iterator() {
    return new Iterator<>() {
      private int next;

      @Override
      public boolean hasNext() {
        return next < size;
      }

      @Override
      public Calls next() {
        if (!hasNext()) {
          throw new NoSuchElementException();
        }
        try {
          return read(next++);
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }
    };
  }

  private Calls read(int group) throws IOException {
    EventColumns events = new EventColumns();
    CallPairing pairing = new CallPairing(events, false);
    try (HistoryReader reader = JsonlHistory.open(file)) {
      for (Event event = reader.next(); event != null; event = reader.next()) {
        if (!event.isNemesis() && groupOf.get(event.operation().key()) == group) {
          events.append(event);
          pairing.accept(events.size() - 1);
        }
      }
    }
    return pairing.calls();
  }
}
