package dev.ordeal.environments.kubernetes;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.local.link.PortRelay;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Holds the ports of {@code --port}, and leads them to one copy at a time. Thread-safe. */
final class LocalPorts implements AutoCloseable {
  private final PortRelay relay;
  private Optional<ServiceRoutes> reached = Optional.empty();
  private boolean keepsClients;

  LocalPorts(List<ServicePort> ports) throws IOException, EnvironmentException {
    relay = new PortRelay();
    for (ServicePort each : ports) {
      if (!PortRelay.mayHold(each.local())) {
        relay.close();
        throw EnvironmentException.refusal(
            "--port: your user may not listen on port %s: choose one above 1023"
                .formatted(each.local()));
      }
      if (relay.hold(List.of(each.local()), /* isUdp= */ false).isEmpty()) {
        relay.close();
        throw EnvironmentException.refusal(
            "--port: %s is in use on this machine: end its user, such as a kubectl port-forward, or choose another"
                .formatted(each.local()));
      }
    }
  }

  synchronized void leadTo(ServiceRoutes copy) {
    if (!reached.equals(Optional.of(copy))) {
      lead(Optional.of(copy));
    }
    try {
      keepsClients |= relay.hasClients();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  synchronized void leave(ServiceRoutes copy) {
    if (reached.equals(Optional.of(copy))) {
      lead(Optional.empty());
    }
  }

  private void lead(Optional<ServiceRoutes> copy) {
    reached = copy;
    try {
      relay.dropConnections();
      relay.lead(copy.map(ServiceRoutes::routes).orElse(Map.of()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns whether a connection was still open when a later command began. */
  synchronized boolean keepsClients() {
    return keepsClients;
  }

  @Override
  public synchronized void close() {
    reached = Optional.empty();
    try {
      relay.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
