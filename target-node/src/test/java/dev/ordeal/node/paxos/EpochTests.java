package dev.ordeal.node.paxos;

import static dev.ordeal.node.paxos.GroupFixture.ballot;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.node.store.Outcome;
import java.util.List;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** A group changes its members, and messages get lost or come late. */
class EpochTests {
  private static final Entry END = new Entry.Configure(List.of("n3", "n4", "n1"));

  /**
   * n3 led (1, n3); n2 accepted the end of the epoch in slot 1. n1 takes over with n2. Then the
   * late Accepted of n2 reaches n3, which enters epoch 2 with n4 and has writes chosen there.
   */
  @Test
  void a_leader_answers_no_read_in_the_step_that_ends_its_epoch() {
    GroupFixture n1 = new GroupFixture(3);
    n1.receive("n3", new Message.Heartbeat(0, ballot(1, "n3"), 0, 1));
    Ballot led = n1.prepare();
    assertThat(led).isEqualTo(ballot(2, "n1"));
    n1.receive(
        "n2",
        new Message.Promise(0, led, 1, List.of(new AcceptedEntry(1, ballot(1, "n3"), END)), 0));
    n1.durable();
    // Meanwhile n3 and n4 have a write chosen in epoch 2. A client then reads here.
    n1.read("k");
    n1.tickAfterMillis(50);
    long probe = n1.sent("n2", Message.Heartbeat.class).get(0).probe();
    n1.receive("n2", new Message.HeartbeatAck(0, led, probe, 0));
    assertThat(n1.answers()).isEmpty();
    n1.receive("n2", new Message.Accepted(0, led, 1));
    assertThat(n1.outcomes()).containsExactly(Outcome.Fail.of(Outcome.FailReason.NOT_LEADER));
  }

  /**
   * n1 was in epoch 2 and acknowledged a heartbeat of its leader n2, which has a lease now. n1 was
   * killed before the end of epoch 1 was durable as chosen.
   */
  @Test
  void a_restarted_node_keeps_its_guard_when_it_enters_an_epoch_again() {
    GroupFixture n1 =
        new GroupFixture(
            3,
            new LogRecord.Accepted(
                0, 1, ballot(1, "n2"), new Entry.Configure(List.of("n2", "n1", "n3"))));
    n1.tickAfterMillis(1);
    n1.receive(
        "n3",
        new Message.LearnReply(0, 1, List.of(new Entry.Configure(List.of("n2", "n1", "n3"))), 1));
    Ballot asked = new Ballot(2, 9, "n3");
    n1.receive("n3", new Message.PreVote(0, asked, 1));
    assertThat(n1.sent("n3", Message.PreVoteReply.class)).noneMatch(Message.PreVoteReply::granted);
    n1.receive("n3", new Message.Prepare(0, asked, 2));
    assertThat(n1.sent("n3", Message.Promise.class)).isEmpty();
  }

  /** A proposal of epoch 1 after the end of epoch 1, which n1 still holds, ends epoch 2. */
  @Test
  void a_change_that_was_dropped_in_one_epoch_does_not_come_back_in_the_next() {
    GroupFixture n1 =
        new GroupFixture(
            3,
            new LogRecord.Accepted(0, 1, ballot(1, "n2"), new Entry.Noop()),
            new LogRecord.Accepted(
                0, 2, ballot(1, "n2"), new Entry.Configure(List.of("n7", "n8", "n9"))),
            new LogRecord.Accepted(
                0, 1, ballot(2, "n3"), new Entry.Configure(List.of("n1", "n2", "n3"))));
    n1.tickAfterMillis(1);
    // The leader (2, n3) tells that slot 1 is chosen; n1 enters epoch 2 and campaigns.
    n1.receive("n3", new Message.Heartbeat(0, ballot(2, "n3"), 1, 1));
    n1.durable();
    Ballot led = n1.promised();
    assertThat(led.epoch()).isEqualTo(2);
    n1.receive("n2", new Message.Promise(0, led, 2, List.of(), 1));
    assertThat(n1.persistedRecords())
        .noneMatch(each ->
            each instanceof LogRecord.Accepted accepted
                && accepted.entry() instanceof Entry.Configure);
  }

