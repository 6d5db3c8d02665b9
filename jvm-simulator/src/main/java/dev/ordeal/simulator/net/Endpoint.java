package dev.ordeal.simulator.net;

import dev.ordeal.simulator.event.ProgramEvent;
import dev.ordeal.simulator.thread.Awaited;
import dev.ordeal.simulator.thread.CurrentLoop;
import dev.ordeal.simulator.thread.Events;
import dev.ordeal.simulator.thread.Preemption;
import dev.ordeal.simulator.thread.ThreadLoop;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.channels.NotYetConnectedException;
import java.nio.channels.SelectionKey;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;

/** One side of a TCP connection. All calls come from the one running thread, so it has no locks. */
final class Endpoint extends Waiters implements Awaited {
  private enum State {
    NEW,
    CONNECTING,
    CONNECTED,
    FAILED
  }

  /** How often TCP asks whether a full window has opened. */
  private static final long PROBE_NANOS = 1_000_000_000L;

  private final SocketOptionValues options;
  private final ReceivedBytes received = new ReceivedBytes();
  private HostNetwork host;
  private HostNetwork remoteHost;
  private InetSocketAddress local;
  private InetSocketAddress remote;
  private Endpoint peer;
  private State state = State.NEW;
  private Handshake handshake;
  private Sender sender;
  private KeepAlive keepAlive;
  private Window window;

  /** Where its packets go, which differs from the remote address at a mapped port. */
  private InetSocketAddress destination;

  private Optional<RequestLog> requests = Optional.empty();

  /** Why it could not connect. */
  private TcpPort.Failure failure;

  /** Whether a time-out is still to be reported, which Linux does to one call only. */
  private boolean timedOut;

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

  Endpoint() {
    this(new SocketOptionValues());
  }

  Endpoint(SocketOptionValues options) {
    this.options = options;
    options.onChange(this::applyOptions);
  }

  SocketOptionValues options() {
    return options;
  }

  Sender sender() {
    return sender;
  }

  /** Returns whether the program has closed it, but the kernel still has it. */
  boolean isOrphan() {
    return closed && !vanished;
  }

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

  InetSocketAddress destination() {
    return destination;
  }

  Optional<RequestLog> requests() {
    return requests;
  }

  int available() {
    return received.available();
  }

  byte[] peek(int most) {
    return received.peek(most);
  }

  boolean isInputOver() {
    return ended || inputShut || closed;
  }

  boolean isOutputOver() {
    return outputShut || closed;
  }

  /** Returns why the connection has broken or never stood. */
  Optional<TcpPort.Failure> failure() {
    if (state == State.FAILED) {
      return Optional.of(failure);
    }
    if (reset) {
      return Optional.of(ended ? TcpPort.Failure.CLOSED_BY_PEER : TcpPort.Failure.RESET);
    }
    return timedOut ? Optional.of(TcpPort.Failure.TIMED_OUT) : Optional.empty();
  }

  boolean isConnected() {
    return state == State.CONNECTED;
  }

  /** Returns whether the peer's host has another address now, so that no packet reaches it. */
  boolean hasLostPeer() {
    return remoteHost.hasLeft(peer.local.getAddress());
  }

  boolean isConnectedTo(HostNetwork other) {
    return remoteHost == other;
  }

  /** Gives it the address from which it connects; its socket releases that. */
  void bind(Binding binding) {
    local = binding.address();
  }

  // ---- connecting

  /** Begins to connect, without waiting. */
  void open(InetSocketAddress to) throws IOException {
    host = HostNetwork.here();
    if (to.isUnresolved()) {
      throw new UnknownHostException(to.getHostString());
    }
    remoteHost = host.route(to.getAddress());
    if (remoteHost == null) {
      throw new NoRouteToHostException(
          "No route to host: the simulated network has no " + to.getAddress().getHostAddress());
    }
    remote =
        to.getAddress().isLoopbackAddress() || remoteHost.hasLeft(to.getAddress())
            ? to
            : new InetSocketAddress(remoteHost.address(), to.getPort());
    destination = remote;
    Optional<HostPorts.Destination> mapped = remoteHost.ports().destination(to.getPort());
    if (mapped.isPresent()) {
      remoteHost = mapped.get().host();
      destination = new InetSocketAddress(remoteHost.address(), mapped.get().port());
    }
    if (host.ports().logsRequests()) {
      requests = Optional.of(new RequestLog(host.name(), remoteHost.name()));
    }
    Events.before(ProgramEvent.Kind.CONNECT, remoteHost.name());
    if (local == null || local.getAddress().isAnyLocalAddress()) {
      int port = local == null ? host.freePort() : local.getPort();
      local = new InetSocketAddress(host.addressTowards(destination.getAddress()), port);
    }
    state = State.CONNECTING;
    unfinished = true;
    host.opened(this);
    host.attempted(remote.getAddress());
    handshake = new Handshake(this, host, remoteHost);
    handshake.begin();
  }

