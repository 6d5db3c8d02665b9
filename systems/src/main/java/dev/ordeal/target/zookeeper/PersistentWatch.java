package dev.ordeal.target.zookeeper;

import dev.ordeal.history.Event;
import dev.ordeal.workload.RefusedException;
import dev.ordeal.workload.Watched;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;

/**
 * A persistent, recursive watch. It is owed every event while its session stays connected. Events
 * have no data, so each write also creates a znode that is named after its value.
 */
final class PersistentWatch implements Watcher {

  /** The first state read on a connection, and the session's disconnect count at that time. */
  private record Start(Watched.Change state, int disconnects) {}

  private final List<Watched.Change> events = new ArrayList<>();
  private Optional<Start> start = Optional.empty();

  @Override
  public synchronized void process(WatchedEvent event) {
    if (event.getType() == Event.EventType.NodeDeleted) {
      events.add(new Watched.Change(event.getZxid(), OptionalLong.empty()));
    } else if (event.getType() == Event.EventType.NodeCreated
        && event.getPath().matches(".+/\\d+")) {
      long value = Long.parseLong(event.getPath().substring(event.getPath().lastIndexOf('/') + 1));
      events.add(new Watched.Change(event.getZxid(), OptionalLong.of(value)));
    }
  }

  /**
   * Returns what has come after a revision, up to a state that was just read.
   *
   * @param before how often the session had been disconnected when that read began
   * @param since the same when it had ended
   */
  synchronized Watched between(long after, Watched.Change now, int before, int since)
      throws RefusedException {
    if (events.stream().anyMatch(each -> each.revision() == WatchedEvent.NO_ZXID)) {
      throw new RefusedException(
          "events have no zxid: persistent-watches=true needs ZooKeeper 3.9 or newer");
    }
    if (start.isEmpty() || start.get().disconnects != since) {
      start = Optional.of(new Start(now, before));
    }
    Watched.Change first = start.get().state;
    Stream<Watched.Change> later =
        events.stream()
            .filter(
                each -> each.revision() > first.revision() && each.revision() <= now.revision());
    return new Watched(
        Math.max(after, first.revision() - 1),
        Math.max(after, now.revision()),
        Stream.concat(Stream.of(first), later).filter(each -> each.revision() > after).toList());
  }
}
