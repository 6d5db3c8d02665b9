package dev.ordeal.simulator.net;

import dev.ordeal.simulator.thread.CurrentLoop;
import dev.ordeal.simulator.thread.ThreadLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Sends the packets of one side of a connection in order, repeats them, and gives up when Linux
 * does. No acknowledgements travel: a packet counts as acknowledged if the link is open both ways.
 */
final class Sender {
  private static final long LONGEST_WAIT_NANOS = 120_000_000_000L;

  /** Linux's {@code tcp_retries2}, which amounts to 924.6 s. */
  private static final int RETRIES = 15;

  /** The retries of a socket that its program has closed, which amount to 102.2 s. */
  private static final int ORPHAN_RETRIES = 8;

  private final Endpoint endpoint;
  private final Link link;
  private final Repetition repetition = new Repetition();
  private final SocketTimer timer = new SocketTimer(this::retry);

  /** The packets that wait for the next retry. Without back-off, the link holds them instead. */
  private final List<Runnable> waiting = new ArrayList<>();

  private long lastArrival;
  private long waitedNanos;
  private boolean stalled;
  private boolean acknowledgementLost;
  private int retries;
  private int discards;

  Sender(Endpoint endpoint, Link link) {
    this.endpoint = endpoint;
    this.link = link;
  }

  /** Counts a write of the program, before its packets are sent. */
  void writing(int bytes) {
    ThreadLoop loop = CurrentLoop.get();
    if (loop.takesShortcuts()) {
      repetition.wrote(bytes, loop.now());
      if (repetition.heldUntil() > loop.now()) {
        loop.usedShortcut();
      }
    }
  }

  void send(Runnable packet) {
    int before = discards;
    lastArrival =
        link.send(Math.max(lastArrival, repetition.heldUntil()), () -> arrived(packet, before));
  }

  /** Sends a packet that no later fault can stop. */
  void sendSurely(Runnable packet) {
    lastArrival = link.sendSurely(packet);
  }

  private void arrived(Runnable packet, int before) {
    if (before != discards) {
      return;
    }
    expectAcknowledgement();
    if (!waiting.isEmpty()
        || endpoint.hasLostPeer()
        || (stalled && link.backsOff() && (!link.isOpen() || retries > 0))) {
      waiting.add(packet);
    } else if (link.holdsPackets()) {
      link.hold(() -> {
        if (before == discards && !endpoint.hasLostPeer()) {
          packet.run();
        }
      });
    } else {
      acknowledgementLost |= stalled;
      packet.run();
    }
  }

  /** Begins to count retries if no acknowledgement can come. */
  void expectAcknowledgement() {
    if (!stalled && !reachesPeer()) {
      stalled = true;
      retries = 0;
      link.stalled().add(this);
      waitedNanos = 0;
      awaitRetry();
    }
  }

  boolean isStalled() {
    return stalled;
  }

  private boolean reachesPeer() {
    return link.isOpenBothWays() && !endpoint.hasLostPeer();
  }

  private void awaitRetry() {
    long usual =
        Math.min(Link.RETRANSMISSION_NANOS << Math.min(retries, RETRIES), LONGEST_WAIT_NANOS);
    long nanos =
        Math.min(usual, endpoint.options().userTimeout().orElse(Long.MAX_VALUE) - waitedNanos);
    waitedNanos += nanos;
    timer.set(nanos);
  }

  private void retry() {
    OptionalLong limit = endpoint.options().userTimeout();
    if (limit.isPresent()
        ? waitedNanos >= limit.getAsLong()
        : retries >= (link.backsOff() && endpoint.isOrphan() ? ORPHAN_RETRIES : RETRIES)) {
      endpoint.timeOut();
    } else if (reachesPeer()) {
      resume();
    } else {
      retries++;
      awaitRetry();
    }
  }

  /** Delivers what has waited, now that the link is open both ways. */
  void resume() {
    if (endpoint.hasLostPeer()) {
      return;
    }
    List<Runnable> packets = List.copyOf(waiting);
    if (acknowledgementLost) {
      endpoint.probePeer();
    }
    endStall();
    packets.forEach(Runnable::run);
  }

  /** Drops all packets that have not arrived. */
  void discard() {
    discards++;
    endStall();
  }

  private void endStall() {
    stalled = false;
    acknowledgementLost = false;
    waiting.clear();
    timer.cancel();
    link.stalled().remove(this);
  }
}
