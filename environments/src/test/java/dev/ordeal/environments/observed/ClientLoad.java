package dev.ordeal.environments.observed;

import dev.ordeal.harness.target.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Clients that write to every node without a pause, and remember what was acknowledged. */
final class ClientLoad implements AutoCloseable {
  private static final int PAUSE_MILLIS = 20;

  private final Map<String, Integer> acknowledged = new ConcurrentHashMap<>();
  private final List<Thread> threads = new ArrayList<>();
  private volatile boolean closed;

  ClientLoad(Map<String, HostPort> nodes) {
    nodes.forEach((node, address) -> {
      Thread thread = new Thread(() -> write(node, address), "load-" + node);
      thread.setDaemon(true);
      thread.start();
      threads.add(thread);
    });
  }

  private void write(String node, HostPort address) {
    try {
      for (int number = 1; !closed; number++) {
        if (Answer.to("FORCE " + number, address).text().startsWith("ok")) {
          acknowledged.put(node, number);
        }
        Thread.sleep(PAUSE_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns the last number that a node has acknowledged; 0 if there is none. */
  int acknowledged(String node) {
    return acknowledged.getOrDefault(node, 0);
  }

  @Override
  public void close() {
    closed = true;
    for (Thread thread : threads) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }
}
