package dev.ordeal.harness.environment.local;

import dev.ordeal.harness.target.Port;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Starts several nodes in parallel and waits until they are up. */
final class NodeStarter {
  /** Generous, because a JVM that has just started on a busy machine may answer late. */
  private static final Duration ANSWER = Duration.ofSeconds(10);

  private static final long POLL_MILLIS = 10;

  private final PortWatcher ports;
  private final ClientLinks clients;

  NodeStarter(PortWatcher ports, ClientLinks clients) {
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
    if (ports.listens(process.node(), Port.Role.CLIENT)) {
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
   * Restarts nodes and checks that each process runs and answers a new client connection. Readiness
   * is reported but not required, since a node that is cut off cannot become ready.
   *
   * @param readiness how long to wait until the nodes are ready
   */
  Map<String, Effect> restart(Collection<NodeProcess> processes, Duration limit, Duration readiness)
      throws IOException, InterruptedException {
    Map<String, String> problems = start(processes, limit);
    List<String> up = new ArrayList<>();
    processes.forEach(process -> up.add(process.node()));
    up.removeAll(problems.keySet());
    Map<String, Boolean> answering = clients.answering(up, ANSWER);
    Map<String, Boolean> ready = awaitReady(up, readiness);
    Map<String, Effect> effects = new LinkedHashMap<>();
    for (NodeProcess process : processes) {
      String node = process.node();
      if (problems.containsKey(node)) {
        effects.put(node, new Effect(Status.REFUSED, problems.get(node)));
      } else if (answering.getOrDefault(node, false)) {
        effects.put(
            node,
            new Effect(
                Status.INSTALLED,
                "process "
                    + process.pid()
                    + " answers clients, "
                    + (ready.get(node) ? "ready" : "not ready yet")));
      } else {
        effects.put(
            node,
            new Effect(
                process.lives() ? Status.PARTLY : Status.REFUSED,
                node + " " + process.situation() + ", but a new connection was not answered"));
      }
    }
    return effects;
  }

  private Map<String, Boolean> awaitReady(List<String> nodes, Duration limit)
      throws InterruptedException {
    long deadline = System.nanoTime() + limit.toNanos();
    Map<String, Boolean> ready = new LinkedHashMap<>();
    nodes.forEach(node -> ready.put(node, false));
    do {
      ready.replaceAll((node, is) -> is || clients.unready(node).join().isEmpty());
      if (!ready.containsValue(false)) {
        return ready;
      }
      Thread.sleep(POLL_MILLIS * 5);
    } while (System.nanoTime() - deadline < 0);
    return ready;
  }
}
