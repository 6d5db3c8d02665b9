package dev.ordeal.node.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.node.mutants.Mutants;
import dev.ordeal.node.ring.Placement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Node n1 leaves the only group, and deletes its data. */
class DeletedGroupTests {

  private static final long SECOND = 1_000_000_000;

  private final List<LogRecord> records = new ArrayList<>();
  private final List<Message> sent = new ArrayList<>();
  private Rules rules = Rules.PAXOS;
  private NodeCore core;
  private long now;

  @BeforeEach
  void leave() {
    leave(List.of());
  }

  /**
   * @param forgotten the epoch up to which the lost disk of n1 may have voted
   */
  private void leave(List<Integer> forgotten) {
    start();
    tickUntil(0);
    long disk = ((Message.Introduce) sent.get(0)).disk();
    for (String peer : List.of("n2", "n3")) {
      receive(peer, new Message.Introduced(disk, true, 9, forgotten, List.of(), List.of()));
    }
    Entry end = new Entry.Configure(List.of("n2", "n3"));
    receive("n2", new Message.LearnReply(0, 1, List.of(end, new Entry.Noop()), 2));
  }

  private void start() {
    NodeSettings settings =
        new NodeSettings(
            "n1",
            1,
            List.of("n1", "n2", "n3"),
            List.of("n1", "n2", "n3"),
            1,
            3,
            16,
            Timing.DEFAULT,
            Retention.DEFAULT,
            ReadSettings.DEFAULT,
            Optional.empty(),
            /* hasTags= */ true,
            /* rejoinsEmpty= */ true);
    core =
        new NodeCore(settings, rules, Placement.CONSISTENT, records, new SplittableRandom(1), now);
  }

  private void step(Input input) {
    sent.clear();
    for (Output each : core.step(input, new Now(now, 0))) {
      if (each instanceof Output.Persist persist) {
        records.addAll(persist.records());
      } else if (each instanceof Output.Send send) {
        sent.add(send.message());
      }
    }
  }

  private void receive(String from, Message message) {
    step(new Input.Received(from, message));
  }

  private void tickUntil(long time) {
    do {
      now = Math.min(time, now + SECOND / 20);
      step(new Input.Tick());
    } while (now < time);
  }

  @Test
  void it_keeps_the_data_for_ten_seconds_in_case_it_joins_again() {
    tickUntil(9 * SECOND);
    assertThat(core.status().groups()).hasSize(1);

    tickUntil(11 * SECOND);
    assertThat(core.status().groups()).isEmpty();
    assertThat(records).contains(new LogRecord.Deleted(0));

    start();
    assertThat(core.status().groups()).isEmpty();
    assertThat(core.status().ready()).isTrue();
  }

  @Test
  void it_never_votes_in_the_epochs_that_it_has_deleted() {
    tickUntil(11 * SECOND);
    assertThat(promisesInDeletedEpochs()).isEmpty();

    start();
    assertThat(promisesInDeletedEpochs()).isEmpty();
  }

  @Test
  void m43_votes_again_in_the_epochs_that_it_has_deleted() {
    rules = Mutants.byId("M43").orElseThrow().policies().rules();
    start();
    tickUntil(11 * SECOND);

    assertThat(promisesInDeletedEpochs()).hasSize(1);
  }

  /** n2 missed the end of the first epoch, and asks until the guard of n1 is over. */
  private List<Message> promisesInDeletedEpochs() {
    assertThat(core.status().groups()).isEmpty();
    List<Message> promises = new ArrayList<>();
    for (int epoch = 1; epoch <= 2; epoch++) {
      Message.Prepare prepare = new Message.Prepare(0, new Ballot(epoch, 9, "n2"), 1);
      receive("n2", prepare);
      tickUntil(now + Timing.DEFAULT.guardNanos());
      receive("n2", prepare);
      sent.stream().filter(Message.Promise.class::isInstance).forEach(promises::add);
    }
    return promises;
  }

  @Test
  void it_gets_the_data_back_when_it_joins_again() {
    tickUntil(11 * SECOND);
    Ballot leader = new Ballot(2, 9, "n2");

    receive("n2", new Message.Heartbeat(0, leader, 1, 2));
    assertThat(sent).contains(new Message.Learn(0, 1));
    Entry end = new Entry.Configure(List.of("n2", "n3"));
    Entry back = new Entry.Configure(List.of("n2", "n3", "n1"));
    receive("n2", new Message.LearnReply(0, 1, List.of(end, new Entry.Noop(), back), 3));
    // It does not know yet whether a leader relies on its silence.
    tickUntil(now + Timing.DEFAULT.guardNanos());
    receive("n2", new Message.Prepare(0, new Ballot(3, 9, "n2"), 4));

    assertThat(sent).hasAtLeastOneElementOfType(Message.Promise.class);
  }

  /** It lost its disk in epoch 4, and catches up slowly, so that it first learns of epoch 2. */
  @Test
  void it_stays_silent_in_later_epochs_in_which_its_lost_disk_may_have_voted() {
    records.clear();
    leave(List.of(4));
    tickUntil(now + 11 * SECOND);
    assertThat(core.status().groups()).isEmpty();

    receive("n2", new Message.Heartbeat(0, new Ballot(3, 9, "n2"), 1, 3));
    Entry end = new Entry.Configure(List.of("n2", "n3"));
    Entry back = new Entry.Configure(List.of("n2", "n3", "n1"));
    receive("n2", new Message.LearnReply(0, 1, List.of(end, new Entry.Noop(), back), 3));
    tickUntil(now + Timing.DEFAULT.guardNanos());
    receive("n2", new Message.Prepare(0, new Ballot(3, 9, "n2"), 4));

    assertThat(sent).noneMatch(Message.Promise.class::isInstance);
  }
}
