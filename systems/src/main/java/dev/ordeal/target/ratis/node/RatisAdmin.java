package dev.ordeal.target.ratis.node;

import dev.ordeal.target.raft.Admin;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;

/**
 * Executes the requests of an operator on the library's server.
 *
 * @param group with all nodes as its peers
 */
record RatisAdmin(RaftServer server, RaftGroup group) implements Admin {
  @Override
  public void snapshot() throws Exception {
    // By default, a server ignores the request until it has 1024 new entries.
    RaftServerConfigKeys.Snapshot.setCreationGap(server.getProperties(), 1);
    require(
        server.snapshotManagementAsync(
            SnapshotManagementRequest.newCreate(
                ClientId.randomId(), server.getId(), group.getGroupId(), 0, LIMIT_MILLIS)));
  }

  @Override
  public void transferLeadership(String node) throws Exception {
    require(
        server.transferLeadershipAsync(
            new TransferLeadershipRequest(
                ClientId.randomId(),
                server.getId(),
                group.getGroupId(),
                0,
                RaftPeerId.valueOf(node),
                LIMIT_MILLIS)));
  }

  @Override
  public void changeMembers(long number, List<String> nodes) throws Exception {
    List<RaftPeer> peers =
        nodes.stream().map(node -> group.getPeer(RaftPeerId.valueOf(node))).toList();
    require(
        server.setConfigurationAsync(
            new SetConfigurationRequest(
                ClientId.randomId(), server.getId(), group.getGroupId(), 0, peers)));
  }

  private static void require(CompletionStage<RaftClientReply> pending) throws Exception {
    RaftClientReply reply = Admin.await(pending);
    if (!reply.isSuccess()) {
      throw new IOException(reply.getException());
    }
  }
}
