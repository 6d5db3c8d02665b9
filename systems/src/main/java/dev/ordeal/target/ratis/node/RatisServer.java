package dev.ordeal.target.ratis.node;

import dev.ordeal.target.raft.Admin;
import dev.ordeal.target.raft.ClientPort;
import dev.ordeal.target.raft.MainThread;
import dev.ordeal.target.raft.NodeConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** The program of a node: joins the others, and serves clients. */
public final class RatisServer {
  private static final RaftGroupId GROUP = RaftGroupId.valueOf(new UUID(0, 1));

  /** Few, so that the last one is sent long before the servers forget the first. */
  private static final int ATTEMPTS = 20;

  private static final int RETRY_MILLIS = 200;

  /** This field keeps the logger from being garbage-collected, which would reset its level. */
  private static final Logger GRPC = Logger.getLogger("org.apache.ratis.thirdparty.io.grpc");

  private RatisServer() {}

  /**
   * Runs the node.
   *
   * @param args the file of its {@link NodeConfig}, with the settings of the target
   */
  public static void main(String[] args) throws Exception {
    MainThread.run(() -> serve(args));
  }

  private static void serve(String[] args) throws Exception {
    GRPC.setLevel(Level.WARNING);
    NodeConfig config = new NodeConfig(Path.of(args[0]));
    String reads = config.setting("reads");
    RatisMap map = new RatisMap();
    RaftGroup group = RaftGroup.valueOf(GROUP, members(config));
    RaftServer server =
        RaftServer.newBuilder()
            .setServerId(RaftPeerId.valueOf(config.name()))
            .setGroup(config.joins() ? RaftGroup.valueOf(GROUP) : group)
            .setStateMachine(map)
            .setProperties(properties(config, reads))
            .setOption(RaftStorage.StartupOption.RECOVER)
            .build();
    server.start();
    Optional<RaftClient> client =
        config.setting("calls").equals("client") ? Optional.of(client(group)) : Optional.empty();
    new ClientPort(
            Admin.before(
                new RatisRequests(server.getDivision(GROUP), client, map, reads)::answer,
                config.name(),
                () -> new RatisAdmin(server, group)))
        .serve(config.clients());
  }

  private static RaftClient client(RaftGroup group) {
    return RaftClient.newBuilder()
        .setRaftGroup(group)
        .setProperties(new RaftProperties())
        .setRetryPolicy(
            RetryPolicies.retryUpToMaximumCountWithFixedSleep(ATTEMPTS, millis(RETRY_MILLIS)))
        .build();
  }

  private static List<RaftPeer> members(NodeConfig config) {
    List<RaftPeer> members = new ArrayList<>();
    for (String address : config.members().split(",", -1)) {
      members.add(
          RaftPeer.newBuilder().setId(address.split(":", 2)[0]).setAddress(address).build());
    }
    return members;
  }

  private static RaftProperties properties(NodeConfig config, String reads) {
    RaftProperties properties = new RaftProperties();
    RaftServerConfigKeys.setStorageDir(properties, List.of(config.data().toFile()));
    GrpcConfigKeys.Server.setHost(properties, config.listen().getHostString());
    GrpcConfigKeys.Server.setPort(properties, config.listen().getPort());
    int timeout = config.number("timeout");
    RaftServerConfigKeys.Rpc.setTimeoutMin(properties, millis(timeout));
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, millis(2 * timeout));
    RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, true);
    RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(
        properties, config.number("snapshot-after"));
    RaftServerConfigKeys.Log.setSegmentSizeMax(
        properties, SizeInBytes.valueOf(config.number("segment")));
    if (config.flag("purge")) {
      RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
      RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
      RaftServerConfigKeys.Snapshot.setRetentionFileNum(properties, 2);
    }
    RaftServerConfigKeys.LeaderElection.setPreVote(properties, config.flag("pre-vote"));
    // By default, a server closes for good after a pause of a minute.
    // The key is set directly, because the setter of Ratis 3.0 takes no TimeDuration.
    properties.setTimeDuration(RaftServerConfigKeys.CLOSE_THRESHOLD_KEY, TimeDuration.ONE_DAY);
    if (!reads.equals("leader")) {
      RaftServerConfigKeys.Read.setOption(
          properties, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
      RaftServerConfigKeys.Read.setLeaderLeaseEnabled(properties, reads.equals("lease"));
    }
    return properties;
  }

  private static TimeDuration millis(int count) {
    return TimeDuration.valueOf(count, TimeUnit.MILLISECONDS);
  }
}
