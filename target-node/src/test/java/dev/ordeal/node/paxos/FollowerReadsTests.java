package dev.ordeal.node.paxos;

import static dev.ordeal.node.paxos.GroupFixture.INCARNATION;
import static dev.ordeal.node.paxos.GroupFixture.ballot;
import static dev.ordeal.node.paxos.GroupFixture.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.node.store.Command;
import dev.ordeal.node.store.Op;
import dev.ordeal.node.store.Outcome;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** n1 follows n2, which has had one entry accepted here. */
class FollowerReadsTests {
  private static final Ballot LEADING = ballot(1, "n2");

  private final GroupFixture fixture = new GroupFixture(3);

  FollowerReadsTests() {
    fixture.receive("n2", new Message.Accept(0, LEADING, 1, List.of(write("v")), 0)).durable();
  }

  private static Outcome ok(String value, long slot) {
    return new Outcome.Ok(Optional.ofNullable(value), slot);
  }

  private long read(ReadMode mode) {
    return fixture.submit(new Request(Command.of(new Op.Read("k")), mode));
  }

  private void reply(long question, long slot) {
    fixture.receive("n2", new Message.ReadSlot(0, LEADING, INCARNATION, question, slot));
  }

  private List<Message.AskReadSlot> asked() {
    return fixture.sent("n2", Message.AskReadSlot.class);
  }

  @Test
  void a_follower_asks_the_leader_for_a_slot_and_answers_from_its_own_state() {
    read(ReadMode.INDEX);
    assertThat(asked()).containsExactly(new Message.AskReadSlot(0, INCARNATION, 1, false, LEADING));

    reply(1, 1);

    assertThat(fixture.outcomes()).containsExactly(ok("v", 1));
  }

  @Test
  void a_read_waits_until_the_slot_is_applied() {
    read(ReadMode.INDEX);
    reply(1, 2);
    assertThat(fixture.answers()).isEmpty();

    fixture.receive("n2", new Message.LearnReply(0, 1, List.of(write("v"), write("w")), 2));

    assertThat(fixture.outcomes()).containsExactly(ok("w", 2));
  }

  @Test
  void reads_that_arrive_during_a_question_share_the_next_one() {
    long first = read(ReadMode.INDEX);
    long second = read(ReadMode.LEASE);
    assertThat(asked()).isEmpty();
    long third = read(ReadMode.LEASE);
    assertThat(asked()).isEmpty();

    reply(1, 1);
    assertThat(fixture.answers()).extracting(Output.Answer::call).containsExactly(first);
    assertThat(asked()).containsExactly(new Message.AskReadSlot(0, INCARNATION, 2, true, LEADING));

    reply(2, 1);
    assertThat(fixture.answers()).extracting(Output.Answer::call).containsExactly(second, third);
  }

  @Test
  void a_question_without_an_answer_is_repeated() {
    read(ReadMode.INDEX);

    fixture.tickAfterMillis(50);

    assertThat(asked()).containsExactly(new Message.AskReadSlot(0, INCARNATION, 2, false, LEADING));
  }

  @Test
  void an_answer_to_an_earlier_process_means_nothing() {
    read(ReadMode.INDEX);

    fixture.receive("n2", new Message.ReadSlot(0, LEADING, INCARNATION - 1, 9, 1));

    assertThat(fixture.answers()).isEmpty();
  }

  @Test
  void a_local_read_is_answered_at_once_however_old_the_state_is() {
    read(ReadMode.LOCAL);

    assertThat(fixture.outcomes()).containsExactly(ok(null, 0));
  }

  @Test
  void a_read_through_the_log_is_for_the_leader() {
    read(ReadMode.LOG);

    assertThat(fixture.outcomes()).containsExactly(Outcome.Fail.of(Outcome.FailReason.NOT_LEADER));
  }

