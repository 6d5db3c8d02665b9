package dev.ordeal.simulator.net;

import dev.ordeal.simulator.thread.CurrentLoop;
import dev.ordeal.simulator.thread.SimulatedThread;
import dev.ordeal.simulator.thread.ThreadLoop;
import dev.ordeal.simulator.thread.ThreadOwner;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import jdk.net.ExtendedSocketOptions;

/** A socket's options. TCP ignores TCP_NODELAY, TCP_QUICKACK and IP_TOS. */
final class SocketOptionValues {
  static final Set<SocketOption<?>> SUPPORTED =
      Set.of(
          StandardSocketOptions.SO_RCVBUF,
          StandardSocketOptions.SO_SNDBUF,
          StandardSocketOptions.SO_REUSEADDR,
          StandardSocketOptions.SO_REUSEPORT,
          StandardSocketOptions.SO_KEEPALIVE,
          StandardSocketOptions.SO_LINGER,
          StandardSocketOptions.TCP_NODELAY,
          ExtendedSocketOptions.TCP_KEEPIDLE,
          ExtendedSocketOptions.TCP_KEEPINTERVAL,
          ExtendedSocketOptions.TCP_KEEPCOUNT,
          ExtendedSocketOptions.TCP_QUICKACK,
          StandardSocketOptions.IP_TOS);

  static final Set<SocketOption<?>> OF_DATAGRAMS =
      Set.of(
          StandardSocketOptions.SO_RCVBUF,
          StandardSocketOptions.SO_SNDBUF,
          StandardSocketOptions.SO_REUSEADDR,
          StandardSocketOptions.SO_REUSEPORT,
          StandardSocketOptions.SO_BROADCAST,
          StandardSocketOptions.IP_TOS,
          StandardSocketOptions.IP_MULTICAST_IF,
          StandardSocketOptions.IP_MULTICAST_TTL,
          StandardSocketOptions.IP_MULTICAST_LOOP);

  private static final Integer BUFFER = 65_536;
  private static final int PROBE_SECONDS = 1;
  private static final int PROBES = 180;

  /** Linux's default buffer size, as Java reports it. */
  private static final Integer DATAGRAM_BUFFER = 106_496;

  private final Map<String, Object> values = new HashMap<>();
  private Set<SocketOption<?>> supported = SUPPORTED;
  private Runnable changed = () -> {};
  private OptionalLong userTimeout = OptionalLong.empty();
  private boolean hasIpv6 = true;

  /**
   * The process that has opened the socket. Like the options, it passes from a listener to its
   * connections.
   */
  private Optional<ThreadOwner> owner =
      Optional.ofNullable(CurrentLoop.get()).map(ThreadLoop::current).map(SimulatedThread::owner);

  static SocketOptionValues ofJavaServer() {
    SocketOptionValues options = new SocketOptionValues();
    options.set(StandardSocketOptions.SO_REUSEADDR, true);
    return options;
  }

  boolean isOf(ThreadOwner process) {
    return owner.equals(Optional.of(process));
  }

  void leaveOutIpv6() {
    hasIpv6 = false;
  }

  /** Returns whether a socket that is bound to one address is also at another. */
  boolean covers(InetAddress bound, InetAddress other) {
    return bound.equals(other)
        || (bound.isAnyLocalAddress()
            && (hasIpv6 || other.isAnyLocalAddress() || !(other instanceof Inet6Address)));
  }

  static SocketOptionValues ofDatagrams() {
    SocketOptionValues options = new SocketOptionValues();
    options.supported = OF_DATAGRAMS;
    options.set(StandardSocketOptions.SO_RCVBUF, DATAGRAM_BUFFER);
    options.set(StandardSocketOptions.SO_SNDBUF, DATAGRAM_BUFFER);
    options.set(StandardSocketOptions.IP_MULTICAST_TTL, 1);
    options.set(StandardSocketOptions.IP_MULTICAST_LOOP, true);
    return options;
  }

  <T> void set(SocketOption<T> option, T value) {
    check(option);
    values.put(option.name(), value);
    changed.run();
  }

  void onChange(Runnable listener) {
    changed = listener;
  }

  boolean isSet(SocketOption<?> option) {
    return values.containsKey(option.name());
  }

  SocketOptionValues copy() {
    SocketOptionValues copy = new SocketOptionValues();
    copy.values.putAll(values);
    copy.hasIpv6 = hasIpv6;
    copy.owner = owner;
    copy.userTimeout = userTimeout;
    return copy;
  }

  /**
   * Sets a keep-alive that soon notices a peer's restart, and outlasts three minutes of silence.
   */
  void probeOften() {
    set(StandardSocketOptions.SO_KEEPALIVE, true);
    set(ExtendedSocketOptions.TCP_KEEPIDLE, PROBE_SECONDS);
    set(ExtendedSocketOptions.TCP_KEEPINTERVAL, PROBE_SECONDS);
    set(ExtendedSocketOptions.TCP_KEEPCOUNT, PROBES);
  }

  void setUserTimeout(long nanos) {
    userTimeout = nanos > 0 ? OptionalLong.of(nanos) : OptionalLong.empty();
  }

  /** Returns how long a packet may stay unanswered, if the program has said so. */
  OptionalLong userTimeout() {
    return userTimeout;
  }

  <T> T get(SocketOption<T> option) {
    check(option);
    Object value = values.get(option.name());
    return option.type().cast(value != null ? value : defaultOf(option));
  }

  private static Object defaultOf(SocketOption<?> option) {
    if (option.type() == NetworkInterface.class) {
      return null;
    }
    if (option.type() == Boolean.class) {
      return false;
    }
    return switch (option.name()) {
      case "SO_LINGER" -> -1;
      case "IP_TOS" -> 0;
      case "TCP_KEEPIDLE" -> 7200;
      case "TCP_KEEPINTERVAL" -> 75;
      case "TCP_KEEPCOUNT" -> 9;
      default -> BUFFER;
    };
  }

  /** Returns whether closing the socket resets its connection. */
  boolean resetsAtClose() {
    return get(StandardSocketOptions.SO_LINGER) == 0;
  }

  private void check(SocketOption<?> option) {
    if (!supported.contains(option)) {
      throw new UnsupportedOperationException("'" + option.name() + "' not supported");
    }
  }
}
