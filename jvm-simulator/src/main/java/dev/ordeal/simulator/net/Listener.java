package dev.ordeal.simulator.net;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;

/** A port on which a program accepts connections. */
final class Listener extends Waiters {
  /** What the JDK asks for if the program names no backlog. */
  private static final int USUAL_BACKLOG = 50;

  /** Linux's {@code somaxconn}. */
  private static final int LARGEST_BACKLOG = 4096;

  private final HostNetwork host;
  private final Binding binding;
  private final Deque<Endpoint> backlog = new ArrayDeque<>();
  private final int limit;
  private boolean closed;

  Listener(HostNetwork host, Binding binding, int limit) {
    this.host = host;
    this.binding = binding;
    this.limit = limit < 1 ? USUAL_BACKLOG : Math.min(limit, LARGEST_BACKLOG);
  }

  SocketOptionValues options() {
    return binding.options();
  }

  int port() {
    return address().getPort();
  }

  InetSocketAddress address() {
    return binding.address();
  }

  boolean isAt(InetAddress other) {
    return binding.isAt(other);
  }

  /** Linux queues one connection more than it was asked to. */
  boolean isFull() {
    return backlog.size() > limit;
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
    if (closed) {
      endpoint.vanish();
      endpoint.sendReset();
      return;
    }
    host.opened(endpoint);
    endpoint.established();
    backlog.add(endpoint);
    changed();
  }

  void close() {
    if (!closed) {
      closed = true;
      host.closed(this);
      binding.release();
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
