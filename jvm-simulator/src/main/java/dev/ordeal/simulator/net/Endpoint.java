package dev.ordeal.simulator.net;

import dev.ordeal.simulator.event.ProgramEvent;
import dev.ordeal.simulator.thread.Awaited;
import dev.ordeal.simulator.thread.CurrentLoop;
import dev.ordeal.simulator.thread.Events;
import dev.ordeal.simulator.thread.Preemption;
import dev.ordeal.simulator.thread.ThreadLoop;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.channels.NotYetConnectedException;
import java.nio.channels.SelectionKey;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Optional;

/** One side of a TCP connection. All calls come from the one running thread, so it has no locks. */
final class Endpoint extends Waiters implements Awaited {
  private enum State {
    NEW,
    CONNECTING,
    CONNECTED,
    REFUSED
  }

  /** How often TCP asks whether a full window has opened. */
  private static final long PROBE_NANOS = 1_000_000_000L;

  /** After this time Linux gives up to connect. */
  private static final long CONNECT_NANOS = 127_000_000_000L;

  private HostNetwork host;
  private HostNetwork remoteHost;
  private InetSocketAddress local;
  private InetSocketAddress remote;
  private Endpoint peer;
  private State state = State.NEW;

  /** Received data that was not read yet; the first array is read up to an offset. */
  private final Deque<byte[]> received = new ArrayDeque<>();

  private int offset;
  private int available;

  /** Bytes on their way to the peer, or not read there. */
  private int unread;

  /** When the last packet arrives, because TCP keeps the order. */
  private long lastArrival;

  /** Whether the program has begun to connect, and does not know yet that it is connected. */
  private boolean unfinished;

  /** The threads within a write that may block, and whether one of them has its turn. */
  private int writers;

  private boolean writing;
  private boolean probing;
  private boolean ended;
  private boolean reset;
  private boolean closed;
  private boolean vanished;
  private boolean outputShut;
  private boolean inputShut;

  @Override
  public Optional<String> awaitedHost() {
    return Optional.ofNullable(remoteHost).map(HostNetwork::name);
  }

  InetSocketAddress local() {
    return local;
  }

  InetSocketAddress remote() {
    return remote;
  }

  int available() {
    return available;
  }

  boolean isConnected() {
    return state == State.CONNECTED;
  }

  boolean isConnectedTo(HostNetwork other) {
    return remoteHost == other;
  }

  void bind(InetSocketAddress address) {
    HostNetwork here = HostNetwork.here();
    InetAddress at = address == null ? null : address.getAddress();
    int port = address == null || address.getPort() == 0 ? here.freePort() : address.getPort();
    boolean any = at == null || at.isAnyLocalAddress();
    local = new InetSocketAddress(any ? here.address() : at, port);
  }

  // ---- connecting

  /** Begins to connect, without waiting. */
  void open(InetSocketAddress to) throws IOException {
    host = HostNetwork.here();
    if (to.isUnresolved()) {
      throw new UnknownHostException(to.getHostString());
    }
    remoteHost = host.find(to.getAddress());
    if (remoteHost == null) {
      throw new NoRouteToHostException(
          "No route to host: the simulated network has no " + to.getAddress().getHostAddress());
    }
    Events.before(ProgramEvent.Kind.CONNECT, remoteHost.name());
    if (local == null) {
      local = new InetSocketAddress(host.addressTowards(to.getAddress()), host.freePort());
    }
    remote =
        to.getAddress().isLoopbackAddress()
            ? to
            : new InetSocketAddress(remoteHost.address(), to.getPort());
    state = State.CONNECTING;
    unfinished = true;
    host.opened(this);
    lastArrival = host.to(remoteHost).connect(this::arrive);
  }

