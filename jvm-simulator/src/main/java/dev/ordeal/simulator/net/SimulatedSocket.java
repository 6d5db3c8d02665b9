package dev.ordeal.simulator.net;

import dev.ordeal.simulator.thread.CurrentLoop;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketImpl;
import java.net.SocketOption;
import java.net.SocketOptions;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.util.Set;

/** A socket of {@code java.net} in the simulated network. */
public final class SimulatedSocket extends SocketImpl {
  private SocketOptionValues options;
  private int timeoutMillis;
  private boolean urgentInline;
  private Endpoint endpoint;
  private Listener listener;
  private Binding binding;
  private boolean closed;

  /** Creates a socket that is neither bound nor connected. */
  public SimulatedSocket() {
    this(new SocketOptionValues());
  }

  SimulatedSocket(SocketOptionValues options) {
    this.options = options;
  }

  @Override
  protected void create(boolean stream) {
    if (!stream) {
      throw new UnsupportedOperationException("a Socket cannot carry UDP");
    }
  }

  @Override
  protected void bind(InetAddress host, int port) throws IOException {
    binding = HostNetwork.here().bind(new InetSocketAddress(host, port), options);
    localport = binding.address().getPort();
  }

  @Override
  protected void listen(int backlog) throws IOException {
    listener = HostNetwork.here().listen(binding, backlog);
    // For a server, this is its own address.
    address = binding.address().getAddress();
  }

  @Override
  protected void connect(String host, int port) throws IOException {
    connect(new InetSocketAddress(host, port), 0);
  }

  @Override
  protected void connect(InetAddress address, int port) throws IOException {
    connect(new InetSocketAddress(address, port), 0);
  }

  @Override
  protected void connect(SocketAddress to, int timeoutMillis) throws IOException {
    if (closed) {
      throw new SocketException("Socket closed");
    }
    endpoint = new Endpoint(options);
    if (binding != null) {
      endpoint.bind(binding);
    }
    endpoint.connect((InetSocketAddress) to, timeoutMillis);
    showAddresses();
  }

  private void showAddresses() {
    address = endpoint.remote().getAddress();
    port = endpoint.remote().getPort();
    localport = endpoint.local().getPort();
  }

  @Override
  protected void accept(SocketImpl accepted) throws IOException {
    int timeout = timeoutMillis;
    long deadline = timeout > 0 ? CurrentLoop.get().now() + timeout * 1_000_000L : 0;
    while (!listener.hasNext()) {
      if (listener.isClosed()) {
        throw new SocketException("Socket closed");
      }
      if (!listener.await(deadline)) {
        throw new SocketTimeoutException("Accept timed out");
      }
    }
    SimulatedSocket socket = (SimulatedSocket) accepted;
    socket.endpoint = listener.next();
    socket.options = socket.endpoint.options();
    socket.showAddresses();
  }

  private Endpoint connected() throws SocketException {
    if (closed) {
      throw new SocketException("Socket closed");
    }
    if (endpoint == null) {
      throw new SocketException("Socket is not connected");
    }
    return endpoint;
  }

  @Override
  protected InputStream getInputStream() {
    return new InputStream() {
      @Override
      public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 255;
      }

      @Override
      public int read(byte[] into, int from, int length) throws IOException {
        return connected().read(into, from, length, true, timeoutMillis);
      }

      @Override
      public int available() {
        return SimulatedSocket.this.available();
      }

      @Override
      public void close() {
        SimulatedSocket.this.close();
      }
    };
  }

  @Override
  protected OutputStream getOutputStream() {
    return new OutputStream() {
      @Override
      public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
      }

      @Override
      public void write(byte[] data, int from, int length) throws IOException {
        connected().write(data, from, length, true);
      }

      @Override
      public void close() {
        SimulatedSocket.this.close();
      }
    };
  }

  @Override
  protected int available() {
    return endpoint == null ? 0 : endpoint.available();
  }

  @Override
  protected void close() {
    closed = true;
    if (endpoint != null) {
      endpoint.close(options.resetsAtClose());
    }
    if (listener != null) {
      listener.close();
    }
    if (binding != null) {
      binding.release();
    }
  }

  @Override
  protected void shutdownInput() throws IOException {
    connected().shutInput();
  }

  @Override
  protected void shutdownOutput() throws IOException {
    connected().shutOutput();
  }

  @Override
  protected void sendUrgentData(int data) {
    throw new UnsupportedOperationException("the simulated network has no urgent data");
  }

  @Override
  protected <T> void setOption(SocketOption<T> name, T value) {
    options.set(name, value);
  }

  @Override
  public void setOption(int option, Object value) {
    if (option == SocketOptions.SO_TIMEOUT) {
      timeoutMillis = (Integer) value;
    } else if (option == SocketOptions.SO_OOBINLINE) {
      urgentInline = (Boolean) value;
    } else {
      // Lingering is turned off by false.
      set(
          named(option),
          option == SocketOptions.SO_LINGER && value instanceof Boolean ? -1 : value);
    }
  }

  private <T> void set(SocketOption<T> name, Object value) {
    options.set(name, name.type().cast(value));
  }

  @Override
  protected <T> T getOption(SocketOption<T> name) {
    return options.get(name);
  }

  @Override
  public Object getOption(int option) {
    return switch (option) {
      case SocketOptions.SO_BINDADDR -> localAddress();
      case SocketOptions.SO_TIMEOUT -> timeoutMillis;
      case SocketOptions.SO_OOBINLINE -> urgentInline;
      default -> options.get(named(option));
    };
  }

  private InetAddress localAddress() {
    if (endpoint != null && endpoint.local() != null) {
      return endpoint.local().getAddress();
    }
    return binding == null ? null : binding.address().getAddress();
  }

  @Override
  protected Set<SocketOption<?>> supportedOptions() {
    return SocketOptionValues.SUPPORTED;
  }

  private static SocketOption<?> named(int option) {
    return switch (option) {
      case SocketOptions.SO_RCVBUF -> StandardSocketOptions.SO_RCVBUF;
      case SocketOptions.SO_SNDBUF -> StandardSocketOptions.SO_SNDBUF;
      case SocketOptions.SO_REUSEADDR -> StandardSocketOptions.SO_REUSEADDR;
      case SocketOptions.SO_REUSEPORT -> StandardSocketOptions.SO_REUSEPORT;
      case SocketOptions.SO_KEEPALIVE -> StandardSocketOptions.SO_KEEPALIVE;
      case SocketOptions.SO_LINGER -> StandardSocketOptions.SO_LINGER;
      case SocketOptions.TCP_NODELAY -> StandardSocketOptions.TCP_NODELAY;
      case SocketOptions.IP_TOS -> StandardSocketOptions.IP_TOS;
      default -> throw new UnsupportedOperationException("socket option " + option);
    };
  }
}
