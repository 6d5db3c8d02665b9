package dev.ordeal.node.paxos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.node.mutants.Mutants;
import dev.ordeal.node.ring.Placement;
import dev.ordeal.node.store.Command;
import dev.ordeal.node.store.Op;
import dev.ordeal.node.store.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Node n1 of three, which may have lost its disk. */
class DiskRegistryTests {

  private static final Message PROPOSAL =
      new Message.Accept(0, new Ballot(7, "n2"), 1, List.of(new Entry.Noop()), 0);

  private static final List<String> FOUNDERS = List.of("n1", "n2", "n3");

  private static final String WAITS =
      "this node has lost its data, and waits until it may vote again";

  private static final Class<Message.Accepted> ACCEPTED = Message.Accepted.class;

  private final List<LogRecord> records = new ArrayList<>();
  private List<String> founders = FOUNDERS;
  private NodeCore core = start(Rules.PAXOS, 1);
  private List<Output> outputs = List.of();

  private NodeCore start(Rules rules, long seed) {
    return start(rules, seed, false);
  }

  private NodeCore start(Rules rules, long seed, boolean rejoinsEmpty) {
    NodeSettings settings =
        new NodeSettings(
            "n1",
            1,
            FOUNDERS,
            founders,
            1,
            3,
            16,
            Timing.DEFAULT,
            Retention.DEFAULT,
            ReadSettings.DEFAULT,
            Optional.empty(),
            true,
            rejoinsEmpty);
    return new NodeCore(
        settings, rules, Placement.CONSISTENT, records, new SplittableRandom(seed), 0);
  }

  private void step(Input input) {
    outputs = core.step(input, new Now(0, 0));
    for (Output each : outputs) {
      if (each instanceof Output.Persist persist) {
        records.addAll(persist.records());
      }
    }
  }

  private void receive(String from, Message message) {
    step(new Input.Received(from, message));
  }

  private List<Output.Send> sent() {
    return outputs.stream()
        .filter(Output.Send.class::isInstance)
        .map(Output.Send.class::cast)
        .toList();
  }

  private static Message introduced(long disk, boolean accepted) {
    return new Message.Introduced(disk, accepted, 9, List.of(), List.of(), FOUNDERS);
  }

  private long introduce() {
    step(new Input.Tick());
    assertThat(sent()).hasSize(2).allMatch(send -> send.afterTicket() == 1);
    return ((Message.Introduce) sent().get(0).message()).disk();
  }

  @Test
  void a_node_without_a_log_votes_only_after_all_others_confirmed_that_it_is_new() {
    long disk = introduce();

    receive("n2", PROPOSAL);
    assertThat(sent()).isEmpty();
    receive("n2", introduced(disk, true));
    receive("n2", PROPOSAL);
    assertThat(sent()).isEmpty();
    assertThat(core.status().problem())
        .contains("this node has no data and waits until n3 confirmed that it is new");

    receive("n3", introduced(disk, true));
    receive("n2", PROPOSAL);
    assertThat(sent()).hasSize(1);
    assertThat(sent().get(0).message()).isInstanceOf(Message.Accepted.class);
    assertThat(core.status().problem()).isEmpty();
  }

  @Test
  void a_node_that_lost_its_disk_never_votes_and_says_why() {
    long disk = introduce();

    receive("n2", introduced(disk, false));
    receive("n3", introduced(disk, true));
    receive("n2", PROPOSAL);

    assertThat(sent()).isEmpty();
    assertThat(core.status().ready()).isFalse();
    assertThat(core.status().problem().orElseThrow())
        .startsWith("the data of this node was lost: n2 knew it with another disk");
  }

  /** A peer keeps its replies while the node is down, so they can reach the node's next start. */
  @Test
  void a_reply_to_an_earlier_start_with_rejoin_empty_does_not_admit_a_start_without_it() {
    core = start(Rules.PAXOS, 1, true);
    long disk = introduce();
    core = start(Rules.PAXOS, 2);
    introduce();

    for (String peer : List.of("n2", "n3")) {
      receive(peer, new Message.Introduced(disk, true, 9, List.of(1, 1), List.of(), FOUNDERS));
    }

    assertThat(core.status().problem().orElseThrow())
        .startsWith("the data of this node was lost: n2, n3 knew it with another disk");
  }

