package dev.ordeal.recovery.check;

import dev.ordeal.environments.Containers;
import dev.ordeal.recovery.ConnectionChange;
import java.util.List;
import java.util.Optional;

/**
 * Looks at a stack's connections before its faults, and twice when it does not recover. On Docker
 * each look takes a second.
 */
final class NetworkWatch {
  private record Look(List<Containers.NetworkView> traffic, long nanos) {}

  private final Containers containers;
  private final List<Containers.NetworkView> before;
  private Optional<Look> earlier = Optional.empty();
  private Optional<ConnectionChange> change = Optional.empty();
  private boolean isOver;

  NetworkWatch(Containers containers) {
    this.containers = containers;
    before = containers.traffic(List.of());
  }

  private List<Containers.NetworkView> look() {
    return containers.traffic(before.stream().flatMap(each -> each.addresses().stream()).toList());
  }

  /** Returns whether a client of one of these services has moved on to another service. */
  boolean showsStandbyFor(List<String> services) {
    List<Containers.NetworkView> now = look();
    return services.stream().anyMatch(each -> ConnectionChange.hasMovedOn(before, now, each));
  }

  /** Returns whether a service had a connection to another before the faults. */
  boolean showsCalls(String client, String server) {
    return !client.equals(server) && ConnectionChange.calls(before, client, server);
  }

  void stillFails(long nanos) {
    if (earlier.isEmpty() && !isOver) {
      earlier = Optional.of(new Look(look(), nanos));
    }
  }

  /** Takes the last look, before any service is restarted. */
  void end(long nanos) {
    if (!isOver && earlier.isPresent()) {
      long since = nanos - earlier.get().nanos;
      // A container that has started again has new counters.
      List<String> restarted =
          containers.statuses().stream()
              .filter(each -> each.upNanos() < since)
              .map(Containers.Status::service)
              .toList();
      change =
          Optional.of(
              new ConnectionChange(
                  before,
                  earlier.get().traffic,
                  look().stream().filter(each -> !restarted.contains(each.service())).toList(),
                  since));
    }
    isOver = true;
  }

  Optional<ConnectionChange> change() {
    return change;
  }
}