  /** Runs at the other host when the request to connect arrives. */
  private void arrive() {
    Listener listener = remoteHost.listener(remote.getPort());
    if (listener == null || !listener.isAt(remote.getAddress())) {
      remoteHost.to(host).send(0, this::refused);
      return;
    }
    Endpoint other = new Endpoint();
    other.host = remoteHost;
    other.remoteHost = host;
    other.local = remote;
    other.remote = local;
    other.peer = this;
    other.state = State.CONNECTED;
    remoteHost.opened(other);
    other.send(() -> accepted(other));
    listener.connected(other);
  }

  private void refused() {
    state = State.REFUSED;
    changed();
  }

  private void accepted(Endpoint other) {
    peer = other;
    if (closed) {
      other.wasReset();
      return;
    }
    state = State.CONNECTED;
    changed();
  }

  /**
   * Connects and waits for the answer.
   *
   * @param timeoutMillis 0 for as long as Linux tries
   */
  void connect(InetSocketAddress to, long timeoutMillis) throws IOException {
    open(to);
    long limit = timeoutMillis > 0 ? timeoutMillis * 1_000_000 : CONNECT_NANOS;
    long deadline = CurrentLoop.get().now() + limit;
    while (state == State.CONNECTING && !closed) {
      if (!await(deadline)) {
        close(false);
        if (timeoutMillis > 0) {
          throw new SocketTimeoutException("Connect timed out");
        }
        throw new ConnectException("Connection timed out");
      }
    }
    finishConnect();
  }

  /** Returns whether the connection stands. */
  boolean finishConnect() throws IOException {
    if (closed) {
      throw new SocketException("Socket closed");
    }
    if (state == State.REFUSED) {
      close(false);
      throw new ConnectException("Connection refused");
    }
    if (state == State.CONNECTED && unfinished) {
      unfinished = false;
      Events.after(ProgramEvent.Kind.CONNECT, remoteHost.name());
    }
    return state == State.CONNECTED;
  }

  // ---- data

  /**
   * Reads what has arrived.
   *
   * @param timeoutMillis 0 for none
   * @return the number of bytes; -1 at the end; 0 if nothing is there and it must not block
   */
  int read(byte[] into, int from, int length, boolean block, long timeoutMillis)
      throws IOException {
    Preemption.call();
    long deadline = timeoutMillis > 0 ? CurrentLoop.get().now() + timeoutMillis * 1_000_000 : 0;
    while (true) {
      if (closed) {
        throw new SocketException("Socket closed");
      }
      if (inputShut) {
        return -1;
      }
      if (available > 0 || length == 0) {
        break;
      }
      if (reset) {
        throw new SocketException("Connection reset");
      }
      if (ended) {
        return -1;
      }
      if (!block) {
        return 0;
      }
      if (!await(deadline)) {
        throw new SocketTimeoutException("Read timed out");
      }
    }
    int read = take(into, from, length);
    if (peer != null) {
      peer.wasRead(read);
    }
    return read;
  }

  private int take(byte[] into, int from, int length) {
    int read = 0;
    while (read < length && available > 0) {
      byte[] first = received.element();
      int count = Math.min(length - read, first.length - offset);
      System.arraycopy(first, offset, into, from + read, count);
      read += count;
      offset += count;
      available -= count;
      if (offset == first.length) {
        received.remove();
        offset = 0;
      }
    }
    return read;
  }

  private void wasRead(int bytes) {
    boolean full = unread >= host.window();
    unread -= bytes;
    if (full) {
      changed();
    }
  }

  /** Writes; returns how much, which is all unless it must not block. */
  int write(byte[] data, int from, int length, boolean block) throws IOException {
    Preemption.call();
    if (length == 0) {
      return 0;
    }
    checkWritable();
    boolean watched = (block || unread < host.window()) && Events.areWatched();
    if (watched) {
      Events.send(false, sender(), remoteHost.toString());
    }
    int written = block ? writeAlone(data, from, length) : put(data, from, length, false);
    if (watched && written > 0) {
      Events.send(true, sender(), remoteHost.toString());
    }
    return written;
  }

