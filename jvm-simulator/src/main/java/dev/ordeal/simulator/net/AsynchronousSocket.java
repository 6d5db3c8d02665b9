package dev.ordeal.simulator.net;

import dev.ordeal.simulator.thread.CurrentLoop;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketOption;
import java.nio.ByteBuffer;
import java.nio.channels.AlreadyConnectedException;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.CompletionHandler;
import java.nio.channels.InterruptedByTimeoutException;
import java.nio.channels.NotYetConnectedException;
import java.nio.channels.ReadPendingException;
import java.nio.channels.SelectionKey;
import java.nio.channels.UnresolvedAddressException;
import java.nio.channels.WritePendingException;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** An asynchronous socket channel, built on a non-blocking one. */
final class AsynchronousSocket extends AsynchronousSocketChannel {
  private final AsynchronousGroup group;
  private final SimulatedSocketChannel channel;

  /** The operations in progress, as a set of {@link SelectionKey} bits. */
  private int pending;

  AsynchronousSocket(AsynchronousGroup group, SimulatedSocketChannel channel) {
    super(group.provider());
    this.group = group;
    this.channel = channel;
    group.opened(this);
  }

  private Callable<Void> connecting(SocketAddress remote) {
    if (channel.isConnected()) {
      throw new AlreadyConnectedException();
    }
    if (((InetSocketAddress) remote).isUnresolved()) {
      throw new UnresolvedAddressException();
    }
    return () -> {
      try {
        channel.connect(remote);
        return null;
      } catch (IOException e) {
        close();
        throw e;
      }
    };
  }

  /** Returns a read or a write, which waits until it can move some bytes. */
  private Callable<Long> moving(
      int operation, ByteBuffer[] buffers, int offset, int length, long timeoutNanos) {
    boolean reads = operation == SelectionKey.OP_READ;
    if (isOpen() && !channel.isConnected()) {
      throw new NotYetConnectedException();
    }
    if ((pending & operation) != 0) {
      throw reads ? new ReadPendingException() : new WritePendingException();
    }
    long deadline = timeoutNanos > 0 ? CurrentLoop.get().later(timeoutNanos) : 0;
    Callable<Long> attempt =
        () -> {
          channel.configureBlocking(false);
          return reads
              ? channel.read(buffers, offset, length)
              : channel.write(buffers, offset, length);
        };
    // As in the JDK, what needs no wait is done before the caller can close the channel.
    try {
      long count = attempt.call();
      if (count != 0 || Buffers.remaining(buffers, offset, length) == 0) {
        return () -> count;
      }
    } catch (Exception e) {
      return () -> {
        throw e;
      };
    }
    pending |= operation;
    return () -> {
      try {
        long count;
        while ((count = attempt.call()) == 0) {
          await(deadline);
        }
        return count;
      } catch (ClosedChannelException e) {
        throw new AsynchronousCloseException();
      } finally {
        pending &= ~operation;
      }
    };
  }

  private void await(long deadline) throws IOException {
    if (!channel.waiters().await(deadline)) {
      throw new InterruptedByTimeoutException();
    }
  }

  private Callable<Integer> moving(int operation, ByteBuffer buffer, long timeoutNanos) {
    Callable<Long> moving = moving(operation, new ByteBuffer[] {buffer}, 0, 1, timeoutNanos);
    return () -> moving.call().intValue();
  }

  @Override
  public <A> void connect(
      SocketAddress remote, A attachment, CompletionHandler<Void, ? super A> handler) {
    group.begin(connecting(remote), attachment, handler);
  }

  @Override
  public Future<Void> connect(SocketAddress remote) {
    return group.begin(connecting(remote), this);
  }

  @Override
  public Future<Integer> read(ByteBuffer buffer) {
    return group.begin(moving(SelectionKey.OP_READ, buffer, 0), this);
  }

  @Override
  public <A> void read(
      ByteBuffer buffer,
      long timeout,
      TimeUnit unit,
      A attachment,
      CompletionHandler<Integer, ? super A> handler) {
    group.begin(moving(SelectionKey.OP_READ, buffer, unit.toNanos(timeout)), attachment, handler);
  }

  @Override
  public <A> void read(
      ByteBuffer[] buffers,
      int offset,
      int length,
      long timeout,
      TimeUnit unit,
      A attachment,
      CompletionHandler<Long, ? super A> handler) {
    group.begin(
        moving(SelectionKey.OP_READ, buffers, offset, length, unit.toNanos(timeout)),
        attachment,
        handler);
  }

  @Override
  public Future<Integer> write(ByteBuffer buffer) {
    return group.begin(moving(SelectionKey.OP_WRITE, buffer, 0), this);
  }

  @Override
  public <A> void write(
      ByteBuffer buffer,
      long timeout,
      TimeUnit unit,
      A attachment,
      CompletionHandler<Integer, ? super A> handler) {
    group.begin(moving(SelectionKey.OP_WRITE, buffer, unit.toNanos(timeout)), attachment, handler);
  }

  @Override
  public <A> void write(
      ByteBuffer[] buffers,
      int offset,
      int length,
      long timeout,
      TimeUnit unit,
      A attachment,
      CompletionHandler<Long, ? super A> handler) {
    group.begin(
        moving(SelectionKey.OP_WRITE, buffers, offset, length, unit.toNanos(timeout)),
        attachment,
        handler);
  }

  @Override
  public AsynchronousSocketChannel bind(SocketAddress local) throws IOException {
    channel.bind(local);
    return this;
  }

  @Override
  public AsynchronousSocketChannel shutdownInput() throws IOException {
    channel.shutdownInput();
    return this;
  }

  @Override
  public AsynchronousSocketChannel shutdownOutput() throws IOException {
    channel.shutdownOutput();
    return this;
  }

  @Override
  public SocketAddress getLocalAddress() throws IOException {
    return channel.getLocalAddress();
  }

  @Override
  public SocketAddress getRemoteAddress() throws IOException {
    return channel.getRemoteAddress();
  }

  @Override
  public <T> AsynchronousSocketChannel setOption(SocketOption<T> name, T value) {
    channel.setOption(name, value);
    return this;
  }

  @Override
  public <T> T getOption(SocketOption<T> name) {
    return channel.getOption(name);
  }

  @Override
  public Set<SocketOption<?>> supportedOptions() {
    return channel.supportedOptions();
  }

  @Override
  public boolean isOpen() {
    return channel.isOpen();
  }

  @Override
  public void close() throws IOException {
    channel.close();
    group.closed(this);
  }
}
