package dev.ordeal.node.mutants;

import dev.ordeal.node.eventual.EventualRules;
import dev.ordeal.node.paxos.Rules;
import dev.ordeal.node.policy.LinkRules;
import dev.ordeal.node.policy.Policies;
import dev.ordeal.node.ring.Placement;
import dev.ordeal.node.storage.LogRules;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * All planted bugs. Some usual ones cannot occur in this node, so their ids are left out:
 *
 * <ul>
 *   <li>M27, a lease by the time of day: the code of leases sees only the monotonic clock.
 *   <li>M29, a time taken when an input is queued: simulated nodes have no such queue, and {@code
 *       CoreLoopTests} checks real ones.
 *   <li>M34, sessions that expire by each replica's clock: the state machine has none.
 *   <li>M41, an older snapshot that replaces a newer state: the log refuses to go back.
 *   <li>M44, an entry that is durable before its promise: an entry implies the promise.
 *   <li>M51, an outdated ring that decides who serves a key: each log names its members.
 *   <li>M54, nodes that place partitions differently: the placement does not know its node.
 *   <li>M59, stamps far in the future: the limit is a minute, and clock faults stay below it.
 * </ul>
 */
public final class Mutants {

  private static final String REGISTER = "register";

  private static final List<Mutant> ALL =
      List.of(
          rules(
              "F01",
              "a single node decides alone, without a majority",
              "partition,kill",
              new LeaderMutants.AloneIsEnough()),
          rules(
              "F02",
              "a quorum is all members, so losing one member stalls its groups forever",
              "kill,partition",
              new LeaderMutants.AllAreNeeded()),
          rules(
              "M01",
              "an acceptor does not persist its promises",
              "kill,partition",
              new AcceptorMutants.PromiseNotPersisted()),
          rules(
              "M02",
              "promises and acknowledgements are sent before they are durable",
              "kill:majority,kill:all",
              new AcceptorMutants.ClaimBeforeDurable()),
          log(
              "M03",
              "nothing is forced to disk",
              "kill:majority,kill:all",
              new LogMutants.NoForce()),
          rules(
              "M04",
              "a leader counts its own acceptance before it is durable",
              "kill:leader,partition",
              new LeaderMutants.CountsItselfEarly()),
          // Known from phxpaxos #145.
          rules(
              "M05",
              "ballot rounds restart at 1 after a restart",
              "kill,partition,loss",
              new AcceptorMutants.RoundRestarts()),
          rules(
              "M06",
              "ballots are compared without the node, so two nodes can lead the same one",
              "partition,pause:leader",
              new AcceptorMutants.BallotWithoutNode()),
          // Known from MyPaxos #18.
          rules(
              "M07",
              "a promise for an earlier ballot counts for the current one",
              "delay,partition,kill",
              new LeaderMutants.CountsStalePromise()),
          rules(
              "M08",
              "a new leader adopts the first reported entry, not the one with the highest ballot",
              "kill:leader,partition,loss",
              new LeaderMutants.AdoptsFirstReport()),
          rules(
              "M09",
              "a new leader ignores the entries that the promises report",
              "kill:leader",
              new LeaderMutants.IgnoresReports()),
          // Known from a pattern in the source of trex-paxos.
          rules(
              "M10",
              "a node that has led before raises its ballot without phase 1",
              "partition:leader,pause:leader",
              new LeaderMutants.RaisesBallotAlone()),
          // Known from Brooker 2021; Cassandra pull request 1327.
          rules(
              "M11",
              "accepting an entry does not imply a promise of its ballot",
              "partition,delay,loss",
              new AcceptorMutants.AcceptPromisesNothing()),
          // Known from scylladb #6139.
          rules(
              "M12",
              "an acceptor compares ballots with the last accepted one, not with its promise",
              "partition,pause:leader",
              new AcceptorMutants.AcceptBelowPromise()),
          rules(
              "M13",
              "half of the members are a quorum",
              "partition:halves",
              new LeaderMutants.HalfIsEnough()),
          rules(
              "M14",
              "a follower trusts the chosen watermark for entries of another ballot",
              "partition:leader,kill:leader",
              new LeaderMutants.TrustsWatermark()),
          rules(
              "M15",
              "an acceptor accepts entries above a gap and acknowledges the gap too",
              "loss,partition",
              new AcceptorMutants.AcknowledgeAcrossHole()),
          rules(
              "M16",
              "a follower skips a chosen slot whose entry it lacks",
              "partition,kill:leader",
              new LeaderMutants.AppliesPastHole()),
          rules(
              "M17",
              "a leader counts a refusal as an acceptance",
              "partition:leader,pause:leader",
              new LeaderMutants.CountsRefusal()),
          links(
              "M18",
              "a node accepts messages from earlier incarnations of a peer",
              "kill,wipe",
              (known, incarnation) -> true),
          rules(
              "M20",
              "a leader serves reads without confirming that it still leads",
              "partition:leader,pause:leader",
              new ClientMutants.ReadsUnconfirmed()),
          // Known from etcd #7331.
          rules(
              "M21",
              "a leader serves reads before its barrier is chosen",
              "kill:leader",
              new ClientMutants.ReadsBeforeBarrier()),
          // Known from a pattern in the source of MicroRaft.
          rules(
              "M22",
              "a read joins a round of probes that began before the read arrived",
              "partition,delay",
              new ClientMutants.JoinsRound()),
          // Known from a pattern in the source of Ratis.
          rules(
              "M23",
              "a read reuses the confirmation of an earlier read at the same slot",
              "partition:leader,pause:leader",
              new ClientMutants.CachesConfirmation()),
          rules(
              "M24",
              "a refusal counts as a confirmation of a read",
              "partition:leader,pause:leader",
              new ClientMutants.ConfirmedByRefusal()),
          leases(
              "M25",
              "a lease counts from the acknowledgements, not from the heartbeats that they answer",
              "delay,partition:leader",
              new ClientMutants.LeaseFromAcknowledgement()),
          drifting(
              "M26",
              "a lease does not allow for clocks that drift",
              "clock:drift,partition:leader",
              new ClientMutants.LeaseWithoutDrift()),
          leases(
              "M28",
              "a node that has just started votes at once, although a leader may have a lease",
              "kill:followers,partition:leader",
              new ClientMutants.VotesAfterStart()),
          rules(
              "M30",
              "a follower answers a read before it has applied what the leader told it to",
              "loss,partition,pause",
              new ClientMutants.ReadsBeforeApplying()),
          // Known from Ratis #915: the retry cache expired.
          rules(
              "M31",
              "a retried command is executed again",
              "loss,partition,pause",
              new ClientMutants.NoDedup()),
          rules(
              "M32",
              "only the leader stores the reply for a retry, not its followers",
              "kill:leader,partition:leader",
              new ClientMutants.DedupInLeaderOnly()),
          rules(
              "M33",
              "snapshots do not contain the replies for retries",
              "kill,partition,loss",
              new ClientMutants.SnapshotWithoutReplies()),
          rules(
              "M35",
              "a leader that steps down reports proposed commands as failed",
              "partition:leader,pause:leader",
              new ClientMutants.UnknownIsFail()),
          rules(
              "M36",
              "a retried cas is evaluated again instead of answered as before",
              "loss,partition,pause",
              new ClientMutants.CasEvaluatedAgain()),
          log(
              "M37",
              "the log's checksums are not verified",
              "disk:flip",
              new LogMutants.NoChecksum()),
          log(
              "M38",
              "recovery treats any damage as a torn tail and cuts it off",
              "disk:flip,kill",
              new LogMutants.CutsAnyDamage()),
          // Known from cockroach #37102; tikv raft-engine #131.
          log(
              "M39",
              "a failed fsync is retried, and its second result is trusted",
              "disk:eio,kill",
              new LogMutants.RetriesForce()),
          rules(
              "M40",
              "the old log is dropped before the snapshot that replaces it is complete",
              "kill:all,kill",
              new DataMutants.DropsLogEarly()),
          transactions(
              "M42",
              "the parts of a snapshot come from different moments, so it has halves of"
                  + " transactions",
              "partition,kill,pause",
              "append-txn",
              new ClientMutants.SnapshotOfLiveState()),
          // Known from atlasdb #1504: a wiped node that rejoins.
          rules(
              "M43",
              "a node that has lost its log votes again at once",
              "wipe,kill",
              new AcceptorMutants.VotesAgainAfterLoss()),
          rules(
              "M45",
              "the log is dropped up to the end of a snapshot, with what clients wrote meanwhile",
              "kill",
              new DataMutants.DropsTooMuchLog()),
          placement(
              "M46",
              "a partition can have two replicas on the same node",
              "kill:one,partition:one",
              new PlacementMutants.RepeatsMember()),
          placement(
              "M47",
              "partitions are placed by hash modulo n, so a join moves almost all of them",
              "none",
              new PlacementMutants.Modulo()),
          rules(
              "M48",
              "a node still votes in an epoch after its log has reached the next one",
              "wipe,leave",
              new AcceptorMutants.VotesInOldEpochs()),
          rules(
              "M49",
              "the members of an epoch still decide slots after the entry that ends it",
              "leave,partition,kill:leader",
              new LeaderMutants.ProposesAfterTheEnd()),
          rules(
              "M50",
              "a node votes in an epoch that its log has not reached",
              "wipe,kill",
              new AcceptorMutants.VotesAhead()),
          rules(
              "M52",
              "a leader proposes another change of members before the first one is chosen",
              "leave",
              new LeaderMutants.ChangesMembersTwice()),
          rules(
              "M53",
              "a node that leaves a partition deletes its data before the next members have it",
              "leave,partition",
              new DataMutants.DeletesEarly()),
          eventual(
              "M55",
              "of two writes with the same time, the one that arrives later wins",
              "delay,partition",
              new EventualMutants.TieByArrival()),
          // Known from scylladb #3560.
          eventual(
              "M56",
              "tombstones are dropped after two seconds, even if an owner lacks them",
              "partition",
              new EventualMutants.TombstonesExpire()),
          // Known from Kingsbury 2013, The trouble with timestamps.
          eventual(
              "M57",
              "the stamps of a node go back if its time of day does",
              "clock:wall",
              new EventualMutants.StampsGoBack()),
          eventual(
              "M58",
              "a node takes over the versions of its peers without comparing them",
              "partition,delay",
              new EventualMutants.OverwritesNewer()),
          eventual(
              "M60",
              "a write without consensus is acknowledged before it is in the log",
              "kill:all,kill",
              new EventualMutants.AcknowledgesEarly()),
          transactions(
              "M63",
              "a transaction that fails keeps the changes of its first steps",
              "none",
              "bank",
              new ClientMutants.KeepsHalfTransactions()));

