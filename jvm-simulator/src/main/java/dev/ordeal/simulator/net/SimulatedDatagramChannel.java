package dev.ordeal.simulator.net;

import dev.ordeal.simulator.thread.CurrentLoop;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketOption;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.AlreadyBoundException;
import java.nio.channels.AlreadyConnectedException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.MembershipKey;
import java.nio.channels.NotYetConnectedException;
import java.nio.channels.SelectionKey;
import java.nio.channels.UnresolvedAddressException;
import java.nio.channels.UnsupportedAddressTypeException;
import java.nio.channels.spi.SelectorProvider;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** A channel for UDP in the simulated network. */
final class SimulatedDatagramChannel extends DatagramChannel implements Selectable {
  private final DatagramPort port = new DatagramPort();

  /** False for the channel behind a plain {@link DatagramSocket}. */
  private final boolean interruptible;

  private DatagramSocket socket;

  SimulatedDatagramChannel(SelectorProvider provider, boolean interruptible) {
    super(provider);
    this.interruptible = interruptible;
  }

  DatagramPort port() {
    return port;
  }

  @Override
  public int readyOperations() {
    return SelectionKey.OP_WRITE | (port.isReadable() ? SelectionKey.OP_READ : 0);
  }

  @Override
  public Waiters waiters() {
    return port;
  }

  private void checkOpen() throws ClosedChannelException {
    if (!isOpen()) {
      throw new ClosedChannelException();
    }
  }

  private static InetSocketAddress checked(SocketAddress address) {
    if (!(Objects.requireNonNull(address) instanceof InetSocketAddress checked)) {
      throw new UnsupportedAddressTypeException();
    }
    if (checked.isUnresolved()) {
      throw new UnresolvedAddressException();
    }
    return checked;
  }

  private static InetSocketAddress addressee(SocketAddress address) throws SocketException {
    InetSocketAddress checked = checked(address);
    if (checked.getPort() == 0) {
      throw new SocketException("Can't send to port 0");
    }
    return checked;
  }

  @Override
  public DatagramChannel bind(SocketAddress local) throws IOException {
    checkOpen();
    if (port.local() != null) {
      throw new AlreadyBoundException();
    }
    port.bind(local == null ? new InetSocketAddress(0) : checked(local));
    return this;
  }

  @Override
  public DatagramChannel connect(SocketAddress remote) throws IOException {
    checkOpen();
    if (isConnected()) {
      throw new AlreadyConnectedException();
    }
    port.connect(addressee(remote));
    return this;
  }

  @Override
  public DatagramChannel disconnect() {
    port.disconnect();
    return this;
  }

  @Override
  public boolean isConnected() {
    return port.remote() != null;
  }

  @Override
  public SocketAddress getLocalAddress() throws IOException {
    checkOpen();
    return port.local();
  }

  @Override
  public SocketAddress getRemoteAddress() throws IOException {
    checkOpen();
    return port.remote();
  }

  /**
   * Returns the next datagram; null if there is none and it must not block.
   *
   * @param timeoutMillis 0 for none
   */
  DatagramPort.Datagram next(int timeoutMillis) throws IOException {
    checkOpen();
    port.bindIfUnbound();
    if (isBlocking()) {
      long deadline = timeoutMillis == 0 ? 0 : CurrentLoop.get().later(timeoutMillis * 1_000_000L);
      if (interruptible) {
        begin();
      }
      try {
        while (!port.isReadable() && isOpen()) {
          if (!port.await(deadline)) {
            throw new SocketTimeoutException("Receive timed out");
          }
        }
      } finally {
        end(isOpen());
      }
    }
    return port.take();
  }

  @Override
  public SocketAddress receive(ByteBuffer into) throws IOException {
    DatagramPort.Datagram next = next(0);
    if (next == null) {
      return null;
    }
    Buffers.move(next.data(), into);
    return next.sender();
  }

  @Override
  public int send(ByteBuffer from, SocketAddress to) throws IOException {
    checkOpen();
    if (isConnected() && !port.remote().equals(to)) {
      throw new AlreadyConnectedException();
    }
    int length = from.remaining();
    port.send(from, addressee(to));
    return length;
  }

  private void checkConnected() throws ClosedChannelException {
    checkOpen();
    if (!isConnected()) {
      throw new NotYetConnectedException();
    }
  }

  @Override
  public int read(ByteBuffer into) throws IOException {
    return (int) read(new ByteBuffer[] {into}, 0, 1);
  }

  @Override
  public long read(ByteBuffer[] into, int offset, int length) throws IOException {
    checkConnected();
    DatagramPort.Datagram next = next(0);
    return next == null ? 0 : Buffers.scatter(next.data(), into, offset, length);
  }

  @Override
  public int write(ByteBuffer from) throws IOException {
    checkConnected();
    return send(from, port.remote());
  }

  @Override
  public long write(ByteBuffer[] from, int offset, int length) throws IOException {
    ByteBuffer all = ByteBuffer.allocate(Math.toIntExact(Buffers.remaining(from, offset, length)));
    Arrays.stream(from, offset, offset + length).forEach(all::put);
    return write(all.flip());
  }

  @Override
  public MembershipKey join(InetAddress group, NetworkInterface way) throws IOException {
    return membership(group, way, null);
  }

  @Override
  public MembershipKey join(InetAddress group, NetworkInterface way, InetAddress source)
      throws IOException {
    return membership(group, way, Objects.requireNonNull(source));
  }

  private Membership membership(InetAddress group, NetworkInterface way, InetAddress source)
      throws IOException {
    checkOpen();
    if (!group.isMulticastAddress()) {
      throw new IllegalArgumentException("Group not a multicast address");
    }
    Optional<Membership> known = find(group, way, source);
    if (known.isPresent()) {
      return known.get();
    }
    Membership joined = new Membership(this, group, way, source);
    port.memberships().add(joined);
    return joined;
  }

  Optional<Membership> find(InetAddress group, NetworkInterface way, InetAddress source) {
    return port.memberships().stream()
        .filter(each -> each.group().equals(group) && each.networkInterface().equals(way))
        .filter(each -> Objects.equals(each.sourceAddress(), source))
        .findFirst();
  }

  @Override
  public <T> DatagramChannel setOption(SocketOption<T> name, T value) {
    port.options().set(name, value);
    return this;
  }

  @Override
  public <T> T getOption(SocketOption<T> name) {
    return port.options().get(name);
  }

  @Override
  public Set<SocketOption<?>> supportedOptions() {
    return SocketOptionValues.OF_DATAGRAMS;
  }

  @Override
  public DatagramSocket socket() {
    if (socket == null) {
      try {
        socket = new DatagramSocketOfChannel(this);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return socket;
  }

  @Override
  protected void implCloseSelectableChannel() {
    port.close();
  }

  @Override
  protected void implConfigureBlocking(boolean block) {}
}
