package dev.ordeal.target.jraft.node;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import dev.ordeal.target.raft.Admin;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Executes the requests of an operator on the library's node. All peers have the same port. */
record JRaftAdmin(Node raft, int port) implements Admin {
  @Override
  public void snapshot() throws Exception {
    CompletableFuture<Status> done = new CompletableFuture<>();
    raft.snapshot(done::complete);
    require(Admin.await(done));
  }

  @Override
  public void transferLeadership(String node) throws IOException {
    require(raft.transferLeadershipTo(new PeerId(node, port)));
  }

  @Override
  public void changeMembers(long number, List<String> nodes) throws Exception {
    CompletableFuture<Status> done = new CompletableFuture<>();
    raft.changePeers(
        new Configuration(nodes.stream().map(node -> new PeerId(node, port)).toList()),
        done::complete);
    require(Admin.await(done));
  }

  private static void require(Status status) throws IOException {
    if (!status.isOk()) {
      throw new IOException(status.toString());
    }
  }
}
