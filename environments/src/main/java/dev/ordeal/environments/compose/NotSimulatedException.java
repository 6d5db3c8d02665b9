package dev.ordeal.environments.compose;

import java.util.List;

/** Says what a Compose file has that only Docker can run. */
final class NotSimulatedException extends IllegalArgumentException {
  private final List<String> services;

  NotSimulatedException(String service, String what) {
    this(List.of(service), "service " + service + " has " + what);
  }

  NotSimulatedException(List<String> services, String message) {
    super(message);
    this.services = services;
  }

  /** Returns the services without which the rest may run; none if that would not help. */
  List<String> services() {
    return services;
  }
}
