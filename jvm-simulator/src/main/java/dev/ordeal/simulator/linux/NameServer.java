package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Struct;
import dev.ordeal.simulator.net.HostNetwork;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Answers DNS queries for the names of hosts (RFC 1035), as Docker does within a container. */
final class NameServer {
  static final InetSocketAddress ADDRESS =
      new InetSocketAddress(InetAddresses.host(new byte[] {127, 0, 0, 11}), 53);

  private static final int HEADER_BYTES = 12;
  private static final int QUESTION_END_BYTES = 4;
  private static final int ANSWER_BYTES = 16;
  private static final int LONGEST_LABEL = 63;
  private static final int RECURSION_DESIRED = 0x100;

  /** An authoritative answer of a server that offers recursion. */
  private static final int ANSWERED = 0x8480;

  private static final int NO_SUCH_NAME = 3;
  private static final short TYPE_A = 1;
  private static final short CLASS_INTERNET = 1;
  private static final short NAME_OF_QUESTION = (short) (0xc000 | HEADER_BYTES);
  private static final int SECONDS_TO_LIVE = 600;

  private NameServer() {}

  /** Returns the answer to a query; empty if it is none. */
  static Optional<byte[]> answer(HostNetwork network, byte[] query) {
    List<String> labels = new ArrayList<>();
    int at = HEADER_BYTES;
    while (at < query.length
        && query[at] > 0
        && query[at] <= LONGEST_LABEL
        && at + query[at] < query.length) {
      labels.add(new String(query, at + 1, query[at], StandardCharsets.ISO_8859_1));
      at += query[at] + 1;
    }
    int end = at + 1 + QUESTION_END_BYTES;
    if (end > query.length || query[at] != 0) {
      return Optional.empty();
    }
    String name = String.join(".", labels).toLowerCase(Locale.ROOT);
    Optional<InetAddress> host =
        Optional.ofNullable(name.equals("localhost") ? HostNetwork.LOOPBACK : network.lookup(name));
    ByteBuffer asked = ByteBuffer.wrap(query);
    boolean hasRecord = host.isPresent() && asked.getShort(at + 1) == TYPE_A;
    ByteBuffer answer =
        ByteBuffer.allocate(end + (hasRecord ? ANSWER_BYTES : 0))
            .putShort(asked.getShort())
            .putShort(
                (short)
                    (ANSWERED
                        | (asked.getShort() & RECURSION_DESIRED)
                        | (host.isEmpty() ? NO_SUCH_NAME : 0)))
            .putShort((short) 1)
            .putShort((short) (hasRecord ? 1 : 0))
            .putInt(0)
            .put(query, HEADER_BYTES, end - HEADER_BYTES);
    if (hasRecord) {
      answer
          .putShort(NAME_OF_QUESTION)
          .putShort(TYPE_A)
          .putShort(CLASS_INTERNET)
          .putInt(SECONDS_TO_LIVE)
          .putShort((short) Integer.BYTES)
          .put(host.get().getAddress());
    }
    return Optional.of(Struct.bytes(answer));
  }
}
