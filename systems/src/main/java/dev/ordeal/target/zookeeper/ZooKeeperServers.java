package dev.ordeal.target.zookeeper;

import dev.ordeal.harness.target.Role;
import java.util.Map;

/**
 * Apache ZooKeeper for an application to use. It has ZooKeeper's usual tick of two seconds, so a
 * session lasts from 4 to 40 seconds.
 */
public final class ZooKeeperServers {
  private static final long TICK_MILLIS = 2_000;

  private ZooKeeperServers() {}

  /**
   * Returns a role named {@code zk} with the given number of servers, of the target's default
   * version.
   */
  public static Role ensemble(int servers) {
    return ensemble(servers, new ZooKeeperTarget().version());
  }

  /** Returns a role as {@link #ensemble(int)} does, of a version from Maven Central. */
  public static Role ensemble(int servers, String version) {
    return new Role(
        "zk", servers, new ZooKeeperTarget().with(Map.of("version", version, "tick", TICK_MILLIS)));
  }
}
