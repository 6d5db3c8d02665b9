package dev.ordeal.simulator.tcp;

import static java.net.StandardSocketOptions.SO_KEEPALIVE;
import static java.net.StandardSocketOptions.SO_REUSEPORT;
import static java.net.StandardSocketOptions.SO_SNDBUF;
import static jdk.net.ExtendedSocketOptions.TCP_KEEPCOUNT;
import static jdk.net.ExtendedSocketOptions.TCP_KEEPIDLE;
import static jdk.net.ExtendedSocketOptions.TCP_KEEPINTERVAL;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** Programs that use TCP, each with what it sees on Linux. An instance runs one of them. */
@SuppressWarnings("AddressSelection") // The addresses are numbers.
public final class Cases {
  interface Body {
    void run(Cases program) throws Exception;
  }

  record Case(String name, Body body, String expected) {}

  /** Held while a process is started. */
  static final Object SPAWNING = new Object();

  private static final String TIMED_OUT = "Connection timed out";
  private static final String IN_USE = "Address already in use";

  static final List<Case> ALL =
      List.of(
          new Case("keepalive in a cut", Cases::keepAliveInCut, TIMED_OUT + ", -1, Broken pipe"),
          new Case("keepalive of a server", Cases::keepAliveOfServer, TIMED_OUT),
          new Case("keepalive after a reboot", Cases::keepAliveAfterReboot, "Connection reset"),
          new Case("keepalive that is answered", Cases::keepAliveAnswered, "waits, 1"),
          new Case("keepalive turned off", Cases::keepAliveOff, "waits, 1"),
          new Case("lost request", each -> each.abandonConnect(true), "waits, waits, 1"),
          new Case("lost answer", each -> each.abandonConnect(false), "waits, waits, 1"),
          new Case("connect across a heal", Cases::connectAcrossHeal, "waits, connected, 1"),
          new Case("lasting connect", Cases::lastingConnect, TIMED_OUT),
          new Case("lasting write", Cases::lastingWrite, TIMED_OUT + ", waits, Connection reset"),
          new Case("lost acknowledgements", Cases::lostAcknowledgements, "1, " + TIMED_OUT),
          new Case("full window in a cut", Cases::fullWindowInCut, "waits, " + TIMED_OUT),
          new Case("back-off", Cases::backOff, "late"),
          new Case("lost reset", Cases::lostReset, "waits, Connection reset"),
          new Case("backlog", Cases::backlog, "waits, connected"),
          new Case("usual buffers", Cases::usualBuffers, "65536, 65536"),
          new Case("large buffers", Cases::largeBuffers, "300000"),
          new Case("small buffers", Cases::smallBuffers, "waits"),
          new Case("two addresses", Cases::twoAddresses, IN_USE + ", " + IN_USE + ", 1, 1"),
          new Case("shared port", Cases::sharedPort, IN_USE + ", connected"));

  private final Network network;
  private final SocketKind kind;
  private final InetSocketAddress address;
  private final List<String> seen = new ArrayList<>();

  /** Keeps the garbage collector from closing sockets. */
  private final List<Object> open = new ArrayList<>();

  private final Connection client;
  private Callable<Connection> listener;
  private Connection server;

  Cases(Network network, SocketKind kind, int port) throws Exception {
    this.network = network;
    this.kind = kind;
    this.address = new InetSocketAddress(network.server(), port);
    this.client = kind.open();
  }

  /** Returns the lines that all cases must print, for all kinds of sockets. */
  public static List<String> expected() {
    List<String> lines = new ArrayList<>();
    for (Case each : ALL) {
      for (SocketKind kind : SocketKind.values()) {
        lines.add(line(each, kind, each.expected()));
      }
    }
    return lines;
  }

  private static String line(Case which, SocketKind kind, String outcome) {
    return which.name() + " with " + kind + ": " + outcome;
  }

  String run(Case which) throws Exception {
    which.body().run(this);
    open.clear();
    return line(which, kind, String.join(", ", seen));
  }

  private void keepAliveInCut() throws Exception {
    keepAlive(client);
    connect();
    network.cut();
    see(client::read);
    see(client::read);
    see(() -> client.write(1));
  }

  private void keepAliveOfServer() throws Exception {
    connect();
    keepAlive(server);
    network.drop(true, false);
    see(server::read);
  }

  private void keepAliveAfterReboot() throws Exception {
    connect();
    network.reboot(client, server);
    keepAlive(client);
    see(client::read);
  }

  private void keepAliveAnswered() throws Exception {
    keepAlive(client);
    connect();
    readAfterSilence();
  }

  private void keepAliveOff() throws Exception {
    keepAlive(client);
    connect();
    client.set(SO_KEEPALIVE, false);
    network.cut();
    readAfterSilence();
  }

  private void readAfterSilence() throws Exception {
    Future<?> read = watch(5, client::read);
    network.heal();
    server.write(1);
    see(read::get);
  }

  private void abandonConnect(boolean losesRequest) throws Exception {
    listen(0, OptionalInt.empty());
    network.drop(losesRequest, !losesRequest);
    Thread connecting = new Thread(() -> outcome(() -> connect(client)));
    connecting.start();
    connecting.join(1_000);
    seen.add(connecting.isAlive() ? "waits" : "ended");
    client.socket().close();
    // A selector keeps the socket open until it wakes.
    connecting.interrupt();
    connecting.join();
    network.heal();
    Future<?> accept = watch(4, () -> listener.call().read());
    Connection next = kind.open();
    connect(next);
    next.write(1);
    see(accept::get);
  }

