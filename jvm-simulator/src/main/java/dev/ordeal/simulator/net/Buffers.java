package dev.ordeal.simulator.net;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;

/** Copies between buffers, for channels that read into several or write from several at once. */
final class Buffers {
  private Buffers() {}

  /** Moves as much as fits; returns how much that was. */
  static int move(ByteBuffer from, ByteBuffer to) {
    int count = Math.min(from.remaining(), to.remaining());
    to.put(from.slice(from.position(), count));
    from.position(from.position() + count);
    return count;
  }

  /** Moves as much as fits into some of these buffers. */
  static long scatter(ByteBuffer from, ByteBuffer[] to, int offset, int length) {
    Objects.checkFromIndexSize(offset, length, to.length);
    long count = 0;
    for (int i = offset; i < offset + length; i++) {
      count += move(from, to[i]);
    }
    return count;
  }

  /** Returns how much is left in some of these buffers. */
  static long remaining(ByteBuffer[] buffers, int offset, int length) {
    Objects.checkFromIndexSize(offset, length, buffers.length);
    return Arrays.stream(buffers, offset, offset + length).mapToLong(ByteBuffer::remaining).sum();
  }
}
