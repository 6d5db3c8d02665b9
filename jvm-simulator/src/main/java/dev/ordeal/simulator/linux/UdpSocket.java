package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.net.NameServer;
import dev.ordeal.simulator.net.UdpPort;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramPacket;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.SocketOption;

/** A socket on the same simulated UDP that Java programs use. */
final class UdpSocket extends LinuxSocket {

  private static final int MOST_BYTES = 65_507;

  private final UdpPort port = new UdpPort(this::changed);

  private final InetAddresses addresses = new InetAddresses(this);

  UdpSocket(HostKernel kernel, int family) {
    super(kernel, family, SOCK_DGRAM);
    if (family == AF_INET) {
      port.leaveOutIpv6();
    }
  }

  @Override
  void bind(Call call, byte[] address) {
    if (port.local().isPresent()) {
      throw Errno.EINVAL.error();
    }
    try {
      port.bind(addresses.own(address));
    } catch (BindException e) {
      throw Errno.EADDRINUSE.error();
    }
  }

  @Override
  void connect(Call call, byte[] address) {
    port.disconnect();
    try {
      if (address.length == 0 || address[0] != AF_UNSPEC) {
        port.connect(addresses.remote(address));
      }
    } catch (BindException e) {
      throw Errno.EADDRINUSE.error();
    }
  }

  @Override
  boolean isConnected() {
    return port.remote().isPresent();
  }

  @Override
  byte[] localAddress() {
    return addresses.ownBytes(port.local());
  }

  @Override
  byte[] peerAddress() {
    return addresses.bytes(port.remote().orElseThrow());
  }

  @Override
  int readiness(Task asking) {
    return POLLOUT | (port.isReadable() ? POLLIN : 0);
  }

  @Override
  int available() {
    return port.isReadable() ? take(MOST_BYTES, true).data().length : 0;
  }

  @Override
  Message take(int most, boolean keep) {
    try {
      DatagramPacket packet = port.receive(keep);
      return new Message(
          packet.getData(), addresses.bytes((InetSocketAddress) packet.getSocketAddress()));
    } catch (PortUnreachableException e) {
      throw Errno.ECONNREFUSED.error();
    }
  }

  @Override
  int put(Call call, Message message) {
    byte[] data = message.data();
    InetSocketAddress to =
        message.address().length > 0
            ? addresses.remote(message.address())
            : port.remote().orElseThrow(Errno.EDESTADDRREQ::error);
    try {
      if (NameServer.isAt(to)) {
        NameServer.answer(host.network(), data).ifPresent(answer -> port.deliver(to, answer));
      } else {
        port.send(data, to);
      }
      return data.length;
    } catch (PortUnreachableException e) {
      throw Errno.ECONNREFUSED.error();
    } catch (IOException e) {
      throw (data.length > MOST_BYTES ? Errno.EMSGSIZE : Errno.EACCES).error();
    }
  }

  @Override
  <T> void apply(SocketOption<T> option, T value) {
    port.set(option, value);
  }

  @Override
  void closed() {
    port.close();
  }
}
