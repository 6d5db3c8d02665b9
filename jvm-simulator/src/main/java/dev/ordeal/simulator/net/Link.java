package dev.ordeal.simulator.net;

import dev.ordeal.simulator.thread.ThreadLoop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;

/**
 * One direction between two hosts. What is sent while it is cut arrives after it is healed, since
 * TCP sends it again: at the next retry of each {@link Sender}, or without back-off all at once.
 */
final class Link {
  private static final long FASTEST_NANOS = 100_000;
  private static final long SPREAD_NANOS = 900_000;
  private static final long TO_ITSELF_NANOS = 10_000;

  /** The time after which TCP sends a lost packet again, at first. */
  static final long RETRANSMISSION_NANOS = 200_000_000;

  private static final int MOST_RETRANSMISSIONS = 8;
  private static final int SPLIT_ONE_IN = 4;

  private final ThreadLoop loop;
  private final SplittableRandom random;
  private final HostNetwork from;
  private final boolean toItself;
  private final Deque<Runnable> held = new ArrayDeque<>();
  private final Storm storm = new Storm();
  private final List<Sender> stalled = new ArrayList<>();
  private Link back = this;
  private boolean cut;
  private boolean down;
  private int changes;
  private int failures;
  private long delay;
  private long jitter;
  private double loss;
  private double duplication;
  private double reordering;
  private long longer;

  /**
   * The arrival time of the last datagram, which later ones must not overtake; 0 before the first.
   */
  private long lastDatagram;

  /** The latest arrival time of a packet of TCP; 0 before the first. */
  private long lastPacket;

  Link(ThreadLoop loop, SplittableRandom random, HostNetwork from, boolean toItself) {
    this.loop = loop;
    this.random = random;
    this.from = from;
    this.toItself = toItself;
  }

  void pairWith(Link opposite) {
    back = opposite;
    opposite.back = this;
  }

  /**
   * Lets a packet travel. The caller decides at its arrival what a cut does to it.
   *
   * @param notBefore when the previous packet of the same stream arrives
   * @return when it arrives
   */
  long send(long notBefore, Runnable arrive) {
    long at = Math.max(notBefore + 1, loop.now() + latency());
    lastPacket = Math.max(lastPacket, at);
    int before = failures;
    loop.at(
        at,
        () -> {
          if (failures == before) {
            arrive.run();
          }
        });
    return at;
  }

  /** Sends a packet that arrives even if the sender's power fails, and returns when. */
  long sendSurely(Runnable arrive) {
    long at = loop.now() + latency();
    loop.at(at, arrive);
    return at;
  }

  /** Sends the first packet of a connection. */
  void connect(Runnable arrive) {
    send(loop.now() + storm.connect(loop.now()), arrive);
  }

  /** Returns how many of at least two bytes travel in the first packet; mostly all. */
  int firstPart(int bytes) {
    return random.nextInt(SPLIT_ONE_IN) == 0 ? random.nextInt(1, bytes) : bytes;
  }

  private long latency() {
    if (toItself) {
      return TO_ITSELF_NANOS;
    }
    long nanos = travel();
    if (loss > 0) {
      long again = RETRANSMISSION_NANOS;
      for (int i = 0; i < MOST_RETRANSMISSIONS && random.nextDouble() < loss; i++) {
        nanos += again;
        again *= 2;
      }
    }
    return nanos;
  }

  boolean isOpen() {
    return !cut && !down;
  }

  boolean isOpenBothWays() {
    return isOpen() && back.isOpen();
  }

  /** Returns whether a packet arrives within the usual time. */
  boolean isHealthy() {
    return !holdsPackets() && delay == 0 && jitter == 0 && loss == 0;
  }

  /** Draws whether a single packet and its answer both get through. */
  boolean answersProbe() {
    return isOpenBothWays() && !happens(loss) && !back.happens(back.loss);
  }

  boolean backsOff() {
    return from.backsOff();
  }

  boolean holdsPackets() {
    return !isOpen() || !held.isEmpty();
  }

  /** Keeps a packet until shortly after the heal. */
  void hold(Runnable packet) {
    held.add(packet);
  }

  /** Returns the senders that wait for an acknowledgement. */
  List<Sender> stalled() {
    return stalled;
  }

  /** Lets those senders go on now, if they can. */
  void resumeSenders() {
    if (isOpenBothWays()) {
      List.copyOf(stalled).forEach(Sender::resume);
    }
  }

  void setCut(boolean isCut) {
    change(isCut, down);
  }

  boolean isCut() {
    return cut;
  }

  /** Carries nothing while the machine at an end of the link is off. */
  void setDown(boolean isDown) {
    change(cut, isDown);
  }

  /** Loses what is on its way and what the sender would send again, since its power failed. */
  void forget() {
    failures++;
    List.copyOf(stalled).forEach(Sender::discard);
    held.clear();
  }

  private void change(boolean newCut, boolean newDown) {
    boolean wasClosed = cut || down;
    cut = newCut;
    down = newDown;
    boolean isClosed = cut || down;
    if (isClosed == wasClosed) {
      return;
    }
    changes++;
    if (!isClosed) {
      int opened = changes;
      loop.at(loop.now() + RETRANSMISSION_NANOS + latency(), () -> sendAgain(opened));
    }
  }

  /** Delivers what was held, unless the link has changed again. */
  private void sendAgain(int opened) {
    if (opened == changes) {
      List<Runnable> packets = List.copyOf(held);
      held.clear();
      packets.forEach(Runnable::run);
      for (Link link : List.of(this, back)) {
        if (!link.backsOff()) {
          link.resumeSenders();
        }
      }
    }
  }

  void impair(long newDelay, long newJitter, double newLoss) {
    delay = newDelay;
    jitter = newJitter;
    loss = newLoss;
  }

  void disorder(double newDuplication, double newReordering, long newLonger) {
    duplication = newDuplication;
    reordering = newReordering;
    longer = newLonger;
  }

  /** Sends a program's datagram. Datagrams keep their order unless a fault changes it. */
  void sendDatagram(Runnable arrive) {
    boolean lost = happens(loss) || cut || down;
    lastDatagram = Math.max(lastDatagram + 1, loop.now() + (toItself ? TO_ITSELF_NANOS : travel()));
    if (!lost) {
      deliver(lastDatagram, arrive);
    }
  }

  /** Returns whether a program's packet was under way after this time. */
  boolean wasUsedAfter(long nanos) {
    return Math.max(lastPacket, lastDatagram) > nanos;
  }

  boolean hasCarriedDatagrams() {
    return lastDatagram > 0;
  }

  /** Sends a single packet that TCP does not repeat; it is lost if the link is cut or drops it. */
  void probe(Runnable arrive) {
    boolean lost = happens(loss);
    deliver(loop.now() + travel(), lost ? () -> {} : arrive);
  }

  private void deliver(long at, Runnable arrive) {
    for (int copies = happens(duplication) ? 2 : 1; copies > 0; copies--) {
      loop.at(
          at + (happens(reordering) ? random.nextLong(longer + 1) : 0),
          () -> {
            if (!cut && !down) {
              arrive.run();
            }
          });
    }
  }

  private boolean happens(double probability) {
    return probability > 0 && random.nextDouble() < probability;
  }

  private long travel() {
    long nanos = FASTEST_NANOS + random.nextLong(SPREAD_NANOS) + delay;
    return jitter > 0 ? nanos + random.nextLong(jitter) : nanos;
  }
}
