package dev.ordeal.simulator.net;

/** An attempt to connect. Its request is repeated after 1, 3, 7 and so on seconds. */
final class Handshake {

  private static final long FIRST_WAIT_NANOS = 1_000_000_000L;

  /** Linux's {@code tcp_syn_retries}, which amounts to 127 s. */
  private static final int RETRIES = 6;

  /** Linux asks for a neighbour three times, a second apart. */
  private static final long ARP_NANOS = 3_000_000_000L;

  /** Before that, it trusts a known neighbour for about 30 s, and waits another 5 s. */
  private static final long KNOWN_NEIGHBOUR_NANOS = 35_000_000_000L;

  private final Endpoint client;
  private final HostNetwork from;
  private final HostNetwork server;
  private final Link out;
  private final Link back;
  private final SocketTimer timer = new SocketTimer(this::retry);
  private final SocketTimer arp = new SocketTimer(this::endArp);
  private boolean awaitsArp;
  private boolean knewNeighbour;
  private int retries;
  private boolean over;

  Handshake(Endpoint client, HostNetwork from, HostNetwork server) {
    this.client = client;
    this.server = server;
    this.from = from;
    this.out = from.to(server);
    this.back = server.to(from);
  }

  void begin() {
    out.connect(() -> pass(out, this::requested));
    timer.set(FIRST_WAIT_NANOS);
  }

  void end() {
    over = true;
    timer.cancel();
    arp.cancel();
  }

  private void retry() {
    if (retries == RETRIES) {
      fail(TcpPort.Failure.TIMED_OUT);
    } else {
      retries++;
      timer.set(FIRST_WAIT_NANOS << retries);
      repeat();
    }
  }

  /** Sends the request again, if it can be answered. */
  void repeat() {
    if (!over && out.isOpenBothWays()) {
      send(out, this::requested);
    }
  }

  /** Runs at the server. Linux ignores a request while the backlog is full. */
  private void requested() {
    Listener listener = server.listener(client.destination(), client.local().getPort());
    if (isServerGone()) {
      beginArp();
    } else if (listener == null) {
      send(back, () -> fail(TcpPort.Failure.REFUSED));
    } else if (!over && !listener.isFull()) {
      answer(listener);
    }
  }

  private boolean isServerGone() {
    return from.names().misses(server) || server.hasLeft(client.destination().getAddress());
  }

  private void beginArp() {
    if (!over && !awaitsArp) {
      awaitsArp = true;
      long known =
          back.wasUsedAfter(0)
              ? server.endedAtNanos() + KNOWN_NEIGHBOUR_NANOS - from.internet().now()
              : 0;
      knewNeighbour = known > 0;
      arp.set(Math.max(0, known) + ARP_NANOS);
    }
  }

  private void endArp() {
    awaitsArp = false;
    if (isServerGone()) {
      from.foundNoRoute(knewNeighbour);
      fail(TcpPort.Failure.NO_ROUTE);
    }
  }

  private void answer(Listener listener) {
    if (back.isHealthy()) {
      // Saves the third packet. To the programs, the client merely wakes up to 1 ms late.
      end();
      Endpoint accepted = client.createPeer(listener.options());
      accepted.sender().sendSurely(client::established);
      listener.connected(accepted);
    } else {
      send(back, () -> acknowledge(listener));
    }
  }

  private void acknowledge(Listener listener) {
    if (!over) {
      end();
      Endpoint accepted = client.createPeer(listener.options());
      client.sender().send(() -> listener.connected(accepted));
      client.established();
    }
  }

  private void fail(TcpPort.Failure reason) {
    if (!over) {
      end();
      client.notEstablished(reason);
    }
  }

  private static void send(Link link, Runnable packet) {
    link.send(0, () -> pass(link, packet));
  }

  private static void pass(Link link, Runnable packet) {
    if (!link.holdsPackets()) {
      packet.run();
    } else if (!link.backsOff()) {
      link.hold(packet);
    }
  }
}
