package dev.ordeal.simulator.net;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.channels.IllegalBlockingModeException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;

/** The {@link ServerSocket} view of a channel. */
final class ServerSocketOfChannel extends ServerSocket {
  private final SimulatedServerSocketChannel channel;
  private int timeoutMillis;

  ServerSocketOfChannel(SimulatedServerSocketChannel channel, SocketOptionValues options) {
    super(new SimulatedSocket(options));
    this.channel = channel;
  }

  @Override
  public ServerSocketChannel getChannel() {
    return channel;
  }

  @Override
  public void bind(SocketAddress address) throws IOException {
    bind(address, 0);
  }

  @Override
  public void bind(SocketAddress address, int backlog) throws IOException {
    SocketErrors.translated(() -> channel.bind(address, backlog));
  }

  @Override
  public Socket accept() throws IOException {
    SocketChannel accepted = SocketErrors.translated(() -> channel.accept(timeoutMillis));
    if (accepted == null) {
      throw new IllegalBlockingModeException();
    }
    return accepted.socket();
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }

  @Override
  public boolean isClosed() {
    return !channel.isOpen();
  }

  @Override
  public boolean isBound() {
    return channel.getLocalAddress() != null;
  }

  @Override
  public SocketAddress getLocalSocketAddress() {
    return channel.getLocalAddress();
  }

  @Override
  public InetAddress getInetAddress() {
    return isBound() ? ((InetSocketAddress) getLocalSocketAddress()).getAddress() : null;
  }

  @Override
  public int getLocalPort() {
    return isBound() ? ((InetSocketAddress) getLocalSocketAddress()).getPort() : -1;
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
