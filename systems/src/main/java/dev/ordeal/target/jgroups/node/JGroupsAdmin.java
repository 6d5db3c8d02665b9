package dev.ordeal.target.jgroups.node;

import dev.ordeal.target.raft.Admin;
import java.util.List;
import org.jgroups.raft.RaftHandle;

/** Executes the requests of an operator on the library's protocol. */
record JGroupsAdmin(RaftHandle handle) implements Admin {
  @Override
  public void snapshot() throws Exception {
    handle.snapshot();
  }

  @Override
  public void transferLeadership(String node) {
    throw new UnsupportedOperationException("the library cannot choose its leader");
  }

  @Override
  public void changeMembers(long number, List<String> nodes) throws Exception {
    List<String> present = List.copyOf(handle.raft().members());
    for (String member : present) {
      if (!nodes.contains(member)) {
        Admin.await(handle.raft().removeServer(member));
      }
    }
    for (String node : nodes) {
      if (!present.contains(node)) {
        Admin.await(handle.raft().addServer(node));
      }
    }
  }
}