  /** Repeats its request to connect, if that is still unanswered. */
  void repeatHandshake() {
    if (handshake != null) {
      handshake.repeat();
    }
  }

  /** Creates the server's side, which inherits the options of the socket that listens. */
  Endpoint createPeer(SocketOptionValues inherited) {
    SocketOptionValues accepted = inherited.copy();
    if (remoteHost.probesClients()) {
      accepted.probeOften();
    }
    if (remoteHost.isProbedByClients()) {
      options.probeOften();
    }
    Endpoint other = new Endpoint(accepted);
    other.host = remoteHost;
    other.remoteHost = host;
    other.local = destination;
    other.requests = requests;
    other.remote = local;
    remoteHost.accepted(host, destination.getPort());
    other.pairWith(this);
    pairWith(other);
    return other;
  }

  private void pairWith(Endpoint other) {
    peer = other;
    sender = new Sender(this, host.to(remoteHost));
    keepAlive = new KeepAlive(this, host.to(remoteHost));
    window = new Window(host, options, other.options);
  }

  void established() {
    if (!closed) {
      state = State.CONNECTED;
      applyOptions();
      changed();
    }
  }

  void notEstablished(TcpPort.Failure reason) {
    state = State.FAILED;
    failure = reason;
    changed();
  }

  private void applyOptions() {
    if (isConnected() && !isGone() && !reset) {
      keepAlive.configure();
      changeWindow(Window::resize);
      peer.changeWindow(Window::resize);
    }
  }

  private void changeWindow(Consumer<Window> change) {
    boolean wasFull = window.isFull();
    change.accept(window);
    if (wasFull && !window.isFull()) {
      changed();
    }
    watchWindow();
  }

  /**
   * Connects and waits for the answer.
   *
   * @param timeoutMillis 0 for as long as Linux tries
   */
  void connect(InetSocketAddress to, long timeoutMillis) throws IOException {
    open(to);
    long deadline = timeoutMillis > 0 ? CurrentLoop.get().now() + timeoutMillis * 1_000_000 : 0;
    while (state == State.CONNECTING && !closed) {
      if (!await(deadline)) {
        close(false);
        throw new SocketTimeoutException("Connect timed out");
      }
    }
    finishConnect();
  }

