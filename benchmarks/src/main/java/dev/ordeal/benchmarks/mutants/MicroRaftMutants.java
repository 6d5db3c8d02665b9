package dev.ordeal.benchmarks.mutants;

import static dev.ordeal.benchmarks.mutants.SourceLine.at;

import java.util.List;

/** Mutants that may be studied and searched while the search is being changed. */
final class MicroRaftMutants {
  static final List<Mutant> ALL =
      List.of(
          Mutant.of(
              "vote-not-stored",
              "a restart forgets the vote",
              at("RaftState", "grantVote", 587).drop("persistTerm")),
          Mutant.of(
              "term-not-stored",
              "a restart forgets the term and the vote",
              at("RaftState", "persistTerm", 469).drop("persistAndFlushTerm")),
          Mutant.of(
              "votes-twice",
              "a node votes for two candidates in one term",
              at("VoteRequestHandler", "handle", 116).assumeTrue("equals")),
          Mutant.of(
              "longest-log-wins",
              "votes and pre-votes compare only the length of logs",
              at("VoteRequestHandler", "handle", 128).skip(),
              at("VoteRequestHandler", "handle", 135).neverJump(1),
              at("PreVoteRequestHandler", "handle", 94).skip(),
              at("PreVoteRequestHandler", "handle", 101).neverJump(1)),
          Mutant.of(
              "stale-vote-counted",
              "a vote of an earlier term counts",
              at("VoteResponseHandler", "handleResponse", 73).skip()),
          Mutant.of(
              "old-term-committed",
              "an entry of an earlier term is committed by counting",
              at("RaftNodeImpl", "tryAdvanceCommitIndex", 1926).enter()),
          Mutant.of(
              "conflict-kept",
              "a follower keeps a conflicting entry",
              at("AppendEntriesRequestHandler", "appendLogEntries", 231).skip()),
          Mutant.of(
              "previous-term-unchecked",
              "a follower ignores the term of the previous entry",
              at("AppendEntriesRequestHandler", "verifyLastLogEntry", 195).skip()),
          Mutant.of(
              "stale-ack-counted",
              "an acknowledgement of an earlier term counts",
              at("AppendEntriesSuccessResponseHandler", "handleResponse", 68).skip()),
          Mutant.of(
              "truncation-not-stored",
              "a conflicting suffix is removed only in memory",
              at("RaftLog", "truncateEntriesFrom", 189).drop("truncateLogEntriesFrom")),
          Mutant.of(
              "read-without-quorum",
              "a leader reads without asking a quorum",
              at("QueryTask", "queryWithLinearizability", 146).skip()),
          Mutant.of(
              "read-before-first-commit",
              "a leader reads before it has committed in its term",
              at("RaftNodeImpl", "canQueryLinearizable", 360).skip()),
          Mutant.of(
              "follower-acks-unsynced",
              "a follower acknowledges before fsync",
              at("AppendEntriesRequestHandler", "appendLogEntries", 267).drop("flush")),
          Mutant.of(
              "leader-counts-unsynced",
              "a leader counts its own entry without fsync",
              at("FlushTask", "doRun", 37).drop("flush")),
          Mutant.of(
              "commit-quorum-short",
              "a commit needs one node too few",
              at("RaftNodeImpl", "findQuorumMatchIndex", 1902)
                  .addToResult("logReplicationQuorumSize", -1)),
          Mutant.of(
              "two-member-changes",
              "a change of members begins before the last is committed",
              at("RaftNodeImpl", "canReplicateNewOperation", 307).skip()));

  private MicroRaftMutants() {}
}
