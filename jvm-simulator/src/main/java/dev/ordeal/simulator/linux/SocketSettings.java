package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Struct;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import jdk.net.ExtendedSocketOptions;

/**
 * The options of a socket. Those that the simulated network knows take effect, hints are only
 * remembered, and the rest is refused.
 */
final class SocketSettings {
  static final int IP = 0;
  private static final int SOCKET = 1;
  private static final int TCP = 6;
  static final int IPV6 = 41;
  private static final int NETLINK = 270;
  private static final int USUAL_BUFFER = 1 << 17;
  private static final int SEGMENT_BYTES = 1448;
  private static final int TCP_INFO_BYTES = 104;

  enum Option {
    SO_REUSEADDR(SOCKET, 2),
    SO_TYPE(SOCKET, 3),
    SO_ERROR(SOCKET, 4),
    SO_BROADCAST(SOCKET, 6),
    SO_SNDBUF(SOCKET, 7),
    SO_RCVBUF(SOCKET, 8),
    SO_KEEPALIVE(SOCKET, 9),
    SO_OOBINLINE(SOCKET, 10),
    SO_PRIORITY(SOCKET, 12),
    SO_LINGER(SOCKET, 13),
    SO_REUSEPORT(SOCKET, 15),
    SO_PASSCRED(SOCKET, 16),
    SO_PEERCRED(SOCKET, 17),
    SO_RCVTIMEO(SOCKET, 20),
    SO_SNDTIMEO(SOCKET, 21),
    SO_ACCEPTCONN(SOCKET, 30),
    SO_PROTOCOL(SOCKET, 38),
    SO_DOMAIN(SOCKET, 39),
    SO_INCOMING_NAPI_ID(SOCKET, 56),
    IP_TOS(IP, 1),
    IP_TTL(IP, 2),
    IP_PKTINFO(IP, 8),
    IP_MTU_DISCOVER(IP, 10),
    IP_RECVERR(IP, 11),
    IP_RECVTTL(IP, 12),
    IP_RECVTOS(IP, 13),
    IP_FREEBIND(IP, 15),
    IP_BIND_ADDRESS_NO_PORT(IP, 24),
    IP_MULTICAST_ALL(IP, 49),
    IPV6_UNICAST_HOPS(IPV6, 16),
    IPV6_V6ONLY(IPV6, 26),
    IPV6_RECVERR(IPV6, 25),
    IPV6_RECVPKTINFO(IPV6, 49),
    IPV6_RECVHOPLIMIT(IPV6, 51),
    IPV6_RECVTCLASS(IPV6, 66),
    IPV6_MULTICAST_HOPS(IPV6, 18),
    IPV6_MTU_DISCOVER(IPV6, 23),
    IPV6_TCLASS(IPV6, 67),
    IPV6_MULTICAST_ALL(IPV6, 29),
    NETLINK_EXT_ACK(NETLINK, 11),
    TCP_NODELAY(TCP, 1),
    TCP_CORK(TCP, 3),
    TCP_KEEPIDLE(TCP, 4),
    TCP_KEEPINTVL(TCP, 5),
    TCP_KEEPCNT(TCP, 6),
    TCP_SYNCNT(TCP, 7),
    TCP_DEFER_ACCEPT(TCP, 9),
    TCP_INFO(TCP, 11),
    TCP_QUICKACK(TCP, 12),
    TCP_USER_TIMEOUT(TCP, 18),
    TCP_FASTOPEN(TCP, 23),
    TCP_NOTSENT_LOWAT(TCP, 25);
    private final int level;
    private final int number;

    Option(int level, int number) {
      this.level = level;
      this.number = number;
    }
  }

  private final LinuxSocket socket;
  private final Map<Option, byte[]> values = new EnumMap<>(Option.class);

  SocketSettings(LinuxSocket socket) {
    this.socket = socket;
  }

  void inherit(SocketSettings listener) {
    values.putAll(listener.values);
  }

  boolean passesCredentials() {
    return isOn(Option.SO_PASSCRED);
  }

  boolean isOnlyIpv6() {
    return isOn(Option.IPV6_V6ONLY);
  }

  boolean isOn(Option option) {
    return values.containsKey(option) && Struct.wrap(values.get(option)).getInt() != 0;
  }

