package dev.ordeal.target.zookeeper;

import dev.ordeal.harness.target.ClientView;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Properties;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.client.ZKClientConfig;

/** Changes the members of an ensemble by an incremental {@code reconfig}. */
final class Reconfiguration {

  private static final String OBSERVER = ":observer";
  private static final int TIMEOUT_MILLIS = 4_000;

  private Reconfiguration() {}

  /** Returns whether the ensemble has committed these members, all with a vote. */
  static boolean to(List<String> members, ClientView view, boolean observesFirst)
      throws IOException, KeeperException, InterruptedException {
    ZKClientConfig options = new ZKClientConfig();
    options.setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, "false");
    ZooKeeperAdmin admin =
        new ZooKeeperAdmin(
            view.address(ZooKeeperTarget.CLIENT).toString(), TIMEOUT_MILLIS, event -> {}, options);
    try {
      // The server's own list may be out of date until it has applied a new transaction.
      admin.multi(List.of(Op.check("/", -1)));
      Properties present = new Properties();
      present.load(new ByteArrayInputStream(admin.getConfig(false, null)));
      if (!present.containsKey("version")) {
        return false;
      }
      for (String node : view.nodes()) {
        int id = view.nodes().indexOf(node) + 1;
        boolean stays = members.contains(node);
        boolean promotes = stays && present.getProperty("server." + id, "").contains(OBSERVER);
        if (promotes) {
          new ServerStatus(view.address(node, ZooKeeperTarget.CLIENT)).requireObserver(node);
        }
        if (promotes || stays != present.containsKey("server." + id)) {
          boolean observes = stays && observesFirst && !promotes;
          String server =
              "server.%s=%s:%s:%s%s;%2$s:%6$s"
                  .formatted(
                      id,
                      node,
                      ZooKeeperTarget.QUORUM_PORT,
                      ZooKeeperTarget.ELECTION_PORT,
                      observes ? OBSERVER : "",
                      ZooKeeperTarget.CLIENT_PORT);
          // With the version, a request that comes late is refused.
          admin.reconfigure(
              stays ? server : null,
              stays ? null : Integer.toString(id),
              null,
              Long.parseLong(present.getProperty("version"), 16),
              null);
          if (observes) {
            return false;
          }
        }
      }
      return true;
    } finally {
      admin.close();
    }
  }
}