  /** Any other node that meets a later incarnation of itself was replaced, and must stay out. */
  @Test
  void only_a_node_that_waits_to_rejoin_empty_goes_past_a_later_incarnation() {
    introduce();
    assertThat(core.incarnationAfter(50)).as("without rejoinEmpty").isEmpty();

    records.clear();
    core = start(Rules.PAXOS, 1, true);
    long disk = introduce();
    assertThat(core.incarnationAfter(1)).as("its own").isEmpty();
    assertThat(core.incarnationAfter(50).orElseThrow()).isGreaterThan(60);

    receive("n2", introduced(disk, true));
    receive("n3", introduced(disk, true));
    assertThat(core.incarnationAfter(50)).as("once it may have voted").isEmpty();
  }

  @Test
  void the_disk_of_a_peer_is_remembered_over_restarts() {
    long own = introduce();
    receive("n2", new Message.Introduce(5, false));
    assertThat(sent())
        .containsExactly(
            new Output.Send(
                "n2", new Message.Introduced(5, true, own, List.of(), List.of(), FOUNDERS), 2));

    core = start(Rules.PAXOS, 2);

    step(new Input.Tick());
    receive("n2", new Message.Introduce(6, false));
    assertThat(sent()).hasSize(1);
    assertThat(sent().get(0).message())
        .isEqualTo(new Message.Introduced(6, false, own, List.of(), List.of(), FOUNDERS));
    receive("n2", new Message.Introduce(5, false));
    assertThat(sent().get(0).message())
        .isEqualTo(new Message.Introduced(5, true, own, List.of(), List.of(), FOUNDERS));
  }

  @Test
  void a_new_node_keeps_its_number_over_restarts() {
    long disk = introduce();

    core = start(Rules.PAXOS, 2);

    assertThat(introduce()).isEqualTo(disk);
  }

  /**
   * It counts its incarnations and forwards from 1 again. So a peer would drop its requests as
   * repeated ones, and the reply to an old request would answer a new one.
   */
  @Test
  void a_node_that_may_have_lost_its_disk_forwards_no_requests() {
    long disk = introduce();
    Request write = Request.of(Command.of(new Op.Write("k", "v")));

    step(new Input.Submit(1, write, 1_000_000_000));
    receive("n2", new Message.LeaderHint(0, new Ballot(3, "n2")));
    assertThat(sent()).noneMatch(send -> send.message() instanceof Message.Forward);
    Outcome old = new Outcome.Ok(Optional.of("old"), 9);
    receive("n2", new Message.ForwardReply(0, 1, 1, Optional.of(old), Ballot.ZERO));
    assertThat(outputs).noneMatch(Output.Answer.class::isInstance);

    receive("n2", introduced(disk, true));
    receive("n3", introduced(disk, true));
    assertThat(sent()).anyMatch(send -> send.message() instanceof Message.Forward);
  }

  @Test
  void a_node_that_may_have_lost_its_disk_does_not_refuse_what_it_may_have_proposed() {
    introduce();
    Request write = Request.of(Command.of(new Op.Write("k", "v")));

    receive("n2", new Message.Forward(0, new Ballot(3, "n1"), 1, 1, 1, write, 1_000_000_000));

    assertThat(sent())
        .extracting(Output.Send::message)
        .containsExactly(new Message.ForwardReply(0, 1, 1, Optional.empty(), Ballot.ZERO));
  }

  /** Node n2 has seen epoch 2, node n3 only epoch 1. */
  private void rejoin(Rules rules) {
    core = start(rules, 1, true);
    step(new Input.Tick());
    assertThat(sent()).allMatch(send -> ((Message.Introduce) send.message()).rejoins());
    long disk = ((Message.Introduce) sent().get(0).message()).disk();
    receive("n2", new Message.Introduced(disk, true, 9, List.of(2), List.of(), FOUNDERS));
    receive("n3", new Message.Introduced(disk, true, 8, List.of(1), List.of(), FOUNDERS));
  }

