package dev.ordeal.simulator.net;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.nio.channels.SocketChannel;

/** The {@link Socket} view of a channel. */
final class SocketOfChannel extends Socket {
  private final SimulatedSocketChannel channel;
  private final Endpoint endpoint;
  private int timeoutMillis;

  SocketOfChannel(SimulatedSocketChannel channel, SocketOptionValues options) throws IOException {
    super(new SimulatedSocket(options));
    this.channel = channel;
    this.endpoint = channel.endpoint();
  }

  @Override
  public SocketChannel getChannel() {
    return channel;
  }

  @Override
  public void bind(SocketAddress local) throws IOException {
    SocketErrors.translated(() -> channel.bind(local));
  }

  @Override
  public void connect(SocketAddress to) throws IOException {
    connect(to, 0);
  }

  @Override
  public void connect(SocketAddress to, int timeout) throws IOException {
    if (isClosed() || isConnected()) {
      throw new SocketException(isClosed() ? "Socket is closed" : "Already connected");
    }
    channel.connect((InetSocketAddress) to, timeout);
  }

  @Override
  public InputStream getInputStream() throws IOException {
    checkStream("input", isInputShutdown());
    return new InputStream() {
      @Override
      public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 255;
      }

      @Override
      public int read(byte[] into, int from, int length) throws IOException {
        return endpoint.read(into, from, length, true, timeoutMillis);
      }

      @Override
      public int available() {
        return endpoint.available();
      }

      @Override
      public void close() throws IOException {
        channel.close();
      }
    };
  }

  @Override
  public OutputStream getOutputStream() throws IOException {
    checkStream("output", isOutputShutdown());
    return new OutputStream() {
      @Override
      public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
      }

      @Override
      public void write(byte[] data, int from, int length) throws IOException {
        endpoint.write(data, from, length, true);
      }

      @Override
      public void close() throws IOException {
        channel.close();
      }
    };
  }

  @Override
  public synchronized void close() throws IOException {
    channel.close();
  }

  @Override
  public void shutdownInput() throws IOException {
    SocketErrors.translated(channel::shutdownInput);
  }

  @Override
  public void shutdownOutput() throws IOException {
    SocketErrors.translated(channel::shutdownOutput);
  }

  private void checkStream(String direction, boolean isShut) throws SocketException {
    if (isClosed() || !isConnected()) {
      throw new SocketException(isClosed() ? "Socket is closed" : "Socket is not connected");
    }
    if (isShut) {
      throw new SocketException("Socket " + direction + " is shutdown");
    }
  }

  @Override
  public boolean isInputShutdown() {
    return channel.isInputShut();
  }

  @Override
  public boolean isOutputShutdown() {
    return channel.isOutputShut();
  }

  @Override
  public boolean isConnected() {
    return channel.isConnected();
  }

  @Override
  public boolean isClosed() {
    return !channel.isOpen();
  }

  @Override
  public boolean isBound() {
    return endpoint.local() != null;
  }

  @Override
  public InetAddress getInetAddress() {
    return endpoint.remote() == null ? null : endpoint.remote().getAddress();
  }

  @Override
  public int getPort() {
    return endpoint.remote() == null ? 0 : endpoint.remote().getPort();
  }

  @Override
  public SocketAddress getRemoteSocketAddress() {
    return endpoint.remote();
  }

  @Override
  public InetAddress getLocalAddress() {
    return (isBound() ? endpoint.local() : new InetSocketAddress(0)).getAddress();
  }

  @Override
  public int getLocalPort() {
    return endpoint.local() == null ? -1 : endpoint.local().getPort();
  }

  @Override
  public SocketAddress getLocalSocketAddress() {
    return endpoint.local();
  }

  @Override
  public synchronized void setSoTimeout(int timeout) {
    timeoutMillis = timeout;
  }

  @Override
  public synchronized int getSoTimeout() {
    return timeoutMillis;
  }
}
