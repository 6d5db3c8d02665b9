package dev.ordeal.node.paxos;

import static dev.ordeal.node.paxos.GroupFixture.ballot;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.node.store.Outcome;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** n1 leads, but n2 should; or n1 follows a leader that hands over. */
class HandOverTests {
  private static final List<String> WANTED = List.of("n2", "n1", "n3");
  private static final long SOON = 1_000;
  private static final long LONG_ENOUGH = 6_000;

  private final GroupFixture n1 = new GroupFixture(3);

  /** Leads for a while, in which some peers answer the heartbeats. */
  private void lead(Ballot ballot, long millis, String... answering) {
    for (int i = 0; i < millis / 50; i++) {
      n1.tickAfterMillis(50);
      for (String peer : answering) {
        n1.receive(peer, new Message.HeartbeatAck(0, ballot, 1, n1.status().chosen()));
      }
    }
  }

  private Role roleOnceWanted() {
    return n1.want(WANTED).tickAfterMillis(0).status().role();
  }

  private List<Message.HandOver> handedOver() {
    return n1.sent("n2", Message.HandOver.class);
  }

  @Test
  void hands_over_once_all_its_proposals_are_chosen_and_proposes_no_more() {
    Ballot ballot = n1.leadWithBarrierChosen();
    lead(ballot, LONG_ENOUGH, "n2", "n3");
    n1.receive("n2", new Message.Accepted(0, ballot, 1));
    n1.write("k", "proposed");
    assertThat(roleOnceWanted()).isEqualTo(Role.LEADING);

    n1.write("k", "refused");
    assertThat(n1.sent("n2", Message.Accept.class)).isEmpty();
    assertThat(handedOver()).isEmpty();

    n1.durable();
    n1.receive("n2", new Message.Accepted(0, ballot, 2));
    assertThat(handedOver()).containsExactly(new Message.HandOver(0, ballot, "n2"));
    assertThat(n1.outcomes())
        .containsExactly(
            new Outcome.Ok(Optional.empty(), 2), Outcome.Fail.of(Outcome.FailReason.NOT_LEADER));
    assertThat(n1.status().role()).isEqualTo(Role.FOLLOWING);
  }

  @Test
  void keeps_leading_while_the_other_one_comes_and_goes() {
    Ballot ballot = n1.leadWithBarrierChosen();
    n1.receive("n2", new Message.Accepted(0, ballot, 1));
    for (int i = 0; i < 5; i++) {
      lead(ballot, SOON, "n3");
      assertThat(roleOnceWanted()).isEqualTo(Role.LEADING);
      lead(ballot, 4 * SOON, "n2", "n3");
      assertThat(roleOnceWanted()).isEqualTo(Role.LEADING);
    }
    lead(ballot, 2 * SOON, "n2", "n3");
    assertThat(roleOnceWanted()).isEqualTo(Role.FOLLOWING);
  }

  @Test
  void votes_for_another_at_once_after_its_leader_has_ended_but_not_after_an_earlier_one() {
    n1.tickAfterMillis(SOON);
    n1.receive("n2", new Message.Heartbeat(0, ballot(5, "n2"), 0, 1));
    Message.Prepare prepare = new Message.Prepare(0, ballot(6, "n3"), 1);

    n1.receive("n3", new Message.HandOver(0, ballot(4, "n3"), "n2")).receive("n3", prepare);
    assertThat(n1.promised()).isEqualTo(Ballot.ZERO);

    n1.receive("n2", new Message.HandOver(0, ballot(5, "n2"), "n3")).receive("n3", prepare);
    assertThat(n1.promised()).isEqualTo(prepare.ballot());
  }

  @Test
  void prepares_a_ballot_at_once_if_it_should_lead() {
    n1.tickAfterMillis(SOON);
    n1.receive("n2", new Message.Heartbeat(0, ballot(5, "n2"), 0, 1));

    n1.receive("n2", new Message.HandOver(0, ballot(5, "n2"), "n1"));

    assertThat(n1.sent("n3", Message.Prepare.class))
        .containsExactly(new Message.Prepare(0, ballot(6, "n1"), 1));
  }

  /** Before its restart it may have acknowledged a later leader, whose lease relies on that. */
  @Test
  void does_not_vote_for_itself_right_after_a_start() {
    n1.receive("n2", new Message.Heartbeat(0, ballot(5, "n2"), 0, 1));

    n1.receive("n2", new Message.HandOver(0, ballot(5, "n2"), "n1"));

    assertThat(n1.promised()).isEqualTo(Ballot.ZERO);
  }

  /** The restart may have made it forget that it was in this epoch already. */
  @Test
  void does_not_vote_for_itself_in_an_epoch_that_it_learns_of_right_after_a_start() {
    Entry end = new Entry.Configure(List.of("n1", "n2", "n3"));

    n1.receive("n2", new Message.LearnReply(0, 1, List.of(end), 1));

    assertThat(n1.promised().epoch()).as("the next epoch").isEqualTo(2);
    assertThat(n1.sent("n3", Message.Prepare.class)).isEmpty();
  }
}
