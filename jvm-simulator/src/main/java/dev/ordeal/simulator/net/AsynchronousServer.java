package dev.ordeal.simulator.net;

import java.io.IOException;
import java.net.SocketAddress;
import java.net.SocketOption;
import java.nio.channels.AcceptPendingException;
import java.nio.channels.AsynchronousServerSocketChannel;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.CompletionHandler;
import java.nio.channels.NotYetBoundException;
import java.nio.channels.spi.SelectorProvider;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;

/** An asynchronous server socket channel, built on a blocking one. */
final class AsynchronousServer extends AsynchronousServerSocketChannel {
  private final AsynchronousGroup group;
  private final SimulatedServerSocketChannel channel =
      new SimulatedServerSocketChannel(SelectorProvider.provider());
  private boolean accepting;

  AsynchronousServer(AsynchronousGroup group) {
    super(group.provider());
    this.group = group;
    group.opened(this);
  }

  private Callable<AsynchronousSocketChannel> accepting() {
    if (channel.getLocalAddress() == null) {
      throw new NotYetBoundException();
    }
    if (accepting) {
      throw new AcceptPendingException();
    }
    accepting = true;
    return () -> {
      try {
        return new AsynchronousSocket(group, (SimulatedSocketChannel) channel.accept());
      } finally {
        accepting = false;
      }
    };
  }

  @Override
  public <A> void accept(
      A attachment, CompletionHandler<AsynchronousSocketChannel, ? super A> handler) {
    group.begin(accepting(), attachment, handler);
  }

  @Override
  public Future<AsynchronousSocketChannel> accept() {
    return group.begin(accepting(), this);
  }

  @Override
  public AsynchronousServerSocketChannel bind(SocketAddress local, int backlog) throws IOException {
    channel.bind(local, backlog);
    return this;
  }

  @Override
  public SocketAddress getLocalAddress() {
    return channel.getLocalAddress();
  }

  @Override
  public <T> AsynchronousServerSocketChannel setOption(SocketOption<T> name, T value) {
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
