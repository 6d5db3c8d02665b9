package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Struct;
import dev.ordeal.simulator.net.HostNetwork;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Reads and writes the {@code sockaddr_in} or {@code sockaddr_in6} of one socket. The only address
 * of IPv6 is {@code ::1}; the others that such a socket can use stand for those of IPv4.
 */
final class InetAddresses {
  private static final int IPV4_BYTES = 16;
  private static final int IPV6_BYTES = 28;

  /** Linux accepts the older structure without a scope too. */
  private static final int LEAST_IPV6_BYTES = 24;

  private static final int PORT = 2;
  private static final int IPV4_HOST = 4;
  private static final int IPV6_HOST = 8;
  private static final int MAPPED_MARK = 18;
  private static final int MAPPED_HOST = 20;
  private static final InetAddress ANY_IPV4 = host(new byte[Integer.BYTES]);
  private static final InetAddress LOOPBACK_IPV6 =
      host(HexFormat.of().parseHex("0".repeat(31) + "1"));

  private final LinuxSocket socket;

  /** Whether it listens at {@code ::1} in place of all addresses of IPv6. */
  private boolean isAtAllIpv6;

  InetAddresses(LinuxSocket socket) {
    this.socket = socket;
  }

  static int port(byte[] address) {
    return ByteBuffer.wrap(address).getChar(PORT);
  }

  /** Returns the host of an address that has the whole length of its family. */
  static byte[] hostBytes(byte[] address) {
    return address.length < LEAST_IPV6_BYTES || address[0] == LinuxSocket.AF_INET
        ? Arrays.copyOfRange(address, IPV4_HOST, IPV4_HOST + Integer.BYTES)
        : Arrays.copyOfRange(address, IPV6_HOST, LEAST_IPV6_BYTES);
  }

  static InetAddress host(byte[] bytes) {
    try {
      return InetAddress.getByAddress(bytes);
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException("an address has 4 or 16 bytes", e);
    }
  }

  private boolean isIpv6() {
    return socket.family == LinuxSocket.AF_INET6;
  }

  private InetAddress parse(byte[] address) {
    if (address.length < (isIpv6() ? LEAST_IPV6_BYTES : IPV4_BYTES)) {
      throw Errno.EINVAL.error();
    }
    if (address[0] != socket.family) {
      throw Errno.EAFNOSUPPORT.error();
    }
    return host(hostBytes(address));
  }

  /** Reads an address to bind, which the host must have. */
  InetSocketAddress own(byte[] address) {
    InetAddress at = parse(address);
    if (!socket.host.network().has(at)) {
      throw Errno.EADDRNOTAVAIL.error();
    }
    if (!(at instanceof Inet6Address) && socket.settings.isOnlyIpv6()) {
      throw Errno.EINVAL.error();
    }
    return at.isAnyLocalAddress() ? any(port(address)) : new InetSocketAddress(at, port(address));
  }

  /** Returns what it binds to be at all addresses. */
  InetSocketAddress any(int port) {
    isAtAllIpv6 = socket.settings.isOnlyIpv6();
    return new InetSocketAddress(isAtAllIpv6 ? LOOPBACK_IPV6 : ANY_IPV4, port);
  }

  /** Reads an address to connect or send to. */
  InetSocketAddress remote(byte[] address) {
    InetAddress to = parse(address);
    if (to instanceof Inet6Address
        ? !socket.host.network().has(to)
        : socket.settings.isOnlyIpv6()) {
      throw Errno.ENETUNREACH.error();
    }
    InetAddress ipv4 = to.isAnyLocalAddress() ? HostNetwork.LOOPBACK : to;
    InetSocketAddress remote =
        new InetSocketAddress(to instanceof Inet6Address ? LOOPBACK_IPV6 : ipv4, port(address));
    socket.host.reaches(remote);
    return remote;
  }

  /** Writes the socket's own address. */
  byte[] ownBytes(Optional<InetSocketAddress> local) {
    int port = local.map(InetSocketAddress::getPort).orElse(0);
    return bytes(
        local
            .filter(each -> !isAtAllIpv6 || socket.isConnected())
            .orElse(new InetSocketAddress(ANY_IPV4, port)));
  }

  byte[] bytes(InetSocketAddress address) {
    ByteBuffer struct =
        ByteBuffer.allocate(isIpv6() ? IPV6_BYTES : IPV4_BYTES)
            .put((byte) socket.family)
            .putShort(PORT, (short) address.getPort());
    InetAddress host = address.getAddress();
    if (host.isAnyLocalAddress()) {
      return Struct.bytes(struct);
    }
    if (!isIpv6()) {
      struct.put(IPV4_HOST, host.getAddress());
    } else if (host instanceof Inet6Address) {
      struct.put(IPV6_HOST, host.getAddress());
    } else {
      struct.putShort(MAPPED_MARK, (short) -1).put(MAPPED_HOST, host.getAddress());
    }
    return Struct.bytes(struct);
  }
}
