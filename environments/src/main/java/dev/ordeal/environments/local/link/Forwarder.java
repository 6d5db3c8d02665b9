package dev.ordeal.environments.local.link;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Forwards the data of one connection in one direction. Holds it while the direction is cut, or
 * until its delay is over.
 *
 * <p>It keeps reading until its buffer is full. Then the sender's buffers fill, and the sender has
 * to wait.
 */
final class Forwarder {
  /**
   * Large enough for a second of a consensus protocol, small enough for hundreds of connections.
   */
  private static final int BUFFER_BYTES = 64 * 1024;

  /** Bytes that were read together, and their arrival time. */
  private record Chunk(int bytes, long dueNanos) {}

  private final SocketChannel source;
  private final SocketChannel sink;
  private final DirectionState state;
  private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
  private final Deque<Chunk> chunks = new ArrayDeque<>();

  /** Data never overtakes earlier data, so no chunk is due before this. */
  private long lastDueNanos;

  private boolean sourceEnded;
  private boolean endForwarded;

  Forwarder(SocketChannel source, SocketChannel sink, DirectionState state, long nowNanos) {
    this.source = source;
    this.sink = sink;
    this.state = state;
    this.lastDueNanos = nowNanos;
  }

  DirectionState state() {
    return state;
  }

  SocketChannel source() {
    return source;
  }

  boolean wantsToPull() {
    return !sourceEnded && buffer.hasRemaining();
  }

  boolean wantsToPush(long nowNanos) {
    return !state.isCut() && ready(nowNanos) > 0;
  }

  /** Returns whether the receiver has been told that the stream ended. */
  boolean done() {
    return endForwarded;
  }

  /** Returns the arrival time of the last chunk. */
  long lastDueNanos() {
    return lastDueNanos;
  }

  /** Returns when the next chunk is due, or the maximum if waiting does not help. */
  long nextDueNanos(long nowNanos) {
    if (state.isCut() || endForwarded) {
      return Long.MAX_VALUE;
    }
    Chunk first = chunks.peekFirst();
    if (first == null) {
      return sourceEnded ? lastDueNanos : Long.MAX_VALUE;
    }
    // A chunk that is due and still here waits for the receiver, not for a timer.
    return first.dueNanos() - nowNanos <= 0 ? Long.MAX_VALUE : first.dueNanos();
  }

  /** Reads from the sender; an exception means that the sender's side was reset. */
  void pull(long nowNanos) throws IOException {
    if (!wantsToPull()) {
      return;
    }
    int from = buffer.position();
    int read = source.read(buffer);
    if (read == 0) {
      return;
    }
    long due = state.due(nowNanos);
    lastDueNanos = due - lastDueNanos > 0 ? due : lastDueNanos;
    if (read < 0) {
      sourceEnded = true;
    } else {
      state.take(buffer, from, read);
      chunks.addLast(new Chunk(read, lastDueNanos));
    }
  }

  /** Writes due chunks to the receiver; an exception means that the receiver's side was reset. */
  void push(long nowNanos) throws IOException {
    if (state.isCut()) {
      return;
    }
    int ready = ready(nowNanos);
    if (ready > 0) {
      buffer.flip();
      int all = buffer.limit();
      buffer.limit(ready);
      try {
        int written = sink.write(buffer);
        state.countDelivered(written);
        removeWritten(written);
      } finally {
        buffer.limit(all);
        buffer.compact();
      }
    }
    if (sourceEnded && !endForwarded && chunks.isEmpty() && lastDueNanos - nowNanos <= 0) {
      sink.shutdownOutput();
      endForwarded = true;
    }
  }

  private int ready(long nowNanos) {
    int ready = 0;
    for (Chunk chunk : chunks) {
      if (chunk.dueNanos() - nowNanos > 0) {
        break;
      }
      ready += chunk.bytes();
    }
    return ready;
  }

  private void removeWritten(int bytes) {
    int left = bytes;
    while (left > 0) {
      Chunk first = chunks.removeFirst();
      if (first.bytes() > left) {
        chunks.addFirst(new Chunk(first.bytes() - left, first.dueNanos()));
      }
      left -= Math.min(left, first.bytes());
    }
  }

  /** Discards held data, because the connection is closed. */
  void discard() {
    state.countDiscarded(buffer.position());
    buffer.clear();
    chunks.clear();
  }
}
