package dev.ordeal.simulator.net;

import dev.ordeal.simulator.event.ProgramEvent;
import dev.ordeal.simulator.thread.CurrentLoop;
import dev.ordeal.simulator.thread.Events;
import dev.ordeal.simulator.thread.Preemption;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.PortUnreachableException;
import java.net.SocketException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** The kernel's side of a UDP socket. */
final class DatagramPort extends Waiters {
  /** The largest UDP payload that fits into an IPv4 packet. */
  private static final int MOST_BYTES = 65_507;

  /** A datagram that has arrived. */
  record Datagram(InetSocketAddress sender, ByteBuffer data) {}

  private final HostNetwork host = HostNetwork.here();
  private final SocketOptionValues options = SocketOptionValues.ofDatagrams();
  private final Deque<Datagram> received = new ArrayDeque<>();
  private final List<Membership> memberships = new ArrayList<>();
  private int receivedBytes;
  private InetSocketAddress local;
  private InetSocketAddress remote;

  /** Its address before it was connected. */
  private InetSocketAddress unconnected;

  /** Whether the other side of a connected socket has said that nobody listens there. */
  private boolean unreachable;

  SocketOptionValues options() {
    return options;
  }

  List<Membership> memberships() {
    return memberships;
  }

  /** Returns its address; null if it is not bound. */
  InetSocketAddress local() {
    return local;
  }

  /** Returns the only address with which it talks; null if it is not connected. */
  InetSocketAddress remote() {
    return remote;
  }

  void bind(InetSocketAddress wanted) throws BindException {
    InetAddress at = wanted.getAddress();
    if (!host.has(at) && !at.isMulticastAddress() && !host.isBroadcast(at)) {
      throw new BindException("Cannot assign requested address");
    }
    int port = wanted.getPort() == 0 ? host.freePort() : wanted.getPort();
    for (DatagramPort other : host.datagramPorts()) {
      boolean overlaps =
          other.isAt(at, port)
              || (other.local.getPort() == port && options.covers(at, other.local.getAddress()));
      if (overlaps && !(isShared() && other.isShared())) {
        throw new BindException("Address already in use");
      }
    }
    local = new InetSocketAddress(at, port);
    host.datagramPorts().add(this);
  }

  private boolean isShared() {
    return options.get(StandardSocketOptions.SO_REUSEADDR)
        || options.get(StandardSocketOptions.SO_REUSEPORT);
  }

  private boolean isAt(InetAddress address, int port) {
    return local.getPort() == port && options.covers(local.getAddress(), address);
  }

  void bindIfUnbound() throws BindException {
    if (local == null) {
      bind(new InetSocketAddress(0));
    }
  }

  /** Talks only with this address from now on. */
  void connect(InetSocketAddress to) throws BindException {
    bindIfUnbound();
    remote = to;
    unconnected = local;
    local = sender(to.getAddress());
    received.clear();
    receivedBytes = 0;
  }

  void disconnect() {
    if (remote != null) {
      remote = null;
      local = unconnected;
    }
  }

  private InetSocketAddress sender(InetAddress to) {
    InetAddress at = local.getAddress();
    boolean isChosen = host.has(at) && !at.isAnyLocalAddress();
    return isChosen ? local : new InetSocketAddress(host.addressTowards(to), local.getPort());
  }

  // ---- sending

  /** Sends a datagram. One for an address that no host has is lost. */
  void send(ByteBuffer from, InetSocketAddress to) throws IOException {
    Preemption.call();
    checkReachable();
    InetAddress address = to.getAddress();
    boolean isBroadcast = host.isBroadcast(address);
    if (from.remaining() > MOST_BYTES) {
      throw new SocketException("Message too long");
    }
    if (isBroadcast && !options.get(StandardSocketOptions.SO_BROADCAST)) {
      throw new SocketException("Permission denied");
    }
    bindIfUnbound();
    byte[] data = new byte[from.remaining()];
    from.get(data);
    InetSocketAddress sender = sender(address);
    String thread = CurrentLoop.get().current().visible().getName();
    Events.before(ProgramEvent.Kind.SEND, thread);
    HostNetwork addressee = host.find(address);
    for (HostNetwork other : host.all()) {
      boolean isMeant =
          address.isMulticastAddress() ? hearsGroup(other) : isBroadcast || other == addressee;
      if (isMeant
          && host.names().sees(other)
          && (other == host || !sender.getAddress().isLoopbackAddress())) {
        host.to(other).sendDatagram(() -> arrive(other, sender, to, data));
      }
    }
    Events.after(ProgramEvent.Kind.SEND, thread);
  }

  private boolean hearsGroup(HostNetwork other) {
    NetworkInterface way = options.get(StandardSocketOptions.IP_MULTICAST_IF);
    boolean leavesHost =
        options.get(StandardSocketOptions.IP_MULTICAST_TTL) > 0
            && (way == null || way.inetAddresses().noneMatch(InetAddress::isLoopbackAddress));
    return other == host ? options.get(StandardSocketOptions.IP_MULTICAST_LOOP) : leavesHost;
  }

  /** Runs at the other host. */
  private void arrive(HostNetwork at, InetSocketAddress sender, InetSocketAddress to, byte[] data) {
    InetAddress address =
        to.getAddress().isAnyLocalAddress() ? HostNetwork.LOOPBACK : to.getAddress();
    boolean isForMany = address.isMulticastAddress() || at.isBroadcast(address);
    DatagramPort last = null;
    for (DatagramPort port : at.datagramPorts()) {
      if (port.isAt(address, to.getPort()) && port.accepts(sender, address)) {
        last = port;
        if (isForMany) {
          port.put(sender, data);
        }
      }
    }
    if (!isForMany && last != null) {
      last.put(sender, data);
    } else if (NameServer.isAt(to)) {
      NameServer.answer(at, data)
          .filter(any -> accepts(to, sender.getAddress()))
          .ifPresent(answer -> put(to, answer));
    } else if (!isForMany && remote != null) {
      at.to(host).sendDatagram(this::refused);
    }
  }

  private boolean accepts(InetSocketAddress sender, InetAddress to) {
    return (remote == null || remote.equals(sender))
        && (!to.isMulticastAddress()
            || memberships.stream().anyMatch(each -> each.accepts(sender.getAddress(), to)));
  }

  private void refused() {
    unreachable = remote != null;
    changed();
  }

  private void checkReachable() throws PortUnreachableException {
    if (unreachable) {
      unreachable = false;
      throw new PortUnreachableException();
    }
  }

  // ---- receiving

  /**
   * Queues a datagram, or drops it if the receive buffer is full. Linux allows twice the requested
   * buffer size.
   */
  void put(InetSocketAddress sender, byte[] data) {
    if (receivedBytes / 2 < options.get(StandardSocketOptions.SO_RCVBUF)) {
      received.add(new Datagram(sender, ByteBuffer.wrap(data)));
      receivedBytes += Math.max(1, data.length);
      changed();
    }
  }

  boolean isReadable() {
    return unreachable || !received.isEmpty();
  }

  /** Returns the next datagram, and keeps it. */
  Optional<Datagram> peek() throws PortUnreachableException {
    checkReachable();
    return Optional.ofNullable(received.peek());
  }

  /** Returns the next datagram; null if there is none. */
  Datagram take() throws PortUnreachableException {
    Preemption.call();
    checkReachable();
    Datagram next = received.poll();
    receivedBytes -= next == null ? 0 : Math.max(1, next.data().remaining());
    return next;
  }

  void close() {
    host.datagramPorts().remove(this);
    memberships.clear();
    changed();
  }
}
