package dev.ordeal.simulator.net;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Function;

/**
 * The DNS server on each host's loopback (RFC 1035). Resolvers such as Netty's read the hosts file
 * only once, and ask here for a host that was added later.
 */
final class NameServer {
  static final String ADDRESS = "127.0.0.53";

  private static final int PORT = 53;
  private static final int HEADER_BYTES = 12;
  private static final int ANSWER_BYTES = 16;

  /** An answer to a query that asked for recursion, which is available. */
  private static final int RESPONSE = 0x8180;

  private static final int NO_SUCH_NAME = 3;
  private static final short TYPE_A = 1;
  private static final short CLASS_IN = 1;
  private static final short NAME_OF_QUESTION = (short) (0xc000 + HEADER_BYTES);
  private static final int SECONDS_TO_LIVE = 60;

  private NameServer() {}

  static boolean isAt(InetSocketAddress address) {
    return address.getPort() == PORT && address.getAddress().getHostAddress().equals(ADDRESS);
  }

  /** Returns the response; empty if the datagram is no query. */
  static Optional<byte[]> answer(byte[] query, Function<String, Optional<InetAddress>> hosts) {
    if (query.length < HEADER_BYTES) {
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
    Optional<InetAddress> host = hosts.apply(name.toString());
    boolean hasAnswer = host.isPresent() && type == TYPE_A;
    ByteBuffer out = ByteBuffer.allocate(in.position() + (hasAnswer ? ANSWER_BYTES : 0));
    out.put(query, 0, 2).putShort((short) (RESPONSE | (host.isPresent() ? 0 : NO_SUCH_NAME)));
    out.putShort((short) 1).putShort((short) (hasAnswer ? 1 : 0)).putInt(0);
    out.put(query, HEADER_BYTES, in.position() - HEADER_BYTES);
    if (hasAnswer) {
      byte[] address = host.get().getAddress();
      out.putShort(NAME_OF_QUESTION).putShort(TYPE_A).putShort(CLASS_IN).putInt(SECONDS_TO_LIVE);
      out.putShort((short) address.length).put(address);
    }
    return Optional.of(out.array());
  }
}
