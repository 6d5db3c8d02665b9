package dev.ordeal.environments.simulated;

import dev.ordeal.environments.simulated.machine.FaultyNetwork;
import dev.ordeal.nemesis.Impairment;
import dev.ordeal.nemesis.Impairment.Kind;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Carries messages between nodes. Some arrive late, twice, corrupted, out of order or not at all,
 * and more so on impaired links. A cut also drops messages that are already travelling.
 */
final class Network extends FaultyNetwork {

  /** The maximum number of neighbouring bytes that are changed. */
  private static final int DAMAGE_BYTES_MAX = 8;

  /** One direction between two nodes. */
  private static final class Link {
    private final String from;
    private final String to;
    private final long nanos;

    /** The arrival time of the last delayed message, since a delay preserves the order. */
    private long delayedUntil;

    private Link(String from, String to, long nanos) {
      this.from = from;
      this.to = to;
      this.nanos = nanos;
    }
  }

  private final SimWorld world;
  private final SimRandom random;

  /** By sender, then by receiver. */
  private final Map<String, Map<String, Link>> links = new TreeMap<>();

  Network(SimWorld world, List<String> nodes, SimRandom random) {
    super(world);
    this.world = world;
    this.random = random;
    Conditions conditions = world.conditions();
    for (String from : nodes) {
      for (String to : nodes) {
        long nanos = random.between(conditions.linkNanosMin(), conditions.linkNanosMax());
        links.computeIfAbsent(from, absent -> new TreeMap<>()).put(to, new Link(from, to, nanos));
      }
    }
  }

  /** Returns a sender for messages from one node to another. */
  Consumer<byte[]> sender(String from, String to, Destination destination) {
    Link link = links.get(from).get(to);
    return message -> send(link, message, destination);
  }

  @Override
  public void send(String from, String to, byte[] message, Destination destination) {
    send(links.get(from).get(to), message, destination);
  }

  private void send(Link link, byte[] message, Destination destination) {
    Conditions conditions = world.conditions();
    String from = link.from;
    String to = link.to;
    if (!reaches(from, to) || happens(Kind.LOSS, conditions.loss(), from, to)) {
      return;
    }
    int copies = happens(Kind.DUPLICATE, conditions.duplicate(), from, to) ? 2 : 1;
    for (int copy = 0; copy < copies; copy++) {
      long nanos = travelNanos(link);
      byte[] arriving =
          happens(Kind.CORRUPT, conditions.corrupt(), from, to) ? damaged(message) : message;
      world.after(
          nanos,
          () -> {
            if (reaches(from, to)) {
              destination.arrive(arriving);
            }
          });
    }
  }

  private boolean happens(Kind kind, int usual, String from, String to) {
    return random.chance(Math.max(usual, impairments().perMillion(kind, from, to)));
  }

  private long travelNanos(Link link) {
    long nanos = link.nanos + random.between(0, link.nanos);
    Impairment delay = impairments().on(Kind.DELAY, link.from, link.to);
    if (delay != null) {
      long arrival = world.now() + nanos + delay.nanos() + random.between(0, delay.jitterNanos());
      link.delayedUntil = Math.max(link.delayedUntil, arrival);
      nanos = link.delayedUntil - world.now();
    }
    Impairment reorder = impairments().on(Kind.REORDER, link.from, link.to);
    if (reorder != null && random.chance(reorder.perMillion())) {
      nanos += random.between(0, reorder.nanos());
    }
    if (random.chance(world.conditions().detour())) {
      nanos += random.between(0, world.conditions().detourNanosMax());
    }
    return nanos;
  }

  private byte[] damaged(byte[] message) {
    byte[] changed = message.clone();
    int begin = (int) random.between(0, message.length - 1);
    int end = Math.min(message.length, begin + (int) random.between(1, DAMAGE_BYTES_MAX));
    for (int at = begin; at < end; at++) {
      changed[at] ^= (byte) random.between(1, 255);
    }
    return changed;
  }
}