  /** n1 has lost its disk. It may have led a ballot of epoch 2 before, and prepare it again. */
  @Test
  void a_node_without_a_vote_in_an_epoch_does_not_lead_it_either() {
    assertThat(campaignsInEpoch2(1)).isNotEmpty();
    assertThat(campaignsInEpoch2(2)).isEmpty();
  }

  private static List<Message.Prepare> campaignsInEpoch2(int silentUpTo) {
    GroupFixture n1 = new GroupFixture(3);
    n1.replica.forget(silentUpTo);
    n1.tickAfterMillis(1_000); // The guard of its start ends.
    Entry end = new Entry.Configure(List.of("n1", "n2", "n3"));
    n1.receive("n2", new Message.LearnReply(0, 1, List.of(end), 1));
    return n1.sent("n2", Message.Prepare.class);
  }

  /** n2 joins a group of one node. The only announcement of the end gets lost. */
  @Test
  void a_group_that_moved_to_other_nodes_is_found_although_one_message_was_lost() {
    Replica n1 = replica("n1", List.of());
    Replica n2 = replica("n2", List.of());
    Pair pair = new Pair(n1, n2);
    pair.run(0, 3_000, false);
    assertThat(n1.isLeading()).isTrue();
    pair.wantAt = 3_000;
    pair.run(3_000, 60_000, true);
    assertThat(n1.store().configuration().epoch()).isEqualTo(2);
    assertThat(n2.isLeading()).as("n2 leads a minute after n1 handed the group over").isTrue();
  }

  private static long ticket;

  private static Replica replica(String self, List<LogRecord> records) {
    return new Replica(
        new Membership(0, self, List.of("n1")),
        new NodeSettings(
            self,
            1,
            List.of("n1", "n2"),
            1,
            1,
            16,
            Timing.DEFAULT,
            Retention.DEFAULT,
            new ReadSettings(true, OptionalInt.empty())),
        new HeartbeatSchedule(0, Timing.DEFAULT.heartbeatNanos()),
        Rules.PAXOS,
        records,
        () -> ++ticket,
        new SplittableRandom(1),
        0);
  }

  /** Delivers everything at once, but loses the heartbeat that announces the end of an epoch. */
  private static final class Pair {
    final Replica n1;
    final Replica n2;
    long wantAt = Long.MAX_VALUE;
    long nanos;
    boolean lossy;

    Pair(Replica n1, Replica n2) {
      this.n1 = n1;
      this.n2 = n2;
    }

    void run(long fromMillis, long toMillis, boolean lossy) {
      this.lossy = lossy;
      for (long at = fromMillis; at < toMillis; at += 10) {
        nanos = at * 1_000_000;
        if (at >= wantAt) {
          n1.leadership().ifPresent(led -> led.want(List.of("n2"), nanos));
        }
        step(n1, new Input.Tick());
        step(n2, new Input.Tick());
      }
    }

    void step(Replica to, Input input) {
      List<Output> outputs = new java.util.ArrayList<>();
      to.step(input, new Now(nanos, 0), outputs::add);
      if (outputs.stream().anyMatch(Output.Persist.class::isInstance)) {
        step(to, new Input.Durable(ticket));
      }
      for (Output each : outputs) {
        if (each instanceof Output.Send send) {
          boolean isLost =
              lossy
                  && to == n1
                  && send.message() instanceof Message.Heartbeat
                  && n1.store().configuration().epoch() == 2;
          if (!isLost) {
            step(to == n1 ? n2 : n1, new Input.Received(to == n1 ? "n1" : "n2", send.message()));
          }
        }
      }
    }
  }
}
