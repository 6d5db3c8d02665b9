package dev.ordeal.environments.local;

import dev.ordeal.environments.local.link.LinkNetwork;
import dev.ordeal.harness.target.Port;
import dev.ordeal.targetapi.log.Log;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Opens the links to a node's port while the node listens on it, and closes them when it stops or
 * its process has ended. So connections are refused when the node itself would refuse them. Some
 * systems depend on that: a ZooKeeper server listens for followers only while it leads. The watcher
 * reads the kernel's table of listening sockets, which does not affect the node.
 */
final class PortWatcher implements AutoCloseable {
  private static final Log LOG = Log.of(PortWatcher.class);

  /** How often to read the table while ports change; they usually change together. */
  private static final long CHANGING_MILLIS = 10;

  private static final long CHANGING_NANOS = 10_000_000_000L;

  /** How often to read it while a port is closed. A read takes the kernel about a millisecond. */
  private static final long CLOSED_MILLIS = 50;

  /** How often to read it while all ports are open, as they are for good in most systems. */
  private static final long OPEN_MILLIS = 1_000;

  /**
   * A port is closed once it is absent in so many reads in a row. A single read proves little: the
   * kernel hands out its table in pieces, and skips a socket if others close in between.
   */
  private static final int ABSENCES = 3;

  private final LinkNetwork links;
  private final LoopbackBlock block;
  private final List<Port> ports;
  private final Thread thread;
  private final Map<String, NodeProcess> watched = new HashMap<>();

  /** By node, the names of its open ports, and in how many reads in a row each was absent. */
  private final Map<String, Map<String, Integer>> open = new HashMap<>();

  private long changedNanos = System.nanoTime();
  private boolean closed;

  PortWatcher(String cluster, LinkNetwork links, LoopbackBlock block, List<Port> ports) {
    this.links = links;
    this.block = block;
    this.ports = List.copyOf(ports);
    thread = new Thread(this::watch, "ordeal-ports-" + cluster);
    thread.setDaemon(true);
    thread.start();
  }

  /** Starts to watch the ports of a process. */
  synchronized void started(NodeProcess process) {
    watched.put(process.node(), process);
    changedNanos = System.nanoTime();
    notifyAll();
  }

  /** Makes the links to a node refuse connections, if its process has ended. */
  synchronized void ended(NodeProcess process) {
    if (process.lives() || closed) {
      return;
    }
    watched.remove(process.node());
    open.remove(process.node());
    for (Port port : ports) {
      tell(process.node(), port, false);
    }
  }

  /** Returns whether the node listens on all of these ports. */
  synchronized boolean listens(String node, List<Port> some) {
    Set<String> names = open.getOrDefault(node, Map.of()).keySet();
    return some.stream().allMatch(port -> names.contains(port.name()));
  }

  private synchronized void watch() {
    try {
      while (!closed) {
        if (watched.isEmpty()) {
          wait();
        } else {
          look();
          wait(pauseMillis());
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private long pauseMillis() {
    if (System.nanoTime() - changedNanos < CHANGING_NANOS) {
      return CHANGING_MILLIS;
    }
    boolean allOpen =
        watched.keySet().stream()
            .allMatch(node -> open.getOrDefault(node, Map.of()).size() == ports.size());
    return allOpen ? OPEN_MILLIS : CLOSED_MILLIS;
  }

  private void look() {
    Set<InetSocketAddress> listening;
    try {
      listening = Proc.listening();
    } catch (IOException e) {
      LOG.warn("cannot read the kernel's table of listening sockets", e);
      return;
    }
    for (NodeProcess process : watched.values()) {
      if (process.lives()) {
        ports.forEach(port ->
            compare(process.node(), port, listening.contains(block.bind(process.node(), port))));
      }
    }
  }

  private void compare(String node, Port port, boolean listens) {
    Map<String, Integer> absences = open.computeIfAbsent(node, _ -> new HashMap<>());
    if (listens) {
      if (absences.put(port.name(), 0) == null) {
        changedNanos = System.nanoTime();
        tell(node, port, true);
      }
    } else if (absences.containsKey(port.name())) {
      changedNanos = System.nanoTime();
      if (absences.merge(port.name(), 1, Integer::sum) == ABSENCES) {
        absences.remove(port.name());
        tell(node, port, false);
      }
    }
  }

  private void tell(String node, Port port, boolean listens) {
    try {
      links.listening(node, port.name(), listens);
    } catch (IOException e) {
      LOG.warn("cannot change the links to {} of {}: {}", port.name(), node, e.getMessage());
    }
  }

  @Override
  public void close() {
    synchronized (this) {
      closed = true;
      notifyAll();
    }
    thread.interrupt();
  }
}
