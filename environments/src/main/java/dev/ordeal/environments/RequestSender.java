package dev.ordeal.environments;

import java.util.Optional;

/**
 * Sends requests to the services of a stack from outside their containers, so that it outlasts
 * their faults. Thread-safe.
 */
public interface RequestSender extends AutoCloseable {
  /** A request that is under way. */
  interface Sent {
    /** Closes its connection. */
    void end();
  }

  /**
   * Sends a request on a new connection, unless no container of the service runs. Its replicas take
   * turns. The observer hears {@code sent} once the request has been delivered.
   */
  Optional<Sent> send(String service, int port, byte[] request, CallTaps.Observer observer);

  @Override
  void close();
}
