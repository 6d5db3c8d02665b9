package dev.ordeal.simulator.net;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;

/** A port on which a program accepts connections. */
final class Listener extends Waiters {
  private final HostNetwork host;
  private final InetSocketAddress address;
  private final Deque<Endpoint> backlog = new ArrayDeque<>();
  private boolean closed;

  Listener(HostNetwork host, InetSocketAddress address) {
    this.host = host;
    this.address = address;
  }

  int port() {
    return address.getPort();
  }

  InetSocketAddress address() {
    return address;
  }

  /** Returns whether it accepts connections to the given address of its host. */
  boolean isAt(InetAddress at) {
    return address.getAddress().isAnyLocalAddress() || address.getAddress().equals(at);
  }

  boolean isClosed() {
    return closed;
  }

  boolean hasNext() {
    return !backlog.isEmpty();
  }

  /** Returns the next connection; null if there is none. */
  Endpoint next() {
    return backlog.poll();
  }

  void connected(Endpoint endpoint) {
    backlog.add(endpoint);
    changed();
  }

  void close() {
    if (!closed) {
      closed = true;
      host.closed(this);
      backlog.forEach(endpoint -> endpoint.close(true));
      backlog.clear();
      changed();
    }
  }

  void vanish() {
    closed = true;
    backlog.clear();
  }
}
