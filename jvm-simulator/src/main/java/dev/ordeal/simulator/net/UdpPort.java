package dev.ordeal.simulator.net;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramPacket;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.SocketOption;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * A UDP socket of the running process, for Linux programs. It never waits, and tells an observer of
 * each change.
 */
public final class UdpPort {
  private final DatagramPort port = new DatagramPort();

  /** Creates a socket that is not bound. */
  public UdpPort(Runnable observer) {
    port.observe(observer);
  }

  /** Sets an option, unless it is one of TCP. */
  public <T> void set(SocketOption<T> option, T value) {
    if (SocketOptionValues.OF_DATAGRAMS.contains(option)) {
      port.options().set(option, value);
    }
  }

  /** Keeps the wildcard address from standing for {@code ::1} too. */
  public void leaveOutIpv6() {
    port.options().leaveOutIpv6();
  }

  /** Receives the answer of a service that its own host provides without a socket. */
  public void deliver(InetSocketAddress sender, byte[] data) {
    port.put(sender, data);
  }

  /** Returns its address; empty unless it is bound. */
  public Optional<InetSocketAddress> local() {
    return Optional.ofNullable(port.local());
  }

  /** Returns the only address with which it talks; empty unless it is connected. */
  public Optional<InetSocketAddress> remote() {
    return Optional.ofNullable(port.remote());
  }

  /** Gives it an address. */
  public void bind(InetSocketAddress address) throws BindException {
    port.bind(address);
  }

  /** Talks only with this address from now on. */
  public void connect(InetSocketAddress to) throws BindException {
    port.connect(to);
  }

  /** Talks with all addresses again. */
  public void disconnect() {
    port.disconnect();
  }

  /** Sends a datagram. */
  public void send(byte[] data, InetSocketAddress to) throws IOException {
    port.send(ByteBuffer.wrap(data), to);
  }

  /** Returns whether a datagram or an error waits. */
  public boolean isReadable() {
    return port.isReadable();
  }

  /** Returns the datagram that waits, and removes it unless {@code keep} is set. */
  public DatagramPacket receive(boolean keep) throws PortUnreachableException {
    DatagramPort.Datagram next = keep ? port.peek().orElseThrow() : port.take();
    byte[] data = new byte[next.data().remaining()];
    next.data().duplicate().get(data);
    return new DatagramPacket(data, data.length, next.sender());
  }

  /** Closes it. */
  public void close() {
    port.close();
  }
}
