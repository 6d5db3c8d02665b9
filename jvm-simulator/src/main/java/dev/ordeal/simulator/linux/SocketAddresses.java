package dev.ordeal.simulator.linux;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/** Describes a {@code sockaddr} for people. */
final class SocketAddresses {
  static final int LONGEST = 128;
  private static final int AFTER_FAMILY = 2;
  private static final int IPV4_HOST = 4;
  private static final int IPV6_HOST = 8;
  private static final int IPV6_BYTES = 16;

  private SocketAddresses() {}

  /** Returns a host and port, or a path; empty for other families and for what is too short. */
  static Optional<String> inWords(byte[] address) {
    if (address.length <= AFTER_FAMILY) {
      return Optional.empty();
    }
    return switch (address[0]) {
      case LinuxSocket.AF_UNIX -> Optional.of(path(address));
      case LinuxSocket.AF_INET -> hostAndPort(address, IPV4_HOST, Integer.BYTES);
      case LinuxSocket.AF_INET6 -> hostAndPort(address, IPV6_HOST, IPV6_BYTES);
      default -> Optional.empty();
    };
  }

  private static String path(byte[] address) {
    String text =
        new String(address, AFTER_FAMILY, address.length - AFTER_FAMILY, StandardCharsets.UTF_8);
    return text.startsWith("\0") ? text.replace('\0', '@') : text.split("\0", 2)[0];
  }

  private static Optional<String> hostAndPort(byte[] address, int from, int length) {
    if (address.length < from + length) {
      return Optional.empty();
    }
    String host =
        InetAddresses.host(Arrays.copyOfRange(address, from, from + length)).getHostAddress();
    int port = ByteBuffer.wrap(address).getChar(AFTER_FAMILY);
    return Optional.of((host.contains(":") ? "[" + host + "]" : host) + ":" + port);
  }
}
