package org.example.applications;

import java.net.ServerSocket;
import java.net.Socket;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.retry.RetryForever;

/**
 * Wants to lead, by Curator's {@link LeaderLatch}. It answers a connection with 1 while it does.
 */
public final class Contender {
  static final int PORT = 7000;

  private Contender() {}

  /** Connects to the ZooKeeper at an address. */
  public static void main(String[] arguments) throws Exception {
    try (CuratorFramework curator =
            CuratorFrameworkFactory.newClient(
                arguments[0], 10_000, 3_000, new RetryForever(1_000));
        LeaderLatch latch = new LeaderLatch(curator, "/leader");
        ServerSocket listener = new ServerSocket(PORT)) {
      curator.start();
      latch.start();
      while (true) {
        try (Socket asker = listener.accept()) {
          asker.getOutputStream().write(latch.hasLeadership() ? 1 : 0);
        }
      }
    }
  }
}
