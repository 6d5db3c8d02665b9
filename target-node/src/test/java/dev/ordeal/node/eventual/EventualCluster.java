package dev.ordeal.node.eventual;

import dev.ordeal.node.ring.Ring;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Nodes whose messages, disks and clocks a test controls. All nodes own all keys. A message or
 * answer that waits for a ticket leaves when the test forces the disk.
 */
final class EventualCluster {

  private static final long START_MILLIS = 1_000_000;
  private static final long NANOS_PER_MILLI = 1_000_000;

  record InFlight(String from, String to, PeerMessage message) {}

  private record Held(long ticket, Runnable output) {}

  /** One node, through all its processes. */
  final class Node implements Effects {
    final String name;
    long clockErrorMillis;
    private final List<List<Version>> log = new ArrayList<>();
    private final Deque<Held> held = new ArrayDeque<>();
    private long durable;
    private int incarnation;
    private EventualKeys keys;

    private Node(String name) {
      this.name = name;
      restart();
    }

    /** Loses what was not forced, and starts again from the log. */
    void restart() {
      log.subList((int) durable, log.size()).clear();
      held.clear();
      incarnation++;
      EventualSettings settings = new EventualSettings(clock, rules);
      keys = new EventualKeys(name, incarnation, settings, ring, this, nanos);
      log.forEach(each -> keys.restore(0, each));
    }

    /** Loses all of its data, and starts again. */
    void wipe() {
      durable = 0;
      restart();
    }

    void force() {
      durable = log.size();
      while (!held.isEmpty() && held.element().ticket() <= durable) {
        held.remove().output().run();
      }
    }

    void submit(EventualRequest request) {
      begin();
      requests.put(++lastCall, request);
      keys.submit(lastCall, request);
    }

    /** Returns the answer to a read, which must not have to wait. */
    EventualOutcome.Ok read(String key) {
      submit(EventualRequest.read(key));
      return (EventualOutcome.Ok) answers.get(lastCall);
    }

    long bytes() {
      return keys.bytes();
    }

    void tick() {
      begin();
      keys.tick();
    }

    private void begin() {
      keys.beginStep(nanos, START_MILLIS + nanos / NANOS_PER_MILLI + clockErrorMillis);
    }

    @Override
    public long persist(List<Version> versions) {
      log.add(versions);
      return log.size();
    }

    @Override
    public void send(String to, PeerMessage message, long afterTicket) {
      leave(afterTicket, () -> network.add(new InFlight(name, to, message)));
    }

    @Override
    public void answer(long call, EventualOutcome outcome, long afterTicket) {
      leave(afterTicket, () -> answers.put(call, outcome));
    }

    private void leave(long ticket, Runnable output) {
      if (ticket <= durable) {
        output.run();
      } else {
        held.add(new Held(ticket, output));
      }
    }
  }

  final Map<String, Node> nodes = new TreeMap<>();
  final List<InFlight> network = new ArrayList<>();
  final Map<Long, EventualRequest> requests = new TreeMap<>();
  final Map<Long, EventualOutcome> answers = new TreeMap<>();
  private final EventualRules rules;
  private final StampClock clock;
  private final Ring ring;
  private long nanos;
  private long lastCall;

  EventualCluster(int size, StampClock clock, EventualRules rules) {
    List<String> names = new ArrayList<>();
    for (int node = 1; node <= size; node++) {
      names.add("n" + node);
    }
    this.clock = clock;
    this.rules = rules;
    this.ring = new Ring(names, 1, size, 16);
    names.forEach(name -> nodes.put(name, new Node(name)));
  }

  Node node(String name) {
    return nodes.get(name);
  }

  /** Returns the highest stamp that a client got for a write or deletion of the key. */
  Optional<Stamp> greatestAcknowledged(String key) {
    return answers.entrySet().stream()
        .filter(each -> {
          EventualRequest request = requests.get(each.getKey());
          return request.key().equals(key) && !request.isRead();
        })
        .flatMap(each -> ((EventualOutcome.Ok) each.getValue()).stamp().stream())
        .max(Stamp::compareTo);
  }

  void pass(long millis) {
    nanos += millis * NANOS_PER_MILLI;
  }

  void deliver(InFlight message) {
    Node to = node(message.to());
    to.begin();
    to.keys.receive(message.from(), message.message());
  }

  /** Delivers a random message, which may be lost or stay in the network as a copy. */
  void deliverAny(SplittableRandom random) {
    if (!network.isEmpty()) {
      int chosen = random.nextInt(network.size());
      InFlight message = random.nextInt(4) == 0 ? network.get(chosen) : network.remove(chosen);
      if (random.nextInt(5) != 0) {
        deliver(message);
      }
    }
  }

  /** Delivers all messages in order, and those that they cause, and forces all disks. */
  void settle() {
    int delivered = 0;
    do {
      nodes.values().forEach(Node::force);
      while (!network.isEmpty()) {
        deliver(network.remove(0));
        if (++delivered > 100_000) {
          throw new IllegalStateException("the nodes never stop talking");
        }
      }
      nodes.values().forEach(Node::force);
    } while (!network.isEmpty());
  }

  /** Lets some seconds pass in which messages only arrive between these two nodes. */
  void restBetween(int seconds, String one, String other) {
    for (int second = 0; second < seconds; second++) {
      pass(1000);
      nodes.values().forEach(Node::tick);
      nodes.values().forEach(Node::force);
      while (!network.isEmpty()) {
        InFlight message = network.remove(0);
        if (List.of(one, other).containsAll(List.of(message.from(), message.to()))) {
          deliver(message);
        }
        nodes.values().forEach(Node::force);
      }
    }
  }

  /** Lets some seconds pass in which everything works. */
  void rest(int seconds) {
    for (int second = 0; second < seconds; second++) {
      pass(1000);
      nodes.values().forEach(Node::tick);
      settle();
    }
  }
}
