package dev.ordeal.simulator.net;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketOption;
import java.nio.ByteBuffer;
import java.nio.channels.AlreadyBoundException;
import java.nio.channels.AlreadyConnectedException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ConnectionPendingException;
import java.nio.channels.NoConnectionPendingException;
import java.nio.channels.NotYetConnectedException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.nio.channels.spi.SelectorProvider;
import java.util.Objects;
import java.util.Set;

/** A connection of {@code java.nio} in the simulated network. */
final class SimulatedSocketChannel extends SocketChannel implements Selectable {
  private static final int MOST_AT_ONCE = 1 << 16;

  private final SocketOptionValues options;
  private final Endpoint endpoint;
  private Binding binding;
  private Socket socket;

  /** Whether {@link #finishConnect} is still to come; the connection may stand already. */
  private boolean pending;

  private boolean isInputShut;
  private boolean isOutputShut;

  SimulatedSocketChannel(SelectorProvider provider, Endpoint endpoint) {
    super(provider);
    this.endpoint = endpoint;
    this.options = endpoint.options();
  }

  boolean isInputShut() {
    return isInputShut;
  }

  boolean isOutputShut() {
    return isOutputShut;
  }

  Endpoint endpoint() {
    return endpoint;
  }

  @Override
  public int readyOperations() {
    int ready = endpoint.readyOperations();
    return pending ? ready & SelectionKey.OP_CONNECT : ready & ~SelectionKey.OP_CONNECT;
  }

  @Override
  public Waiters waiters() {
    return endpoint;
  }

  private void checkOpen() throws ClosedChannelException {
    if (!isOpen()) {
      throw new ClosedChannelException();
    }
  }

  @Override
  public SocketChannel bind(SocketAddress local) throws IOException {
    checkOpen();
    if (pending) {
      throw new ConnectionPendingException();
    }
    if (endpoint.local() != null) {
      throw new AlreadyBoundException();
    }
    binding = HostNetwork.here().bind((InetSocketAddress) local, options);
    endpoint.bind(binding);
    return this;
  }

  @Override
  public boolean connect(SocketAddress remote) throws IOException {
    checkOpen();
    if (isConnected()) {
      throw new AlreadyConnectedException();
    }
    if (pending) {
      throw new ConnectionPendingException();
    }
    InetSocketAddress to = (InetSocketAddress) remote;
    if (to.isUnresolved()) {
      throw new UnresolvedAddressException();
    }
    if (isBlocking()) {
      connect(to, 0);
      return true;
    }
    endpoint.open(to);
    pending = true;
    return false;
  }

  /** Connects in blocking mode, within a time-out; closes the channel if that fails. */
  void connect(InetSocketAddress to, int timeoutMillis) throws IOException {
    try {
      blocking(() -> {
        endpoint.connect(to, timeoutMillis);
        return true;
      });
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  @Override
  public boolean finishConnect() throws IOException {
    checkOpen();
    if (endpoint.remote() == null) {
      throw new NoConnectionPendingException();
    }
    try {
      pending = !(isBlocking() ? blocking(this::awaitConnected) : endpoint.finishConnect());
      return !pending;
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  private boolean awaitConnected() throws IOException {
    while (!endpoint.finishConnect()) {
      endpoint.await(0);
    }
    return true;
  }

  @Override
  public boolean isConnected() {
    return endpoint.isConnected() && !pending;
  }

  @Override
  public boolean isConnectionPending() {
    return pending;
  }

  private void checkConnected() throws ClosedChannelException {
    checkOpen();
    if (!isConnected()) {
      throw new NotYetConnectedException();
    }
  }

  /** An operation that may wait. */
  private interface Operation<T> {
    T run() throws IOException;
  }

  /** Lets an interrupt, or another thread, close the channel while an operation waits. */
  private <T> T blocking(Operation<T> operation) throws IOException {
    boolean done = false;
    begin();
    try {
      T result = operation.run();
      done = true;
      return result;
    } finally {
      end(done);
    }
  }

  @Override
  public int read(ByteBuffer into) throws IOException {
    checkConnected();
    int expected =
        endpoint.available() > 0 ? endpoint.available() : isBlocking() ? MOST_AT_ONCE : 1;
    byte[] data = new byte[Math.min(into.remaining(), expected)];
    int read =
        isBlocking()
            ? blocking(() -> endpoint.read(data, 0, data.length, true, 0))
            : endpoint.read(data, 0, data.length, false, 0);
    if (read > 0) {
      into.put(data, 0, read);
    }
    return read;
  }

  @Override
  public long read(ByteBuffer[] into, int offset, int length) throws IOException {
    Objects.checkFromIndexSize(offset, length, into.length);
    long total = 0;
    for (int i = offset; i < offset + length; i++) {
      // Only the first read may block.
      boolean wait = total == 0;
      if (into[i].hasRemaining() && (wait || endpoint.available() > 0)) {
        int read = read(into[i]);
        if (read < 0) {
          return total == 0 ? -1 : total;
        }
        total += read;
      }
    }
    return total;
  }

  @Override
  public int write(ByteBuffer from) throws IOException {
    checkConnected();
    int total = 0;
    while (from.hasRemaining()) {
      byte[] data = new byte[Math.min(from.remaining(), MOST_AT_ONCE)];
      from.duplicate().get(data);
      int written =
          isBlocking()
              ? blocking(() -> endpoint.write(data, 0, data.length, true))
              : endpoint.write(data, 0, data.length, false);
      from.position(from.position() + written);
      total += written;
      if (written < data.length) {
        break;
      }
    }
    return total;
  }

  @Override
  public long write(ByteBuffer[] from, int offset, int length) throws IOException {
    Objects.checkFromIndexSize(offset, length, from.length);
    checkConnected();
    long total = 0;
    for (int i = offset; i < offset + length; i++) {
      total += write(from[i]);
      if (from[i].hasRemaining()) {
        break;
      }
    }
    return total;
  }

  @Override
  public SocketChannel shutdownInput() throws IOException {
    checkConnected();
    endpoint.shutInput();
    isInputShut = true;
    return this;
  }

  @Override
  public SocketChannel shutdownOutput() throws IOException {
    checkConnected();
    endpoint.shutOutput();
    isOutputShut = true;
    return this;
  }

  @Override
  public SocketAddress getLocalAddress() throws IOException {
    checkOpen();
    return endpoint.local();
  }

  @Override
  public SocketAddress getRemoteAddress() throws IOException {
    checkOpen();
    return endpoint.remote();
  }

  @Override
  public <T> SocketChannel setOption(SocketOption<T> name, T value) {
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
  public Socket socket() {
    if (socket == null) {
      try {
        socket = new SocketOfChannel(this, options);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return socket;
  }

  @Override
  protected void implCloseSelectableChannel() {
    if (binding != null) {
      binding.release();
    }
    endpoint.close(options.resetsAtClose());
  }

  @Override
  protected void implConfigureBlocking(boolean block) {}
}
