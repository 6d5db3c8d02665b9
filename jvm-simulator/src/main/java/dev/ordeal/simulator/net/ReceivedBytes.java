package dev.ordeal.simulator.net;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;

/** What has arrived on a connection and was not read yet. */
final class ReceivedBytes {
  private final Deque<byte[]> packets = new ArrayDeque<>();

  /** How much of the first packet was read. */
  private int offset;

  private int available;

  int available() {
    return available;
  }

  void add(byte[] packet) {
    packets.add(packet);
    available += packet.length;
  }

  /** Returns at most so many bytes, and keeps them. */
  byte[] peek(int most) {
    ByteBuffer copy = ByteBuffer.allocate(Math.min(most, available));
    int skip = offset;
    for (byte[] packet : packets) {
      copy.put(packet, skip, Math.min(copy.remaining(), packet.length - skip));
      skip = 0;
    }
    return copy.array();
  }

  int take(byte[] into, int from, int length) {
    int read = 0;
    while (read < length && available > 0) {
      byte[] first = packets.element();
      int count = Math.min(length - read, first.length - offset);
      System.arraycopy(first, offset, into, from + read, count);
      read += count;
      offset += count;
      available -= count;
      if (offset == first.length) {
        packets.remove();
        offset = 0;
      }
    }
    return read;
  }
}
