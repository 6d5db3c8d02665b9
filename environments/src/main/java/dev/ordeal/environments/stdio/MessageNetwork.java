package dev.ordeal.environments.stdio;

import dev.ordeal.environments.simulated.machine.FaultyNetwork;
import dev.ordeal.harness.target.MessageProgram;
import dev.ordeal.nemesis.Impairment;
import dev.ordeal.nemesis.Impairment.Kind;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Carries messages between nodes, clients and services. Faults affect only messages between nodes:
 * clients and services are always reachable. A cut also drops messages that are already travelling.
 */
final class MessageNetwork extends FaultyNetwork {
  private static final int MILLION = 1_000_000;

  /**
   * The maximum travel time of a message in virtual time, without any latency that was asked for.
   * If messages took no time, operations would never overlap. In real time, the pipes take long
   * enough.
   */
  private static final long TRAVEL_NANOS_MAX = 2_000_000;

  /** Receives the messages to one node, service or client. */
  interface Receiver {
    /** Handles a message; returns false if it is lost because the receiver does not run. */
    boolean receive(Message message, long id);
  }

  private final MessageWorld world;
  private final MessageProgram program;
  private final boolean isVirtual;
  private final SplittableRandom random;
  private final MessageFile log;
  private final Conversation conversation = new Conversation();
  private final Map<String, Receiver> nodes = new LinkedHashMap<>();
  private final Map<String, Receiver> services = new LinkedHashMap<>();
  private final Map<String, Receiver> clients = new LinkedHashMap<>();
  private final Set<String> formerClients = new LinkedHashSet<>();

  /** The arrival time of the last delayed message on a link, since a delay preserves the order. */
  private final Map<String, Long> delayedUntil = new LinkedHashMap<>();

  private long ids;
  private long betweenServers;

  MessageNetwork(
      MessageWorld world,
      MessageProgram program,
      boolean isVirtual,
      SplittableRandom random,
      MessageFile log) {
    super(world);
    this.world = world;
    this.program = program;
    this.isVirtual = isVirtual;
    this.random = random;
    this.log = log;
  }

  void addNode(String name, Receiver receiver) {
    nodes.put(name, receiver);
  }

  void addService(String name, Receiver receiver) {
    services.put(name, receiver);
  }

  void addClient(String name, Receiver receiver) {
    clients.put(name, receiver);
  }

  /** Drops messages to this client from now on: a late answer does not break the protocol. */
  void removeClient(String name) {
    clients.remove(name);
    formerClients.add(name);
  }

  /** Returns the record of the messages that neither come from clients nor go to them. */
  Conversation conversation() {
    return conversation;
  }

  /** Returns the number of messages so far that neither came from clients nor went to them. */
  long betweenServers() {
    return betweenServers;
  }

  /**
   * Sends a message that a node wrote, if its source and destination exist. A node may hand a
   * request on under the name of its client, who then gets the answer.
   */
  void sendFrom(String node, Message message) {
    String dest = message.dest();
    if (!exists(message.src())) {
      world.violated(
          Rule.STDOUT,
          "%s wrote a message with the src '%s', which is no node, service or client"
              .formatted(node, message.src()));
    } else if (!exists(dest)) {
      world.violated(
          Rule.DESTINATION,
          ("%s wrote a message to '%s', which does not exist; there are the nodes %s and the"
                  + " services %s")
              .formatted(
                  node,
                  dest,
                  String.join(", ", nodes.keySet()),
                  String.join(", ", services.keySet())));
    } else {
      send(node, message);
    }
  }

  private boolean exists(String name) {
    return receiver(name) != null || formerClients.contains(name);
  }

  private Receiver receiver(String name) {
    Receiver node = nodes.getOrDefault(name, services.get(name));
    return node == null ? clients.get(name) : node;
  }

  /** Sends a message of a client or a service to a receiver that exists. */
  void send(Message message) {
    send(message.src(), message);
  }

  /** Sends a message on the links of its real sender, whatever its src says. */
  private void send(String sender, Message message) {
    long id = ++ids;
    if (formerClients.contains(message.dest())) {
      log.write(world.now(), id, message, "the client no longer waits");
      return;
    }
    Receiver receiver = receiver(message.dest());
    if (clients.containsKey(sender) || clients.containsKey(message.dest())) {
      log.write(world.now(), id, message, null);
      after(travelNanos(), () -> receiver.receive(message, id));
      return;
    }
    betweenServers++;
    conversation.sent(id, new Message(sender, message.dest(), message.body()), world.now());
    if (nodes.containsKey(sender) && nodes.containsKey(message.dest())) {
      boolean sent =
          carry(
              sender,
              message.dest(),
              () -> arrive(message, id, receiver),
              () -> log.write(world.now(), id, message, "lost under way"));
      log.write(world.now(), id, message, sent ? null : "lost");
    } else {
      log.write(world.now(), id, message, null);
      after(travelNanos() + program.latencyNanos(random), () -> arrive(message, id, receiver));
    }
  }

  private void arrive(Message message, long id, Receiver receiver) {
    long now = world.now();
    if (receiver.receive(message, id)) {
      conversation.received(id, now);
    } else {
      log.write(now, id, message, "the node does not run");
    }
  }

  private long travelNanos() {
    return isVirtual ? random.nextLong(1, TRAVEL_NANOS_MAX) : 0;
  }

  private void after(long nanos, Runnable arrival) {
    if (nanos == 0) {
      arrival.run();
    } else {
      world.after(nanos, arrival);
    }
  }

  /**
   * Carries something from one node to another.
   *
   * @param arrival called for each copy that arrives
   * @param loss called for each copy that a cut drops on its way
   * @return false if it is lost at once
   */
  private boolean carry(String from, String to, Runnable arrival, Runnable loss) {
    if (!reaches(from, to) || happens(Kind.LOSS, from, to)) {
      return false;
    }
    int copies = happens(Kind.DUPLICATE, from, to) ? 2 : 1;
    for (int copy = 0; copy < copies; copy++) {
      after(
          linkNanos(from, to),
          () -> {
            if (reaches(from, to)) {
              arrival.run();
            } else {
              loss.run();
            }
          });
    }
    return true;
  }

  private boolean happens(Kind kind, String from, String to) {
    int perMillion = impairments().perMillion(kind, from, to);
    return perMillion > 0 && random.nextInt(MILLION) < perMillion;
  }

  private long linkNanos(String from, String to) {
    long nanos = travelNanos() + program.latencyNanos(random);
    Impairment delay = impairments().on(Kind.DELAY, from, to);
    if (delay != null) {
      long drawn = world.now() + nanos + delay.nanos() + random.nextLong(delay.jitterNanos() + 1);
      long arrival = delayedUntil.merge(from + ">" + to, drawn, Math::max);
      nanos = arrival - world.now();
    }
    Impairment reorder = impairments().on(Kind.REORDER, from, to);
    if (reorder != null && random.nextInt(MILLION) < reorder.perMillion()) {
      nanos += random.nextLong(reorder.nanos() + 1);
    }
    return nanos;
  }

  /** Carries a probe under the same conditions as a message. */
  @Override
  public void send(String from, String to, byte[] message, Destination destination) {
    carry(from, to, () -> destination.arrive(message), () -> {});
  }

  @Override
  public long addedNanosMax() {
    return super.addedNanosMax() + 10 * program.latencyNanos(random);
  }
}
