package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Struct;
import dev.ordeal.simulator.net.NameServer;
import dev.ordeal.simulator.net.UdpPort;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramPacket;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.SocketOption;

/** A socket on the same simulated UDP that Java programs use. */
final class UdpSocket extends LinuxSocket {

  private static final int MOST_BYTES = 65_507;
  private static final int IP_TOS = 1;
  private static final int IP_PKTINFO = 8;
  private static final int IPV6_PKTINFO = 50;
  private static final int IPV6_HOPLIMIT = 52;
  private static final int IPV6_TCLASS = 67;
  private static final int IN6_PKTINFO_BYTES = 20;
  private static final int HOP_LIMIT = 64;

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

  /** Returns whether a sender's control message changes nothing on a host with one address. */
  static boolean isHint(int level, int type) {
    return level == SocketSettings.IP
        ? type == IP_PKTINFO || type == IP_TOS
        : level == SocketSettings.IPV6 && (type == IPV6_PKTINFO || type == IPV6_TCLASS);
  }

  @Override
  void describe(Message received, ControlMessages control) {
    InetAddress sender = InetAddresses.host(InetAddresses.hostBytes(received.address()));
    NetworkDevice device = NetworkDevice.of(host.network()).get(sender.isLoopbackAddress() ? 0 : 1);
    boolean isIpv6 = sender instanceof Inet6Address;
    if (settings.isOn(SocketSettings.Option.IPV6_RECVPKTINFO)) {
      byte[] own = addresses.bytes(new InetSocketAddress(isIpv6 ? sender : device.address(), 0));
      control.add(
          SocketSettings.IPV6,
          IPV6_PKTINFO,
          Struct.bytes(
              Struct.of(IN6_PKTINFO_BYTES)
                  .put(InetAddresses.hostBytes(own))
                  .putInt(device.index())));
    }
    if (!isIpv6 && settings.isOn(SocketSettings.Option.IP_PKTINFO)) {
      control.add(
          SocketSettings.IP, IP_PKTINFO, Struct.ints(device.index(), device.bits(), device.bits()));
    }
    if (isIpv6 && settings.isOn(SocketSettings.Option.IPV6_RECVHOPLIMIT)) {
      control.add(SocketSettings.IPV6, IPV6_HOPLIMIT, Struct.ints(HOP_LIMIT));
    }
    if (isIpv6 && settings.isOn(SocketSettings.Option.IPV6_RECVTCLASS)) {
      control.add(SocketSettings.IPV6, IPV6_TCLASS, Struct.ints(0));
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