  private Mutants() {}

  /** All planted bugs, by id. */
  public static List<Mutant> all() {
    return ALL;
  }

  /** The planted bug with this id. */
  public static Optional<Mutant> byId(String id) {
    return ALL.stream().filter(mutant -> mutant.id().equals(id)).findFirst();
  }

  /**
   * The policies of a node with a planted bug.
   *
   * @param id the id of the bug; empty for a correct node
   * @throws IllegalArgumentException if the id is unknown; the message lists the known ones
   */
  public static Policies policies(Optional<String> id) {
    if (id.isEmpty()) {
      return Policies.CORRECT;
    }
    return byId(id.get())
        .map(Mutant::policies)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "unknown planted bug '%s'; available: %s".formatted(id.get(), ids())));
  }

  private static String ids() {
    return ALL.stream().map(Mutant::id).collect(Collectors.joining(", "));
  }

  private static Mutant rules(String id, String sentence, String faults, Rules rules) {
    return new Mutant(id, sentence, faults, REGISTER, Map.of(), Policies.planted(id, rules));
  }

  private static Mutant transactions(
      String id, String sentence, String faults, String workload, Rules rules) {
    return new Mutant(id, sentence, faults, workload, Map.of(), Policies.planted(id, rules));
  }

  private static Mutant leases(String id, String sentence, String faults, Rules rules) {
    return new Mutant(
        id, sentence, faults, REGISTER, Map.of("reads", "lease"), Policies.planted(id, rules));
  }

  /** A bug of leases that needs clocks with the highest drift that faults cause. */
  private static Mutant drifting(String id, String sentence, String faults, Rules rules) {
    return new Mutant(
        id,
        sentence,
        faults,
        REGISTER,
        Map.of("reads", "lease", "drift", 51),
        Policies.planted(id, rules));
  }

  private static Mutant log(String id, String sentence, String faults, LogRules rules) {
    return new Mutant(id, sentence, faults, REGISTER, Map.of(), Policies.planted(id, rules));
  }

  private static Mutant eventual(String id, String sentence, String faults, EventualRules rules) {
    return new Mutant(id, sentence, faults, "eventual", Map.of(), Policies.planted(id, rules));
  }

  private static Mutant placement(String id, String sentence, String faults, Placement placement) {
    return new Mutant(id, sentence, faults, REGISTER, Map.of(), Policies.planted(id, placement));
  }

  private static Mutant links(String id, String sentence, String faults, LinkRules rules) {
    return new Mutant(id, sentence, faults, REGISTER, Map.of(), Policies.planted(id, rules));
  }
}
