package dev.ordeal.target.zookeeper;

import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;

/** Writes the configuration of a server, {@code zoo.cfg}. */
final class ZooKeeperServerConfig {
  /** In ticks: how long a follower may take to connect to a new leader and load its data. */
  private static final int INIT_TICKS = 10;

  /** In ticks: how far a follower may fall behind, and how long a leader lives without quorum. */
  private static final int SYNC_TICKS = 4;

  private static final int LOG_ALLOCATION_KILOBYTES = 64;

  private ZooKeeperServerConfig() {}

  /**
   * Returns the configuration.
   *
   * @param byName whether servers know each other by name instead of address
   */
  static String of(NodeView view, Settings settings, boolean byName) {
    HostPort client = view.bind(ZooKeeperTarget.CLIENT);
    StringBuilder config = new StringBuilder();
    line(config, "tickTime", settings.get(ZooKeeperTarget.TICK));
    line(config, "initLimit", INIT_TICKS);
    line(config, "syncLimit", SYNC_TICKS);
    line(config, "dataDir", view.dataDirectory());
    line(config, "clientPortAddress", client.host());
    line(config, "clientPort", client.port());
    // All clients of a trial have the same address.
    line(config, "maxClientCnxns", 0);
    line(config, "forceSync", settings.get(ZooKeeperTarget.FORCE_SYNC));
    line(config, "preAllocSize", LOG_ALLOCATION_KILOBYTES);
    line(config, "standaloneEnabled", false);
    if (!settings.get(Maintenance.ADMIN)) {
      line(config, "admin.enableServer", false);
    }
    line(config, "4lw.commands.whitelist", settings.get(Maintenance.ADMIN) ? "*" : "srvr,conf");
    ifChanged(config, "snapCount", settings, ZooKeeperTarget.SNAPSHOT_AFTER);
    ifChanged(config, "snapshotSizeFactor", settings, ZooKeeperTarget.LOG_SYNC);
    ifChanged(config, "learner.asyncSending", settings, ZooKeeperTarget.ASYNC_SENDING);
    ifChanged(config, "snapshot.trust.empty", settings, ZooKeeperTarget.TRUST_EMPTY);
    if (settings.get(ZooKeeperTarget.RECONFIG)) {
      line(config, "reconfigEnabled", true);
      line(config, "skipACL", "yes");
    }
    if (settings.get(ZooKeeperTarget.PURGE)) {
      // In hours; the first purge is at the start.
      line(config, "autopurge.purgeInterval", 1);
    }
    for (String member : view.nodes()) {
      HostPort quorum = view.address(member, ZooKeeperTarget.QUORUM);
      String host = byName ? member : quorum.host();
      int election = view.address(member, ZooKeeperTarget.ELECTION).port();
      boolean observes =
          member.equals(view.node())
              && view.joinsAt().isPresent()
              && settings.get(ZooKeeperTarget.OBSERVE_FIRST);
      line(
          config,
          "server." + id(view, member),
          host + ":" + quorum.port() + ":" + election + (observes ? ":observer" : ""));
    }
    return config.toString();
  }

  /** Returns the number of a server: its place in the list of nodes, from 1. */
  static int id(NodeView view, String node) {
    return view.nodes().indexOf(node) + 1;
  }

  private static void ifChanged(
      StringBuilder config, String name, Settings settings, Setting<?> setting) {
    if (!settings.get(setting).equals(setting.standard())) {
      line(config, name, settings.get(setting));
    }
  }

  private static void line(StringBuilder config, String name, Object value) {
    config.append(name).append('=').append(value).append('\n');
  }
}
