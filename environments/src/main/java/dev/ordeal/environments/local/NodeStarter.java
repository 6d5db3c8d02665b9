package dev.ordeal.environments.local;

import dev.ordeal.environments.real.NodeEvents;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Starts several nodes in parallel and waits until they are up. */
final class NodeStarter {
  /** Generous, because a JVM that has just started on a busy machine may answer late. */
  private static final Duration ANSWER = Duration.ofSeconds(10);

  private static final Duration RESTART = Duration.ofSeconds(15);

  /** How long a restart waits for a node to be ready if no other fault is in force. */
  private static final Duration READY = Duration.ofSeconds(5);

  private static final Duration READY_AMID_FAULTS = Duration.ofMillis(500);

  private static final long POLL_MILLIS = 10;

  private final PortWatcher ports;
  private final ClientLinks clients;
  private final Optional<NodeEvents> events;

  NodeStarter(PortWatcher ports, ClientLinks clients, Optional<NodeEvents> events) {
    this.events = events;
    this.ports = ports;
    this.clients = clients;
  }

  /**
   * Starts the processes and waits until each listens for clients or has exited.
   *
   * @return errors by node; nodes that came up are absent
   * @throws IOException if a program cannot be run
   */
  Map<String, String> start(Collection<NodeProcess> processes, Duration limit)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + limit.toNanos();
    for (NodeProcess process : processes) {
      process.start();
      ports.started(process);
    }
    Map<String, String> problems = new LinkedHashMap<>();
    List<NodeProcess> awaited = new ArrayList<>(processes);
    while (!awaited.isEmpty()) {
      boolean late = System.nanoTime() - deadline > 0;
      awaited.removeIf(process -> settled(process, late, limit, problems));
      if (!awaited.isEmpty()) {
        Thread.sleep(POLL_MILLIS);
      }
    }
    return problems;
  }

  private boolean settled(
      NodeProcess process, boolean late, Duration limit, Map<String, String> problems) {
    String ended = process.earlyExit();
    if (ended != null) {
      problems.put(process.node(), ended);
      return true;
    }
    if (ports.listens(process.node(), clients.ports(process.node()))
        || events.filter(watched -> watched.holds(process.node())).isPresent()) {
      return true;
    }
    if (late) {
      problems.put(
          process.node(),
          process.node()
              + " does not listen for clients "
              + limit.toSeconds()
              + " s after its start; the last line of its log: "
              + process.log().lastLine());
    }
    return late;
  }

  /**
   * Restarts a node and checks that its process runs and answers a new client connection. Readiness
   * is reported but not required, since a node that is cut off cannot become ready.
   *
   * @param isUndisturbed tells whether no other fault is in force
   */
  Effect restart(NodeProcess process, BooleanSupplier isUndisturbed)
      throws IOException, InterruptedException {
    String node = process.node();
    String problem = start(List.of(process), RESTART).get(node);
    if (problem != null) {
      return new Effect(Status.REFUSED, problem);
    }
    if (events.isPresent()) {
      return new Effect(Status.INSTALLED, "process " + process.pid() + " has begun");
    }
    if (!clients.answers(node, ANSWER)) {
      return new Effect(
          process.lives() ? Status.PARTLY : Status.REFUSED,
          node + " " + process.situation() + ", but a new connection was not answered");
    }
    boolean ready = awaitReady(node, isUndisturbed.getAsBoolean() ? READY : READY_AMID_FAULTS);
    return new Effect(
        Status.INSTALLED,
        "process " + process.pid() + " answers clients, " + (ready ? "ready" : "not ready yet"));
  }

  private boolean awaitReady(String node, Duration limit) throws InterruptedException {
    long deadline = System.nanoTime() + limit.toNanos();
    do {
      if (clients.unready(node).join().isEmpty()) {
        return true;
      }
      Thread.sleep(POLL_MILLIS * 5);
    } while (System.nanoTime() - deadline < 0);
    return false;
  }
}
