package dev.ordeal.simulator.net;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;

/**
 * The DNS server on each host's loopback (RFC 1035), at the address that Docker gives it.
 * Containers find each other only here. Resolvers such as Netty's read the hosts file once, and ask
 * here for a host that was added later.
 */
public final class NameServer {
  public static final String ADDRESS = "127.0.0.11";

  private static final int PORT = 53;
  private static final int HEADER_BYTES = 12;
  private static final int RECORD_HEAD_BYTES = 12;
  private static final int RECURSION_DESIRED = 0x100;

  /** An authoritative answer of a server that offers recursion. */
  private static final int ANSWERED = 0x8480;

  private static final int NO_SUCH_NAME = 3;
  private static final short TYPE_A = 1;
  private static final short TYPE_PTR = 12;
  private static final short CLASS_IN = 1;
  private static final short NAME_OF_QUESTION = (short) (0xc000 + HEADER_BYTES);
  private static final int SECONDS_TO_LIVE = 600;

  private NameServer() {}

  /** Returns whether a datagram to this address is a query. */
  public static boolean isAt(InetSocketAddress address) {
    return address.getPort() == PORT && address.getAddress().getHostAddress().equals(ADDRESS);
  }

  /** Returns the response; empty if the datagram is not a query, or a fault drops it. */
  public static Optional<byte[]> answer(HostNetwork asking, byte[] query) {
    if (query.length < HEADER_BYTES || asking.names().dropQuery()) {
      return Optional.empty();
    }
    ByteBuffer in = ByteBuffer.wrap(query).position(HEADER_BYTES);
    StringJoiner name = new StringJoiner(".");
    short type;
    try {
      for (int length = in.get() & 255; length > 0; length = in.get() & 255) {
        byte[] label = new byte[length];
        in.get(label);
        name.add(new String(label, StandardCharsets.US_ASCII));
      }
      type = in.getShort();
      in.getShort(); // Its class.
    } catch (BufferUnderflowException cutOff) {
      return Optional.empty();
    }
    List<byte[]> known =
        type == TYPE_PTR ? pointers(asking, name.toString()) : addresses(asking, name.toString());
    List<byte[]> records = type == TYPE_A || type == TYPE_PTR ? known : List.of();
    ByteBuffer out =
        ByteBuffer.allocate(
            in.position()
                + records.stream().mapToInt(data -> RECORD_HEAD_BYTES + data.length).sum());
    out.put(query, 0, 2)
        .putShort(
            (short)
                (ANSWERED
                    | (in.getShort(2) & RECURSION_DESIRED)
                    | (known.isEmpty() ? NO_SUCH_NAME : 0)));
    out.putShort((short) 1).putShort((short) records.size()).putInt(0);
    out.put(query, HEADER_BYTES, in.position() - HEADER_BYTES);
    for (byte[] data : records) {
      out.putShort(NAME_OF_QUESTION).putShort(type).putShort(CLASS_IN).putInt(SECONDS_TO_LIVE);
      out.putShort((short) data.length).put(data);
    }
    return Optional.of(out.array());
  }

  private static List<byte[]> addresses(HostNetwork asking, String name) {
    List<InetAddress> found =
        name.equalsIgnoreCase("localhost")
            ? List.of(HostNetwork.LOOPBACK)
            : asking.names().addressesOf(name);
    return found.stream().map(InetAddress::getAddress).toList();
  }

  private static List<byte[]> pointers(HostNetwork asking, String name) {
    String address =
        name.replaceFirst(
            "(?i)^(\\d+)\\.(\\d+)\\.(\\d+)\\.(\\d+)\\.in-addr\\.arpa$", "$4.$3.$2.$1");
    return asking.all().stream()
        .filter(host -> host.address().getHostAddress().equals(address))
        .flatMap(host -> asking.names().nameOf(host.address()).stream())
        .map(NameServer::labels)
        .toList();
  }

  private static byte[] labels(String name) {
    StringBuilder labels = new StringBuilder();
    for (String label : (name + ".").split("\\.", -1)) {
      labels.append((char) label.length()).append(label);
    }
    return labels.toString().getBytes(StandardCharsets.ISO_8859_1);
  }
}
