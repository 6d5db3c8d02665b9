package dev.ordeal.simulator.net;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a simulation test adds to the network of a host: mapped ports, and logs of requests. */
public final class HostPorts {
  record Destination(HostNetwork host, int port) {}

  private final Map<Integer, Destination> mapped = new HashMap<>();
  private final List<Endpoint> endpoints;
  private boolean logsRequests;
  private Optional<RequestLog> lastWritten = Optional.empty();

  HostPorts(List<Endpoint> endpoints) {
    this.endpoints = endpoints;
  }

  /** Returns those of a host. */
  public static HostPorts of(HostNetwork host) {
    return host.ports();
  }

  /** Leads TCP connections to one of its ports to another host, as {@code docker run -p} does. */
  public void map(int port, HostNetwork to, int toPort) {
    mapped.put(port, new Destination(to, toPort));
  }

  /** Takes over the mapped ports of another host, as if both were one machine. */
  public void mapLike(HostPorts other) {
    mapped.putAll(other.mapped);
  }

  Optional<Destination> destination(int port) {
    return Optional.ofNullable(mapped.get(port));
  }

  /** Keeps the requests of the connections that it opens from now on. */
  public void logRequests() {
    logsRequests = true;
  }

  boolean logsRequests() {
    return logsRequests;
  }

  void writing(Optional<RequestLog> connection) {
    lastWritten = connection;
  }

  /** Returns the connection to which it has last begun to write, as its client or its server. */
  public Optional<RequestLog> lastWritten() {
    return lastWritten;
  }

  /** Returns its open connections whose clients wait for an answer. */
  public List<RequestLog> unanswered() {
    return endpoints.stream()
        .flatMap(each -> each.requests().stream())
        .filter(each -> !each.isAnswered())
        .toList();
  }
}
