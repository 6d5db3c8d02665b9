package dev.ordeal.simulator.net;

import dev.ordeal.simulator.thread.Preemption;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channel;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.Pipe;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.spi.SelectorProvider;
import java.util.Objects;

/** A pipe within a process, on which a simulated selector can wait. */
final class SimulatedPipe extends Pipe {
  /** The capacity of a Linux pipe. */
  private static final int BYTES = 1 << 16;

  /** Holds the unread bytes, from index 0 up to its position. */
  private final ByteBuffer buffer = ByteBuffer.allocate(BYTES);

  private final Waiters waiters = new Waiters();
  private final Source source;
  private final Sink sink;

  SimulatedPipe(SelectorProvider provider) {
    source = new Source(provider);
    sink = new Sink(provider);
  }

  @Override
  public SourceChannel source() {
    return source;
  }

  @Override
  public SinkChannel sink() {
    return sink;
  }

  private <C extends SelectableChannel & Selectable> void awaitReady(C channel) throws IOException {
    while (channel.isBlocking() && channel.isOpen() && channel.readyOperations() == 0) {
      waiters.await(0);
    }
  }

  private static void checkOpen(Channel channel) throws ClosedChannelException {
    Preemption.call();
    if (!channel.isOpen()) {
      throw new ClosedChannelException();
    }
  }

  private final class Source extends SourceChannel implements Selectable {
    Source(SelectorProvider provider) {
      super(provider);
    }

    @Override
    public int readyOperations() {
      return buffer.position() > 0 || !sink.isOpen() ? SelectionKey.OP_READ : 0;
    }

    @Override
    public Waiters waiters() {
      return waiters;
    }

    @Override
    public long read(ByteBuffer[] into, int offset, int length) throws IOException {
      checkOpen(this);
      if (Buffers.remaining(into, offset, length) == 0) {
        return 0;
      }
      begin();
      try {
        awaitReady(this);
      } finally {
        end(isOpen());
      }
      if (buffer.position() == 0) {
        return sink.isOpen() ? 0 : -1;
      }
      long count = Buffers.scatter(buffer.flip(), into, offset, length);
      buffer.compact();
      waiters.changed();
      return count;
    }

    @Override
    public long read(ByteBuffer[] into) throws IOException {
      return read(into, 0, into.length);
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
      return (int) read(new ByteBuffer[] {into});
    }

    @Override
    protected void implCloseSelectableChannel() {
      waiters.changed();
    }

    @Override
    protected void implConfigureBlocking(boolean block) {}
  }

  private final class Sink extends SinkChannel implements Selectable {
    Sink(SelectorProvider provider) {
      super(provider);
    }

    @Override
    public int readyOperations() {
      return buffer.hasRemaining() || !source.isOpen() ? SelectionKey.OP_WRITE : 0;
    }

    @Override
    public Waiters waiters() {
      return waiters;
    }

    @Override
    public int write(ByteBuffer from) throws IOException {
      checkOpen(this);
      int count = 0;
      do {
        begin();
        try {
          awaitReady(this);
        } finally {
          end(isOpen());
        }
        if (!source.isOpen()) {
          throw new IOException("Broken pipe");
        }
        count += Buffers.move(from, buffer);
        waiters.changed();
      } while (isBlocking() && from.hasRemaining());
      return count;
    }

    @Override
    public long write(ByteBuffer[] from, int offset, int length) throws IOException {
      Objects.checkFromIndexSize(offset, length, from.length);
      long count = 0;
      for (int i = offset; i < offset + length; i++) {
        count += from[i].hasRemaining() ? write(from[i]) : 0;
      }
      return count;
    }

    @Override
    public long write(ByteBuffer[] from) throws IOException {
      return write(from, 0, from.length);
    }

    @Override
    protected void implCloseSelectableChannel() {
      waiters.changed();
    }

    @Override
    protected void implConfigureBlocking(boolean block) {}
  }
}