  private Option option(int level, int number) {
    if (level == IPV6 && socket.family != LinuxSocket.AF_INET6) {
      throw Errno.ENOPROTOOPT.error();
    }
    for (Option option : Option.values()) {
      if (option.level == level && option.number == number) {
        return option;
      }
    }
    throw socket.kernel.refuse(
        "the socket option " + number + " of level " + level, Errno.ENOPROTOOPT);
  }

  void set(int level, int number, byte[] value) {
    Option option = option(level, number);
    int size = usual(option).length;
    if (value.length < size && level != IP) {
      throw Errno.EINVAL.error();
    }
    values.put(option, Arrays.copyOf(value, size));
    ByteBuffer struct = Struct.wrap(values.get(option));
    int first = struct.getInt();
    switch (option) {
      case SO_REUSEADDR -> socket.apply(StandardSocketOptions.SO_REUSEADDR, first != 0);
      case SO_REUSEPORT -> socket.apply(StandardSocketOptions.SO_REUSEPORT, first != 0);
      case SO_BROADCAST -> socket.apply(StandardSocketOptions.SO_BROADCAST, first != 0);
      case SO_KEEPALIVE -> socket.apply(StandardSocketOptions.SO_KEEPALIVE, first != 0);
      case SO_SNDBUF -> socket.apply(StandardSocketOptions.SO_SNDBUF, first);
      case SO_RCVBUF -> socket.apply(StandardSocketOptions.SO_RCVBUF, first);
      case SO_LINGER ->
          socket.apply(StandardSocketOptions.SO_LINGER, first == 0 ? -1 : struct.getInt());
      case TCP_KEEPIDLE -> socket.apply(ExtendedSocketOptions.TCP_KEEPIDLE, first);
      case TCP_KEEPINTVL -> socket.apply(ExtendedSocketOptions.TCP_KEEPINTERVAL, first);
      case TCP_KEEPCNT -> socket.apply(ExtendedSocketOptions.TCP_KEEPCOUNT, first);
      case TCP_USER_TIMEOUT -> {
        if (socket instanceof TcpSocket tcp) {
          tcp.setUserTimeout(first);
        }
      }
      default -> {}
    }
  }

  byte[] get(int level, int number) {
    Option option = option(level, number);
    return switch (option) {
      case SO_ERROR -> Struct.ints(socket.takeError().map(Errno::number).orElse(0));
      case TCP_INFO -> tcpInfo();
      case SO_TYPE -> Struct.ints(socket.type);
      case SO_DOMAIN -> Struct.ints(socket.family);
      case SO_ACCEPTCONN -> Struct.ints(socket.listens() ? 1 : 0);
      case SO_PEERCRED -> socket.peerProcess().bytes();
      default -> values.getOrDefault(option, usual(option));
    };
  }

  /** Returns the state, and a usual size of segments. Times and counters are zero. */
  private byte[] tcpInfo() {
    if (!(socket instanceof TcpSocket tcp)) {
      throw Errno.EOPNOTSUPP.error();
    }
    return Arrays.copyOf(
        Struct.ints(SocketViews.state(tcp), 0, 0, 0, SEGMENT_BYTES, SEGMENT_BYTES), TCP_INFO_BYTES);
  }

  private static byte[] usual(Option option) {
    return switch (option) {
      case SO_SNDBUF, SO_RCVBUF -> Struct.ints(USUAL_BUFFER);
      case SO_RCVTIMEO, SO_SNDTIMEO -> TimeStruct.TIMEVAL.bytes(0);
      case SO_LINGER -> Struct.ints(0, 0);
      case TCP_KEEPIDLE -> Struct.ints(7200);
      case TCP_KEEPINTVL -> Struct.ints(75);
      case TCP_KEEPCNT -> Struct.ints(9);
      default -> Struct.ints(0);
    };
  }

  Deadline receiveDeadline() {
    return deadline(Option.SO_RCVTIMEO);
  }

  Deadline sendDeadline() {
    return deadline(Option.SO_SNDTIMEO);
  }

  private Deadline deadline(Option option) {
    long nanos =
        values.containsKey(option) ? TimeStruct.TIMEVAL.nanos(Struct.wrap(values.get(option))) : 0;
    return nanos == 0 ? Deadline.NEVER : socket.kernel.clocks().timeOut(nanos);
  }
}
