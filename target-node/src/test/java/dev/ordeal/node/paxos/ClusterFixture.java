package dev.ordeal.node.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.node.ring.Placement;
import dev.ordeal.node.store.Command;
import dev.ordeal.node.store.Op;
import dev.ordeal.node.store.Outcome;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Some nodes, mostly with one partition, whose messages take 5 ms. A node's records are durable at
 * once, so a crash loses none of them.
 */
final class ClusterFixture {
  private static final long STEP_NANOS = 5_000_000;

  private record Sent(String from, Output.Send send) {}

  /** A record, the number of the process that wrote it, and its ticket there. */
  private record Stored(long process, long ticket, LogRecord record) {}

  private final List<String> names;
  private final int partitions;
  private final int replicas;
  private final long seed;
  private final Retention retention;
  private final Map<String, List<Stored>> records = new TreeMap<>();
  private final Map<String, NodeCore> running = new TreeMap<>();
  private final Map<String, Long> processes = new TreeMap<>();
  private final Set<Set<String>> cut = new HashSet<>();
  private final Map<Long, Outcome> outcomes = new TreeMap<>();
  private final Map<Long, Long> submittedAt = new TreeMap<>();
  private final Map<Long, Long> millisToAnswer = new TreeMap<>();
  private List<Sent> onTheWay = new ArrayList<>();
  private long now;
  private long lastCall;
  private long starts;

  ClusterFixture(int replicas, Retention retention, List<String> names) {
    this(1, replicas, retention, names, 0);
  }

  /**
   * @param seed decides who wins the first elections
   */
  ClusterFixture(int partitions, int replicas, Retention retention, List<String> names, long seed) {
    this.names = names;
    this.partitions = partitions;
    this.seed = seed;
    this.replicas = replicas;
    this.retention = retention;
    names.forEach(this::start);
  }

  /** Starts a node with the records that it has; it may rejoin if it has none. */
  void start(String node) {
    records.putIfAbsent(node, new ArrayList<>());
    processes.put(node, ++starts);
    NodeSettings settings =
        new NodeSettings(
            node,
            starts,
            names,
            names,
            partitions,
            replicas,
            16,
            Timing.DEFAULT,
            retention,
            ReadSettings.DEFAULT,
            Optional.empty(),
            true,
            true);
    running.put(
        node,
        new NodeCore(
            settings,
            Rules.PAXOS,
            Placement.CONSISTENT,
            records(node),
            new SplittableRandom(seed + starts),
            now));
    step(node, new Input.Tick());
  }

  void stop(String node) {
    running.remove(node);
  }

  /** Stops a node and deletes its disk. */
  void wipe(String node) {
    stop(node);
    records.remove(node);
  }

  /** Loses all messages between two nodes. */
  void cut(String left, String right) {
    cut.add(Set.of(left, right));
  }

  /** Holds back the messages of a kind that are on their way, until the result is run. */
  Runnable delay(Message.Kind kind) {
    List<Sent> late =
        onTheWay.stream().filter(each -> each.send().message().kind() == kind).toList();
    assertThat(late).as("%s on the way", kind).isNotEmpty();
    onTheWay.removeAll(late);
    return () ->
        late.forEach(
            each -> step(each.send().to(), new Input.Received(each.from(), each.send().message())));
  }

  void heal() {
    cut.clear();
  }

  void runSeconds(double seconds) {
    long end = now + (long) (seconds * 1e9);
    while (now < end) {
      now += STEP_NANOS;
      List<Sent> arriving = onTheWay;
      onTheWay = new ArrayList<>();
      for (Sent each : arriving) {
        String to = each.send().to();
        if (running.containsKey(to) && !cut.contains(Set.of(each.from(), to))) {
          step(to, new Input.Received(each.from(), each.send().message()));
        }
      }
      List.copyOf(running.keySet()).forEach(each -> step(each, new Input.Tick()));
    }
  }

  private void step(String node, Input input) {
    long process = processes.get(node);
    long ticket = 0;
    for (Output each : running.get(node).step(input, new Now(now, now / 1_000_000))) {
      if (each instanceof Output.Persist persist) {
        ticket = persist.ticket();
        for (LogRecord record : persist.records()) {
          records.get(node).add(new Stored(process, ticket, record));
        }
      } else if (each instanceof Output.DropLog drop) {
        records
            .get(node)
            .removeIf(old -> old.process() != process || old.ticket() < drop.beforeTicket());
      } else if (each instanceof Output.Send send) {
        onTheWay.add(new Sent(node, send));
      } else if (each instanceof Output.Answer answer) {
        outcomes.put(answer.call(), answer.outcome());
        millisToAnswer.put(answer.call(), (now - submittedAt.get(answer.call())) / 1_000_000);
      }
    }
    if (ticket > 0) {
      step(node, new Input.Durable(ticket));
    }
  }

  /** Submits an operation to a node, and returns its number for {@link #outcome}. */
  long submit(String node, Op op) {
    long call = ++lastCall;
    submittedAt.put(call, now);
    step(node, new Input.Submit(call, Request.of(Command.of(op)), now + 1_900_000_000));
    return call;
  }

  /** The outcome of an operation, or null as long as there is none. */
  Outcome outcome(long call) {
    return outcomes.get(call);
  }

  /** How long the client of an answered operation has waited. */
  long millisToAnswer(long call) {
    return millisToAnswer.get(call);
  }

  /** Submits an operation to a node and returns its outcome after two seconds at the latest. */
  Outcome call(String node, Op op) {
    long call = submit(node, op);
    for (int i = 0; i < 200 && !outcomes.containsKey(call); i++) {
      runSeconds(0.01);
    }
    return outcome(call);
  }

  NodeStatus status(String node) {
    return running.get(node).status();
  }

  /** What the log of a node holds. */
  List<LogRecord> records(String node) {
    return records.get(node).stream().map(Stored::record).toList();
  }
}