  private void endEpoch(long slot) {
    Entry end = new Entry.Configure(List.of("n2", "n3", "n1"));
    receive("n2", new Message.LearnReply(0, slot, List.of(end), slot));
  }

  private void propose(int epoch, long slot) {
    Ballot ballot = new Ballot(epoch, 7, "n2");
    receive("n2", new Message.Accept(0, ballot, slot, List.of(new Entry.Noop()), 0));
  }

  @Test
  void a_node_that_rejoins_empty_keeps_silent_in_the_epochs_that_it_has_forgotten() {
    rejoin(Rules.PAXOS);
    for (int epoch = 1; epoch <= 2; epoch++) {
      propose(epoch, epoch);
      assertThat(sent()).as("epoch %s", epoch).isEmpty();
      receive("n2", new Message.Heartbeat(0, new Ballot(epoch, 7, "n2"), 5, 0));
      assertThat(sent())
          .extracting(Output.Send::message)
          .as("it confirms no leader")
          .anyMatch(each -> each instanceof Message.HeartbeatAck ack && ack.probe() == 0)
          .noneMatch(each -> each instanceof Message.HeartbeatAck ack && ack.probe() != 0);
      assertThat(core.status().problem()).contains(WAITS);
      endEpoch(epoch);
    }

    propose(3, 3);
    assertThat(sent()).extracting(Output.Send::message).hasAtLeastOneElementOfType(ACCEPTED);
    assertThat(core.status().problem()).isEmpty();
  }

  @Test
  void it_keeps_silent_after_a_restart_too() {
    rejoin(Rules.PAXOS);

    core = start(Rules.PAXOS, 2);
    step(new Input.Tick());
    propose(1, 1);

    assertThat(sent()).noneMatch(send -> send.message() instanceof Message.Accepted);
    assertThat(core.status().problem()).contains(WAITS);
  }

  @Test
  void m43_votes_in_an_epoch_that_it_has_forgotten() {
    rejoin(Mutants.byId("M43").orElseThrow().policies().rules());
    propose(1, 1);
    assertThat(sent()).extracting(Output.Send::message).hasAtLeastOneElementOfType(ACCEPTED);
  }

  @Test
  void a_peer_that_rejoins_empty_learns_where_it_may_have_voted() {
    long own = introduce();
    receive("n2", new Message.Introduce(5, true));
    assertThat(sent().get(0).message())
        .as("it is new, so it has forgotten nothing")
        .isEqualTo(new Message.Introduced(5, true, own, List.of(), List.of(), FOUNDERS));
    receive("n2", new Message.Introduce(6, true));
    assertThat(sent().get(0).message())
        .isEqualTo(
            new Message.Introduced(
                6, true, own, List.of(Ballot.FIRST_EPOCH + 1), List.of(0), FOUNDERS));
  }

  @Test
  void a_peer_that_names_a_group_which_does_not_exist_is_ignored() {
    long disk = introduce();

    receive("n2", introduced(disk, true));
    receive("n3", new Message.Introduced(disk, true, 9, List.of(2), List.of(7), FOUNDERS));

    assertThat(core.status().problem())
        .contains("this node has no data and waits until n3 confirmed that it is new");
  }

  @Test
  void a_new_node_with_other_founders_takes_no_part_and_says_why() {
    founders = List.of("n2", "n3");
    core = start(Rules.PAXOS, 1);
    long disk = introduce();

    receive("n2", introduced(disk, true));
    receive("n3", introduced(disk, true));

    assertThat(core.status().problem())
        .contains("founders: expected [n1, n2, n3], with which the cluster began, found [n2, n3]");
  }

  @Test
  void a_node_whose_founders_have_changed_does_not_start() {
    step(new Input.Tick());
    founders = List.of("n2", "n3");

    assertThatThrownBy(() -> start(Rules.PAXOS, 2))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage(
            "founders: expected [n1, n2, n3], with which the cluster began, found [n2, n3]");
  }

  @Test
  void a_log_that_does_not_name_its_disk_is_refused() {
    records.add(new LogRecord.Chosen(0, 0));

    assertThatThrownBy(() -> start(Rules.PAXOS, 1))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("the log of n1 does not say to which disk it belongs");
  }
}