  /** The JDK lets no other thread write while one waits for the window. */
  private int writeAlone(byte[] data, int from, int length) throws IOException {
    writers++;
    try {
      while (writing) {
        await(0);
      }
      writing = true;
      try {
        return put(data, from, length, true);
      } finally {
        writing = false;
      }
    } finally {
      if (--writers > 0) {
        changed();
      }
    }
  }

  private int put(byte[] data, int from, int length, boolean block) throws IOException {
    int written = 0;
    while (written < length) {
      checkWritable();
      int count = Math.min(length - written, host.window() - unread);
      if (count > 1 && host.splitsPackets()) {
        count = host.to(remoteHost).firstPart(count);
      }
      if (count > 0) {
        byte[] packet = Arrays.copyOfRange(data, from + written, from + written + count);
        written += count;
        unread += count;
        Endpoint to = peer;
        send(() -> to.receive(packet));
        if (!probing) {
          probeWhileFull();
        }
      } else if (block) {
        await(0);
      } else {
        break;
      }
    }
    return written;
  }

  /** Otherwise a writer with a full window would never learn that its peer has lost power. */
  private void probeWhileFull() {
    probing = unread >= host.window() && !closed && !reset;
    if (probing) {
      Endpoint to = peer;
      if (to.closed) {
        send(() -> to.receive(new byte[0]));
      }
      ThreadLoop loop = CurrentLoop.get();
      loop.at(loop.later(PROBE_NANOS), this::probeWhileFull);
    }
  }

  private static String sender() {
    return CurrentLoop.get().current().visible().getName();
  }

  private void checkWritable() throws SocketException {
    if (closed) {
      throw new SocketException("Socket closed");
    }
    if (state != State.CONNECTED) {
      throw new NotYetConnectedException();
    }
    if (reset) {
      throw new SocketException("Connection reset by peer");
    }
    if (outputShut) {
      throw new SocketException("Broken pipe");
    }
  }

  private void send(Runnable arrive) {
    lastArrival = host.to(remoteHost).send(lastArrival, arrive);
  }

  private void receive(byte[] packet) {
    if (closed) {
      Endpoint sender = peer;
      send(sender::wasReset);
      return;
    }
    received.add(packet);
    available += packet.length;
    changed();
  }

  private void wasReset() {
    reset = true;
    changed();
  }

  private void receiveEnd() {
    if (vanished) {
      send(peer::wasReset);
      return;
    }
    ended = true;
    changed();
  }

  // ---- the end

  void shutInput() {
    inputShut = true;
    changed();
  }

  void shutOutput() {
    if (!outputShut && state == State.CONNECTED) {
      outputShut = true;
      send(peer::receiveEnd);
    }
  }

  /** Closes the connection; the other side sees a reset if data was left unread. */
  void close(boolean abruptly) {
    if (closed) {
      return;
    }
    closed = true;
    if (host != null) {
      host.closed(this);
    }
    if (state == State.CONNECTED) {
      if (abruptly || available > 0) {
        send(peer::wasReset);
      } else {
        shutOutput();
      }
    }
    changed();
  }

  /** Breaks the connection on both sides, as a middlebox does that forgot it. */
  void reset() {
    wasReset();
    if (peer != null) {
      peer.wasReset();
    }
  }

  /** Disappears with its machine, which sends nothing any more. */
  void vanish() {
    closed = true;
    vanished = true;
  }

  /** Returns the operations that would not block, as {@link SelectionKey} has them. */
  int readyOperations() {
    int ready = 0;
    if (available > 0 || ended || reset || closed) {
      ready |= SelectionKey.OP_READ;
    }
    if ((isConnected() && unread < host.window()) || reset) {
      ready |= SelectionKey.OP_WRITE;
    }
    if (isConnected() || state == State.REFUSED) {
      ready |= SelectionKey.OP_CONNECT;
    }
    return ready;
  }
}
