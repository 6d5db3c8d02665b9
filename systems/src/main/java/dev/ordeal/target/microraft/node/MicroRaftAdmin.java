package dev.ordeal.target.microraft.node;

import dev.ordeal.target.raft.Admin;
import io.microraft.MembershipChangeMode;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.report.RaftNodeReport;
import java.util.List;
import java.util.Optional;

/** Executes the requests of an operator on the library's node. */
record MicroRaftAdmin(RaftNode raft, boolean awaitsLearner) implements Admin {
  @Override
  public void snapshot() throws Exception {
    Admin.await(raft.takeSnapshot());
  }

  @Override
  public void transferLeadership(String node) throws Exception {
    Admin.await(raft.transferLeadership(member(node).orElseThrow()));
  }

  private Optional<RaftEndpoint> member(String node) {
    return raft.getCommittedMembers().getMembers().stream()
        .filter(each -> Endpoint.nodeOf(each).equals(node))
        .findFirst();
  }

  /** A new member begins as a learner. */
  @Override
  public void changeMembers(long number, List<String> nodes) throws Exception {
    List<RaftEndpoint> leaving =
        raft.getCommittedMembers().getMembers().stream()
            .filter(member -> !nodes.contains(Endpoint.nodeOf(member)))
            .toList();
    for (RaftEndpoint member : leaving) {
      change(member, MembershipChangeMode.REMOVE_MEMBER);
    }
    if (!leaving.isEmpty()) {
      return; // A node that is missing now was removed by a later request.
    }
    for (String node : nodes) {
      RaftEndpoint member = member(node).orElse(new Endpoint(node + "~" + number));
      if (member(node).isEmpty()) {
        change(member, MembershipChangeMode.ADD_LEARNER);
      }
      if (!raft.getCommittedMembers().getVotingMembers().contains(member)) {
        if (awaitsLearner) {
          requireCaughtUp(member);
        }
        change(member, MembershipChangeMode.ADD_OR_PROMOTE_TO_FOLLOWER);
      }
    }
  }

  /** The learner must have the entry that added it. If not, the request comes again. */
  private void requireCaughtUp(RaftEndpoint learner) throws Exception {
    RaftNodeReport report = Admin.await(raft.getReport()).getResult();
    if (report.getLog().getFollowerMatchIndices().getOrDefault(learner, 0L)
        < report.getCommittedMembers().getLogIndex()) {
      throw new IllegalStateException(
          "the learner " + Endpoint.nodeOf(learner) + " has not caught up");
    }
  }

  private void change(RaftEndpoint member, MembershipChangeMode mode) throws Exception {
    Admin.await(raft.changeMembership(member, mode, raft.getCommittedMembers().getLogIndex()));
  }
}