  @Test
  void reads_fail_at_their_deadline() {
    read(ReadMode.INDEX);

    fixture.tickAfterMillis(2001);

    assertThat(fixture.outcomes()).containsExactly(Outcome.Fail.of(Outcome.FailReason.NO_ANSWER));
  }

  @Test
  void a_leader_confirms_that_it_leads_before_it_names_a_slot() {
    GroupFixture leader = new GroupFixture(3);
    Ballot ballot = leader.leadWithBarrierChosen();

    leader.receive("n3", new Message.AskReadSlot(0, 7, 4, false, Ballot.ZERO));
    assertThat(leader.sent("n3", Message.ReadSlot.class)).isEmpty();

    leader.receive("n2", new Message.HeartbeatAck(0, ballot, 1, 1));
    assertThat(leader.sent("n3", Message.ReadSlot.class))
        .containsExactly(new Message.ReadSlot(0, ballot, 7, 4, 1));
  }

  @Test
  void in_a_group_of_three_the_follower_that_asks_confirms_the_leader() {
    GroupFixture leader = new GroupFixture(3);
    Ballot ballot = leader.leadWithBarrierChosen();

    leader.receive("n3", new Message.AskReadSlot(0, 7, 4, false, ballot));

    assertThat(leader.sent("n3", Message.ReadSlot.class))
        .containsExactly(new Message.ReadSlot(0, ballot, 7, 4, 1));
    assertThat(leader.sent("n2", Message.Heartbeat.class)).isEmpty();
  }

  @Test
  void a_follower_of_another_ballot_or_a_node_that_is_no_member_confirms_nothing() {
    GroupFixture leader = new GroupFixture(3);
    Ballot ballot = leader.leadWithBarrierChosen();

    leader.receive("n3", new Message.AskReadSlot(0, 7, 4, false, ballot(ballot.round() + 5, "n1")));
    assertThat(leader.sent("n3", Message.ReadSlot.class)).isEmpty();

    leader.receive("n4", new Message.AskReadSlot(0, 7, 4, false, ballot));
    assertThat(leader.sent("n4", Message.ReadSlot.class)).isEmpty();
  }

  @Test
  void in_a_group_of_five_one_follower_is_not_enough() {
    GroupFixture leader = new GroupFixture(5);
    Ballot ballot = leader.leadWithBarrierChosen();

    leader.receive("n3", new Message.AskReadSlot(0, 7, 4, false, ballot));

    assertThat(leader.sent("n3", Message.ReadSlot.class)).isEmpty();
  }

  @Test
  void a_follower_that_has_promised_a_higher_ballot_confirms_its_old_leader_no_more() {
    read(ReadMode.INDEX);
    fixture
        .tickAfterMillis(301)
        .receive("n3", new Message.Prepare(0, ballot(2, "n3"), 1))
        .durable();

    fixture.tickAfterMillis(50);

    assertThat(asked()).isEmpty();
  }

  /** It may have forgotten a higher promise. */
  @Test
  void a_follower_that_has_lost_its_disk_confirms_no_leader() {
    fixture.forget(Ballot.FIRST_EPOCH);

    read(ReadMode.INDEX);

    assertThat(asked()).isEmpty();
  }

  @Test
  void only_a_question_by_lease_is_answered_without_a_confirmation() {
    GroupFixture leader = new GroupFixture(3);
    Ballot ballot = leader.leadWithBarrierChosen();
    leader.tickAfterMillis(50).receive("n2", new Message.HeartbeatAck(0, ballot, 1, 1));

    leader.receive("n3", new Message.AskReadSlot(0, 7, 4, false, Ballot.ZERO));
    assertThat(leader.sent("n3", Message.ReadSlot.class)).isEmpty();

    leader.receive("n3", new Message.AskReadSlot(0, 7, 5, true, Ballot.ZERO));
    assertThat(leader.sent("n3", Message.ReadSlot.class))
        .containsExactly(new Message.ReadSlot(0, ballot, 7, 5, 1));
  }
}
