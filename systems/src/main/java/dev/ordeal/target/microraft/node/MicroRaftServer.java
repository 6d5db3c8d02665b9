package dev.ordeal.target.microraft.node;

import dev.ordeal.target.raft.Admin;
import dev.ordeal.target.raft.ClientPort;
import dev.ordeal.target.raft.MainThread;
import dev.ordeal.target.raft.NodeConfig;
import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.persistence.RestoredRaftState;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The program of a node: restores it from its journal, joins the others, and serves clients. */
public final class MicroRaftServer {
  private static final int MOST_PENDING = 100;

  private MicroRaftServer() {}

  /**
   * Runs the node.
   *
   * @param args the node's name, all members as {@code NAME=HOST:PORT,…}, the address for clients,
   *     the file of its journal, how reads are executed, the time-out of heartbeats in seconds, the
   *     commits between snapshots, the chunks of a snapshot, and the entries in a request
   */
  public static void main(String[] args) throws Exception {
    MainThread.run(() -> serve(args));
  }

  private static void serve(String[] args) throws Exception {
    Map<RaftEndpoint, InetSocketAddress> members = new LinkedHashMap<>();
    for (String member : args[1].split(",", -1)) {
      String[] parts = member.split("=", 2);
      members.put(new Endpoint(parts[0]), NodeConfig.address(parts[1]));
    }
    Endpoint self = new Endpoint(args[0]);
    int timeout = Integer.parseInt(args[5]);
    RaftConfig config =
        RaftConfig.newBuilder()
            .setLeaderHeartbeatTimeoutSecs(timeout)
            .setLeaderHeartbeatPeriodSecs(Math.max(1, timeout / 5))
            .setCommitCountToTakeSnapshot(Integer.parseInt(args[6]))
            .setAppendEntriesRequestBatchSize(Integer.parseInt(args[8]))
            .setMaxPendingLogEntryCount(MOST_PENDING)
            .build();
    Peers peers = new Peers(self, members);
    MicroRaftMap map = new MicroRaftMap(Integer.parseInt(args[7]));
    Journal journal = new Journal(Path.of(args[3]));
    Optional<RestoredRaftState> restored = journal.restored();
    RaftNode.RaftNodeBuilder builder =
        RaftNode.newBuilder()
            .setGroupId("ordeal")
            .setConfig(config)
            .setTransport(peers)
            .setStateMachine(map)
            .setStore(journal);
    if (restored.isPresent()) {
      builder.setRestoredState(restored.get());
    } else {
      List<RaftEndpoint> all = new ArrayList<>(members.keySet());
      builder.setLocalEndpoint(self).setInitialGroupMembers(all);
    }
    RaftNode node = builder.build();
    peers.listen(node::handle);
    node.start().join();
    new ClientPort(
            Admin.before(
                new MicroRaftRequests(node, args[4])::answer,
                Endpoint.nodeOf(self),
                () -> new MicroRaftAdmin(node, Boolean.getBoolean("ordeal.catch-up"))))
        .serve(NodeConfig.address(args[2]));
  }
}