  private void connectAcrossHeal() throws Exception {
    listen(0, OptionalInt.empty());
    network.drop(false, true);
    Future<?> connect = watch(1, () -> connect(client));
    network.heal();
    see(connect::get);
    client.write(1);
    see(listener.call()::read);
  }

  private void lastingConnect() throws Exception {
    network.cut();
    see(() -> connect(client));
  }

  /** What a connection has given up on never arrives. */
  private void lastingWrite() throws Exception {
    connect();
    network.cut();
    client.write(1);
    see(client::read);
    network.heal();
    serverLearnsOnlyByWriting();
  }

  private void serverLearnsOnlyByWriting() throws Exception {
    Future<?> read = watch(1, server::read);
    server.write(1);
    see(read::get);
  }

  private void lostAcknowledgements() throws Exception {
    connect();
    network.drop(false, true);
    client.write(1);
    see(server::read);
    see(client::read);
  }

  private void fullWindowInCut() throws Exception {
    connectWithBuffers(4096);
    Future<?> write = watch(1, () -> client.write(100_000));
    network.cut();
    see(write::get);
  }

  /** A busy machine may heal just before a retry, so this has several tries. */
  private void backOff() throws Exception {
    connect();
    for (int i = 0; i < 3 && seen.isEmpty(); i++) {
      network.cut();
      client.write(1);
      Future<?> read = start(server::read);
      Thread.sleep(3_600);
      network.heal();
      Thread.sleep(500);
      if (!read.isDone()) {
        seen.add("late");
      }
      read.get();
    }
  }

  private void lostReset() throws Exception {
    connect();
    network.abortInCut(client, server);
    serverLearnsOnlyByWriting();
  }

  private void backlog() throws Exception {
    listen(2, OptionalInt.empty());
    for (int i = 0; i < 3; i++) {
      connect(kind.open());
    }
    Future<?> connect = watch(1, () -> connect(client));
    listener.call();
    see(connect::get);
  }

  private void usualBuffers() throws Exception {
    connect();
    see(() -> client.write(65_536));
    see(() -> server.write(65_536));
  }

  private void largeBuffers() throws Exception {
    connectWithBuffers(200_000);
    see(() -> client.write(300_000));
  }

  private void smallBuffers() throws Exception {
    connectWithBuffers(4096);
    watch(3, () -> client.write(100_000)).cancel(false);
  }

  private void twoAddresses() throws Exception {
    List<Callable<Connection>> listeners = List.of(listenAt("127.0.0.1"), listenAt("127.0.0.2"));
    see(() -> listenAt("127.0.0.2"));
    see(() -> listenAt("0.0.0.0"));
    for (int i = 0; i < 2; i++) {
      Connection each = kind.open();
      each.connect(new InetSocketAddress("127.0.0." + (i + 1), address.getPort()));
      each.write(1);
      see(listeners.get(i).call()::read);
    }
  }

  private Callable<Connection> listenAt(String own) throws IOException {
    return kind.listen(new InetSocketAddress(own, address.getPort()), 0, OptionalInt.empty());
  }

  private void sharedPort() throws Exception {
    Callable<ServerSocket> share =
        () -> {
          ServerSocket socket = new ServerSocket();
          socket.setOption(SO_REUSEPORT, true).bind(address);
          return socket;
        };
    ServerSocket first = network.atServer(share);
    open.add(network.atServer(share));
    see(() -> network.atServer(() -> kind.listen(address, 0, OptionalInt.empty())));
    // A process that another case is starting has a copy of every socket, which would still listen.
    synchronized (SPAWNING) {
      first.close();
    }
    see(() -> connect(client));
  }

  private static void keepAlive(Connection connection) throws IOException {
    connection.set(SO_KEEPALIVE, true);
    connection.set(TCP_KEEPIDLE, 1);
    connection.set(TCP_KEEPINTERVAL, 1);
    connection.set(TCP_KEEPCOUNT, 3);
  }

  private void listen(int backlog, OptionalInt receiveBuffer) throws Exception {
    listener = network.atServer(() -> kind.listen(address, backlog, receiveBuffer));
  }

  private void connect() throws Exception {
    listen(0, OptionalInt.empty());
    connect(client);
    server = listener.call();
  }

  private String connect(Connection connection) throws Exception {
    open.add(connection);
    connection.connect(address);
    return "connected";
  }

  private void connectWithBuffers(int bytes) throws Exception {
    listen(0, OptionalInt.of(bytes));
    client.set(SO_SNDBUF, bytes);
    connect(client);
    server = listener.call();
  }

  /** Begins a call that must not end by itself, and notes whether it still waits after a while. */
  private Future<?> watch(int seconds, Callable<?> call) throws InterruptedException {
    Future<?> result = start(call);
    Thread.sleep(seconds * 1_000L);
    seen.add(result.isDone() ? outcome(result::get) : "waits");
    return result;
  }

  static <T> Future<T> start(Callable<T> call) {
    FutureTask<T> task = new FutureTask<>(call);
    Thread thread = new Thread(task);
    thread.setDaemon(true);
    thread.start();
    return task;
  }

  private void see(Callable<?> call) {
    seen.add(outcome(call));
  }

  static String outcome(Callable<?> call) {
    try {
      return String.valueOf(call.call());
    } catch (Exception e) {
      Throwable cause = e;
      while (cause instanceof ExecutionException) {
        cause = cause.getCause();
      }
      return cause instanceof IOException ? cause.getMessage() : cause.toString();
    }
  }
}
