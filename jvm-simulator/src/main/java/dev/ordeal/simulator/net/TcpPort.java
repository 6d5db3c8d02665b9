package dev.ordeal.simulator.net;

import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.SocketOption;
import java.nio.channels.SelectionKey;
import java.util.Optional;

/**
 * A TCP socket of the running process, for Linux programs. It never waits, and tells an observer of
 * each change.
 */
public final class TcpPort {
  /** Why a connection is over. */
  public enum Failure {
    REFUSED,
    TIMED_OUT,
    RESET,
    /** The peer has closed it in order, and has answered later data with a reset. */
    CLOSED_BY_PEER,
    NO_ROUTE
  }

  private final HostNetwork host = HostNetwork.here();
  private Endpoint endpoint;
  private Runnable observer = () -> {};
  private Binding binding;
  private Listener listener;

  /** Unlike a Java program, a Linux program still reads what has arrived. */
  private boolean inputShut;

  /** Creates a socket that is neither bound nor connected. */
  public TcpPort() {
    this(new Endpoint());
  }

  private TcpPort(Endpoint endpoint) {
    this.endpoint = endpoint;
  }

  /** Sets what runs at each change. */
  public void observe(Runnable newObserver) {
    observer = newObserver;
    endpoint.observe(observer);
  }

  /** Sets an option, unless it is one of UDP. */
  public <T> void set(SocketOption<T> option, T value) {
    if (SocketOptionValues.SUPPORTED.contains(option)) {
      endpoint.options().set(option, value);
    }
  }

  /** Sets {@code TCP_USER_TIMEOUT}; zero turns it off. */
  public void setUserTimeout(long nanos) {
    endpoint.options().setUserTimeout(nanos);
  }

  /** Keeps the wildcard address from standing for {@code ::1} too. */
  public void leaveOutIpv6() {
    endpoint.options().leaveOutIpv6();
  }

  /** Returns its address; empty unless it is bound or connected. */
  public Optional<InetSocketAddress> local() {
    return Optional.ofNullable(endpoint.local());
  }

  /** Returns the address to which it has begun to connect. */
  public Optional<InetSocketAddress> remote() {
    return Optional.ofNullable(endpoint.remote());
  }

  /** Gives it an address that no other socket holds, unless their options let both share it. */
  public void bind(InetSocketAddress address) throws BindException {
    binding = host.bind(address, endpoint.options());
    endpoint.bind(binding);
  }

  /** Lets a bound socket accept connections. */
  public void listen(int backlog) throws BindException {
    if (listener == null) {
      listener = host.listen(binding, backlog);
      listener.observe(observer);
    }
  }

  /** Returns whether it accepts connections. */
  public boolean listens() {
    return listener != null && !listener.isClosed();
  }

  /** Returns whether a connection waits to be accepted. */
  public boolean canAccept() {
    return listens() && listener.hasNext();
  }

  /** Returns that connection. */
  public TcpPort accept() {
    return new TcpPort(listener.next());
  }

  /** Begins to connect; fails if no host has the address. */
  public void connect(InetSocketAddress to) throws IOException {
    endpoint.open(to);
  }

  /** Forgets an attempt to connect that has failed, so that another can follow. */
  public void disconnect() {
    endpoint.close(false);
    endpoint = new Endpoint(endpoint.options().copy());
    endpoint.observe(observer);
    if (binding != null) {
      endpoint.bind(binding);
    }
  }

  /**
   * Tells that the program learns of its connection, if that stands. The first time is an event.
   */
  public void finishConnect() {
    try {
      if (isConnected()) {
        endpoint.finishConnect();
      }
    } catch (IOException e) {
      // Another thread has closed it.
    }
  }

  /** Returns whether the connection stands. */
  public boolean isConnected() {
    return endpoint.isConnected() && failure().isEmpty();
  }

  /** Returns why the connection has broken or never stood. */
  public Optional<Failure> failure() {
    return endpoint.failure();
  }

  /** Returns how many bytes wait to be read. */
  public int available() {
    return endpoint.available();
  }

  /** Returns whether no more bytes will arrive. */
  public boolean isInputOver() {
    return inputShut || endpoint.isInputOver() || failure().isPresent();
  }

  /** Returns whether nothing can be written any more. */
  public boolean isOutputOver() {
    return endpoint.isOutputOver() || failure().isPresent();
  }

  /** Returns whether a write would take something. */
  public boolean hasRoom() {
    return (endpoint.readyOperations() & SelectionKey.OP_WRITE) != 0;
  }

  /** Returns at most so many of the available bytes, and keeps them. */
  public byte[] peek(int most) {
    return endpoint.peek(most);
  }

  /** Takes at most so many of the available bytes. */
  public byte[] read(int most) throws IOException {
    byte[] data = new byte[Math.min(most, available())];
    return endpoint.read(data, 0, data.length, false, 0) < 0 ? new byte[0] : data;
  }

  /** Writes what fits into the window; returns how much that was. */
  public int write(byte[] data) throws IOException {
    endpoint.finishConnect();
    return endpoint.write(data, 0, data.length, false);
  }

  /** Stops reading, or accepting. */
  public void shutInput() {
    if (listens()) {
      listener.close();
    } else {
      inputShut = true;
      observer.run();
    }
  }

  /** Tells the peer that nothing more follows. */
  public void shutOutput() {
    endpoint.shutOutput();
    observer.run();
  }

  /** Closes it. */
  public void close() {
    if (listens()) {
      listener.close();
    }
    if (binding != null) {
      binding.release();
    }
    endpoint.close(endpoint.options().resetsAtClose());
  }
}
