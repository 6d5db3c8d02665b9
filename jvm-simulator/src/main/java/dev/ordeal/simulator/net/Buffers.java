package dev.ordeal.simulator.net;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;

/** Copies between buffers, for scattering reads and gathering writes. */
final class Buffers {
  private Buffers() {}

  /** Moves as many bytes as fit, and returns their number. */
  static int move(ByteBuffer from, ByteBuffer to) {
    int count = Math.min(from.remaining(), to.remaining());
    to.put(from.slice(from.position(), count));
    from.position(from.position() + count);
    return count;
  }

  /** Moves as many bytes as fit into a range of the buffers. */
  static long scatter(ByteBuffer from, ByteBuffer[] to, int offset, int length) {
    Objects.checkFromIndexSize(offset, length, to.length);
    long count = 0;
    for (int i = offset; i < offset + length; i++) {
      count += move(from, to[i]);
    }
    return count;
  }

  /** Returns how many bytes remain in a range of the buffers. */
  static long remaining(ByteBuffer[] buffers, int offset, int length) {
    Objects.checkFromIndexSize(offset, length, buffers.length);
    return Arrays.stream(buffers, offset, offset + length).mapToLong(ByteBuffer::remaining).sum();
  }
}
