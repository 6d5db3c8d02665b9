package dev.ordeal.target.nats;

import dev.ordeal.harness.target.HostPort;
import java.util.Map;

/**
 * How a client gets to the stream.
 *
 * @param name of the stream, and the first token of its subjects
 * @param variables the environment, which may hold a login as for the program {@code nats}
 */
record StreamAccess(HostPort server, String name, Map<String, String> variables) {
  /** For a server that Ordeal has started. */
  StreamAccess(HostPort server) {
    this(server, "data", Map.of());
  }
}