  /** Returns whether the connection stands. */
  boolean finishConnect() throws IOException {
    if (closed) {
      throw new SocketException("Socket closed");
    }
    if (state == State.FAILED) {
      close(false);
      throw switch (failure) {
        case NO_ROUTE -> new NoRouteToHostException("No route to host");
        case REFUSED -> new ConnectException("Connection refused");
        default -> new ConnectException("Connection timed out");
      };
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
      if (available() > 0 || length == 0) {
        break;
      }
      reportTimeOut();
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
    int read = received.take(into, from, length);
    if (peer != null) {
      peer.wasRead(read);
    }
    return read;
  }

  private void wasRead(int bytes) {
    boolean full = window.isFull();
    window.read(bytes);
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
    if (handshake != null && requests.isPresent()) {
      requests.get().writing(data, from, length);
    }
    host.ports().writing(requests);
    boolean watched = (block || !window.isFull()) && Events.areWatched();
    if (watched) {
      Events.send(false, threadName(), remoteHost.toString());
    }
    sender.writing(length);
    int written = block ? writeAlone(data, from, length) : put(data, from, length, false);
    if (watched && written > 0) {
      host.ports().writing(requests);
      Events.send(true, threadName(), remoteHost.toString());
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
      int count = Math.min(length - written, window.free());
      if (count > 1 && host.splitsPackets()) {
        count = host.to(remoteHost).firstPart(count);
      }
      if (count > 0) {
        byte[] packet = Arrays.copyOfRange(data, from + written, from + written + count);
        written += count;
        window.written(count);
        Endpoint to = peer;
        sender.send(() -> to.receive(packet));
        watchWindow();
      } else if (block) {
        await(0);
      } else {
        break;
      }
    }
    return written;
  }

  private void watchWindow() {
    if (!probing && window.isFull() && !isGone() && !reset) {
      probing = true;
      // Otherwise a writer with a full window would never learn that its peer has lost power.
      if (peer.isGone()) {
        sender.send(() -> peer.receive(new byte[0]));
      }
      sender.expectAcknowledgement();
      ThreadLoop loop = CurrentLoop.get();
      loop.at(loop.later(PROBE_NANOS), this::probeWindow);
    }
  }

  private void probeWindow() {
    probing = false;
    if (window.isFull()) {
      changeWindow(Window::grow);
    }
  }

  /** Lets a probe reach the peer's host, which answers with a reset if the socket is gone. */
  void probePeer() {
    if (peer.isGone() && !ended) {
      peer.sender.send(() -> {
        if (!ended) {
          wasReset();
        }
      });
    }
  }

  private boolean isGone() {
    return closed || vanished;
  }

  private void reportTimeOut() throws SocketException {
    if (timedOut) {
      timedOut = false;
      throw new SocketException("Connection timed out");
    }
  }

  private static String threadName() {
    return CurrentLoop.get().current().visible().getName();
  }

  private void checkWritable() throws SocketException {
    if (closed) {
      throw new SocketException("Socket closed");
    }
    if (state != State.CONNECTED) {
      throw new NotYetConnectedException();
    }
    reportTimeOut();
    if (reset) {
      throw new SocketException("Connection reset by peer");
    }
    if (outputShut) {
      throw new SocketException("Broken pipe");
    }
  }

  private void receive(byte[] packet) {
    if (isGone()) {
      sendReset();
      return;
    }
    keepAlive.heard();
    peer.keepAlive.heard();
    received.add(packet);
    if (handshake != null) {
      requests.ifPresent(RequestLog::answered);
    }
    changed();
  }

  void sendReset() {
    sender.send(peer::wasReset);
  }

  private void wasReset() {
    if (!vanished) {
      reset = true;
      if (peer != null) {
        keepAlive.stop();
      }
      changed();
    }
  }

  private void receiveEnd() {
    if (vanished) {
      sendReset();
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
    if (!outputShut && peer != null) {
      outputShut = true;
      sender.send(peer::receiveEnd);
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
    stopTimers();
    if (peer != null && !vanished) {
      Link link = host.to(remoteHost);
      if (!abruptly && available() == 0) {
        shutOutput();
      } else if (link.backsOff() && !link.isOpen()) {
        // Linux does not repeat a reset.
        forget();
      } else {
        sendReset();
      }
    }
    changed();
  }

  /** Gives up on a peer that does not answer, without telling it. */
  void timeOut() {
    timedOut = !reset && !vanished;
    ended = true;
    outputShut = true;
    forget();
    changed();
  }

  /** From now on, the kernel answers the peer as if the connection had never existed. */
  private void forget() {
    vanished = true;
    stopTimers();
    if (peer != null) {
      sender.discard();
    }
  }

  private void stopTimers() {
    if (handshake != null) {
      handshake.end();
    }
    if (peer != null) {
      keepAlive.stop();
    }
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
    forget();
  }

  /** Returns the operations that would not block, as {@link SelectionKey} has them. */
  int readyOperations() {
    int ready = 0;
    if (available() > 0 || ended || reset || closed) {
      ready |= SelectionKey.OP_READ;
    }
    if ((isConnected() && !window.isFull()) || reset || vanished) {
      ready |= SelectionKey.OP_WRITE;
    }
    if (isConnected() || state == State.FAILED) {
      ready |= SelectionKey.OP_CONNECT;
    }
    return ready;
  }
}
