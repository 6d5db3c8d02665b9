package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Struct;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Reads and writes a {@code sockaddr_in}. */
final class InetAddresses {
  private static final int BYTES = 16;
  private static final int PORT = 2;
  private static final int HOST = 4;

  /** Any port at all addresses. */
  static final InetSocketAddress ANY =
      parse(Struct.of(BYTES).putShort((short) LinuxSocket.AF_INET).array());

  private InetAddresses() {}

  static InetSocketAddress parse(byte[] address) {
    if (address.length < BYTES) {
      throw Errno.EINVAL.error();
    }
    if (address[0] != LinuxSocket.AF_INET) {
      throw Errno.EAFNOSUPPORT.error();
    }
    return new InetSocketAddress(
        host(Arrays.copyOfRange(address, HOST, HOST + Integer.BYTES)),
        ByteBuffer.wrap(address).getChar(PORT));
  }

  static InetAddress host(byte[] bytes) {
    try {
      return InetAddress.getByAddress(bytes);
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException("an address has 4 or 16 bytes", e);
    }
  }

  /** The same for an address that the host must have. */
  static InetSocketAddress parseOwn(HostKernel kernel, byte[] address) {
    InetSocketAddress parsed = parse(address);
    if (!kernel.network().has(parsed.getAddress())) {
      throw Errno.EADDRNOTAVAIL.error();
    }
    return parsed;
  }

  static byte[] bytes(InetSocketAddress address) {
    InetAddress host =
        address.getAddress().isAnyLocalAddress() ? ANY.getAddress() : address.getAddress();
    return ByteBuffer.allocate(BYTES)
        .put((byte) LinuxSocket.AF_INET)
        .putShort(PORT, (short) address.getPort())
        .put(HOST, host.getAddress())
        .array();
  }
}
