package dev.ordeal.simulator.net;

/** An attempt to connect. Its request is repeated after 1, 3, 7 and so on seconds. */
final class Handshake {
  static final String REFUSED = "Connection refused";

  private static final long FIRST_WAIT_NANOS = 1_000_000_000L;

  /** Linux's {@code tcp_syn_retries}, which amounts to 127 s. */
  private static final int RETRIES = 6;

  private final Endpoint client;
  private final HostNetwork server;
  private final Link out;
  private final Link back;
  private final SocketTimer timer = new SocketTimer(this::retry);
  private int retries;
  private boolean over;

  Handshake(Endpoint client, HostNetwork from, HostNetwork server) {
    this.client = client;
    this.server = server;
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
  }

  private void retry() {
    if (retries == RETRIES) {
      fail("Connection timed out");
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
    if (listener == null) {
      send(back, () -> fail(REFUSED));
    } else if (!over && !listener.isFull()) {
      answer(listener);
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

  private void fail(String reason) {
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
