package dev.ordeal.simulator.linux;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;

/** What was written to a pipe or a Unix domain socket, and was not read yet. */
final class ByteQueue {
  private final Deque<ByteBuffer> writes = new ArrayDeque<>();
  private int size;

  int size() {
    return size;
  }

  boolean isEmpty() {
    return writes.isEmpty();
  }

  void add(byte[] data) {
    writes.add(ByteBuffer.wrap(data));
    size += data.length;
  }

  /** Returns how much is left of the oldest write. */
  int firstLength() {
    return isEmpty() ? 0 : writes.element().remaining();
  }

  /** Returns at most so many bytes, and removes them unless {@code keep} is set. */
  byte[] read(int most, boolean keep) {
    byte[] data = new byte[Math.min(most, size)];
    int done = 0;
    for (Iterator<ByteBuffer> all = writes.iterator(); all.hasNext(); ) {
      ByteBuffer next = keep ? all.next().duplicate() : all.next();
      int count = Math.min(next.remaining(), data.length - done);
      next.get(data, done, count);
      done += count;
      if (!keep && !next.hasRemaining()) {
        all.remove();
      }
      if (done == data.length) {
        break;
      }
    }
    size -= keep ? 0 : done;
    return data;
  }
}
