package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.net.TcpPort;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.SocketOption;
import java.util.Optional;

/** A socket on the same simulated TCP that Java programs use. */
final class TcpSocket extends LinuxSocket {
  private final TcpPort port;
  private final InetAddresses addresses = new InetAddresses(this);
  private boolean errorReported;

  /** Whether a {@code connect} is still to tell how the attempt has ended. */
  private boolean connectPending;

  TcpSocket(HostKernel kernel, int family, TcpPort port) {
    super(kernel, family, SOCK_STREAM);
    if (family == AF_INET) {
      port.leaveOutIpv6();
    }
    this.port = port;
    port.observe(this::changed);
  }

  @Override
  void bind(Call call, byte[] address) {
    if (port.local().isPresent()) {
      throw Errno.EINVAL.error();
    }
    try {
      port.bind(addresses.own(address));
    } catch (BindException e) {
      throw Errno.EADDRINUSE.error();
    }
  }

  @Override
  void listen(Call call, int backlog) {
    if (port.remote().isPresent()) {
      throw Errno.EINVAL.error();
    }
    try {
      if (port.local().isEmpty()) {
        port.bind(addresses.any(0));
      }
      port.listen(backlog < 0 ? Integer.MAX_VALUE : Math.max(1, backlog));
    } catch (BindException e) {
      throw Errno.EADDRINUSE.error();
    }
  }

  @Override
  boolean listens() {
    return port.listens();
  }

  @Override
  LinuxSocket nextConnection() {
    return new TcpSocket(host, family, port.accept());
  }

  @Override
  void connect(Call call, byte[] address) {
    boolean begins = !connectPending;
    if (begins) {
      begin(addresses.remote(address));
    }
    try {
      awaitEvent(call, POLLOUT, 0);
    } catch (ErrnoException e) {
      throw e.result() == Errno.EAGAIN.result()
          ? (begins ? Errno.EINPROGRESS : Errno.EALREADY).error()
          : e;
    }
    connectPending = false;
    port.finishConnect();
    if (!port.isConnected()) {
      Errno error = takeError().orElse(Errno.ECONNABORTED);
      port.disconnect();
      errorReported = false;
      throw error.error();
    }
  }

  private void begin(InetSocketAddress to) {
    if (port.remote().isPresent() || listens()) {
      throw Errno.EISCONN.error();
    }
    try {
      port.connect(to);
    } catch (IOException e) {
      throw Errno.ENETUNREACH.error();
    }
    connectPending = true;
  }

  boolean isConnecting() {
    return port.remote().isPresent() && !port.isConnected() && port.failure().isEmpty();
  }

  boolean isInputOver() {
    return port.isInputOver();
  }

  @Override
  boolean isConnected() {
    return port.isConnected();
  }

  @Override
  byte[] localAddress() {
    return addresses.ownBytes(port.local());
  }

  @Override
  byte[] peerAddress() {
    return addresses.bytes(port.remote().orElseThrow());
  }

  @Override
  int available() {
    return port.available();
  }

  @Override
  int readiness(Task asking) {
    if (listens()) {
      return port.canAccept() ? POLLIN : 0;
    }
    if (port.remote().isEmpty()) {
      return POLLOUT | POLLHUP;
    }
    return (available() > 0 ? POLLIN : 0)
        | (port.hasRoom() ? POLLOUT : 0)
        | (port.failure().isPresent() && !errorReported ? POLLERR : 0)
        | eventsOfEnds(port.isInputOver(), port.isOutputOver());
  }

  @Override
  Optional<Errno> takeError() {
    port.finishConnect();
    if (errorReported || port.failure().isEmpty()) {
      return Optional.empty();
    }
    errorReported = true;
    return Optional.of(
        switch (port.failure().get()) {
          case REFUSED -> Errno.ECONNREFUSED;
          case TIMED_OUT -> Errno.ETIMEDOUT;
          case NO_ROUTE -> Errno.EHOSTUNREACH;
          case RESET -> Errno.ECONNRESET;
          case CLOSED_BY_PEER -> Errno.EPIPE;
        });
  }

  @Override
  Message take(int most, boolean keep) {
    if (port.remote().isEmpty()) {
      throw Errno.ENOTCONN.error();
    }
    if (available() == 0) {
      Optional<Errno> error = takeError().filter(each -> each != Errno.EPIPE);
      if (error.isPresent()) {
        throw error.get().error();
      }
      return new Message(new byte[0], NO_ADDRESS);
    }
    try {
      return new Message(keep ? port.peek(most) : port.read(most), NO_ADDRESS);
    } catch (IOException e) {
      throw Errno.EBADF.error(); // Another thread has closed it.
    }
  }

  @Override
  int put(Call call, Message message) {
    try {
      if (port.isConnected() && !port.isOutputOver()) {
        return port.write(message.data());
      }
    } catch (IOException e) {
      // A fault at the event of this write has broken the connection.
    }
    throw takeError().orElse(Errno.EPIPE).error();
  }

  @Override
  void shutDown(boolean input, boolean output) {
    if (!isConnected() && !listens()) {
      throw Errno.ENOTCONN.error();
    }
    if (input) {
      port.shutInput();
    }
    if (output) {
      port.shutOutput();
    }
  }

  @Override
  <T> void apply(SocketOption<T> option, T value) {
    port.set(option, value);
  }

  @Override
  void closed() {
    port.close();
  }

  void setUserTimeout(int millis) {
    port.setUserTimeout(millis * 1_000_000L);
  }
}
