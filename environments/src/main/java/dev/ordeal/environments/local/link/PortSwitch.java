package dev.ordeal.environments.local.link;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;

/**
 * Leads the ports of a relay to one copy of a stack at a time. Thread-safe.
 *
 * @param <C> a copy
 */
public final class PortSwitch<C> implements AutoCloseable {
  private interface Change {
    void run() throws IOException;
  }

  private final PortRelay relay = new PortRelay();
  private Optional<C> reached = Optional.empty();
  private boolean keepsClients;

  public PortSwitch() throws IOException {}

  public PortRelay relay() {
    return relay;
  }

  public synchronized Optional<C> reached() {
    return reached;
  }

  /** Leads the ports to a copy for one command, and ends the connections to any other. */
  public synchronized void leadTo(C copy, Map<PortRelay.Port, PortRelay.Route> routes) {
    change(() -> {
      if (!reached.equals(Optional.of(copy))) {
        relay.dropConnections();
      }
      reached = Optional.of(copy);
      relay.lead(routes);
      keepsClients |= relay.hasClients();
    });
  }

  /** Changes the routes to a copy, if the ports lead to it. */
  public synchronized void follow(C copy, Map<PortRelay.Port, PortRelay.Route> routes) {
    if (reached.equals(Optional.of(copy))) {
      change(() -> relay.lead(routes));
    }
  }

  public synchronized void leave(C copy) {
    if (reached.equals(Optional.of(copy))) {
      reached = Optional.empty();
      change(() -> relay.lead(Map.of()));
      change(relay::dropConnections);
    }
  }

  /** Returns whether a connection was still open when a later command began. */
  public synchronized boolean keepsClients() {
    return keepsClients;
  }

  @Override
  public synchronized void close() {
    reached = Optional.empty();
    change(relay::close);
  }

  private static void change(Change change) {
    try {
      change.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
