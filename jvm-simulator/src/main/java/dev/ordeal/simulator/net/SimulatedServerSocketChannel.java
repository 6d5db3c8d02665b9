package dev.ordeal.simulator.net;

import dev.ordeal.simulator.thread.CurrentLoop;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.net.SocketOption;
import java.net.SocketTimeoutException;
import java.nio.channels.AlreadyBoundException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.NotYetBoundException;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.SelectorProvider;
import java.util.Set;

/** A channel that accepts connections in the simulated network. */
final class SimulatedServerSocketChannel extends ServerSocketChannel implements Selectable {
  private final SocketOptionValues options = SocketOptionValues.ofJavaServer();
  private final Waiters beforeBinding = new Waiters();
  private Listener listener;
  private ServerSocket socket;

  SimulatedServerSocketChannel(SelectorProvider provider) {
    super(provider);
  }

  @Override
  public int readyOperations() {
    return listener != null && listener.hasNext() ? SelectionKey.OP_ACCEPT : 0;
  }

  @Override
  public Waiters waiters() {
    return listener == null ? beforeBinding : listener;
  }

  @Override
  public ServerSocketChannel bind(SocketAddress address, int backlog) throws IOException {
    if (!isOpen()) {
      throw new ClosedChannelException();
    }
    if (listener != null) {
      throw new AlreadyBoundException();
    }
    HostNetwork host = HostNetwork.here();
    listener = host.listen(host.bind((InetSocketAddress) address, options), backlog);
    beforeBinding.moveTo(listener);
    return this;
  }

  @Override
  public SocketChannel accept() throws IOException {
    return accept(0);
  }

  /** Accepts a connection within a time-out; 0 for none. */
  SocketChannel accept(int timeoutMillis) throws IOException {
    if (!isOpen()) {
      throw new ClosedChannelException();
    }
    if (listener == null) {
      throw new NotYetBoundException();
    }
    if (isBlocking()) {
      awaitNext(timeoutMillis);
    }
    Endpoint next = listener.next();
    return next == null ? null : new SimulatedSocketChannel(provider(), next);
  }

  /** Waits for a connection; an interrupt, or another thread, may close the channel meanwhile. */
  private void awaitNext(int timeoutMillis) throws IOException {
    long deadline = timeoutMillis == 0 ? 0 : CurrentLoop.get().later(timeoutMillis * 1_000_000L);
    begin();
    try {
      while (!listener.hasNext() && !listener.isClosed()) {
        if (!listener.await(deadline)) {
          throw new SocketTimeoutException("Accept timed out");
        }
      }
    } finally {
      end(listener.hasNext());
    }
  }

  @Override
  public SocketAddress getLocalAddress() {
    return listener == null ? null : listener.address();
  }

  @Override
  public <T> ServerSocketChannel setOption(SocketOption<T> name, T value) {
    options.set(name, value);
    return this;
  }

  @Override
  public <T> T getOption(SocketOption<T> name) {
    return options.get(name);
  }

  @Override
  public Set<SocketOption<?>> supportedOptions() {
    return SocketOptionValues.SUPPORTED;
  }

  @Override
  public ServerSocket socket() {
    if (socket == null) {
      socket = new ServerSocketOfChannel(this, options);
    }
    return socket;
  }

  @Override
  protected void implCloseSelectableChannel() {
    if (listener != null) {
      listener.close();
    }
  }

  @Override
  protected void implConfigureBlocking(boolean block) {}
}
